// Says how much of a library the runs of a campaign have executed.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/host/notifier.hpp"
#include "scenarios/rafts/build/builder.hpp"

namespace whitewater::rafts {

struct CoveredFunction {
    std::string file;
    std::uint64_t line = 0;
    std::string name;
    std::uint64_t statements = 0;
    std::uint64_t executed = 0;
    std::set<std::uint64_t> missed_lines{};  // those with a statement that never ran
};

// Returns true if the file matches one of these patterns of library.json.
bool matches_any(const std::vector<std::string>& patterns, const std::string& file);

// Adds up the counters that runs have saved in the folder, and returns each function's counts.
Result<std::vector<CoveredFunction>> read_coverage(const BuiltAdapter& adapter,
                                                   const std::string& counters);

// Returns the share of the statements that ran, and the functions that never did. `table` has a
// line for each function, with tabs between its file, line, name, statements, and those that ran.
// Files that match a pattern in `replaced` don't count.
Result<std::string> coverage_summary(std::string_view table,
                                     const std::vector<std::string>& replaced);

// Adds up the coverage counters that programs have saved in the folder, and writes a table with a
// line for each function to the file. Returns coverage_summary() of that table.
Result<std::string> report_coverage(const BuiltAdapter& adapter, const std::string& counters,
                                    const std::string& table_file, host::Notifier& notifier);

}  // namespace whitewater::rafts
