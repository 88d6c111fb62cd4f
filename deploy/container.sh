# shellcheck shell=bash
# container.sh - what endorse-run adds in the image (container/README.md), where no package and no systemd help.
# shellcheck disable=SC2154 # supervise.sh sets the folders

# ---- settings ----

# Each program takes the variables that it knows, so none of them would notice a mistyped one.
refuse_unknown_variables() {
    local variable name known secrets=${given_secrets^^}
    secrets=${secrets//-/_}
    [[ ${TZ:-} != [A-Z]*/[A-Za-z]* ]] || [ -f "/usr/share/zoneinfo/$TZ" ] || fail 78 "TZ names no time zone; an example is America/Chicago"
    known=" $(print_settings | sed -n 's/^# \([a-z0-9_]*\) = ".*/\1/p' | tr '\n' ' ') "
    for name in ${secrets,,}; do known+="$name ${name}_file "; done
    for variable in "${!ENDORSE_@}"; do
        name=${variable#ENDORSE_}
        case $name in
        CONTAINER | STATE | UNCHECKED | BUILD | BUILT) ;;
        PORT_[0-9]* | SERVICE_HOST | SERVICE_PORT*) ;; # Kubernetes sets these for a service named endorse
        PORT) [[ ${!variable} == tcp://* ]] || fail 78 "there is no setting $variable; use ENDORSE_HTTP_PORT" ;;
        CONFIG | *_CONFIG | *_FD | STATE_DIR | RUN_DIR | REDIS_SOCKET | SECRETS_FILE | INSTANCE | INSTANCES | DATA_FORMAT)
            fail 78 "remove $variable; the image decides it"
            ;;
        *)
            [[ $name == "${name^^}" && $known == *" ${name,,} "* ]] ||
                fail 78 "there is no setting $variable. Correct or remove it; endorse-run --settings lists the settings." \
                    "The secrets are ENDORSE_${secrets// /, ENDORSE_}"
            ;;
        esac
    done
}

# Published ports arrive on the container's own address.  Some forwarders make every visitor look local, so not even
# loopback is trusted as a proxy.
use_container_defaults() {
    derive_settings "$port"
    ENDORSE_HTTP_ADDRESS=$(setting http_address 0.0.0.0)
    ENDORSE_DOOR_ENDPOINT=$(setting door_endpoint "tcp://*:$((http_port + 2))")
    ENDORSE_TRUSTED_PROXIES=$(setting trusted_proxies)
    [[ $ENDORSE_HTTP_ADDRESS != 127.* ]] || say "note: http_address is the container's own loopback, which no published port reaches"
    export ENDORSE_HTTP_ADDRESS ENDORSE_DOOR_ENDPOINT ENDORSE_TRUSTED_PROXIES
}

# ---- the start ----

refuse_closed_volume() { # refuse_closed_volume DIR
    local closed=$1
    [ ! -w "$1" ] || closed=$(find "$1" -maxdepth 1 ! -name lost+found ! -name own ! -name backups ! -writable -print -quit)
    [ -z "$closed" ] || fail 78 "user $(id -u) cannot write to $closed. Mount the volume writable, and give it to that user:" \
        "docker compose run --rm --user 0 --cap-add CHOWN --cap-add DAC_OVERRIDE endorse chown -R $(id -u):$(id -g) $1"
}

# After a restore that failed or was skipped, an empty installation would look healthy, and have a new key.
refuse_unrestored_volume() { # refuse_unrestored_volume DIR
    local folder=${ENDORSE_BACKUP_DIR:-$1/backups}
    [ -d "$1/redis/appendonlydir" ] || ! compgen -G "$folder/*.age" >/dev/null ||
        fail 78 "this volume has no data, but there are backups in $folder. Restore one as the container's manual says," \
            "or move them away to start an empty installation"
}

refuse_fleeting_backups() {
    local folder
    folder=$(realpath -m "$(setting backup_dir "$state_dir")")
    [[ $folder/ != "$state_dir"/* ]] || return 0
    until [ -e "$folder" ]; do folder=$(dirname "$folder"); done
    [ "$(stat -c %m "$folder")" != / ] && [ "$(stat -f -c %T "$folder")" != tmpfs ] ||
        fail 78 "backups in $(setting backup_dir) would be lost with the container. Mount a volume there, or remove ENDORSE_BACKUP_DIR"
}

# The release's number does not change with every build, so images are told apart by their programs and their Redis.
image_digest() { cat "$bin"/endorse* "$share/redis/endorse.lua" "$(redis_program check-rdb)" | cksum; }

# What the package does before an upgrade.  Only copies of the data are opened.  The backup comes last, so that a container
# that fails and is restarted all night does not fill the volume.
check_and_save() {
    say "Another image ran on this data last. Checking the settings and a copy of the data, then saving a backup."
    flock -u 8 # a backup takes that lock itself
    local folder
    folder=$(setting backup_dir "$state_dir/backups")
    # With its folder named, a save deletes no older backup and does not wait for a copy off the machine.
    ENDORSE_STATE=$state_dir ENDORSE_RUN_DIR=$run_dir ENDORSE_CONFIG=$config_file ENDORSE_OWN_DIR=$own_dir "$share/service" check &&
        backup rehearse && mkdir -p "$folder" && backup save "$folder" ||
        fail 78 "Endorse was not started, and its data is unchanged. Fix this, or start the image that ran last." \
            "To go back to an older image, first restore the backup from before the upgrade."
    refuse_if_in_use
}

backup() { "$share/backup/main.py" --state "$state_dir" --endorsectl "$bin/endorsectl" "$@" 6>&- 8>&-; }

# Runs once the folder is ours, and before anything changes the data.
prepare_container() {
    local digest
    digest=$(image_digest)
    use_container_defaults
    ! is_rehearsal || return 0 # the rest is about backups
    refuse_fleeting_backups
    [ "$digest" != "$(cat "$state_dir/image" 2>/dev/null)" ] || return 0
    [ ! -d "$state_dir/redis/appendonlydir" ] || [ "${ENDORSE_UNCHECKED:-}" = yes ] || check_and_save
    [ -e "$own_dir/backup.recipients" ] || backup make-key
    echo "$digest" >"$state_dir/image"
}

# ---- every night ----

# What endorse-backup.timer does: a backup at 3:15, or as soon after as Endorse runs.  A run that a stop cuts short is
# repeated, and one that fails is not.
save_when_due() {
    local night code=0 mark=$state_dir/log/backup-night
    printf -v night '%(%F)T' $((EPOCHSECONDS - (3 * 60 + 15) * 60))
    [ -n "${saved_night:-}" ] || { read -r saved_night <"$mark"; } 2>/dev/null || saved_night=""
    if [ -n "${saver:-}" ]; then
        ! kill -0 "$saver" 2>/dev/null || return 0
        wait "$saver" || code=$?
        [ "$code" = 0 ] || SERVICE_RESULT=exit-code EXIT_STATUS=$code backup unit-ended backup-failed || true
    elif [ "$night" = "$saved_night" ]; then
        return 0
    elif [ -n "$saved_night" ]; then
        say "Saving the nightly backup."
        timeout --foreground -k 10 12h nice "$bin/endorsectl" --state "$state_dir" backup save 6>&- 8>&- &
        saver=$!
        return 0
    fi
    saver="" saved_night=$night
    echo "$night" >"$mark" || true
}

# The end of a container kills what is left, and a killed backup would leave its unencrypted copy behind.
stop_saving() {
    [ -n "${saver:-}" ] && kill -TERM "$saver" 2>/dev/null || return 0
    wait "$saver" || true
}
