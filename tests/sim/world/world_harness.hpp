// A small world for simulator tests. Each test scripts the programs of the machines.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "sim/trace/trace.hpp"
#include "sim/world/world.hpp"

namespace whitewater::sim {

// The callbacks of a program. Those that are missing do nothing.
struct Script {
    std::function<void(Machine&)> start{};
    std::function<void(Machine&, NodeId from, std::string_view text)> receive{};
    std::function<void(Machine&)> timer_fired{};
    std::function<void(Machine&, std::uint8_t file, Ticket, SyncResult)> synced{};
};

// A call that a program received.
struct ReceivedCall {
    Time at{};
    NodeId node{};
    std::string what{};  // "hello from n1", "timer", "sync 7", "boot 2"
    friend bool operator==(const ReceivedCall&, const ReceivedCall&) = default;
};

// A world that records all events and all calls of programs.
class WorldHarness : public Actor {
  public:
    explicit WorldHarness(const WorldSettings& settings = {});
    ~WorldHarness() override;

    World& world() { return world_; }
    const Trace& trace() const { return trace_; }

    void add(NodeId id, Script script = {});
    void add_nodes(std::uint32_t count, const Script& script = {});
    Machine& machine(NodeId id) { return *machines_.at(id); }

    // Sends `text` now with term 1 and the next index.
    void send(NodeId from, NodeId to, std::string_view text, std::uint8_t kind = 0);

    // Schedules `what` for time `at`.
    void at(Time at, std::function<void()> what);
    // Executes all events up to `end` and advances the time to it.
    void run_until(Time end);
    void run_for(Duration span) { run_until(world_.now() + span); }

    // Returns the calls that all programs, or the program of one node, received.
    const std::vector<ReceivedCall>& received() const { return received_; }
    std::vector<std::string> received_by(NodeId id) const;
    // Returns the records of one kind, oldest first.
    std::vector<Record> records(Kind kind) const;
    std::string text_of(Seq seq) const;
    // Returns the number of existing process objects.
    int alive() const { return alive_; }

    void act(std::uint64_t what) override;

  private:
    class ScriptedProcess;

    Trace trace_;
    Collector collector_{trace_};
    std::vector<ReceivedCall> received_;
    std::map<NodeId, Script> scripts_;
    std::map<NodeId, Machine*> machines_;
    std::map<NodeId, std::uint64_t> sent_;
    std::vector<std::function<void()>> calls_;
    int alive_ = 0;
    World world_;  // last, because its machines use the members above
};

// Returns settings with which every message takes exactly `latency`.
WorldSettings steady(Duration latency = milliseconds(1));

constexpr Time time_at(Duration since_the_beginning) {
    return Time{since_the_beginning.us};
}

}  // namespace whitewater::sim
