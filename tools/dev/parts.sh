# shellcheck shell=bash
# What tools/demo, tools/test, and tools/dev/lint share: they run in parts, and print the time of
# each. They source this file right after their `cd` to the project's root folder.

script=$(root=$PWD && cd "$OLDPWD" && realpath --relative-to="$root" "$0")
timed_parts=()
failed_parts=()

# Prints the comment at the top of the script.
print_help() { sed -n '2,/^set /{ /^set /d; s/^# \{0,1\}//; p }' "$script"; }

complain() { echo "$script: $1; see --help" >&2 && exit 2; }

# Runs a command, notes its time, and returns its exit code.
run_part() { # NAME COMMAND...
    local started=$SECONDS status=0 remark=
    "${@:2}" || status=$?
    ((status == 0)) || failed_parts+=("$1") remark='  FAILED'
    timed_parts+=("$(printf '%6d s  %s%s' $((SECONDS - started)) "$1" "$remark")")
    return $status
}

print_times() { printf '%s\n' "${timed_parts[@]}"; }

# Prints the times and the result, and exits with 1 if a part has failed.
finish() {
    print_times
    if [[ ${#failed_parts[@]} -gt 0 ]]; then
        local IFS=,
        echo "FAILED after $SECONDS s: ${failed_parts[*]}" | sed 's/,/, /g'
        exit 1
    fi
    echo "passed in $SECONDS s"
}
