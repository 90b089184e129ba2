# Completes the commands and options of whitewater, and the names of its scenarios. It asks the
# program, so it is never out of date.
# shellcheck shell=bash

_whitewater() {
    local program=${1/#\~/$HOME} before=${COMP_LINE:0:COMP_POINT} words
    local word=${before##*[[:space:]]}
    if ((COMP_CWORD == 1)); then
        words="$("$program" --help 2> /dev/null |
            sed -n 's/^  \([a-z]\+\) .*/\1/p; s/^Real server.*://p' | tr -d ,) --help --version"
    elif [[ $word == -* ]]; then
        local command=("${COMP_WORDS[1]}")
        [[ ${COMP_WORDS[*]:1:2} == 'trace merge' ]] && command+=(merge)
        words=$("$program" "${command[@]}" --help 2> /dev/null |
            sed -n 's/^  \(-. \[ \)\?\(--[a-z0-9-]\+\).*/\2/p')
    elif ((COMP_CWORD == 2)) && [[ ${COMP_WORDS[1]} == cluster ]]; then
        words=$("$program" cluster --help 2> /dev/null | sed -n 's/^  \([a-z]\+\) .*/\1/p')
    elif [[ ${COMP_WORDS[COMP_CWORD - 1]} == --fail-on ]]; then
        words='advice hazard'
    elif [[ $before == *' --raft '"$word" && $word == @* ]]; then
        words=$("$program" list --rafts 2> /dev/null | cut -d ' ' -f 1)
    elif [[ $word == @* ]]; then
        words=$("$program" list 2> /dev/null | sed -n 's|^\(\(@[^/]*\)/[^ ]*\).*|\1 \2|p')" @all @standard"
    else
        return # bash completes the names of files
    fi
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word" | sort -u)
    # Bash replaces only $2, which may be the end of the word.
    COMPREPLY=("${COMPREPLY[@]#"${word%"$2"}"}")
}

complete -o default -F _whitewater whitewater
