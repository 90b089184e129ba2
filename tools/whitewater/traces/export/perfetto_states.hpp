// Writes slices for roles, syncs, and operations, and counters for the logs.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "sim/trace.hpp"
#include "sim/trace/names.hpp"
#include "tools/whitewater/traces/event_filter.hpp"
#include "tools/whitewater/traces/export/perfetto_events.hpp"

namespace whitewater::tools {

// Follows a trace from its beginning. Writes a slice when it ends, cut to the selected time. The
// filter must select its node and a kind of event that begins or ends it. With `why`, there are no
// slices.
class PerfettoStates {
  public:
    // Keeps references to all arguments.
    PerfettoStates(const sim::Trace& trace, const EventFilter& filter, PerfettoEvents& events);

    void follow(const sim::Record& record);
    void follow(const sim::Fact& fact, Time now);
    // Ends all open slices.
    void finish();

    // Returns the number of lanes that the slices of `id` needed.
    std::uint32_t lanes(NodeId id) const { return lanes_.most(id); }

  private:
    // A sync or operation that has not ended.
    struct Open {
        Time since;
        std::uint32_t lane = 0;
        std::string name;
        sim::Seq event = 0;
    };
    struct Server {
        bool is_up = false;
        bool is_paused = false;
        std::uint64_t role = 0;
        std::uint64_t term = 0;
        std::string state;  // the name of its slice; empty until something is known
        Time since;
    };
    using SyncKey = std::tuple<NodeId, std::uint8_t, std::uint64_t>;  // file, ticket

    bool is_shown(NodeId id, const char* begin, const char* end) const;
    void begin_sync(const sim::Record& record);
    void end_sync(const sim::Record& record, const char* ending);
    void end_syncs_of(const sim::Record& crash);
    void begin_operation(const sim::Record& record);
    void end_operation(const sim::Record& record);
    void end(NodeId id, const Open& open, Time now, const std::string& ending);
    void write_role(NodeId id, Server& server, Time now);
    void update_role(NodeId id, Server& server, Time now);
    void write(const Spot& spot, Time until, const PerfettoEvents::Named& named);

    const sim::Trace& trace_;
    const EventFilter& filter_;
    PerfettoEvents& events_;
    sim::Names names_;
    Lanes lanes_;
    std::map<SyncKey, Open> syncs_;
    std::map<OperationId, std::pair<NodeId, Open>> operations_;
    std::map<NodeId, Server> servers_;
};

}  // namespace whitewater::tools
