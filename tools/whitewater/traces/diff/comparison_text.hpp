// The comparison of two runs as text, for a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "scenarios/explain/events/event_formatter.hpp"
#include "sim/trace/trace.hpp"
#include "tools/analysis/diff/diff.hpp"

namespace whitewater::tools {

struct DiffOptions {
    std::size_t most = 20;     // differences listed per table
    std::size_t width = 0;     // lines are truncated to this many characters; 0: they are not
    std::size_t wrap = 0;      // lines are wrapped at this many characters; 0: they are not
    std::string name_a = "A";  // the names of the files
    std::string name_b = "B";
};

// Returns the comparison as text: both runs, the first difference field by field, its consequences,
// and the other differences.
std::string format_comparison(const sim::Trace& a, const sim::Trace& b,
                              const analysis::Comparison& comparison, const DiffOptions& options);

// A run with the words for its events.
struct ComparedRun {
    const sim::Trace& trace;
    explain::EventFormatter formatter{trace};

    const sim::Record& at(sim::Seq seq) const { return trace.records[seq - 1]; }
    std::string describe(sim::Seq seq) const { return formatter.describe(at(seq)); }
};

// Returns a line for each field, with its value in each run. Lines that differ begin with a star.
// If none differs, it returns one line that says so.
std::vector<std::string> field_table(const ComparedRun& a, const ComparedRun& b,
                                     const analysis::Difference& difference);

// Returns a line for the input, and for each action that follows it in either run. Returns none if
// both have the same actions.
std::vector<std::string> call_table(const ComparedRun& a, const ComparedRun& b,
                                    const analysis::Difference& input);

}  // namespace whitewater::tools
