// Traces for tests: a small one, random ones, and a busy one of any length.
#pragma once

#include <rapidcheck.h>

#include <cstddef>
#include <string>

#include "sim/base/result.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// Returns the first difference between the traces, or an empty string if all fields are equal.
std::string difference(const Trace& one, const Trace& other);

// Returns the first error of reading a trace, or "no error".
std::string error_of(const Result<Trace>& result);

// Returns the trace of an election and a crash. It has every kind of value that the formats treat
// differently: words, numbers without a word, hashes, negative numbers, text with escapes, text
// that isn't UTF-8, and facts before the first event.
Trace small_trace();

// Generates traces with any schema that violate no invariant.
rc::Gen<Trace> any_trace();

// Returns at least `events` events like those of five replicas under load, always the same.
Trace busy_trace(std::size_t events);

}  // namespace whitewater::sim
