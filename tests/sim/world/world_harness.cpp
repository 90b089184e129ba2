// The scripted processes of a WorldHarness.
#include "tests/sim/world/world_harness.hpp"

#include <algorithm>
#include <utility>

namespace whitewater::sim {

// Runs a script and records its calls.
class WorldHarness::ScriptedProcess : public Process {
  public:
    ScriptedProcess(WorldHarness& harness, Machine& machine) : stage_(harness), machine_(machine) {
        ++stage_.alive_;
    }
    ~ScriptedProcess() override { --stage_.alive_; }
    ScriptedProcess(const ScriptedProcess&) = delete;

    void start() override {
        note("boot " + std::to_string(machine_.incarnation()));
        if (script().start) script().start(machine_);
    }
    void receive(NodeId from, ByteView bytes) override {
        note(std::string(as_text(bytes)) + " from " + name_of(from));
        if (script().receive) script().receive(machine_, from, as_text(bytes));
    }
    void timer_fired() override {
        note("timer");
        if (script().timer_fired) script().timer_fired(machine_);
    }
    void synced(std::uint8_t file, Ticket ticket, SyncResult result) override {
        note("sync " + std::to_string(ticket));
        if (script().synced) script().synced(machine_, file, ticket, result);
    }

  private:
    const Script& script() const { return stage_.scripts_.at(machine_.id()); }
    void note(std::string what) {
        stage_.received_.push_back({stage_.world_.now(), machine_.id(), std::move(what)});
    }

    WorldHarness& stage_;
    Machine& machine_;
};

WorldHarness::WorldHarness(const WorldSettings& settings) : world_(settings) {
    trace_.schema = simulator_schema();
    world_.recorder().attach(&collector_);
}

WorldHarness::~WorldHarness() {
    world_.recorder().attach(nullptr);
}

void WorldHarness::add(NodeId id, Script script) {
    scripts_[id] = std::move(script);
    world_.add_machine(id, [this](Machine& machine) {
        machines_[machine.id()] = &machine;
        return std::make_unique<ScriptedProcess>(*this, machine);
    });
}

void WorldHarness::add_nodes(std::uint32_t count, const Script& script) {
    for (std::uint32_t i = 1; i <= count; ++i) add(node(i), script);
}

void WorldHarness::send(NodeId from, NodeId to, std::string_view text, std::uint8_t kind) {
    machine(from).send(to, {.kind = kind, .term = 1, .index = ++sent_[from], .op = {}},
                       as_bytes(text));
}

void WorldHarness::at(Time at, std::function<void()> what) {
    calls_.push_back(std::move(what));
    world_.call_at(at, *this, calls_.size() - 1);
}

void WorldHarness::act(std::uint64_t what) {
    const auto call = calls_[what];  // copied, because the call may add others
    call();
}

void WorldHarness::run_until(Time end) {
    while (world_.next_event() <= end) world_.step();
    world_.advance_to(end);
}

std::vector<std::string> WorldHarness::received_by(NodeId id) const {
    std::vector<std::string> words;
    for (const ReceivedCall& call : received_)
        if (call.node == id) words.push_back(call.what);
    return words;
}

std::vector<Record> WorldHarness::records(Kind kind) const {
    std::vector<Record> found;
    for (const Record& record : trace_.records)
        if (record.kind == kind) found.push_back(record);
    return found;
}

std::string WorldHarness::text_of(Seq seq) const {
    for (const Trace::TextOf& text : trace_.texts)
        if (text.seq == seq) return std::string(text.text);
    return {};
}

WorldSettings steady(Duration latency) {
    WorldSettings settings;
    settings.network.latency_min = latency;
    settings.network.latency_max = latency;
    settings.disk.sync_min = milliseconds(2);
    settings.disk.sync_max = milliseconds(2);
    settings.message_kinds = {"request_vote", "append_entries", "reply"};
    return settings;
}

}  // namespace whitewater::sim
