# Turns the output of `gcov --stdout --branch-probabilities --demangled-names` into a line for each
# function, with tabs between its file, line, name, lines of code, and those that ran.
#
# The variable ROOT is left out of paths. Files of the system and of the folder KIT don't count.

/^ *-: *0:Source:/ {
    file = substr($0, index($0, "Source:") + 7)
    counts = file !~ /^\/usr\/(bin|include|lib)\// && index(file, ENVIRON["KIT"] "/") != 1
    if (index(file, ENVIRON["ROOT"] "/") == 1) file = substr(file, length(ENVIRON["ROOT"]) + 2)
    name = ""
}

/^function / {
    name = substr($0, 10)
    gsub(/\(anonymous namespace\)::/, "", name)
    # Template arguments go first, because they may have parentheses, as in std::function<void ()>.
    while (gsub(/<[^<>]*>/, "", name)) continue
    parameters = match(name, /\([^)]*/) ? substr(name, RSTART, RLENGTH) : "" # of an overload
    sub(/(\(| called ).*/, "", name)
    sub(/^[^ ]* /, "", name) # the result of a template
}

# A template's lines come once for all of its instances, and then again under each one's name.
counts && name != "" && /^ *([0-9]+\*?|#####|=====): *[0-9]+:/ {
    split($0, fields, ":")
    line = file SUBSEP (fields[2] + 0)
    owner[line] = name SUBSEP parameters
    if (fields[1] ~ /[0-9]/) has_run[line] = 1
}

END {
    for (line in owner) {
        split(line, place, SUBSEP)
        key = place[1] SUBSEP owner[line]
        if (!(key in first) || place[2] + 0 < first[key]) first[key] = place[2] + 0
        total[key]++
        ran[key] += line in has_run
        if (ENVIRON["WHITEWATER_MISSED_LINES"] && !(line in has_run))
            missed[key] = missed[key] "\t" place[2]
    }
    for (key in total) {
        split(key, place, SUBSEP)
        printf "%s\t%d\t%s\t%d\t%d", place[1], first[key], place[2], total[key], ran[key]
        print missed[key]
    }
}
