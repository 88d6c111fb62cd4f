# shellcheck shell=bash
# supervise.sh - the programs under s6: one service folder each, readiness by
# descriptor, restart with back-off, exit code 78 = misconfigured = not restarted.
#
# Each program gets its own credential only, as descriptor 3.  Started as root, each has its own OS user.
# shellcheck disable=SC2154 # common.sh says where things are

# shellcheck source=deploy/state.sh
. "$share/state.sh"

# ---- the state folder ----

prepare_state() { # prepare_state DIR PORT WORKERS CONFIG
    claim_state "$1"
    ! is_member || [ -z "$3$4" ] || fail 78 "one machine of several takes neither --workers nor --config"
    ! is_rehearsal || [ -z "${demo:-}" ] || fail 78 "a rehearsal has real data, so it takes no --demo; choose another --state"
    read_instances "$3"
    [ -f "$state_dir/endorse.conf" ] || write_settings >"$state_dir/endorse.conf"
    config_file=$(realpath -ms -- "${4:-$state_dir/endorse.conf}")
    parse_settings
    make_own_folders
    ! is_container || prepare_container
    derive_settings "$2"
    refuse_taken_ports
    choose_users
    refuse_lost_secrets
    make_folders
    rm -f "$run_dir"/*.sock
    make_secrets
    [ -z "${demo:-}" ] || add_pretend_checkout
    check_format
    # It holds no secrets, and each program reads it as a user of its own.
    [ -z "$separate_users" ] || chmod a+r "$config_file"
    check_settings "$state_dir/secrets"
    print_environment | write_run_file environment
    configure_store
    write_installation
}

claim_state() { # claim_state DIR
    mkdir -p "$1" 2>/dev/null && [ -w "$1" ] && [ -x "$1" ] ||
        fail 78 "cannot write to the state folder $1 as $(id -un): choose another with --state DIR," \
            "or make it and its files yours"
    state_dir=$(cd "$1" && pwd)
    [ ${#state_dir} -le 80 ] ||
        fail 78 "the path of the state folder is too long for the sockets in it (80 characters at most): $state_dir"
    run_dir=$state_dir/run own_dir=$state_dir/own supervisor=s6
    services_dir=$run_dir/service
    (: >>"$state_dir/lock") 2>/dev/null ||
        fail 78 "$state_dir belongs to another user (a run as root?): choose another with --state DIR, or delete it"
    exec 8>>"$state_dir/lock"
    refuse_if_in_use
}

refuse_taken_ports() {
    local each
    for each in "$http_port" "${derived[desk_port]}" "${derived[door_endpoint]##*:}" "${derived[staff_port]}"; do
        port_is_free "$each" || fail 75 "port $each is taken; choose four free ones in a row, such as --port $((http_port + 10))"
    done
}

# Prints "intake.0 (4711) " for each program that runs in the folder.
running_programs() {
    local folder pid
    for folder in "$state_dir"/run/service/*/; do
        pid=$(s6-svstat -o pid "$folder" 2>/dev/null) || continue
        [ "$pid" = -1 ] || printf '%s (%s) ' "$(basename "$folder")" "$pid"
    done
}

# Redis alone does not settle it: its supervisor may be about to restart it.
is_in_use() { ! data_is_free || [ -n "$(running_programs)" ]; }

refuse_if_in_use() {
    if is_container && ! flock -n 8; then
        fail 75 "another container uses the volume at $state_dir. Stop it first, or give this one a volume of its own"
    elif ! flock -n 8; then
        say "endorse: another $run_command uses $state_dir: $(running_programs)"
    elif is_in_use; then
        say "endorse: an earlier start left programs behind, and they still use $state_dir: $(running_programs)"
    else
        return 0
    fi
    fail 75 "choose another --state and --port, or stop them with: $run_command --stop --state '$state_dir'"
}

# While a start is being prepared, the file still names the last starter, whose number another process may have by now.
signal_starter() {
    local pid
    read -r pid <"$state_dir/run/starter" && [ "$pid" != $$ ] && [ "/proc/$pid/fd/8" -ef "$state_dir/lock" ] && kill -TERM "$pid"
} 2>/dev/null

