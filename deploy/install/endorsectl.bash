# Completes the commands and options of endorsectl, and file names elsewhere.
_endorsectl() {
    local -A next=(
@WORDS@
    )
    local command=endorsectl word choices
    for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
        [ -z "${next["$command $word"]+known}" ] || command+=" $word"
    done
    choices=${next[$command]}
    if [[ $2 == -* ]]; then
        choices+=" @SHARED@"
    elif [[ $choices == -* || $3 == --state ]]; then
        choices=""
    fi
    mapfile -t COMPREPLY < <(compgen -W "$choices" -- "$2")
}
complete -o default -F _endorsectl endorsectl
