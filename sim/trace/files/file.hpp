// Reads a trace file of either form.
#pragma once

#include <string>

#include "sim/base/bytes.hpp"
#include "sim/base/result.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// Reads a binary or JSON Lines trace, depending on the content. Returns the errors of from_binary()
// and from_jsonl(), with a hint for files that people mistake for traces. `file` is its name.
Result<Trace> read_trace(ByteView bytes, const std::string& file);

// Returns true if the first line is the header of a JSON Lines trace, with its keys in any order.
bool is_text_trace(ByteView bytes);

// Returns true if the bytes neither begin like a trace, nor like a file that people take for one.
bool is_unknown_file(ByteView bytes);

}  // namespace whitewater::sim