# Stops what runs in a folder, whether or not its deploy/run is still there.
stop_state() { # stop_state DIR
    [ -d "$1" ] || fail 78 "there is no folder $1"
    state_dir=$(cd "$1" && pwd)
    services_dir=$state_dir/run/service
    local awaits_starter="" tries=600
    exec 8>>"$state_dir/lock"
    if ! flock -n 8; then
        awaits_starter=yes
    elif is_in_use; then
        end_services
    else
        say "Nothing is running in $state_dir."
        return
    fi
    until flock -n 8 && ! is_in_use; do
        if [ -n "$awaits_starter" ] && signal_starter; then awaits_starter=""; fi
        [ $((tries -= 1)) -gt 0 ] || fail 75 "these still run in $state_dir after a minute: $(running_programs)"
        sleep 0.1
    done
    say "Nothing is running in $state_dir now."
}

read_instances() {
    local pair name
    for name in $spokes; do instances[$name]=1; done
    for pair in ${1//,/ }; do
        name=${pair%%=*}
        [ -n "${instances[$name]:-}" ] || fail 78 "--workers: there is no program '$name'; choose from $spokes"
        grep -qE "^$name +many " "$share/programs" || fail 78 "--workers: the $name runs once"
        [ "${pair#*=}" -ge 1 ] && [ "${pair#*=}" -le 16 ] || fail 78 "--workers: $name takes 1 to 16 instances"
        instances[$name]=${pair#*=}
    done
    instance_list=$(for name in $spokes; do printf '%s=%s,' "$name" "${instances[$name]}"; done)
    instance_list=${instance_list%,}
}

port_is_free() { ! (exec 7<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

# Separate OS users need root, and binaries and state that those users can reach.
choose_users() {
    local name users=()
    if [ "$(id -u)" != 0 ]; then
        is_container || say "note: not started as root, so all programs share your user; Redis still keeps their keys apart"
        return
    fi
    for name in $spokes redis; do users+=("endorse-$name"); done
    # Another start may be adding them at the same moment.
    getent group endorse >/dev/null || groupadd --system endorse || getent group endorse >/dev/null
    getent passwd "${users[@]}" >/dev/null || for name in "${users[@]}"; do
        getent passwd "$name" >/dev/null || useradd --system --gid endorse --no-create-home \
            --home-dir /nonexistent --shell /usr/sbin/nologin "$name" || getent passwd "$name" >/dev/null
    done
    chmod 0711 "$state_dir"
    if s6-setuidgid endorse-intake test -x "$bin/endorse-intake" -a -x "$state_dir" -a -r "$share/programs"; then
        separate_users=yes
    else
        say "note: $share or $state_dir is closed to other users, so all programs run as root;" \
            "move them to an open folder to give each program its own user"
    fi
}

# ---- service folders ----

quoted() { printf "'%s' " "${@//\'/\'\\\'\'}"; } # for sh

# Waits 1, 2, 4, ... 30 s while a program keeps dying within ten seconds of its start.  Exit code 78 needs a person.
IFS= read -rd "" finish_script <<'FINISH' || true
#!/bin/sh
# Arguments: exit code (256: by a signal), signal.
log() {
    printf '{"time":"%s","level":"error","id":"%s","program":"endorse-%s","text":"%s"}\n' \
        "$(date -u +%FT%T.%3NZ)" "$1" "${PWD##*/}" "$2"
}
if [ "$1" = 78 ]; then
    log MISCONFIGURED "stopped: misconfigured (exit 78); the lines above say what to fix"
    touch misconfigured
    exit 125
fi
if [ -e hanging ]; then
    rm hanging
    log HUNG "it showed no sign of life for a minute and is restarted"
fi
[ "$1" != 256 ] || log KILLED "ended by signal $2"
read -r started <started
read -r wait 2>/dev/null <backoff || wait=1
[ $(($(date +%s) - started)) -lt 10 ] || wait=1
echo $((wait * 2 > 30 ? 30 : wait * 2)) 1<>backoff
[ "$1" = 0 ] || sleep "$wait"
FINISH

# Starting processes is most of what a start costs, so write_services does for all services at once what needs one.
write_service() { # write_service NAME USER NOTIFY-FD COMMAND: only the programs have a NOTIFY-FD
    local folder=$services_dir/$1 as="" descriptors="" outputs=("$state_dir/log/$1")
    mkdir -p "$folder/log" "$state_dir/log/$1"
    [ -z "$separate_users" ] || [ -z "$2" ] || as="s6-setuidgid $2"
    if [ -n "$3" ]; then
        echo "$3" >"$folder/notification-fd"
        descriptors="exec 5<>pulse 3<$(quoted "$state_dir/secrets/${1%.*}.secrets"); set -a; . ../../environment"
    elif [ "$1" = redis ]; then
        descriptors="exec 9>>$(quoted "$state_dir/redis/lock"); flock -w 20 9 || exit 75"
    fi
    echo 40000 >"$folder/timeout-finish"
    : >"$folder/down" # brought up in order, by us
    # The files started, pid and backoff are overwritten in place, which also works on a full disk.
    echo 1 >"$folder/backoff"
    printf '%s\n' '#!/bin/sh' 'exec 2>&1' 'date +%s 1<>started' "printf '%-10s\\n' \$\$ 1<>pid" "$descriptors" \
        "exec $as $4" >"$folder/run"
    printf '%s' "$finish_script" >"$folder/finish"
    # With 1, s6-log copies to standard output.  The many warnings of Redis about its ACL stay in the file only.
    ! is_container || outputs+=("-Allowing a first arg" 1)
    { printf '#!/bin/sh\nexec s6-log -b n10 s1000000 ' && quoted "${outputs[@]}" && echo; } >"$folder/log/run"
}

program_command() { # program_command NAME INSTANCE
    quoted "$bin/endorse-$1" --config "$config_file" --state-dir "$state_dir"
    printf '%s' "--instance $2 --instances $instance_list --secrets-fd 3 --ready-fd 4 --pulse-fd 5" \
        "${separate_users:+ --group-sockets yes}"
}

write_member_services() {
    local resume=$share/machines/resume folder=$state_dir/machines
    write_service redis endorse-redis "" \
        "$(quoted "$share/redis/watched" "$run_dir" "$resume" {"$run_dir","$state_dir/redis"}/redis.conf)"
    write_service sentinel endorse-redis "" "$(quoted "$resume" {"$run_dir","$state_dir/redis"}/sentinel.conf --sentinel)"
    write_service proxy "" "" "$(quoted env "CREDENTIALS_DIRECTORY=$folder" ${separate_users:+ENDORSE_PROXY_USER=nobody} \
        /usr/sbin/haproxy -db -f "$folder/proxy.cfg")"
    write_service machine "" "" "$(quoted env "ENDORSE_HTTP_PORT=$http_port" "$share/machines/commands.py" \
        --state "$state_dir" --endorsectl "$bin/endorsectl" agent)"
}

write_services() {
    local name i pulses=()
    rm -rf "$services_dir"
    if is_member; then
        write_member_services
    else
        write_service redis endorse-redis "" "$(quoted "$share/redis/watched" "$run_dir" "$share/redis/server" "$run_dir/redis.conf")"
    fi
    for name in $spokes; do
        for ((i = 0; i < instances[$name]; i++)); do
            write_service "$name.$i" "endorse-$name" 4 "$(program_command "$name" "$i")"
            pulses+=("$services_dir/$name.$i/pulse")
        done
    done
    mkfifo "${pulses[@]}"
    chmod +x "$services_dir"/*/{run,finish,log/run}
}

# ---- life ----

start_all() {
    local name log_before
    write_services
    {
        is_container || exec >>"$state_dir/log/svscan" 2>&1
        exec setsid s6-svscan -t 0 "$services_dir" 6>&- 8>&-
    } &
    svscan_pid=$!
    echo $$ >"$run_dir/starter"
    tell_starting
    wait_for "the supervisor" test -p "$services_dir/.s6-svscan/control"
    log_before=$(wc -c 2>/dev/null <"$state_dir/log/redis/current" || echo 0)
    wait_for "the supervisor of Redis" bring_up "$services_dir/redis"
    if is_member; then # the agent starts the rest, when it is this machine's turn
        wait_for "the supervisors of the services" all_supervised
        for name in sentinel machine; do wait_for "the supervisor of $name" bring_up "$services_dir/$name"; done
        wait_for_data
    else
        wait_for_data
        open_store
        start_programs
    fi
    tell_started
}

start_programs() {
    local name folder
    for name in $spokes; do
        for folder in "$services_dir/$name".*; do
            wait_for "the supervisor of ${folder##*/}" bring_up "$folder"
        done
    done
    for name in $spokes; do
        for folder in "$services_dir/$name".*; do
            s6-svwait -U -t 120000 "$folder" 2>/dev/null || {
                say "$(basename "$folder") is not ready; the end of its log:"
                tail -n 5 "$state_dir/log/$(basename "$folder")/current" >&2
                stop_all
                exit 75
            }
        done
    done
}

# A read with a timeout would need no process, but its timeout also breaks off a trap that has begun meanwhile.
pause() { sleep "$1" 6>&- 8>&- || true; }

# On a busy machine a supervisor may not be listening yet, so callers retry.
bring_up() { s6-svc -u "$1" 2>/dev/null; }

all_supervised() {
    local folder
    for folder in "$services_dir"/*/; do s6-svok "$folder" || return 1; done
}

# Redis ended while it started.  Prints its complaints about the data files, if it has any.
damage() {
    local wait
    read -r wait <"$services_dir/redis/backoff"
    [ "$wait" -gt 1 ] && tail -c "+$((log_before + 1))" "$state_dir/log/redis/current" |
        grep -E ' # .*(append only file|append log file|RDB|AOF file)|AOF manifest'
}

# Waits as long as Redis is loading, and shows its progress.  Names damaged data at once.
wait_for_data() {
    local log=$state_dir/log/redis/current said since=$SECONDS told=$SECONDS
    until said="" && [ -S "$run_dir/redis.sock" ] && said=$(admin_redis PING 2>/dev/null) && [ "$said" = PONG ]; do
        if damage >&2; then
            stop_all
            fail 78 "the data in $state_dir/redis is damaged. To mend it, run: endorsectl --state '$state_dir' repair"
        fi
        if [[ $said == LOADING* ]]; then
            since=$SECONDS
            [ $((SECONDS - told)) -lt 3 ] || {
                told=$SECONDS
                say "Loading the data: $(admin_redis INFO persistence 2>/dev/null | tr -d '\r' |
                    sed -n 's/^loading_loaded_perc://p') %"
            }
        fi
        kill -0 "$svscan_pid" 2>/dev/null && [ $((SECONDS - since)) -lt 30 ] || {
            say "Redis did not come up; see $log"
            tail -n 5 "$log" >&2 2>/dev/null || true
            stop_all
            exit 75
        }
        if [ -z "$said" ]; then pause 0.02; else pause 0.2; fi
    done
}

# For things that cannot signal readiness: polls every 20 ms, 1,000 times at most.
wait_for() { # wait_for WHAT COMMAND...
    local what=$1 tries=1000
    shift
    until "$@"; do
        tries=$((tries - 1))
        kill -0 "$svscan_pid" 2>/dev/null && [ $tries -gt 0 ] || {
            say "$what did not come up; see $state_dir/log"
            tail -n 5 "$state_dir/log/redis/current" "$state_dir/log/svscan" >&2 2>/dev/null || true
            stop_all
            exit 75
        }
        pause 0.02
    done
}

# Stops the doors first, then the other programs, then the audit, which copies their last lines, and Redis last.
stop_all() {
    trap '' INT TERM HUP PIPE
    [ -n "${svscan_pid:-}" ] || return 0
    say "Finishing current work."
    stop_saving
    end_services
    wait "$svscan_pid" 2>/dev/null || true
    svscan_pid=""
    say "Stopped."
}

end_together() { # end_together NAME...
    local name folder ending=()
    for name in "$@"; do
        for folder in "$services_dir/$name" "$services_dir/$name".*; do
            if [ -d "$folder" ] && s6-svc -d "$folder"; then ending+=("$folder"); fi
        done
    done
    [ ${#ending[@]} = 0 ] || s6-svwait -D -t 10000 "${ending[@]}" || true
} 2>/dev/null

end_services() {
    local name stop groups=()
    while read -r name _ _ stop _; do
        [[ $name != [a-z]* ]] || groups[stop]+=" $name"
    done <"$share/programs" || true
    for name in machine "${groups[@]}" proxy sentinel redis; do
        # shellcheck disable=SC2086 # a list of programs
        end_together $name
    done
    # If the state folder was deleted, the control pipe is gone too, but a signal still works.
    s6-svscanctl -t "$services_dir" 2>/dev/null || kill -TERM "${svscan_pid:-}" 2>/dev/null || true
}
