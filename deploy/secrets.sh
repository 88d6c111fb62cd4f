# shellcheck shell=bash
# secrets.sh - the secrets of an installation: one file for each program, with only what that program needs.
# shellcheck disable=SC2154 # state.sh says what is set

# Leaves 32 random bytes in $secret, in hex.  A first start needs dozens, so they are read in bulk.  Never call this in a
# subshell, which would leave its digits for the next secret too.
new_secret() {
    [ -n "$unused_digits" ] || unused_digits=$(od -An -v -tx1 -N1024 /dev/urandom | tr -d ' \n')
    secret=${unused_digits:0:64} unused_digits=${unused_digits:64}
    [ ${#secret} = 64 ] || fail 75 "cannot read random bytes from /dev/urandom"
}

# Which programs hold each secret.  The values are created at the first start and never change.
# A rotation adds lines beside them (common/seal/wf_keyring.h).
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
staff-key        staff
staff-link-key   staff courier endorsectl
audit-key        audit
archive-intake   intake audit
archive-reference reference audit
archive-renewal  renewal audit
archive-courier  courier audit
archive-gateway  gateway audit
TABLE
}

# Leaves the value in $secret.
has_secret() { # has_secret NAME FILE...
    local wanted=$1 file name
    for file in "${@:2}"; do
        while read -r name secret _ || [ -n "$name" ]; do [ "$name" != "$wanted" ] || return 0; done <"$file"
    done
    return 1
}

# `endorsectl keys` leaves lines "PROGRAM NAME VALUE" in one file, so that all programs change keys at the same start.
# That file goes last: a start that is cut short here is completed by the next.
take_pending_keys() {
    local pending=$state_dir/secrets/pending-keys file public
    flock 7 # not during a backup or another change of keys
    for file in "$state_dir"/secrets/*.secrets; do
        awk -v program="$(basename "$file" .secrets)" '
            FILENAME == ARGV[1] { if ($1 == program) { changed[$2]; lines = lines $2 " " $3 "\n" } next }
            !($1 in changed) && $1 != "#sha256"
            END { printf "%s", lines }' "$pending" "$file" >"$file.new"
        sync "$file.new"
        mv "$file.new" "$file"
    done
    public=$(awk '$2 == "door-public" { print $3 }' "$pending")
    if [ -n "$public" ]; then
        printf '%s\n' "$public" >"$state_dir/door.public"
        sync "$state_dir/door.public"
    fi
    sync "$state_dir/secrets"
    rm "$pending"
}

# Before a file changes.  The end of the start gives it a new one (guard_files).
drop_checksum() { ! has_secret '#sha256' "$1" || sed -i '/^#sha256 /d' "$1"; }

make_secrets() {
    local folder=$state_dir/secrets name program holders has_rings=yes unused_digits=""
    umask 077
    [ ! -f "$folder/pending-keys" ] || take_pending_keys 7<"$state_dir"
    for name in $spokes endorsectl admin; do
        [ ! -f "$folder/$name.secrets" ] || continue
        new_secret
        printf 'redis-password %s\n' "$secret" >"$folder/$name.secrets"
    done
    grep -qE '^[[:space:]]*[^[:space:]]+\.' "$folder"/*.secrets || [ $? != 1 ] || has_rings=""
    while read -r name holders; do
        local value="" rings=""
        for program in $holders; do
            [ -f "$folder/$program.secrets" ] || continue # not part of this installation
            has_secret "$name" "$folder/$program.secrets" || {
                # shellcheck disable=SC2086 # a list of programs
                [ -n "$value" ] || { find_or_make_secret "$name" $holders; value=$secret; }
                [ -z "$has_rings" ] ||
                    rings=$(awk -v ring="$name." 'index($1, ring) == 1 && !seen[$1]++' "$folder"/*.secrets)
                drop_checksum "$folder/$program.secrets"
                printf '%s\n' ${rings:+"$rings"} "$name $value" >>"$folder/$program.secrets"
            }
        done
    done < <(secret_holders)
    if ! grep -q '^door-secret-key ' "$folder/intake.secrets"; then
        drop_checksum "$folder/intake.secrets"
        "$bin/endorsectl" keys new | while read -r name value; do
            case $name in
            public) printf '%s\n' "$value" >"$state_dir/door.public" ;;
            secret) printf 'door-secret-key %s\n' "$value" >>"$folder/intake.secrets" ;;
            esac
        done
        chmod 0644 "$state_dir/door.public"
    fi
    ! is_container || take_given_secrets
    umask 022
}

# The secrets that an operator gets from a mail provider.  The checksum of their file leaves them out.
given_secrets="smtp-password smtp-client-secret smtp-refresh-token imap-password"
# Each association's Stripe key is one too.  In a container, its variable tells us the association.
for variable in "${!ENDORSE_STRIPE_KEY_@}"; do
    variable=${variable#ENDORSE_} variable=${variable%_FILE} variable=${variable,,}
    given_secrets+=" ${variable//_/-}"
done

# In a container, ENDORSE_SMTP_PASSWORD or the file ENDORSE_SMTP_PASSWORD_FILE replaces the courier's line, and an empty
# value removes it.  The variables end here, so that the programs do not inherit them.
take_given_secrets() {
    local file=$state_dir/secrets/courier.secrets name variable path value
    for name in $given_secrets; do
        variable=ENDORSE_${name^^} variable=${variable//-/_} path=${variable}_FILE
        if [ -n "${!path:-}" ]; then
            [ -z "${!variable:-}" ] || fail 78 "set either $variable or $path, not both"
            value=$(cat -- "${!path}") || fail 78 "$path: mount that file, and let user $(id -u) read it"
        elif [ -v "$variable" ]; then
            value=${!variable}
        else
            continue
        fi
        unset "$variable" "$path"
        [[ $value != *$'\n'* ]] || fail 78 "the secret of $variable must be one line"
        [ "$value" != "$(sed -n "s/^$name //p" "$file")" ] || continue
        { sed "/^$name /d" "$file" && printf '%s' "${value:+$name $value$'\n'}"; } >"$file.new" ||
            fail 75 "cannot write $file.new; free some space"
        sync "$file.new"
        mv "$file.new" "$file"
    done
}

# The demo's invented association takes cards on a pretend checkout, which only a sandbox accepts.
add_pretend_checkout() {
    local file=$state_dir/secrets/courier.secrets
    has_secret stripe-key-example "$file" || echo "stripe-key-example pretend" >>"$file"
}

# Leaves in $secret the value that a holder has already, or a new one.
find_or_make_secret() { # find_or_make_secret NAME HOLDER...
    local program
    for program in "${@:2}"; do
        ! has_secret "$1" "$state_dir/secrets/$program.secrets" 2>/dev/null || return 0
    done
    new_secret
}

# New secrets would make the existing data unreadable, and new folders would hide that data is missing.
refuse_lost_secrets() {
    local code=0
    [ -d "$state_dir/secrets" ] || [ -d "$state_dir/redis" ] || [ -e "$state_dir/door.public" ] || return 0
    # Only the first knows what a lost secret is called.  The second says what to do, if it knows the file.
    (refuse_absent_secrets) || code=$?
    guard_files refuse || exit
    [ "$code" = 0 ] || fail 78 "a secret is missing from $state_dir/secrets. Restore that folder from your backup."
}

refuse_absent_secrets() {
    local name
    [ -d "$state_dir/redis/appendonlydir" ] || return 0
    for name in $spokes endorsectl admin; do
        # A folder from before the workspace gets its secrets now.
        [ "$name" != staff ] || grep -qs '"staff":1' "$state_dir/installation.json" || continue
        [ -s "$state_dir/secrets/$name.secrets" ] ||
            fail 78 "$state_dir/secrets/$name.secrets is missing or empty, and the data cannot be read without it."
    done
    for name in $(secret_holders | cut -d ' ' -f 1) door-secret-key; do
        # Data of the first release comes without these.
        [[ $name =~ ^(import-key|ops-token|archive-.*|staff-.*)$ ]] || has_secret "$name" "$state_dir"/secrets/*.secrets ||
            fail 78 "the secret $name is missing from $state_dir/secrets."
    done
}
