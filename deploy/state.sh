# shellcheck shell=bash
# state.sh - the folder of an installation and its store, whoever runs the programs: s6 (supervise.sh) or systemd
# (service).
#
# The caller sets state_dir, run_dir, config_file, own_dir (files that go before the shipped ones), and supervisor.
# With separate_users=yes, each program has an OS user of its own.
# shellcheck disable=SC2154

# shellcheck source=deploy/settings.sh
. "$share/settings.sh"
# shellcheck source=deploy/secrets.sh
. "$share/secrets.sh"

spokes=$(awk '/^[a-z]/ { printf "%s%s", gap, $1; gap = " " }' "$share/programs")
group=endorse separate_users=""
declare -A instances=()

# Ends what this script has started.  supervise.sh has more to do.
stop_all() { :; }

own() { # own USER FILE...: does nothing without separate users
    local user=$1
    shift
    [ -z "$separate_users" ] || chown -R "$user:${group}" "$@"
}

# Whether this is one machine of several (services/admin/README.md).  A private copy of its folder is not.
is_member() { [ -f "$state_dir/machines/members.json" ] && [ -z "${ENDORSE_COPY:-}" ]; }

# Whether this runs in the image (container.sh).
is_container() { [ -n "${ENDORSE_CONTAINER:-}" ]; }

# Becomes the command.  In a container, its output goes where all logs go.
become_chore() { # become_chore LOG COMMAND...
    is_container || exec >"$state_dir/log/$1" 2>&1
    exec setpriv --pdeathsig TERM "${@:2}" 6>&- 8>&-
}

# ---- damage (services/admin/README.md) ----

# A private copy is judged by whoever made it.
guard_files() { # guard_files refuse|note
    [ -n "${ENDORSE_COPY:-}" ] ||
        "$share/repair/start.py" "$1" "$state_dir" "$run_dir" "$own_dir" "$(setting audit_dir "$state_dir/audit")"
}

# Under s6, a step of the slow pass every ten minutes, and when a page asks for one.  systemd has endorse-check.
check_when_due() {
    rounds_unchecked=$((${rounds_unchecked:-0} + 1))
    [ "$rounds_unchecked" -ge 600 ] || compgen -G "$run_dir/check-*" >/dev/null || return 0
    ! kill -0 "${checker:-}" 2>/dev/null || return 0
    become_chore check nice -n 15 "$share/repair/main.py" --state "$state_dir" --endorsectl "$bin/endorsectl" step &
    checker=$! rounds_unchecked=0
}

# ---- the folders ----

make_folders() {
    mkdir -p "$state_dir"/{secrets,redis,audit,mail/tmp,mail/new,mail/cur} "$state_dir"/documents/{{0..9},{a..f}} "$run_dir"
    (umask 077 && set -o noclobber && : >"$state_dir/audit/lock") 2>/dev/null || true # an empty folder counts as lost
    chmod 0700 "$state_dir/secrets" "$state_dir/redis" "$state_dir/audit"
    if [ -n "$separate_users" ]; then
        chgrp "$group" "$run_dir" && chmod 1770 "$run_dir"
        # A sandbox keeps every letter, so only those that are not the courier's yet are touched.
        find "$state_dir/mail" \( -type d -o ! -user endorse-courier \) ! -type l \
            -exec chown "endorse-courier:$group" {} + -exec chmod u=rwX,g=rX,o= {} +
        chown -R endorse-audit "$state_dir/audit"
        chgrp -hR "$group" "$state_dir/documents" && chmod 0750 "$state_dir/documents" && chmod 0770 "$state_dir"/documents/?
        own endorse-redis "$state_dir/redis"
    else
        chmod 0700 "$run_dir" "$state_dir/documents"
    fi
}

