# Turns the kit's structs, flags, and enums into a Rust program, which prints assertions for C.
#
# usage: awk -f layout.awk FILE...      the kit's sources; the result belongs after abi.rs

function snake(name) {
    gsub(/[A-Z]/, "_&", name)
    return tolower(substr(name, 2))
}

function same(c, rust) {
    printf "println!(\"_Static_assert(%s == {}, \\\"%s\\\");\", %s);\n", c, c, rust
}

BEGIN {
    print "fn width<T, F>(_: fn(&T) -> &F) -> usize { size_of::<F>() }"
    print "fn main() {"
    same("WW_HEADER_VERSION", "HEADER_VERSION")
    renamed["OTHER"] = "OTHER_MESSAGE"
    renamed["PLAIN"] = "PLAIN_MESSAGE"
    renamed["UNKNOWN"] = "UNKNOWN_ROLE"
    traits = "^(APPLIES|ALWAYS|NEVER|PLANNED|RESUMES|PAIRED|PRIORITIES|LEARNERS_NEVER|OWN|" \
        "FORMS|RETRANSMITS|LIMITS|RETRIES)"
}

/^}/ { type = set = is_enum = "" }

FILENAME ~ /abi.rs/ && /^pub struct/ {
    type = $3 == "Raft<S>" ? "Raft<()>" : $3
    c_type = "ww_" ($3 == "Switch" ? "option" : $3 == "Raft<S>" ? "raft" : tolower($3))
    c_size = type == "Start" ? "offsetof(ww_start, folder)" : "sizeof(" c_type ")"
    same(c_size, "size::<" type ">()")
}

type && match($0, /^    (pub )?[a-z_]+:/) && !/functions_for_files/ {
    field = $1 == "pub" ? $2 : $1
    sub(/:/, "", field)
    same("offsetof(" c_type ", " field ")", "std::mem::offset_of!(" type ", " field ")")
    same("sizeof((" c_type "*)0)->" field, "width(|all: &" type "| &all." field ")")
}

/^    (Supports|Needs|Obeys|Requests) [{]/ { set = toupper($1) }

set && $2 == "=" { same("WW_" (set == "REQUESTS" || $1 ~ traits ? "" : set "_") $1, $3) }

/^pub enum (EntryKind|MessageKind|Role) / { is_enum = 1; number = 0 }

is_enum && match($1, /^[A-Za-z]+/) && $1 != "pub" {
    name = toupper(snake(substr($1, 1, RLENGTH)))
    same("WW_" (name in renamed ? renamed[name] : name), number++)
}

FILENAME ~ /event.rs/ && $1 ~ /^[0-9]+$/ && match($3, /::[A-Za-z]+/) {
    same("WW_" toupper(snake(substr($3, RSTART + 2, RLENGTH - 2))), $1)
}

END { print "}" }
