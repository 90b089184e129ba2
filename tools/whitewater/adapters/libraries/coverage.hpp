// Says how much of a library the runs of a campaign have executed.
#pragma once

#include <string>
#include <string_view>

#include "tools/whitewater/adapters/libraries/builder.hpp"

namespace whitewater::tools {

// Returns the share of the statements that ran, and the functions that never did. `table` has a
// line for each function, with tabs between its file, line, name, statements, and those that ran.
// Files that match a pattern in `replaced` don't count.
Result<std::string> coverage_summary(std::string_view table, const Words& replaced);

// Adds up the coverage counters that programs have saved in the folder, and writes a table with a
// line for each function to the file. Returns coverage_summary() of that table.
Result<std::string> report_coverage(const BuiltAdapter& adapter, const std::string& counters,
                                    const std::string& table_file);

}  // namespace whitewater::tools
