// Recognizes files that have nothing to check.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "kv/linearizability/recorded/log.hpp"
#include "tools/importers/histories/field_finder.hpp"

namespace whitewater::tools {

// Returns true if the text has only white space, after any byte order mark.
bool is_blank_text(std::string_view text);

// Returns true for a history that has its frame, but no operation: an empty list, comments of EDN,
// the `null` that Go writes for an empty list, or only the header of a table.
bool is_history_without_operations(std::string_view text,
                                   const linearizability::Renamings& renamings);

// A blank file has only its name to tell its format. This returns a history without operations if
// the name is that of a history, such as history.edn or ops.csv.gz, and otherwise nullopt.
std::optional<linearizability::Log> empty_history_named(const std::string& file);

// Returns true if the file's name has this extension, as a.trace and a.trace.gz have ".trace".
bool has_extension(const std::string& file, std::string_view extension);

}  // namespace whitewater::tools
