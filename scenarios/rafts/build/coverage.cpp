// Reads a builder's table of functions, and lists those that never ran.
#include "scenarios/rafts/build/coverage.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "scenarios/host/files.hpp"

namespace whitewater::rafts {

namespace {

std::optional<CoveredFunction> function_in(const std::string& row) {
    CoveredFunction function;
    std::istringstream fields(row);
    std::getline(fields, function.file, '\t') >> function.line >> std::ws;
    std::getline(fields, function.name, '\t') >> function.statements >> function.executed;
    if (!fields || function.executed > function.statements) return std::nullopt;
    for (std::uint64_t line = 0; fields >> line;) function.missed_lines.insert(line);
    return function;
}

Result<std::vector<CoveredFunction>> functions_in(std::string_view table) {
    std::vector<CoveredFunction> functions;
    for (const std::string& row : split_at_each(table, '\n')) {
        const std::optional<CoveredFunction> function = function_in(row);
        if (!function)
            return about("--coverage", fmt::format("the builder printed the wrong line '{}'", row));
        functions.push_back(*function);
    }
    return functions;
}

Result<std::string> table_of_counters(const BuiltAdapter& adapter, const std::string& counters,
                                      const std::string& variables = "") {
    const std::optional<std::string> table = run_builder(
        adapter.manifest, {"coverage", adapter.file.parent_path(), counters}, variables);
    if (!table) return about("--coverage", fmt::format("cannot read the counters in {}", counters));
    return *table;
}

}  // namespace

bool matches_any(const std::vector<std::string>& patterns, const std::string& file) {
    return std::ranges::any_of(patterns, [&](const std::string& pattern) {
        return ::fnmatch(pattern.c_str(), file.c_str(), 0) == 0;
    });
}

Result<std::vector<CoveredFunction>> read_coverage(const BuiltAdapter& adapter,
                                                   const std::string& counters) {
    const Result<std::string> table =
        table_of_counters(adapter, counters, "WHITEWATER_MISSED_LINES=1");
    return table ? functions_in(*table) : table.errors();
}

// Returns lines that list the functions which never ran, and the share of the statements that did.
// `table` is a builder's output, with a line for each function. Files that match `replaced` don't
// count, because the adapter runs its own code in their place.
Result<std::string> coverage_summary(std::string_view table,
                                     const std::vector<std::string>& replaced) {
    std::uint64_t statements = 0;
    std::uint64_t executed = 0;
    std::uint64_t left_out = 0;
    std::map<std::string, std::vector<std::string>> never_ran;  // names of functions, by file
    const Result<std::vector<CoveredFunction>> functions = functions_in(table);
    if (!functions) return functions.errors();
    for (const CoveredFunction& function : *functions) {
        if (matches_any(replaced, function.file)) {
            left_out += function.statements;
            continue;
        }
        statements += function.statements;
        executed += function.executed;
        if (function.executed == 0 && function.statements > 0)
            never_ran[function.file].push_back(function.name);
    }
    if (statements == 0) return about("--coverage", "no statement of the library was counted");

    std::string text = never_ran.empty() ? "" : "functions that never ran\n";
    for (const auto& [file, names] : never_ran)
        text += fmt::format("  {}: {}\n", file, fmt::join(names, ", "));
    // Rounds down, so 99.99% isn't 100%.
    const std::uint64_t permille = executed * 1'000 / statements;
    text += fmt::format("coverage: {}.{}% of the library's statements ran, {} of {}\n",
                        permille / 10, permille % 10, executed, statements);
    if (left_out > 0)
        text += fmt::format("  without {} that the adapter replaces: {}\n", left_out,
                            fmt::join(replaced, " "));
    return text;
}

Result<std::string> report_coverage(const BuiltAdapter& adapter, const std::string& counters,
                                    const std::string& table_file, host::Notifier& notifier) {
    const Result<std::string> table = table_of_counters(adapter, counters);
    if (!table) return table.errors();
    Result<std::string> summary = coverage_summary(*table, adapter.manifest.replaced);
    const std::string heading = "file\tline\tfunction\tstatements\texecuted\n";
    if (summary && host::write_or_notify(table_file, heading + *table, notifier))
        *summary += fmt::format("  {} has each function\n", table_file);
    return summary;
}

}  // namespace whitewater::rafts
