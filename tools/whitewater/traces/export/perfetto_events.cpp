// Writes single events of Chrome's trace format.
#include "tools/whitewater/traces/export/perfetto_events.hpp"

#include "sim/trace/json_text.hpp"

namespace whitewater::tools {

namespace {

std::uint32_t thread_of(NodeId id, std::uint32_t track) {
    return process_of(id) * tracks_per_process + track;
}

}  // namespace

void PerfettoEvents::write(char phase, const Spot& spot, const Named& named,
                           std::string_view more) {
    std::string& line = buffer_.text();
    line += has_any_ ? ",\n" : "\n";
    has_any_ = true;
    fmt::format_to(std::back_inserter(line), R"({{"ph":"{}","pid":{},"tid":{},"ts":{},"name":)",
                   phase, process_of(spot.node),
                   thread_of(spot.node, static_cast<std::uint32_t>(spot.track) + spot.lane),
                   spot.time.us);
    sim::append_string(line, named.name);
    if (!named.category.empty())
        fmt::format_to(std::back_inserter(line), R"(,"cat":"{}")", named.category);
    if (!named.args.empty()) fmt::format_to(std::back_inserter(line), R"(,"args":{})", named.args);
    line.append(more) += '}';
    buffer_.flush_if_large();
}

void PerfettoEvents::process_name(NodeId id, std::string_view name) {
    std::string args = R"({"name":)";
    sim::append_string(args, name);
    write('M', {id, {}, 0, Time{0}}, {"process_name", "", args + "}"}, "");
    args = fmt::format(R"({{"sort_index":{}}})", process_of(id) % scenario_process);
    write('M', {id, {}, 0, Time{0}}, {"process_sort_index", "", args}, "");
}

void PerfettoEvents::track_name(NodeId id, std::uint32_t track, std::string_view name) {
    std::string args = R"({"name":)";
    sim::append_string(args, name);
    write('M', {id, Track{track}, 0, Time{0}}, {"thread_name", "", args + "}"}, "");
    args = fmt::format(R"({{"sort_index":{}}})", track);
    write('M', {id, Track{track}, 0, Time{0}}, {"thread_sort_index", "", args}, "");
}

void PerfettoEvents::slice(const Spot& spot, Duration length, const Named& named) {
    write('X', spot, named, fmt::format(R"(,"dur":{})", length.us));
}

void PerfettoEvents::instant(const Spot& spot, const Named& named) {
    write('i', spot, named, R"(,"s":"t")");
}

void PerfettoEvents::global_instant(const Spot& spot, const Named& named) {
    write('i', spot, named, R"(,"s":"g")");
}

void PerfettoEvents::counter(const Spot& spot, std::string_view name, std::uint64_t value) {
    write('C', spot, {name, "", fmt::format(R"({{"value":{}}})", value)}, "");
}

void PerfettoEvents::arrow_begin(const Spot& spot, std::uint64_t id) {
    write('s', spot, {"message", "message", ""}, fmt::format(R"(,"id":{})", id));
}

void PerfettoEvents::arrow_end(const Spot& spot, std::uint64_t id) {
    write('f', spot, {"message", "message", ""}, fmt::format(R"(,"id":{},"bp":"e")", id));
}

}  // namespace whitewater::tools
