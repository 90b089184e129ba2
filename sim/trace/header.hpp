// Writes and reads the header of a trace file, a JSON object that is the same in both forms.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/result.hpp"
#include "sim/trace.hpp"

namespace whitewater::sim {

// The format version that we write, and the oldest one that we read (see tools/docs/traces.md).
inline constexpr std::uint64_t trace_format_version = 4;
inline constexpr std::uint64_t oldest_trace_format_version = 2;

struct TraceHeader {
    Trace trace;  // without records, facts, and texts
    std::uint64_t events = 0;
    std::uint64_t facts = 0;
    std::uint64_t texts = 0;
    std::uint64_t format = trace_format_version;  // of the file that was read
};

// Return the header as one line without its newline. The second form is for a trace whose events
// aren't in memory.
std::string header_json(const Trace& trace);
std::string header_json(const TraceHeader& head);

// Convert the findings up to event `last` to a JSON list and back. The binary form has it in its
// last chunk, where the sentences take little space beside those of the violations. Returns nullopt
// if it is malformed.
std::string findings_json(std::vector<TraceFinding> findings, Seq last);
std::optional<std::vector<TraceFinding>> read_findings(std::string_view json);

// Reads a header. Returns an error if it is from another program or an unknown format version. The
// counts are only claims, so don't reserve memory for them. `place` is the header's position, for
// errors.
Result<TraceHeader> read_header(std::string_view json, const Place& place);

}  // namespace whitewater::sim
