# shellcheck shell=bash
# settings.sh - reads the settings, and works out those that depend on where Endorse is installed.
# shellcheck disable=SC2154 # state.sh says what is set

# Whether this is a restored copy for practice (services/admin/README.md).
is_rehearsal() { [ -e "$state_dir/is-rehearsal" ]; }

# What a rehearsal has in place of each setting that leads off this machine, or to a place of the real installation.
# An empty value stands for the default.  No folder can be made below the mark, which is a file.
declare -A in_rehearsal=([sandbox]=no [http_address]=127.0.0.1 [http_port]="" [desk_port]="" [staff_port]="" [door_endpoint]=""
    [public_url]="" [desk_url]="" [staff_url]="" [smtp_url]="" [imap_url]="" [bounce_maildir]=""
    [backup_dir]=@STATE@/is-rehearsal/backups [backup_copy_command]="" [backup_due_hours]=0 [audit_dir]="" [redis_socket]="")

# Prints a setting as the programs read it: from the environment, the file, or the default.
setting() { # setting NAME [DEFAULT]
    if [ -v "in_rehearsal[$1]" ] && is_rehearsal; then
        local fixed=${in_rehearsal[$1]/@STATE@/"$state_dir"}
        printf '%s\n' "${fixed:-${2:-}}"
        return
    fi
    local variable=ENDORSE_${1^^}
    [ "${parsed_file:-}" = "$config_file" ] || parse_settings
    printf '%s\n' "${!variable:-${in_file[$1]:-${2:-}}}"
}

declare -A in_file=()

# Has the programs' parser read $config_file.  Call it outside a $(...) first, or a mistake ends only that.
parse_settings() {
    local name value
    in_file=() parsed_file=$config_file
    while IFS= read -rd "" name && IFS= read -rd "" value; do
        in_file[$name]=$value
    done < <("$bin/endorse-intake" --print-file "$config_file" 2>&1)
    # A complaint has no NUL, so it is left in the name.
    [ -z "$name" ] || fail 78 "$(tail -n 1 <<<"${name%$'\n'}" | text_of_log_line)"
}

# What is worked out here reaches the programs in their environment, where each takes the names it knows.
declare -A derived=()

