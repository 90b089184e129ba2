// Writes single events of Chrome's trace format as lines of JSON.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/time.hpp"
#include "tools/whitewater/support/text_buffer.hpp"
#include "tools/whitewater/traces/export/perfetto_tracks.hpp"

namespace whitewater::tools {

// The track and time of an event.
struct Spot {
    NodeId node;
    Track track{};
    std::uint32_t lane = 0;  // added to the track
    Time time;
};

// Writes the elements of the list "traceEvents", one per line. `args` is a JSON object or empty.
// Names may contain any text.
class PerfettoEvents {
  public:
    explicit PerfettoEvents(TextBuffer& buffer) : buffer_(buffer) {}

    void process_name(NodeId id, std::string_view name);
    void track_name(NodeId id, std::uint32_t track, std::string_view name);

    struct Named {
        std::string_view name;
        std::string_view category;
        std::string_view args;
    };
    void slice(const Spot& spot, Duration length, const Named& named);
    void instant(const Spot& spot, const Named& named);
    // Draws a line across all tracks, for a violation.
    void global_instant(const Spot& spot, const Named& named);
    void counter(const Spot& spot, std::string_view name, std::uint64_t value);
    // Begins and ends the arrow `id`. Each call attaches to the last slice written at `spot`.
    void arrow_begin(const Spot& spot, std::uint64_t id);
    void arrow_end(const Spot& spot, std::uint64_t id);

  private:
    // `more` has further members of the object, each after a comma.
    void write(char phase, const Spot& spot, const Named& named, std::string_view more);

    TextBuffer& buffer_;
    bool has_any_ = false;
};

}  // namespace whitewater::tools
