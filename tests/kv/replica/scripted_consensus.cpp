// How the consensus follows its script, and what the harness records.
#include "tests/kv/replica/scripted_consensus.hpp"

#include "sim/base/overloaded.hpp"

namespace whitewater::kv {

using raft::Effects;

void ScriptedConsensus::start(LocalTime, const raft::DiskImage& disk, Effects& effects) {
    effects.clear();
    script_.recovered = as_text(disk[raft::FileId::log]);
    script_.inputs.emplace_back("start");
    if (script_.react) script_.react("start", effects);
}

void ScriptedConsensus::step(LocalTime, const raft::Input& input, Effects& effects) {
    effects.clear();
    const std::string asked = std::visit(
        Overloaded{
            [](const raft::DeadlinePassed&) { return std::string("deadline"); },
            [](const raft::Packet& p) { return "packet " + std::string(as_text(p.bytes)); },
            [](const raft::Synced& s) { return "synced " + std::to_string(s.token.value); },
            [this](const raft::Propose& p) {
                script_.commands.emplace_back(p.command.begin(), p.command.end());
                return std::string("propose");
            },
            [](const auto&) { return std::string("administration"); },
            [](const raft::ReadRequest& r) { return "read " + std::to_string(r.id.value); },
        },
        input);
    script_.inputs.push_back(asked);
    if (script_.react) script_.react(asked, effects);
}

void add_message(Effects& effects, NodeId to, std::string_view text, std::uint64_t after) {
    raft::Outgoing& message = effects.messages.emplace_back();
    message.to = to;
    message.kind = raft::MessageKind::append_entries_reply;
    message.term = raft::Term{1};
    message.after = raft::Token{after};
    message.promise.kind = raft::Promise::Kind::ack;
    message.bytes.begin = static_cast<std::uint32_t>(effects.bytes.size());
    Writer(effects.bytes).raw(as_bytes(text));
    message.bytes.end = static_cast<std::uint32_t>(effects.bytes.size());
}

void add_write(Effects& effects, std::uint64_t token, std::string_view text) {
    raft::FileWrite& write = effects.writes.emplace_back();
    write.file = raft::FileId::log;
    write.bytes.begin = static_cast<std::uint32_t>(effects.bytes.size());
    Writer(effects.bytes).raw(as_bytes(text));
    write.bytes.end = static_cast<std::uint32_t>(effects.bytes.size());
    effects.syncs.push_back({raft::FileId::log, raft::Token{token}});
}

ReplicaHarness::ReplicaHarness(ReplicaSettings settings) {
    for (const NodeId extra : {node(2), node(3), client(1), client(2)}) processes.add_fake(extra);
    processes.add(node(1), [this, settings](sim::Machine& machine) {
        return std::make_unique<Replica>(machine, std::make_unique<ScriptedConsensus>(script),
                                         *this, settings);
    });
}

void ReplicaHarness::ask(std::uint32_t by, std::uint64_t sequence, const Request& request,
                         std::uint32_t attempt) {
    Command command;
    command.op = OperationId{by * 100 + sequence};
    command.client = client(by);
    command.sequence = sequence;
    command.attempt = attempt;
    command.kind = request.kind;
    command.key = request.key;
    command.argument = request.argument;
    command.expected = request.expected;
    Bytes bytes;
    encode(command, bytes);
    processes.send(client(by), node(1), bytes);
}

raft::EntryId ReplicaHarness::append_proposed(std::uint64_t term) {
    const raft::EntryId entry{raft::Term{term}, raft::Index{script.log.size() + 1}};
    script.log.push_back({entry, raft::EntryKind::command, script.commands.back()});
    return entry;
}

void ReplicaHarness::on_observation(const raft::Observation& said) {
    events.push_back(std::string("observed ") + raft::name_of(said.kind));
}

void ReplicaHarness::on_proposed(NodeId, raft::EntryId entry, const Command&) {
    events.push_back("proposed " + std::to_string(entry.index.value));
}

void ReplicaHarness::on_applied(NodeId, raft::EntryId entry, const Command&, Store::Taken) {
    events.push_back("applied " + std::to_string(entry.index.value));
}

void ReplicaHarness::on_read_served(NodeId, OperationId, raft::Index applied) {
    events.push_back("read at " + std::to_string(applied.value));
}

void ReplicaHarness::on_stopped(NodeId) {
    events.emplace_back("stopped");
}

}  // namespace whitewater::kv
