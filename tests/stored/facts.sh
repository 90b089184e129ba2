# shellcheck shell=bash
# What the checks of the folders beside this file share. A check sources it with its own arguments:
#
#     check WHITEWATER CHECKOUT [PART]... [--print]
#
# The check then works in a copy of its folder. Each of its parts is a function that prints facts,
# one per line. Every line of expected.txt for that part must be among them. New facts are fine, and
# --print shows them all. Where a part finds a fact by the wording of an output, adapt it to the new
# wording. The checks need `cc`, `jq`, and `python3`.
set -uo pipefail
export LC_ALL=C
export WHITEWATER_TRUST_FOLDERS=1 # the stored folders name their own adapters

prints=
[[ ${*: -1} == --print ]] && prints=yes && set -- "${@:1:$#-1}"
usage="usage: check WHITEWATER CHECKOUT [PART]... [--print]"
program=$(realpath -e "${1:?$usage}") && checkout=$(realpath -e "${2:?$usage}") || exit 2
chosen_parts=("${@:3}")
export WHITEWATER_SCENARIOS=$checkout/scenarios/library GOPROXY=off GOTOOLCHAIN=local

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
cp -R "$(dirname "$0")/." "$copy"
cd "$copy" || exit 2
chmod -R u+w .
mkdir out bin
ln -s "$program" bin/whitewater
PATH=$copy/bin:$PATH
if [[ -f programs/c/adapter.c ]]; then
    cc -shared -fPIC -I "$checkout/raft/guest" -o solo.so programs/c/adapter.c || exit 2
fi

# Puts Go on the PATH if this part is chosen, or skips the test.
needs_go_for() { # PART
    local go
    [[ " ${chosen_parts[*]} " == *" $1 "* ]] || return 0
    go=$("$checkout/tools/dev/find-go") || { echo "$go" && exit 77; }
    PATH=$go:$PATH
    export GOFLAGS="-trimpath -buildvcs=false" # so it shares the cache of the other tests
}

sum() { sha256sum | cut -c 1-16; }
checksums() { # FOLDER...
    local file
    find "$@" -type f | while read -r file; do echo "$file $(sum < "$file")"; done
}

# Prints the exit code of a command, and the command. Its output stays in out/last.
code() {
    timeout 300 "$program" "$@" < /dev/null > "$copy/out/last" 2> "$copy/out/errors"
    echo "exit $? of $*"
}
said() { jq -r "$@" "$copy/out/last"; }
id_said() { grep -ohE '^  id: .*' "$copy/out/last" | head -n 1 | sed "s|^|$1:|"; }
# shellcheck disable=SC2016 # this is a variable of jq
failures() { said --arg subject "$1" '.failures[] | "\($subject): \(.status) \(.id)"'; }

# Prints the name and the type of each field in out/last.
fields() { # NAME
    # shellcheck disable=SC2016 # these are variables of jq
    said --arg of "$1" 'paths as $p | getpath($p) | select(. != null) | "field of \($of): " +
        ($p | map(if type == "number" then "[]" else "." + . end) | add) + " " + type'
}

# Prints what a trace contains. Events may gain fields, so only those of event_fields.txt count.
# FILTER is a program of jq that changes each event first.
content() { # TRACE [FILTER]
    code trace "$1" --to jsonl
    head -n 1 out/last | jq -r --arg of "$1" \
        '"\($of): \(.seed) \(.events) \(.fingerprint) \(.verdict) \(.raft) \([.findings[]?.id])"'
    echo "$1: scenario $(head -n 1 out/last | jq .scenario | sum)"
    echo "$1: events $(tail -n +2 out/last | jq -cS --rawfile old event_fields.txt \
        "${2:-.}"' | ($old | split("\n") | INDEX(.)) as $is |
            walk(objects |= with_entries(select($is[.key])))' | sum)"
}

# The part for options.txt.
options() {
    local words
    code run --no-such-option --help # with --help, a command only reads its options
    # shellcheck disable=SC2086
    while read -r words; do code $words --help; done < options.txt
}

# Runs the parts that the command line names, or else these, and compares their facts.
check_parts() { # PART...
    local part failed
    [[ ${#chosen_parts[@]} -eq 0 ]] || set -- "${chosen_parts[@]}"
    for part; do
        grep "^$part " expected.txt || { echo "there is no part '$part'" >&2 && exit 2; }
    done > out/expected
    for part; do "$part" | sort -u | sed "s/^/$part | /"; done > out/facts
    if [[ -n $prints ]]; then
        cat out/facts
        return
    fi

    grep -vxFf out/facts out/expected | sed 's/^/no longer true: /' | tee out/missing
    grep -F 'script.sh stops' out/facts
    failed=$(wc -l < out/missing)
    ((failed == 0)) || echo "the same command with --print shows what is true now"
    echo "$(($(wc -l < out/expected) - failed)) passed, $failed failed"
    ((failed == 0))
}