# With PORT, the doors are on it and the next ones.  Without, the settings may place each door.
derive_settings() { # derive_settings [PORT]
    local name
    http_port=${1:-$(setting http_port "${usual_port:-8080}")}
    [[ $http_port =~ ^[1-9][0-9]{0,4}$ ]] || fail 78 "http_port takes a port number, not '$http_port'"
    derived=([http_port]=$http_port [desk_port]=$((http_port + 1))
        [door_endpoint]=tcp://127.0.0.1:$((http_port + 2)) [staff_port]=$((http_port + 3)))
    [ -n "${1:-}" ] || for name in "${!derived[@]}"; do derived[$name]=$(setting "$name" "${derived[$name]}"); done
    derived[public_url]=$(setting public_url "http://127.0.0.1:$http_port")
    derived[desk_url]=$(setting desk_url "http://127.0.0.1:${derived[desk_port]}")
    derived[staff_url]=$(setting staff_url "http://127.0.0.1:${derived[staff_port]}")
    derived[default_urls]=$(for name in public_url desk_url staff_url; do [ -n "$(setting $name)" ] || printf '%s ' $name; done)
    derived[restored_ms]=$(cat "$state_dir/restored-ms" 2>/dev/null || echo 0)
    for name in "${!text_folders[@]}"; do derived[$name]=$(folder_list "$name"); done
    name=${derived[policy_dir]%"$share/policy"}
    derived[own_policy_dir]=${name%:}
    is_rehearsal || return 0
    for name in "${!in_rehearsal[@]}"; do derived[$name]=$(setting "$name" "${derived[$name]:-}"); done
    derived[run_dir]=$run_dir
}

declare -A text_folders=([policy_dir]=policy [forms_dir]=forms [ethics_dir]=ethics [mail_dir]=mail
    [rules_dir]=exam/rules [exam_forms_dir]=exam/forms)

# The programs learn their folders at the start, so a reload sees a first own file only if its folder is there by then.
make_own_folders() {
    if [[ $own_dir$share == *:* ]]; then
        say "note: files in $own_dir cannot be used, because that path or $share has a colon"
        return
    fi
    # A first backup may have made the folder for its key, closed to the programs' users.
    (umask 022 && mkdir -p "$own_dir" && cd "$own_dir" && chmod a+x . && mkdir -p "${text_folders[@]}") ||
        say "note: a new folder in $own_dir counts only after a restart"
}

# Prints "OWN:SHIPPED" (common/base/conf/wf_conf_folder.h).  OWN is the setting, or else a folder in $own_dir.
folder_list() { # folder_list SETTING
    local shipped=$share/${text_folders[$1]} named folder
    named=$(setting "$1")
    folder=${named:-$own_dir/${text_folders[$1]}}
    [[ $folder == /* ]] || folder=$PWD/$folder
    if [ -z "$named" ] && [ ! -d "$folder" ]; then
        echo "$shipped"
    elif [ "$1" = mail_dir ]; then # the courier has the shipped letters built in
        echo "$folder"
    elif [ "$1" = policy_dir ] && [ -n "$named" ] && [ -f "$folder/network.conf" ]; then # a whole network
        echo "$folder"
    else
        echo "$folder:$shipped"
    fi
}

# Prints lines that both sh and systemd's EnvironmentFile read.
print_environment() {
    local name
    for name in "${!derived[@]}"; do echo "ENDORSE_${name^^}=${derived[$name]}"; done |
        sed -E 's/["\\$`]/\\&/g; s/=(.*)/="\1"/' | sort
}

text_of_log_line() { sed -E '/"text":"/ { s/.*"text":"(([^"\\]|\\.)*)".*/\1/; s/\\(["\\])/\1/g; }'; }

# In a container, a missing secret is given as a variable (secrets.sh).
name_variable() { # name_variable COMPLAINT
    is_container && [[ $1 =~ ${given_secrets// /|} ]] || return 0
    local name=${BASH_REMATCH[0]//-/_}
    echo ". In a container, that secret is ENDORSE_${name^^}"
}

# Every program checks the settings before any starts, so mistakes appear in the terminal.
check_settings() { # check_settings SECRETS-FOLDER
    local name said each environment=()
    local -A answers
    for name in "${!derived[@]}"; do environment+=("ENDORSE_${name^^}=${derived[$name]}"); done
    for name in $spokes; do # all at once, since each reads the policies
        exec {each}< <(export "${environment[@]}" && "$bin/endorse-$name" --config "$config_file" --state-dir "$state_dir" \
            --secrets-file "$1/$name.secrets" --check-config yes 2>&1 && echo passed)
        answers[$name]=$each
    done
    for name in $spokes; do
        each=${answers[$name]}
        IFS= read -rd "" -u "$each" said || exec {each}<&-
        answers[$name]=${said%$'\n'}
    done
    for name in $spokes; do
        said=${answers[$name]}
        [[ $said == *$'\n'passed ]] ||
            fail 78 "endorse-$name is misconfigured: $(tail -n 1 <<<"$said" | text_of_log_line)$(name_variable "$said")"
        [[ $said != *"note: "* ]] || sed -n '/^note: /p' <<<"$said"
    done
}

# Prints the settings file of a new folder.
write_settings() {
    echo "# Settings of Endorse.  To change one, remove the # from its line, then restart $run_command."
    if ! is_container; then
        echo "# This installation is a sandbox: its business clock may be advanced (endorsectl clock)."
        echo 'sandbox = "yes"'
    fi
    print_settings
}

# Prints every setting commented out, with its description and default.  A wrong value in the environment would cut
# the list short.
print_settings() {
    local name text shared="" own_part='# ---- endorse-'
    for name in $spokes; do
        text=$(exec -c "$bin/endorse-$name" --print-config)
        [ -n "$shared" ] || printf '%s' "${shared:=${text%%"$own_part"*}}"
        printf '\n%s\n' "$own_part${text#*"$own_part"}"
    done
}
