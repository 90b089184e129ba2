// Writes a trace as slices, instants, counters, and arrows for Perfetto.
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "kv/cluster/observers/membership.hpp"
#include "scenarios/explain/events/file_words.hpp"
#include "scenarios/export/export.hpp"
#include "scenarios/export/text_buffer.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/json_text.hpp"

namespace whitewater::scenarios {

using sim::Fact;
using sim::Kind;
using sim::Record;
using sim::Trace;

namespace {

// Writes single events of Chrome's trace format as lines of JSON.

// The tracks of a node or client. Syncs and operations can overlap, so they use as many tracks as
// they need, from `lanes` on. So do simultaneous messages, from `more_messages` on.
enum class Track : std::uint32_t {
    none,
    role,
    messages,
    happenings,
    disk,
    lanes,
    more_messages = 2048
};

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
        write('M', point, {what + "_name", "", R"({"name":)" + json_string(text) + "}"});
        const std::uint32_t index = is_process ? point.node.value : track_of(point);
        write('M', point, {what + "_sort_index", "", fmt::format(R"({{"sort_index":{}}})", index)});
    }

    void slice(const TrackPoint& point, Duration length, const PerfettoLabel& label) {
        write('X', point, label, fmt::format(R"(,"dur":{})", length.us));
    }
    // An instant marks its own track, or draws a line across all tracks.
    enum class Scope : char { track = 't', all_tracks = 'g' };
    void instant(const TrackPoint& point, Scope scope, const PerfettoLabel& label) {
        write('i', point, label, fmt::format(R"(,"s":"{}")", std::to_underlying(scope)));
    }
    void counter(const TrackPoint& point, std::string_view field, std::uint64_t value) {
        write('C', point, {std::string(field), "", fmt::format(R"({{"value":{}}})", value)});
    }
    // These begin and end the arrow `id`. Each call attaches to the slice at `point`.
    void arrow_begin(const TrackPoint& point, std::uint64_t id) {
        write('s', point, {"message", "message"}, fmt::format(R"(,"id":{})", id));
    }
    void arrow_end(const TrackPoint& point, std::uint64_t id) {
        write('f', point, {"message", "message"}, fmt::format(R"(,"id":{},"bp":"e")", id));
    }

