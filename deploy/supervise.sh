# shellcheck shell=bash
# supervise.sh - the state folder, and the programs under s6: one service folder each, readiness by
# descriptor, restart with back-off, exit code 78 = misconfigured = not restarted.
#
# Each program gets its own credential only, as descriptor 3.  Started as root, each has its own OS user.

bin=${ENDORSE_BUILD:-$root/build}/bin
spokes="intake reference exam renewal courier desk gateway audit"
declare -A instances=()

random_hex() { od -An -tx1 -N"$1" /dev/urandom | tr -d ' \n'; }

# ---- the state folder ----

prepare_state() { # prepare_state DIR PORT WORKERS CONFIG
    mkdir -p "$1" 2>/dev/null && [ -w "$1" ] && [ -x "$1" ] ||
        fail 78 "cannot write to the state folder $1 as $(id -un): choose another with --state DIR," \
            "or make it and its files yours"
    state_dir=$(cd "$1" && pwd)
    [ ${#state_dir} -le 80 ] ||
        fail 78 "the path of the state folder is too long for the sockets in it (80 characters at most): $state_dir"
    http_port=$2
    run_dir=$state_dir/run
    services_dir=$run_dir/service
    read_instances "$3"
    (: >>"$state_dir/lock") 2>/dev/null ||
        fail 78 "$state_dir belongs to another user (a run as root?): choose another with --state DIR, or delete it"
    exec 8>>"$state_dir/lock"
    refuse_if_in_use
    port_is_free "$http_port" && port_is_free "$((http_port + 1))" && port_is_free "$((http_port + 2))" ||
        fail 75 "a port of $http_port to $((http_port + 2)) is taken; choose another with --port"
    choose_users
    refuse_lost_secrets
    make_folders
    make_secrets
    config_file=${4:-$state_dir/endorse.conf}
    [ -f "$state_dir/endorse.conf" ] || write_settings >"$state_dir/endorse.conf"
    [ -r "$config_file" ] || fail 78 "cannot read the settings file $config_file"
    check_format
    # It holds no secrets, and each program reads it as a user of its own.
    [ -z "$separate_users" ] || chmod a+r "$config_file"
    check_settings
    "$root/deploy/redis/make-acl" "$state_dir/secrets" >"$run_dir/redis.acl"
    sed -e "s|@RUN_DIR@|$run_dir|g" -e "s|@DATA_DIR@|$state_dir/redis|g" \
        "$root/deploy/redis/redis.conf" >"$run_dir/redis.conf"
    echo "maxmemory $(redis_memory)mb" >>"$run_dir/redis.conf"
    write_installation
    own "$redis_user" "$run_dir/redis.acl" "$run_dir/redis.conf" "$state_dir/redis"
}

# In MiB: the setting, or half of the memory of the machine or of our cgroup.
redis_memory() {
    local mib=${ENDORSE_REDIS_MEMORY_MIB:-} bytes
    [ -n "$mib" ] || mib=$(sed -nE 's/^[[:space:]]*redis_memory_mib[[:space:]]*=[[:space:]]*"?([0-9]+).*/\1/p' \
        "$config_file" | tail -n 1)
    if [ "${mib:-0}" = 0 ]; then
        mib=$(awk '$1 == "MemTotal:" { print int($2 / 2048) }' /proc/meminfo)
        bytes=$(cat /sys/fs/cgroup/memory.max 2>/dev/null || echo max)
        [ "$bytes" = max ] || [ $((bytes / 2097152)) -ge "$mib" ] || mib=$((bytes / 2097152))
    fi
    echo $((mib < 16 ? 16 : mib))
}

# ---- one store for one folder ----
# The Redis process itself holds the lock on its data, so the lock outlives a killed deploy/run.  Two servers on one
# data folder would lose accepted events.

data_is_free() {
    [ -d "$state_dir/redis" ] || return 0
    (exec 9>>"$state_dir/redis/lock" && flock -n 9) 2>/dev/null &&
        ! redis-cli -s "$state_dir/run/redis.sock" PING >/dev/null 2>&1 # the first release held no lock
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
    if ! flock -n 8; then
        say "endorse: another deploy/run uses $state_dir: $(running_programs)"
    elif is_in_use; then
        say "endorse: an earlier start left programs behind, and they still use $state_dir: $(running_programs)"
    else
        return 0
    fi
    fail 75 "choose another --state and --port, or stop them with: deploy/run --stop --state '$state_dir'"
}

# New secrets would make the existing data unreadable.
refuse_lost_secrets() {
    local name
    [ -d "$state_dir/redis/appendonlydir" ] || return 0
    for name in $spokes endorsectl admin; do
        [ -s "$state_dir/secrets/$name.secrets" ] ||
            fail 78 "$state_dir/secrets/$name.secrets is missing or empty, and the data cannot be read without it." \
                "Restore it from your backup."
    done
    for name in $(secret_holders | cut -d ' ' -f 1) door-secret-key; do
        # Data of the first release comes without these.
        [[ $name =~ ^(import-key|ops-token|archive-.*)$ ]] || grep -q "^$name " "$state_dir"/secrets/*.secrets ||
            fail 78 "the secret $name is missing from $state_dir/secrets. Restore that folder from your backup."
    done
}

# Stops what runs in a folder, whether or not its deploy/run is still there.
stop_state() { # stop_state DIR
    [ -d "$1" ] || fail 78 "there is no folder $1"
    state_dir=$(cd "$1" && pwd)
    services_dir=$state_dir/run/service
    local starter tries=600
    starter=$(cat "$state_dir/run/starter" 2>/dev/null || true)
    exec 8>>"$state_dir/lock"
    if ! flock -n 8 && [ -n "$starter" ]; then
        kill -TERM "$starter" 2>/dev/null || true
    elif is_in_use; then
        end_services
    else
        say "Nothing is running in $state_dir."
        return
    fi
    until flock -n 8 && ! is_in_use; do
        [ $((tries -= 1)) -gt 0 ] || fail 75 "these still run in $state_dir after a minute: $(running_programs)"
        sleep 0.1
    done
    say "Nothing is running in $state_dir now."
}

# Prints a settings file with every setting commented out, with its description and default.
write_settings() {
    local name
    echo "# Settings of Endorse.  To change one, remove the # from its line, then restart deploy/run."
    echo "# This installation is a sandbox: its business clock may be advanced (endorsectl clock)."
    echo 'sandbox = "yes"'
    "$bin/endorse-intake" --print-config | sed '/^# ---- endorse-/,$d'
    for name in $spokes; do
        echo
        "$bin/endorse-$name" --print-config | sed -n '/^# ---- endorse-/,$p'
    done
}

# ---- the format of the data ----
# It is recorded in Redis and in the folder's own endorse.conf, even when --config names another file.  The first
# release checks no format, but it refuses a settings file with an unknown name.
format_line='^[[:space:]]*data_format[[:space:]]*=[[:space:]]*'

check_format() {
    data_format=$("$bin/endorse-intake" --print-config | sed -n 's/^# data_format = "\(.*\)"$/\1/p')
    refuse_newer "$(sed -n "s/$format_line//p" "$state_dir/endorse.conf" | tail -n 1 | tr -d '"')"
}

refuse_newer() { # refuse_newer STORED: "3 0.3.0"; empty: the first release's
    [ -n "$1" ] || return 0
    [ "${1%% *}" -le "${data_format%% *}" ] 2>/dev/null || {
        stop_all
        fail 78 "the data in $state_dir is newer than this release: start Endorse ${1#* } or a later one"
    }
}

# Runs before any program writes.  Programs read older records and rewrite each one when it changes.
mark_format() {
    local file=$state_dir/endorse.conf line="data_format = \"$data_format\""
    {
        if grep -q "$format_line" "$file"; then
            sed -i --follow-symlinks "s/$format_line.*/$line/" "$file"
        else
            printf '\n# Releases before %s cannot read the data in this folder.  Leave this line.\n%s\n' \
                "${data_format#* }" "$line" >>"$file"
        fi
    } 2>/dev/null || { stop_all; fail 78 "cannot write to $file; put this line into it: $line"; }
    admin_redis SET wf:format "$data_format" >/dev/null
}

# Every program checks the settings before any starts, so mistakes appear in the terminal.
check_settings() {
    local name said
    for name in $spokes; do
        said=$(eval "'$bin/endorse-$name' $(program_flags "$name" 0) --check-config yes" \
            3<"$state_dir/secrets/$name.secrets" 4>/dev/null 2>&1) ||
            fail 78 "endorse-$name is misconfigured: $(sed -n 's/.*"text":"\(.*\)"}$/\1/p' <<<"$said")"
    done
}

# The public address of the pages; empty if it is not set.
public_url() {
    sed -nE 's/^[[:space:]]*public_url[[:space:]]*=[[:space:]]*"?([^"\\[:space:]]+).*/\1/p' "$config_file" | tail -n 1
}

# The programs' policy folder as an absolute path, escaped for JSON.
policy_folder() {
    local folder
    folder=$(sed -nE "s/^[[:space:]]*policy_dir[[:space:]]*=[[:space:]]*(\"([^\"]*)\"|'([^']*)'|([^[:space:]#]+)).*/\2\3\4/p" \
        "$config_file" | tail -n 1)
    realpath -m -- "${folder:-$root/deploy/policy}" | sed 's/["\\]/\\&/g'
}

# What endorsectl needs to find the programs.
write_installation() {
    local name counts=""
    for name in $spokes; do counts+="\"$name\":${instances[$name]},"; done
    cat >"$state_dir/installation.json" <<JSON
{"run_dir":"$run_dir","http":"http://127.0.0.1:$http_port","url":"$(public_url)","door":"tcp://127.0.0.1:$((http_port + 2))",
 "door_public":"$(cat "$state_dir/door.public")","policy_dir":"$(policy_folder)","instances":{${counts%,}}}
JSON
    chmod 0644 "$state_dir/installation.json"
}

read_instances() {
    local pair name
    for name in $spokes; do instances[$name]=1; done
    for pair in ${1//,/ }; do
        name=${pair%%=*}
        [ -n "${instances[$name]:-}" ] || fail 78 "--workers: there is no program '$name'; choose from $spokes"
        [ "$name" != gateway ] && [ "$name" != desk ] || fail 78 "--workers: the $name runs once; it is an HTTP door"
        [ "$name" != audit ] || fail 78 "--workers: the audit runs once; one program writes the copy"
        [ "${pair#*=}" -ge 1 ] && [ "${pair#*=}" -le 16 ] || fail 78 "--workers: $name takes 1 to 16 instances"
        instances[$name]=${pair#*=}
    done
    instance_list=$(for name in $spokes; do printf '%s=%s,' "$name" "${instances[$name]}"; done)
    instance_list=${instance_list%,}
}

port_is_free() { ! (exec 7<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

# Separate OS users need root, and binaries and state that those users can reach.
choose_users() {
    local name
    separate_users="" group="" redis_user=""
    if [ "$(id -u)" != 0 ]; then
        say "note: not started as root, so all programs share your user; Redis still keeps their keys apart"
        return
    fi
    getent group endorse >/dev/null || groupadd --system endorse
    for name in $spokes redis; do
        getent passwd "endorse-$name" >/dev/null || useradd --system --gid endorse --no-create-home \
            --home-dir /nonexistent --shell /usr/sbin/nologin "endorse-$name"
    done
    chmod 0711 "$state_dir"
    if s6-setuidgid endorse-intake test -x "$bin/endorse-intake" &&
        s6-setuidgid endorse-intake test -x "$state_dir" &&
        s6-setuidgid endorse-intake test -r "$root/deploy/packages"; then
        separate_users=yes group=endorse redis_user=endorse-redis
    else
        say "note: $root or $state_dir is closed to other users, so all programs run as root;" \
            "move them to an open folder to give each program its own user"
    fi
}

own() { # own USER FILE...: does nothing without separate users
    local user=$1
    shift
    [ -z "$separate_users" ] || chown -R "$user:${group}" "$@"
}

make_folders() {
    mkdir -p "$state_dir"/{secrets,redis,audit,log,mail/tmp,mail/new,mail/cur,archive} "$services_dir"
    chmod 0700 "$state_dir/secrets" "$state_dir/redis" "$state_dir/audit"
    rm -f "$run_dir"/*.sock
    if [ -n "$separate_users" ]; then
        chgrp "$group" "$run_dir" && chmod 1770 "$run_dir"
        chown -R "endorse-courier:$group" "$state_dir/mail" && chmod -R u=rwX,g=rX,o= "$state_dir/mail"
        chown -R endorse-audit "$state_dir/audit"
    else
        chmod 0700 "$run_dir"
    fi
}

# Which programs hold each secret.  The values are created at the first start and never change.
secret_holders() {
    cat <<'TABLE'
person-key       intake gateway courier
fingerprint-key  intake reference exam renewal courier desk
link-key         reference courier
answers-key      reference
essay-key        intake
conflict-key     intake
desk-key         intake desk
desk-link-key    courier desk
webhook-key      intake courier endorsectl
badge-key        intake
import-key       endorsectl
ops-token        gateway endorsectl
audit-key        audit
archive-intake   intake audit
archive-reference reference audit
archive-renewal  renewal audit
archive-courier  courier audit
archive-gateway  gateway audit
TABLE
}

make_secrets() {
    local folder=$state_dir/secrets name program holders
    umask 077
    for name in $spokes endorsectl admin; do
        [ -f "$folder/$name.secrets" ] || printf 'redis-password %s\n' "$(random_hex 32)" >"$folder/$name.secrets"
    done
    while read -r name holders; do
        local value=""
        for program in $holders; do
            [ -f "$folder/$program.secrets" ] || continue # not part of this installation
            grep -qs "^$name " "$folder/$program.secrets" || {
                # shellcheck disable=SC2086 # a list of programs
                value=${value:-$(known_value "$name" $holders)}
                printf '%s %s\n' "$name" "$value" >>"$folder/$program.secrets"
            }
        done
    done < <(secret_holders)
    if ! grep -q '^door-secret-key ' "$folder/intake.secrets"; then
        "$bin/endorsectl" keys new | while read -r name value; do
            case $name in
            public) printf '%s\n' "$value" >"$state_dir/door.public" ;;
            secret) printf 'door-secret-key %s\n' "$value" >>"$folder/intake.secrets" ;;
            esac
        done
        chmod 0644 "$state_dir/door.public"
    fi
    umask 022
}

known_value() { # the value that a holder has already, or a new one
    local name=$1 program
    shift
    for program in "$@"; do
        awk -v name="$name" '$1 == name { print $2; found = 1 } END { exit !found }' \
            "$state_dir/secrets/$program.secrets" 2>/dev/null && return
    done
    random_hex 32
}

# ---- service folders ----

write_service() { # write_service NAME USER NOTIFY-FD-OR-EMPTY COMMAND
    local folder=$services_dir/$1 as=""
    mkdir -p "$folder/log"
    [ -z "$separate_users" ] || [ -z "$2" ] || as="s6-setuidgid $2"
    [ -z "$3" ] || echo "$3" >"$folder/notification-fd"
    echo 40000 >"$folder/timeout-finish"
    : >"$folder/down" # brought up in order, by us
    [ "$1" = redis ] || [ -p "$folder/pulse" ] || mkfifo "$folder/pulse"
    # The files started, pid and backoff are overwritten in place, which also works on a full disk.
    echo 1 >"$folder/backoff"
    cat >"$folder/run" <<RUN
#!/bin/sh
exec 2>&1
date +%s 1<>started
printf '%-10s\n' \$\$ 1<>pid
$([ "$1" = redis ] || echo "exec 5<>pulse")
$(if [ -f "$state_dir/secrets/${1%.*}.secrets" ]; then echo "exec 3<'$state_dir/secrets/${1%.*}.secrets'"; fi)
$(if [ "$1" = redis ]; then echo "exec 9>>'$state_dir/redis/lock'; flock -w 20 9 || exit 75"; fi)
exec $as $4
RUN
    # Waits 1, 2, 4, ... 30 s while a program keeps dying within ten seconds of its start.  Exit code 78 needs a person.
    cat >"$folder/finish" <<'FINISH'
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
    mkdir -p "$state_dir/log/$1"
    printf '#!/bin/sh\nexec s6-log -b n10 s1000000 "%s"\n' "$state_dir/log/$1" >"$folder/log/run"
    chmod +x "$folder/run" "$folder/finish" "$folder/log/run"
}

is_set() { grep -qE "^[[:space:]]*$1[[:space:]]*=" "$config_file"; } # is_set SETTING: in the settings file

program_flags() { # program_flags NAME INSTANCE
    printf '%s' "--config '$config_file' --state-dir '$state_dir' --instance $2 --instances $instance_list" \
        " --secrets-fd 3 --ready-fd 4 --pulse-fd 5 ${separate_users:+--group-sockets yes}"
    case $1 in
    intake) printf '%s' " --door-endpoint tcp://127.0.0.1:$((http_port + 2))" ;;
    gateway) printf '%s' " --http-port $http_port" ;;
    exam) printf '%s' " --rules-dir '$root/deploy/exam/rules'" ;;
    desk) printf '%s' " --desk-port $((http_port + 1)) --exam-forms-dir '$root/deploy/exam/forms'" ;;
    esac
    case $1 in
    intake | renewal | reference | gateway | courier) is_set policy_dir || printf '%s' " --policy-dir '$root/deploy/policy'" ;;
    esac
    case $1 in
    reference | gateway) printf '%s' " --forms-dir '$root/deploy/forms'" ;;
    intake) printf '%s' " --exam-forms-dir '$root/deploy/exam/forms' --ethics-dir '$root/deploy/ethics'" ;;
    courier) printf '%s' " --mail-dir '$root/deploy/mail'" ;;
    esac
    case $1 in
    courier | gateway) printf '%s' " --ethics-dir '$root/deploy/ethics'" ;;
    esac
    # Links in emails, credentials, and /docs lead here unless public_url is set.
    if [[ $1 =~ ^(courier|gateway|intake)$ ]] && ! is_set public_url; then
        printf '%s' " --public-url http://127.0.0.1:$http_port"
    fi
    case $1 in
    courier | desk) is_set desk_url || printf '%s' " --desk-url http://127.0.0.1:$((http_port + 1))" ;;
    esac
}

write_services() {
    local name i
    rm -rf "$services_dir"
    mkdir -p "$services_dir"
    write_service redis "$redis_user" "" "redis-server '$run_dir/redis.conf'"
    for name in $spokes; do
        for ((i = 0; i < instances[$name]; i++)); do
            write_service "$name.$i" "endorse-$name" 4 "'$bin/endorse-$name' $(program_flags "$name" "$i")"
        done
    done
}

# ---- life ----

admin_redis() {
    REDISCLI_AUTH=$(awk '$1 == "redis-password" { print $2 }' "$state_dir/secrets/admin.secrets") \
        redis-cli --no-auth-warning -s "$run_dir/redis.sock" --user admin "$@"
}

start_all() {
    local name folder log_before
    write_services
    setsid s6-svscan -t 0 "$services_dir" >>"$state_dir/log/svscan" 2>&1 8>&- &
    svscan_pid=$!
    echo $$ >"$run_dir/starter"
    tell_starting
    wait_for "the supervisor" test -p "$services_dir/.s6-svscan/control"
    wait_for "its services" all_supervised
    log_before=$(wc -c 2>/dev/null <"$state_dir/log/redis/current" || echo 0)
    wait_for "the supervisor of Redis" bring_up "$services_dir/redis"
    wait_for_data
    admin_redis -e FUNCTION LOAD REPLACE "$(cat "$root/deploy/redis/endorse.lua")" >/dev/null ||
        { stop_all; fail 78 "Redis refused deploy/redis/endorse.lua"; }
    refuse_newer "$(admin_redis GET wf:format)"
    [ -n "$(admin_redis GET wf:format)" ] ||
        admin_redis -e EVAL "$(cat "$root/deploy/redis/list-applications.lua")" 0 >/dev/null ||
        { stop_all; fail 78 "Redis refused deploy/redis/list-applications.lua"; }
    mark_format
    for name in $spokes; do
        for folder in "$services_dir/$name".*; do
            wait_for "the supervisor of $(basename "$folder")" bring_up "$folder"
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
    tell_started
}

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
    until said=$(admin_redis PING 2>/dev/null) && [ "$said" = PONG ]; do
        if damage >&2; then
            stop_all
            fail 78 "the data in $state_dir/redis is damaged. Restore the folder from your backup," \
                "or check it with: redis-check-aof $state_dir/redis/appendonlydir/*.manifest"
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
        read -rt "$([ -z "$said" ] && echo 0.02 || echo 0.2)" <> <(:) || true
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
        read -rt 0.02 <> <(:) || true
    done
}

# Stops the doors first, then the other programs, then the audit, which copies their last lines, and Redis last.
stop_all() {
    trap '' INT TERM HUP PIPE
    [ -n "${svscan_pid:-}" ] || return 0
    say "Finishing current work."
    end_services
    wait "$svscan_pid" 2>/dev/null || true
    svscan_pid=""
    say "Stopped."
}

end_services() {
    local name folder
    for name in gateway desk intake reference exam renewal courier audit redis; do
        for folder in "$services_dir/$name" "$services_dir/$name".*; do
            [ -d "$folder" ] && s6-svc -wD -T 10000 -d "$folder" 2>/dev/null || true
        done
    done
    # If the state folder was deleted, the control pipe is gone too, but a signal still works.
    s6-svscanctl -t "$services_dir" 2>/dev/null || kill -TERM "${svscan_pid:-}" 2>/dev/null || true
}
