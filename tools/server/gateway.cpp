// The pool of clients, and their events in the journal.
#include "tools/server/gateway.hpp"

#include "kv/store/trace_schema.hpp"

namespace whitewater::server {

// A session ignores numbers that it has seen before. So each start of the program has its own 2^40.
// A copy of the folder repeats a start, and a repeated number would get the answer of the earlier
// command. So it begins at a random one of them.
Gateway::Gateway(const Host& host, const Config& config, const Manifest& manifest)
    : host_(host),
      self_(manifest.server),
      settings_{.seed = random_number(),
                .servers = config.members(),
                .attempt = config.election.max,
                .sequence = manifest.starts << 40U | random_number() >> 25U},
      operations_(settings_.sequence) {}

void Gateway::add_slot() {
    const auto number = static_cast<std::uint32_t>(slots_.size());
    Slot& slot = slots_.emplace_back(host_, sim::client_of(self_, number));
    kv::ClientListener& listener = *this;
    auto client = std::make_unique<kv::Client>(slot.machine, listener, settings_);
    slot.client = client.get();
    slot.machine.boot(std::move(client));
    idle_.push_back(number);
}

void Gateway::submit(const kv::Transaction& transaction, Duration timeout, Done done) {
    if (idle_.empty()) add_slot();
    const std::uint32_t number = idle_.back();
    idle_.pop_back();
    kv::Task task;
    task.op = {++operations_ * 64 + self_.value};
    task.request.kind =
        kv::changed_by(transaction).empty() ? kv::OperationKind::get : kv::OperationKind::put;
    task.transaction = encode(transaction);
    task.timeout = timeout;
    task.done = [this, number, done = std::move(done)](const kv::OperationResult& result) {
        idle_.push_back(number);
        done(result);
    };
    Slot& slot = slots_[number];
    slot.machine.call([&] {
        if (leader_ != nobody) slot.client->follow(leader_);
        slot.client->submit(std::move(task));
    });
}

void Gateway::deliver(const Envelope& envelope, ByteView bytes) {
    const std::uint32_t number = sim::number_of_client(envelope.to);
    if (number < slots_.size()) slots_[number].machine.deliver(envelope, bytes);
}

void Gateway::follow(NodeId leader) {
    leader_ = leader;
    if (leader == nobody) return;
    for (Slot& slot : slots_) slot.machine.call([&] { slot.client->follow(leader); });
}

// `trace merge` puts these two events into the words of a history.
void Gateway::on_invoke(NodeId client, const kv::Task& task) {
    if (!host_.tracer.is_tracing()) return;
    const auto kind = static_cast<sim::Kind>(kv::TraceKind::invoke);
    host_.tracer.begin(0, {.kind = kind, .node = client, .op = task.op}, task.transaction);
}

void Gateway::on_result(NodeId client, const kv::Task& task, const kv::OperationResult& result) {
    if (!host_.tracer.is_tracing()) return;
    host_.tracer.timeline().record({.kind = static_cast<sim::Kind>(kv::TraceKind::result),
                                    .label = static_cast<std::uint8_t>(result.ending),
                                    .node = client,
                                    .peer = result.by,
                                    .term = result.term,
                                    .op = task.op,
                                    .a = result.index},
                                   result.response.value.value_or(""));
}

}  // namespace whitewater::server
