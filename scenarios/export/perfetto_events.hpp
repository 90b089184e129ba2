// Writes single events of Chrome's trace format as lines of JSON.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "scenarios/export/text_buffer.hpp"
#include "sim/trace/files/json_text.hpp"

namespace whitewater::scenarios {

// The tracks of a node or client. Syncs and operations can overlap, so they use as many tracks as
// they need, from `lanes` on.
enum class Track : std::uint32_t { none, role, messages, happenings, disk, lanes };

// The track and time of an event.
struct TrackPoint {
    NodeId node;
    Track track{};
    Time time{};
    std::uint32_t lane = 0;  // added to the track
};

struct PerfettoLabel {
    std::string name;  // may contain any text
    std::string category{};
    std::string args{};  // a JSON object, or empty
};

// Writes the elements of the list "traceEvents", one per line.
class PerfettoEvents {
  public:
    explicit PerfettoEvents(TextBuffer& buffer) : buffer_(buffer) {}

    // Names the track or, if it is Track::none, its process.
    void name(const TrackPoint& point, std::string_view text) {
        const bool is_process = point.track == Track::none;
        const std::string what = is_process ? "process" : "thread";
        std::string args = R"({"name":)";
        sim::append_string(args, text);
        write('M', point, {what + "_name", "", args + "}"});
        args =
            fmt::format(R"({{"sort_index":{}}})", is_process ? point.node.value : track_of(point));
        write('M', point, {what + "_sort_index", "", args});
    }

    void slice(const TrackPoint& point, Duration length, const PerfettoLabel& label) {
        write('X', point, label, fmt::format(R"(,"dur":{})", length.us));
    }
    // An instant marks its own track, or draws a line across all tracks.
    enum class Scope : char { track = 't', all_tracks = 'g' };
    void instant(const TrackPoint& point, Scope scope, const PerfettoLabel& label) {
        write('i', point, label, fmt::format(R"(,"s":"{}")", static_cast<char>(scope)));
    }
    void counter(const TrackPoint& point, std::string_view field, std::uint64_t value) {
        write('C', point, {std::string(field), "", fmt::format(R"({{"value":{}}})", value)});
    }
    // These begin and end the arrow `id`. Each call attaches to the last slice written at `point`.
    void arrow_begin(const TrackPoint& point, std::uint64_t id) {
        write('s', point, {"message", "message"}, fmt::format(R"(,"id":{})", id));
    }
    void arrow_end(const TrackPoint& point, std::uint64_t id) {
        write('f', point, {"message", "message"}, fmt::format(R"(,"id":{},"bp":"e")", id));
    }

  private:
    static std::uint32_t track_of(const TrackPoint& point) {
        return static_cast<std::uint32_t>(point.track) + point.lane;
    }

    // Writes one element of the list. `more` has further members of its object, each after a comma.
    void write(char phase, const TrackPoint& point, const PerfettoLabel& label,
               std::string_view more = "") {
        // The format identifies processes and threads by numbers that are unique in the file.
        constexpr std::uint32_t tracks_per_process = 4096;
        // Steps and faults happen at no node. Their process gets a number that no address has.
        const std::uint32_t process = point.node == nobody ? max_addresses : point.node.value;
        std::string& line = buffer_.text();
        line += std::exchange(has_any_, true) ? ",\n" : "\n";
        fmt::format_to(std::back_inserter(line), R"({{"ph":"{}","pid":{},"tid":{},"ts":{},"name":)",
                       phase, process, process * tracks_per_process + track_of(point),
                       point.time.us);
        sim::append_string(line, label.name);
        if (!label.category.empty()) line += R"(,"cat":")" + label.category + '"';
        if (!label.args.empty()) line.append(R"(,"args":)") += label.args;
        line.append(more) += '}';
        buffer_.flush_if_large();
    }

    TextBuffer& buffer_;
    bool has_any_ = false;
};

}  // namespace whitewater::scenarios
