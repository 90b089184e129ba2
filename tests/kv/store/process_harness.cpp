// The fake processes, and how the harness runs its world.
#include "tests/kv/store/process_harness.hpp"

#include <utility>

namespace whitewater::kv {

class ProcessHarness::FakeProcess : public sim::Process {
  public:
    FakeProcess(ProcessHarness& processes, NodeId id, Answer answer)
        : processes_(processes), id_(id), answer_(std::move(answer)) {}

    void start() override {}
    void receive(NodeId from, ByteView bytes) override {
        processes_.received_.push_back(
            {processes_.time(), id_, from, Bytes(bytes.begin(), bytes.end())});
        if (answer_) answer_(from, bytes);
    }
    void timer_fired() override {}
    void synced(std::uint8_t, sim::Ticket, sim::SyncResult) override {}

  private:
    ProcessHarness& processes_;
    NodeId id_;
    Answer answer_;
};

namespace {

sim::WorldSettings steady() {
    sim::WorldSettings settings;
    settings.network.latency_min = milliseconds(1);
    settings.network.latency_max = milliseconds(1);
    settings.disk.sync_min = milliseconds(2);
    settings.disk.sync_max = milliseconds(2);
    settings.disk.crash = CrashStyle::losing;
    return settings;
}

}  // namespace

ProcessHarness::ProcessHarness() : world_(steady()) {}

void ProcessHarness::add_fake(NodeId id, Answer answer) {
    world_.add_machine(id, [this, id, answer](sim::Machine& machine) {
        machines_[id] = &machine;
        return std::make_unique<FakeProcess>(*this, id, answer);
    });
}

void ProcessHarness::send(NodeId from, NodeId to, ByteView bytes) {
    machines_.at(from)->send(to, {.kind = 0, .term = 1, .index = ++sent_, .op = {}}, bytes);
}

std::vector<Reply> ProcessHarness::replies(NodeId client) const {
    std::vector<Reply> found;
    for (const Received& received : received_)
        if (received.by == client) found.push_back(decode_reply(received.bytes).value());
    return found;
}

std::vector<std::string> ProcessHarness::texts(NodeId by) const {
    std::vector<std::string> found;
    for (const Received& received : received_)
        if (received.by == by) found.emplace_back(as_text(received.bytes));
    return found;
}

void ProcessHarness::at(Duration at, std::function<void()> what) {
    calls_.push_back(std::move(what));
    world_.call_at(Time{at.us}, *this, calls_.size() - 1);
}

void ProcessHarness::run_until(Duration end) {
    while (world_.next_event() <= Time{end.us}) world_.step();
    world_.advance_to(Time{end.us});
}

}  // namespace whitewater::kv
