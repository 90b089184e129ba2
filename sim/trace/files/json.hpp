// Writes and reads traces as JSON Lines, for jq, grep, and diff. See tools/docs/formats.md.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sim/base/result.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// Receives a text in pieces. Each view is valid only during the call.
using TextOut = std::function<void(std::string_view)>;

// Write the header line, then one line per event. The result is always the same for the same trace.
// Each piece has about 64 KiB and ends with a newline. REQUIRES: the trace violates no invariant
// (invariants.hpp).
void write_jsonl(const Trace& trace, const TextOut& out);
std::string to_jsonl(const Trace& trace);

// Reads a trace; from_jsonl(to_jsonl(trace)) equals `trace` in every field. A byte order mark,
// CRLF, and blank lines don't matter. Errors name the line, for example of an unknown name or where
// the file is cut off. Memory stays within a small multiple of the text. `file` is its name.
Result<Trace> from_jsonl(std::string_view text, const std::string& file);

}  // namespace whitewater::sim
