# shellcheck shell=bash
# watch.sh - watches the running programs and restarts one that hangs.  Writes what only the supervisor knows to
# run/supervisor.json, for endorsectl status and /ops (common/runtime/health).
# Redis has a watcher of its own, redis/watched.
#
# Each program's loop writes a line to its "pulse" pipe every second.  Time is counted in our own one-second rounds, so
# a busy, paused or sleeping machine does not look like a hang.
# shellcheck disable=SC2154 # supervise.sh sets the folders and the lists of programs

hang_told=10   # rounds without a pulse until a hang is reported
hang_most=60   # ... until the program is restarted
hang_busy=610  # ... if it is still using the processor

declare -A pulse=() life=() turned=() quiet=() hangs_since=() cpu=() told_misconfigured=()

prepare_watch() {
    local name pipe
    erasures_file=$(setting audit_dir "$state_dir/audit")/erasures
    for name in $(program_names); do
        exec {pipe}<>"$services_dir/$name/pulse"
        pulse[$name]=$pipe turned[$name]=yes # it reported ready
        is_member || read -r life["$name"] <"$services_dir/$name/pid"
    done
}

# An ordinary round has no command substitution, because bash 5.2 can lose an INT during one, or fail to run its trap.
watch_until_stopped() {
    local name
    while kill -0 "$svscan_pid" 2>/dev/null; do
        starting="" conditions=""
        if ! is_member || [ -e "$run_dir/active" ]; then
            for name in "${!pulse[@]}"; do watch_program "$name"; done
        fi
        tell_watched
        check_when_due
        if ! is_rehearsal; then
            keep_erasures
            ! is_container || save_when_due
        fi
        # Without our lock: a sleep that outlives us would keep the next start waiting.
        sleep 1 6>&- 8>&- &
        wait $! || true
    done
    fail 75 "the supervisor ended by itself; see $state_dir/log/svscan"
}

# What endorse-erasures.path does under systemd.  Before the first backup, no list is needed.
keep_erasures() {
    [ "$erasures_file" -nt "$run_dir/erasures-kept" ] && ! kill -0 "${keeper:-}" 2>/dev/null || return 0
    write_run_file erasures-kept </dev/null || return 0
    local lists=("$(setting backup_dir "$state_dir/backups")"/endorse-*-erasures.txt)
    [ -e "${lists[0]:-}" ] || [ -e "$state_dir/backup-kept" ] || return 0
    become_chore erasures "$share/backup/main.py" --state "$state_dir" --endorsectl "$bin/endorsectl" keep-erasures &
    keeper=$!
}

program_names() { # "intake.0 reference.0 ..."
    local name i
    for name in $spokes; do
        for ((i = 0; i < ${instances[$name]}; i++)); do echo "$name.$i"; done
    done
}

watch_program() { # watch_program NAME
    local folder=$services_dir/$1 pid="" tries=""
    { read -r pid <"$folder/pid"; } 2>/dev/null || true
    quiet[$1]=$((${quiet[$1]:-0} + 1))
    if has_turned "$1"; then turned[$1]=yes quiet[$1]=0; fi
    if [ "$pid" != "${life[$1]:-}" ]; then # the pulses came from the previous process
        life[$1]=$pid turned[$1]="" quiet[$1]=0 told_misconfigured[$1]=""
    fi
    if [ -e "$folder/misconfigured" ]; then
        tell_misconfigured "$1"
    elif [ -z "${turned[$1]}" ] || [ ! -d "/proc/$pid" ]; then
        # It counts as starting, unless it keeps dying: then it is reported as silent.
        { read -r tries <"$folder/backoff"; } 2>/dev/null || true
        [ "${tries:-1}" -gt 2 ] || [ "${quiet[$1]}" -gt 120 ] || starting+=",\"$1\""
    elif [ "${quiet[$1]}" -ge "$hang_told" ]; then
        watch_hanging "$1" "$pid"
    fi
}

has_turned() {
    local is_turning=1
    while read -rt 0 -u "${pulse[$1]}"; do
        read -r -u "${pulse[$1]}" _
        is_turning=0
    done
    return $is_turning
}

add_condition() { # add_condition ID SINCE-SECONDS NAME
    conditions+=",{\"id\":\"$1\",\"since\":${2}000,\"detail\":\"$3\"}"
}

# Every 50 rounds, checks whether the loop's thread has used any processor time.
watch_hanging() { # watch_hanging NAME PID
    local rounds=${quiet[$1]} stat=() used
    [ "$rounds" -gt "$hang_told" ] || hangs_since[$1]=$((EPOCHSECONDS - hang_told))
    add_condition program-hung "${hangs_since[$1]}" "$1"
    [ $(((rounds - hang_told) % (hang_most - hang_told))) = 0 ] || return 0
    { read -ra stat <"/proc/$2/task/$2/stat"; } 2>/dev/null || return 0
    used=$((stat[13] + stat[14]))
    if [ "$rounds" -ge "$hang_busy" ] || { [ "$rounds" -ge "$hang_most" ] && [ "$used" = "${cpu[$1]}" ]; }; then
        say "$1 has shown no sign of life for $rounds seconds. Restarting it."
        write_run_file "$1.hung" </dev/null || true
        touch "$services_dir/$1/hanging" || true
        s6-svc -k "$services_dir/$1" || true
    fi
    cpu[$1]=$used
}

tell_misconfigured() {
    if [ -z "${told_misconfigured[$1]:-}" ]; then
        told_misconfigured[$1]=$EPOCHSECONDS
        say "$1 stopped: misconfigured.  The end of its log:"
        tail -n 3 "$state_dir/log/$1/current" >&2 || true
    fi
    add_condition program-misconfigured "${told_misconfigured[$1]}" "$1"
}

# Writes the file only when its content has changed.
tell_watched() {
    local text="{\"pid\":$$,\"starting\":[${starting#,}],\"conditions\":[${conditions#,}]}"
    [ "$text" != "${told_watched:-}" ] || return 0
    # On a full disk this fails, and the next round retries.
    if { printf '%s\n' "$text" >"$run_dir/supervisor.new" && mv "$run_dir"/supervisor.{new,json}; } 2>/dev/null; then
        told_watched=$text
    fi
}

tell_starting() {
    local name
    starting="" conditions=""
    for name in $(program_names); do starting+=",\"$name\""; done
    tell_watched
}

tell_started() {
    starting="" conditions=""
    tell_watched
}