  private:
    static std::uint32_t track_of(const TrackPoint& point) {
        return std::to_underlying(point.track) + point.lane;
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

// Follows a trace from its beginning. Writes slices for roles, syncs, and operations, and counters
// for the logs. A slice is written when it ends, cut to the selected time. The filter must select
// its node and a kind of event that begins or ends it. With `why`, there are no slices.
class PerfettoStates {
  public:
    // Keeps references to all arguments.
    PerfettoStates(const explain::EventFormatter& formatter, const EventFilter& filter,
                   PerfettoEvents& events)
        : formatter_(formatter), filter_(filter), events_(events) {}

    // Begins or ends the slices that this event affects. A slice is a bar in Perfetto's timeline: a
    // sync of a disk, an operation of a client, or a server's role. `text` is the event's text.
    void follow(const Record& record, std::string_view text) {
        const std::string label(
            explain::word_in(names().of(record.kind).label.words, record.label));
        const Time now = record.time;
        // In the events of a sync, `label` is the file and `b` is the ticket that pairs them.
        const Key sync{record.node, record.label, record.b};
        if (record.kind == Kind::sync_begun) begin(syncs_, sync, record, "sync " + label);
        if (record.kind == Kind::sync_done) end(syncs_.extract(sync), now, "durable");
        if (record.kind == Kind::sync_failed) end(syncs_.extract(sync), now, "failed");
        // The events of a sync by a file call have no ticket. Its end names the call as its cause.
        if (record.kind == Kind::file_call && explain::is_file_sync(record))
            begin(syncs_, {record.node, record.label, record.seq}, record,
                  fmt::format("sync {}", text));
        if (record.kind == Kind::file_synced || record.kind == Kind::file_error)
            end(syncs_.extract({record.node, record.label, record.cause}), now,
                record.kind == Kind::file_synced ? "durable" : "failed");
        if (record.kind == Kind::crash) {
            // Keys sort by node first, so the node's open syncs are adjacent.
            auto open = syncs_.lower_bound({record.node, 0, 0});
            while (open != syncs_.end() && open->second.point.node == record.node)
                end(syncs_.extract(open++), now, "cut short by a crash");
        }
        const Key operation{nobody, 0, record.op.value};
        if (formatter_.kind_of(record) == "invoke") begin(operations_, operation, record, text);
        if (formatter_.kind_of(record) == "result")
            end(operations_.extract(operation), now,
                text.empty() ? label : label + " " + printable(text));
        const bool is_start = record.kind == Kind::resume || record.kind == Kind::boot;
        if (!is_node(record.node) || (record.kind != Kind::pause && !is_start)) return;
        servers_[record.node].is_paused = record.kind == Kind::pause;
        update_role(record.node, now);
    }

    // Applies a change of a server's state. A new role or term begins a new slice, and a new index
    // of its log, such as the commit index, becomes a point of a counter.
    void follow(const Fact& fact, Time now) {
        if (!is_node(fact.entity)) return;
        const std::string_view field = names().fields().word(fact.field);
        Server& server = servers_[fact.entity];
        if (field == "up") server.is_up = fact.after != 0;
        if (field == "role") server.role = fact.after;
        if (field == "term") server.term = fact.after;
        // A role that has no word in the trace's list of roles doesn't begin a slice.
        const bool is_role = field == "role" && (roles_ == nullptr || !role_of(server).empty());
        if (field == "up" || field == "term" || is_role) update_role(fact.entity, now);
        const bool is_counted =
            field == "last" || field == "durable" || field == "committed" || field == "applied";
        const bool is_in_time = now >= filter_.from && now <= filter_.to;
        if (is_counted && is_in_time && is_shown(fact.entity, "commit", "apply"))
            events_.counter({fact.entity, Track::role, now}, field, fact.after);
    }

    // Ends all open slices.
    void finish(Time now) {
        while (!syncs_.empty()) end(syncs_.extract(syncs_.begin()), now, "not ended");
        while (!operations_.empty())
            end(operations_.extract(operations_.begin()), now, "not answered");
        for (const auto& [id, server] : servers_) write_role(id, server, now);
    }

    // Returns the number of parallel tracks that the overlapping slices of `id` needed.
    std::size_t lanes(NodeId id) { return taken_lanes_[id].size(); }

  private:
    // A sync or operation that has not ended.
    struct Open {
        TrackPoint point;
        std::string name;
        sim::Seq event = 0;
    };
    // The key of an open slice: node, file, and ticket for a sync, or {nobody, 0, ID} for an
    // operation.
    using Key = std::tuple<NodeId, std::uint8_t, std::uint64_t>;
    using OpenSlices = std::map<Key, Open>;

    struct Server {
        bool is_up = false;
        bool is_paused = false;
        std::uint64_t role = 0;
        std::uint64_t term = 0;
        std::string state;  // the name of its slice; empty until something is known
        Time since;
    };

    const sim::Names& names() const { return formatter_.names(); }
    std::string role_of(const Server& server) const {
        return printable(explain::word_in(roles_, server.role));
    }

    bool is_shown(NodeId id, const char* first_kind, const char* last_kind) const {
        if (filter_.why || (!filter_.nodes.is_empty() && !filter_.nodes.contains(id))) return false;
        const auto is_kind = [&](const std::string& kind) {
            return kind == first_kind || kind == last_kind;
        };
        return filter_.kinds.empty() || std::ranges::any_of(filter_.kinds, is_kind);
    }

    // Gives each open slice of a process its own lane, because viewers require that the slices of a
    // track nest.
    void begin(OpenSlices& slices, const Key& key, const Record& record, std::string_view name) {
        if (slices.contains(key)) return;
        std::vector<bool>& taken = taken_lanes_[record.node];
        std::uint32_t lane = 0;
        while (lane < taken.size() && taken[lane]) ++lane;
        if (lane == taken.size()) taken.push_back(false);
        taken[lane] = true;
        slices[key] = {{record.node, Track::lanes, record.time, lane}, printable(name), record.seq};
    }

    // Frees the slice's lane, and writes the slice if the filter selects it. Does nothing if
    // `slice` is empty.
    void end(const OpenSlices::node_type& slice, Time now, const std::string& ending) {
        if (slice.empty()) return;
        const Open& open = slice.mapped();
        const NodeId id = open.point.node;
        taken_lanes_[id][open.point.lane] = false;
        const bool is_wanted = is_node(id) ? is_shown(id, "sync_begun", "sync_done") ||
                                                 is_shown(id, "file_call", "file_synced")
                                           : is_shown(id, "invoke", "result");
        if (!is_wanted) return;
        const std::string args = fmt::format(R"({{"event":{},"ending":{}}})", open.event,
                                             json_string(printable(ending)));
        write(open.point, now, {open.name, is_node(id) ? "disk" : "operation", args});
    }

    void update_role(NodeId id, Time now) {
        Server& server = servers_[id];
        std::string state = fmt::format("{}, term {}", role_of(server), raft::Term{server.term});
        if (server.is_paused) state = "paused: " + state;
        if (!server.is_up) state = "down";
        if (state == server.state) return;
        write_role(id, server, now);
        server.state = std::move(state);
        server.since = now;
    }

    void write_role(NodeId id, const Server& server, Time now) {
        if (!server.state.empty() && server.since != now && is_shown(id, "role", "term"))
            write({id, Track::role, server.since}, now, {server.state, "role"});
    }

    void write(TrackPoint point, Time until, const PerfettoLabel& label) {
        point.time = std::max(point.time, filter_.from);
        until = std::min(until, filter_.to);
        if (until >= point.time) events_.slice(point, until - point.time, label);
    }

    const explain::EventFormatter& formatter_;
    const EventFilter& filter_;
    PerfettoEvents& events_;
    std::optional<std::uint64_t> role_field_ = names().fields().number("role");
    const sim::WordList* roles_ =
        role_field_ ? names().values_of_field(static_cast<std::uint8_t>(*role_field_)) : nullptr;
    std::map<NodeId, std::vector<bool>> taken_lanes_;
    OpenSlices syncs_;
    OpenSlices operations_;
    std::map<NodeId, Server> servers_;
};

// Gives the simultaneous messages of a node separate tracks. Perfetto reads all slices of an
// instant before its arrows, so on one track, every arrow would attach to the last of them.
class MessageTracks {
  public:
    TrackPoint next(NodeId id, Time time) {
        Use& use = uses_[id];
        if (std::exchange(use.time, time) != time) use.count = 0;
        const std::uint32_t lane = std::min(use.count++, most_lanes - 1);
        use.lanes = std::max(use.lanes, lane + 1);
        if (lane == 0) return {id, Track::messages, time};
        return {id, Track::more_messages, time, lane};
    }

    void write_names(PerfettoEvents& events) const {
        for (const auto& [id, use] : uses_)
            for (std::uint32_t lane = 1; lane < use.lanes; ++lane)
                events.name({id, Track::more_messages, {}, lane},
                            fmt::format("messages {}", lane + 1));
    }

  private:
    static constexpr std::uint32_t most_lanes = 2048;  // the rest of a process's tracks
    struct Use {
        Time time;
        std::uint32_t count = 0;  // of the messages at that time
        std::uint32_t lanes = 0;
    };
    std::map<NodeId, Use> uses_;
};

// An arrow leads from the sending of a message to one of its deliveries or losses.
using Arrow = std::pair<sim::Seq, sim::Seq>;

// Returns the arrows whose two events are selected, sorted.
std::vector<Arrow> arrows_in(const Trace& trace, const std::vector<bool>& wanted) {
    std::vector<Arrow> arrows;
    for (const Record& end : trace.records)
        if (explain::ends_message(end) && end.msg != 0 && end.msg < end.seq &&
            wanted[end.seq - 1] && wanted[end.msg - 1] &&
            trace.records[end.msg - 1].kind == Kind::send)
            arrows.emplace_back(end.msg, end.seq);
    std::ranges::sort(arrows);
    return arrows;
}

std::string args_of(const Record& record, const std::string& words) {
    std::string args = fmt::format(R"({{"event":{},"cause":{})", record.seq, record.cause);
    if (record.msg != 0) args += fmt::format(R"(,"message":{})", record.msg);
    if (record.term != 0) {
        args += R"(,"term":)";
        sim::append_number(args, record.term);
    }
    if (record.op != OperationId{}) {
        args += R"(,"operation":)";
        sim::append_hex(args, record.op.value);
    }
    return args + fmt::format(R"(,"words":{}}})", json_string(words));
}

struct MessageLayout {
    const std::vector<Arrow>& arrows;
    MessageTracks& tracks;
};

// Writes one event. A send, a delivery, or a loss is a slice of one microsecond, because Perfetto's
// arrows connect only slices. Any other event is an instant.
void write_event(const Record& record, const explain::EventFormatter& formatter,
                 MessageLayout layout, PerfettoEvents& events) {
    std::string kind(formatter.kind_of(record));
    // The kind becomes the category, which PerfettoEvents writes into the JSON without escaping.
    for (char& c : kind)
        if (c == ' ' || c == '"' || c == '\\' || static_cast<unsigned char>(c) < 0x20) c = '_';
    const PerfettoLabel label{formatter.describe_at_node(record), kind,
                              args_of(record, formatter.describe(record))};
    if (record.kind != Kind::send && !explain::ends_message(record)) {
        using enum PerfettoEvents::Scope;
        const Track own_track = record.kind == Kind::disk_write || record.kind == Kind::file_call
                                    ? Track::disk
                                    : Track::happenings;
        return events.instant({record.node, own_track, record.time},
                              kind == "violation" ? all_tracks : track, label);
    }
    const std::vector<Arrow>& arrows = layout.arrows;
    const TrackPoint point = layout.tracks.next(record.node, record.time);
    events.slice(point, microseconds(1), label);
    // A duplicated message has several arrows, so an arrow's ID is the event at which it ends.
    for (auto arrow = std::ranges::lower_bound(arrows, Arrow{record.seq, 0});
         arrow != arrows.end() && arrow->first == record.seq; ++arrow)
        events.arrow_begin(point, arrow->second);
    if (std::ranges::binary_search(arrows, Arrow{record.msg, record.seq}))
        events.arrow_end(point, record.seq);
}

void write_names(NodeId id, std::size_t lanes, PerfettoEvents& events) {
    events.name({id}, id == nobody ? "scenario" : name_of(id));
    events.name({id, Track::happenings}, id == nobody ? "steps and faults" : "events");
    if (id == nobody) return;
    events.name({id, Track::messages}, "messages");
    if (is_node(id)) events.name({id, Track::role}, "role and term");
    if (is_node(id)) events.name({id, Track::disk}, "disk writes");
    const char* const what = is_node(id) ? "syncs" : "operations";
    for (std::uint32_t lane = 0; lane < lanes; ++lane)
        events.name({id, Track::lanes, {}, lane},
                    lane == 0 ? what : fmt::format("{} {}", what, lane + 1));
}

// Writes the elements of Perfetto's list "traceEvents" in one pass over the trace. Every event and
// change of state updates the open slices, even if the filter leaves it out, so that those stay
// correct.
void write_trace_events(const Trace& trace, const EventFilter& filter, TextBuffer& buffer) {
    const explain::EventFormatter formatter(trace);
    const raft::TermNotation notation(kv::traits_in(trace));
    const std::vector<bool> wanted = selected_events(trace, filter, formatter);
    const std::vector<Arrow> arrows = arrows_in(trace, wanted);
    PerfettoEvents events(buffer);
    PerfettoStates states(formatter, filter, events);
    MessageTracks tracks;
    std::set<NodeId> processes;
    auto fact = trace.facts.begin();
    // Facts are sorted by their events. Those of event 0 are the state before the run began.
    for (; fact != trace.facts.end() && fact->seq == 0; ++fact) states.follow(*fact, Time{0});
    for (const Record& record : trace.records) {
        processes.insert(record.node);
        states.follow(record, trace.text_of(record.seq));
        for (; fact != trace.facts.end() && fact->seq == record.seq; ++fact)
            states.follow(*fact, record.time);
        if (wanted[record.seq - 1]) write_event(record, formatter, {arrows, tracks}, events);
    }
    states.finish(trace.records.empty() ? Time{0} : trace.records.back().time);
    // The names of processes and tracks come last, because the number of lanes is known only at the
    // end, and the format allows names anywhere.
    for (const NodeId id : processes) write_names(id, states.lanes(id), events);
    tracks.write_names(events);
}

}  // namespace

void write_perfetto(const Trace& trace, const EventFilter& filter, const TextOut& out) {
    TextBuffer buffer(out);
    buffer.text() +=
        fmt::format(R"({{"displayTimeUnit":"ms","otherData":{{"scenario":{},"seed":"{}",)"
                    R"("fingerprint":"{:016x}","whitewater":{},"verdict":{}}},"traceEvents":[)",
                    json_string(trace.scenario_file), trace.seed, trace.fingerprint,
                    json_string(trace.version), json_string(trace.verdict));
    write_trace_events(trace, filter, buffer);
    buffer.text() += "\n]}\n";
}

}  // namespace whitewater::scenarios
