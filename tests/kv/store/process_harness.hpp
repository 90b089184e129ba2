// A world with one real process among fake ones.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "kv/store/command.hpp"
#include "raft/interface/consensus.hpp"
#include "sim/world/world.hpp"

namespace whitewater::kv {

// Messages take exactly 1 ms, syncs exactly 2 ms, and clocks show true time.
class ProcessHarness : public sim::Actor {
  public:
    ProcessHarness();

    sim::World& world() { return world_; }
    Time time() const { return world_.now(); }

    // Adds a fake machine. It records the messages that it receives, and passes them to `answer`.
    using Answer = std::function<void(NodeId from, ByteView bytes)>;
    void add_fake(NodeId id, Answer answer = {});
    // Adds the machine under test, which runs `program`.
    void add(NodeId id, sim::World::Program program) { world_.add_machine(id, std::move(program)); }

    // Sends a message from a fake machine now.
    void send(NodeId from, NodeId to, ByteView bytes);

    struct Received {
        Time at;
        NodeId by;
        NodeId from;
        Bytes bytes;
    };
    const std::vector<Received>& received() const { return received_; }
    // Returns the replies that a fake client has received.
    std::vector<Reply> replies(NodeId client) const;
    // Returns the messages that a fake machine has received, as text.
    std::vector<std::string> texts(NodeId by) const;

    // Calls `what` at the time `at`.
    void at(Duration at, std::function<void()> what);
    // Executes all events up to `end`, and advances the world to that time.
    void run_until(Duration end);

    void act(std::uint64_t what) override { calls_[what](); }

  private:
    class FakeProcess;

    std::vector<Received> received_;
    std::map<NodeId, sim::Machine*> machines_;
    std::vector<std::function<void()>> calls_;
    std::uint64_t sent_ = 0;
    sim::World world_;  // last, because its machines use the members above
};

}  // namespace whitewater::kv
