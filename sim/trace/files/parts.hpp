// Reads a binary trace part by part, so that its events are never all in memory.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>

#include "sim/base/bytes.hpp"
#include "sim/base/result.hpp"
#include "sim/trace/files/header.hpp"

namespace whitewater::sim {

// A reader that decodes one chunk of a binary trace at a time, and rejects the same damaged files
// as from_binary(). It reads a trace in an old format as one part, because the conversion needs all
// events.
class TraceParts {
  public:
    virtual ~TraceParts() = default;

    // Reads the next part, or returns an error. There is at least one. REQUIRES: !is_done().
    virtual Result<void> read_next() = 0;
    virtual bool is_done() const = 0;

    // Returns the counts of the whole file, and the trace as far as it is in memory. That trace has
    // the records and facts of only the last part, but the texts and details of all parts so far.
    virtual const TraceHeader& so_far() const = 0;
};

// Returns a reader of `bytes`, which must outlive it. Errors name `file`.
std::unique_ptr<TraceParts> parts_of_binary(ByteView bytes, const std::string& file);

// The totals of the parts before the last one.
struct EarlierParts {
    Seq events = 0;
    Time time{0};  // the time of the last event in those parts
    std::size_t facts = 0;
    std::size_t details = 0;
    std::size_t texts = 0;
};

// Returns a description of an invariant of traces that the last part breaks, or nullopt. It checks
// the same as violated_invariant(), and that each finding is within the events so far.
std::optional<std::string> violated_in_part(const Trace& trace, const EarlierParts& earlier);

}  // namespace whitewater::sim