json_text() {
    local text=${1//\\/\\\\}
    text=${text//$'\n'/\\n} text=${text//$'\t'/\\t}
    printf '"%s"' "${text//\"/\\\"}"
}

# What endorsectl needs to find the programs, and what backups and repairs need if the settings file gets a mistake.
# Everyone may read it, so it leaves out backup_copy_command, which may hold a secret.
write_installation() {
    local name counts="" kept=""
    for name in "${!in_file[@]}"; do
        [[ $name != @(backup_*|*_dir) || $name == backup_copy_command ]] || kept+="\"$name\":$(json_text "$(setting "$name")"),"
    done
    for name in $spokes; do counts+="\"$name\":${instances[$name]:-1},"; done
    cat >"$state_dir/installation.new" <<JSON
{"run_dir":$(json_text "$run_dir"),"http":"http://127.0.0.1:$http_port","url":$(json_text "$(setting public_url)"),
 "door":$(json_text "${derived[door_endpoint]/\*/127.0.0.1}"),"door_public":"$(cat "$state_dir/door.public")",
 "staff":$(json_text "${derived[staff_url]}"),"policy_dir":$(json_text "${derived[policy_dir]}"),
 "audit_dir":$(json_text "$(setting audit_dir)"),
 "keeps_mail":$([ -z "$(setting smtp_url)" ] && echo true || echo false),
 "settings":{${kept%,}},
 "copies_backups":$([ -n "$(setting backup_copy_command)" ] && echo true || echo false),
 "machines":$(is_member && echo true || echo false),
 "supervisor":"$supervisor","config":$(json_text "$config_file"),"instances":{${counts%,}}}
JSON
    chmod 0644 "$state_dir/installation.new"
    mv "$state_dir"/installation.{new,json}
    guard_files note
}

# Every program may create files in run_dir, so this replaces what is there and follows no link.
write_run_file() { # write_run_file NAME [OWNER] <CONTENT
    rm -f "$run_dir/$1"
    (set -o noclobber && cat >"$run_dir/$1")
    [ -z "${2:-}" ] || own "$2" "$run_dir/$1"
}

# ---- one store for one folder ----
# The Redis process itself holds the lock on its data, so the lock outlives a killed deploy/run.  Two servers on one
# data folder would lose accepted events.

data_is_free() {
    [ -d "$state_dir/redis" ] || return 0
    (exec 9>>"$state_dir/redis/lock" && flock -n 9) 2>/dev/null
}

# In MiB: the setting, or half of the memory of the machine or of our cgroup.
redis_memory() {
    local mib bytes
    mib=$(setting redis_memory_mib 0)
    if [ "$mib" = 0 ]; then
        mib=$(awk '$1 == "MemTotal:" { print int($2 / 2048) }' /proc/meminfo)
        bytes=$(cat /sys/fs/cgroup/memory.max 2>/dev/null || echo max)
        [ "$bytes" = max ] || [ $((bytes / 2097152)) -ge "$mib" ] || mib=$((bytes / 2097152))
    fi
    echo $((mib < 16 ? 16 : mib))
}

configure_store() {
    local text
    text=$(<"$share/redis/redis.conf")
    text=${text//@RUN_DIR@/"$run_dir"}
    printf '%s\nmaxmemory %smb\n' "${text//@DATA_DIR@/"$state_dir/redis"}" "$(redis_memory)" |
        write_run_file redis.conf endorse-redis
    "$share/redis/make-acl" "$state_dir/secrets" | write_run_file redis.acl endorse-redis
    rm -f "$run_dir"/{active,audit-held,documents-held,machines.json,redis.crashes}
    is_member || return 0
    echo '{}' | write_run_file machines.json # reads as an agent that does not run
    "$share/machines/commands.py" --state "$state_dir" configure "$(redis_memory)"
    own endorse-redis "$run_dir"/{redis,sentinel}.conf "$state_dir/machines/store.pem"
}

admin_redis() {
    local secret=""
    has_secret redis-password "$state_dir/secrets/admin.secrets" || secret=""
    REDISCLI_AUTH=$secret "$(redis_program cli)" --no-auth-warning -s "$run_dir/redis.sock" --user admin "$@"
}

# An inactive registry that a new store has from its first day needs no coordinator's confirmation
# (common/domain/branding/wf_branding.h).  An own policy file hides the shipped one of its name.
note_inactive_registries() {
    local folders folder file files=()
    local -A seen
    IFS=: read -ra folders <<<"$(folder_list policy_dir)"
    for folder in "${folders[@]}"; do
        for file in "$folder"/*.conf; do
            [ -n "${seen[${file##*/}]:-}" ] || files+=("$file")
            seen[${file##*/}]=1
        done
    done
    while IFS= read -rd "" file; do
        admin_redis HSET '{intake:0}:x:h:face:inactive-from-start' "$(basename "$file" .conf)" 1 >/dev/null </dev/null
    done < <(grep -lsZE '^[^#]*shows_inactive *= *"?true' "${files[@]}")
}

# Only a new installation marks samples on public pages, since an upgrade must not change those
# (common/domain/materials/wf_materials.h).
mark_new_store() {
    note_inactive_registries
    admin_redis HSET '{intake:0}:x:h:materials:change' marks-samples 1 >/dev/null
}

run_in_store() { # run_in_store SCRIPT [ARGUMENT]
    admin_redis -e EVAL "$(<"$share/$1")" 0 "${@:2}" >/dev/null || { stop_all; fail 78 "Redis refused $share/$1"; }
}

# Makes a store that has loaded its data ready for the programs of this release.
open_store() {
    local limit build_id stored_format is_listed="" stored_build=""
    { read -r stored_format && read -r is_listed && read -r stored_build; } < <(admin_redis MGET wf:format wf:listed wf:build) || true
    refuse_newer "$stored_format"
    # A full store would refuse the functions, and then accepted work could not finish.
    limit=$(admin_redis CONFIG GET maxmemory | tail -n 1)
    admin_redis CONFIG SET maxmemory 0 >/dev/null
    admin_redis -e FUNCTION LOAD REPLACE "$(<"$share/redis/endorse.lua")" >/dev/null ||
        { stop_all; fail 78 "Redis refused $share/redis/endorse.lua"; }
    [ -n "$is_listed" ] || [ -n "$(admin_redis KEYS '{*')" ] || mark_new_store
    [ -n "$is_listed" ] || run_in_store migrations/list-applications.lua
    run_in_store migrations/list-had-work.lua
    build_id=$("$bin/endorse-intake" --build-id)
    [ "$stored_build" = "$build_id" ] || run_in_store redis/list-upgrade.lua "$build_id"
    mark_format
    admin_redis CONFIG SET maxmemory "$limit" >/dev/null
}

# ---- the format of the data ----
# It is recorded in Redis and in the folder's own endorse.conf, even when --config names another file.
# A damaged file has no mark, and leaves the judgment to the one in Redis.
marked_format() (config_file=$state_dir/endorse.conf parsed_file="" ENDORSE_DATA_FORMAT="" setting data_format 2>/dev/null)

check_format() {
    data_format=$("$bin/endorse-intake" --print-config | sed -n 's/^# data_format = "\(.*\)"$/\1/p')
    refuse_newer "$(marked_format)"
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
        sed -i --follow-symlinks "s/^[[:space:]]*data_format[[:space:]]*=.*/$line/" "$file"
        [ "$(marked_format)" = "$data_format" ] ||
            printf '\n# Releases before %s cannot read the data in this folder.  Leave this line.\n%s\n' \
                "${data_format#* }" "$line" >>"$file"
    } 2>/dev/null || { stop_all; fail 78 "cannot write to $file; put this line into it: $line"; }
    admin_redis SET wf:format "$data_format" >/dev/null
}
