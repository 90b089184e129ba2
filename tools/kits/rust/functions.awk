# Turns llvm-cov's LCOV format into Whitewater's table of functions, for the files below $SOURCES.
#
# LLVM has a record for each closure, async block, and instance of a generic function. But it adds
# up their counts for each line. So a line is our statement, and belongs to the last `fn` above it.
BEGIN { FS = "[:,]"; OFS = "\t" }

/^SF:/ {
    path = substr($0, 4)
    start = index(path, ENVIRON["SOURCES"])
    file = substr(path, start + length(ENVIRON["SOURCES"]))
    number = 0
    name = owner = ""
}

/^DA:/ && start {
    while (number < $2 && (getline text < path) > 0) read_line(++number)
    if (text !~ /[A-Za-z0-9]/) next # LLVM also counts comments, blank lines, and braces
    lines++
    if ($3 > 0) executed++
    else if (ENVIRON["WHITEWATER_MISSED_LINES"]) missed = missed "\t" $2
}

/^end_of_record/ { end_function(); close(path) }

function end_function() {
    if (name != "" && lines) print file, first_line, name, lines, (executed + 0) missed
    lines = executed = 0
    missed = ""
}

function read_line(number) {
    sub(/\/\/.*/, "", text)
    if (text ~ /^}/) owner = ""
    if (text ~ /^(pub[^ ]* )?(unsafe )?(impl|trait)[ <]/) owner = type_in(text) "::"
    if (!match(text, /(^|[ \t])(fn|macro_rules!) [$A-Za-z0-9_#]+/)) return
    end_function()
    name = substr(text, RSTART, RLENGTH)
    sub(/.* /, text ~ /^[ \t]/ ? owner : "", name)
    first_line = number
}

# Returns Log for `impl<T: Into<u64>> Store for Log<T> {`.
function type_in(text) {
    while (gsub(/<[^<>]*>/, "", text)) continue
    sub(/(: | where| *[{<]).*/, "", text)
    sub(/.*[ &]/, "", text)
    return text
}
