#!/usr/bin/env bash
# isolate.sh FOLDER COMMAND... - runs a test whose programs may do anything, because they have faults.
# It gets its own processes, loopback, /tmp, and /var/tmp.  Of the root file system it can write only FOLDER.
set -euo pipefail
[ $$ = 1 ] || exec setpriv --pdeathsig KILL unshare --net --pid --kill-child --mount-proc bash "$0" "$@"
here=$PWD
cd "$1"
ip link set lo up
mount -t tmpfs tmpfs /tmp
mount -t tmpfs tmpfs /var/tmp
[ -z "${PLANTED_BOARD:-}" ] || ln -s "$PLANTED_BOARD" /tmp/planted.board
mkdir -p "$1"
mount --no-canonicalize --bind . "$1"
mount -o remount,bind,ro /
cd "$here"
ulimit -c 0 -f $((4 << 20))
# AddressSanitizer reserves terabytes, and has a limit of its own.
[[ ${ASAN_OPTIONS:-} == *hard_rss_limit_mb* ]] || ulimit -d $((4 << 20))
# This shell stays, to collect the orphans.  A run in the background or under nohup would pass on ignored signals.
env --default-signal TMPDIR=/tmp "${@:2}" || exit
