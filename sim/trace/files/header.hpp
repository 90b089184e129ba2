// Writes and reads the header of a trace file, a JSON object that is the same in both forms.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/result.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// The format version that we write, and the oldest one that we read (see tools/docs/formats.md).
inline constexpr std::uint64_t trace_format_version = 4;
inline constexpr std::uint64_t oldest_trace_format_version = 2;

// The limits of a trace that we read. A run has at most as many events, unless --max-events allows
// more. A binary trace stores equal texts once, but they count each time.
inline constexpr std::uint64_t most_trace_events = 100'000'000;
inline constexpr std::uint64_t most_trace_parts = 200'000'000;  // facts, details, or texts
inline constexpr std::uint64_t most_trace_bytes = std::uint64_t{4} << 30;  // of inflated chunks
inline constexpr std::uint64_t most_trace_text = std::uint64_t{16} << 30;
inline constexpr std::uint64_t longest_trace_line = std::uint64_t{64} << 20;  // of JSON

// Returns the error for a trace that has more than `limit`, such as "4 GiB".
std::string beyond_trace_limit(std::string_view limit);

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

// Does the same without the findings, which a binary trace has in its last chunk. Takes only the
// numbers of events, facts, and texts from `counts`.
std::string binary_header_json(const Trace& trace, const TraceHeader& counts);

// Convert the findings up to event `last` to a JSON list and back. The binary form has it in its
// last chunk, where the sentences take little space beside those of the violations. Returns nullopt
// if it is malformed.
std::string findings_json(std::vector<TraceFinding> findings, Seq last);
std::optional<std::vector<TraceFinding>> read_findings(std::string_view json);

// Reads a header. Returns an error if it is from another program or an unknown format version, or
// claims more than the limits. The counts are only claims, so check them before you reserve memory.
// `place` is the header's position, for errors.
Result<TraceHeader> read_header(std::string_view json, const Place& place);

}  // namespace whitewater::sim
