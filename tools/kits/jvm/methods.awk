# Turns JaCoCo's XML into Whitewater's table of functions. A line of source is our statement.
#
# Files are named from the package that they all share: io/microraft/impl/log/RaftLog.java becomes
# impl/log/RaftLog.java. A lambda keeps its own row, because its method may run although it doesn't.
BEGIN { RS = "<"; OFS = "\t" }

$1 == "package" {
    folder = attribute("name") "/"
    if (!packages++) shared = folder
    while (shared != "" && index(folder, shared) != 1) sub(/[^\/]*\/$/, "", shared)
}

$1 == "class" {
    file = folder attribute("sourcefilename")
    owner = attribute("name")
    sub(/.*\//, "", owner)
    # The file already names its outer class.
    owner = sub(/^[^$]*[$]/, "", owner) ? owner "." : ""
}

$1 == "method" {
    name = attribute("name")
    sub(/&lt;/, "<", name)
    sub(/&gt;/, ">", name)
    method = file OFS attribute("line") OFS owner name
}

$1 == "/method>" { method = "" }

$1 == "counter" && method != "" && attribute("type") == "LINE" {
    rows[++count] = method OFS (attribute("missed") + attribute("covered")) OFS attribute("covered")
}

END { for (row = 1; row <= count; row++) print substr(rows[row], length(shared) + 1) }

function attribute(key) {
    if (!match($0, " " key "=\"[^\"]*")) return ""
    return substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3)
}
