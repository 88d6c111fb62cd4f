# shellcheck shell=bash
# programs.sh - finds the programs of Redis, or those of Valkey where there is no Redis.  For Python,
# services/admin/installation.py does the same.

# Prints its path, or fails.  Debian's redis-tools and valkey-tools have the server only under the name of check-rdb, so the
# packages that would start a second server on port 6379 are not needed.
redis_program() { # redis_program server|cli|check-rdb|check-aof
    local maker
    for maker in redis valkey; do
        type -P "$maker-$1" || { [ "$1" = server ] && type -P "$maker-check-rdb"; } || continue
        return 0
    done
    return 1
}

has_valkey() { type -P valkey-cli >/dev/null && type -P valkey-check-rdb >/dev/null; }
