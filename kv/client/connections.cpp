// Decides which client requests reach a server, and turns the server's answers into replies.
#include "kv/client/connections.hpp"

namespace whitewater::kv {

// Passes each attempt of a client to a server at most once, as TCP would. An attempt that is
// outdated or was withdrawn is dropped. A duplicate of the latest attempt gets the earlier reply,
// if there is one, or "unknown" if the server has restarted since. A new attempt gets an ID.
Connections::Arrival Connections::arrive(const Command& command, std::uint64_t incarnation) {
    LatestAttempt& latest = latest_[command.client];
    const std::pair number(command.sequence, command.attempt);
    const Call unanswered{command.client,
                          command.kind,
                          {command.op, command.attempt, ReplyStatus::unknown, {}, 0, 0, nobody}};
    if (number < latest.number) return {};
    if (number == latest.number) {
        const bool was_withdrawn = latest.id == raft::ProposalId{};
        if (was_withdrawn) return {};
        // While the server still works on the attempt, `latest.answered` is nullopt, so the
        // duplicate is dropped.
        return {.duplicate_reply =
                    incarnation == latest.incarnation ? latest.answered : unanswered};
    }
    // The client no longer waits for its earlier operations.
    std::erase_if(open_, [&](const auto& id_and_call) {
        const Call& call = id_and_call.second;
        return call.client == command.client && call.reply.op != command.op;
    });
    latest = {number, {++arrivals_}, incarnation};
    open_[latest.id] = unanswered;
    return {latest.id};
}

bool Connections::withdraw(NodeId client, std::uint64_t sequence, std::uint32_t attempt) {
    const std::pair number(sequence, attempt);
    if (latest_[client].number == number) return false;
    latest_[client] = {number};
    return true;
}

// Translates the answer of a server's own state machine into the reply to its client, and closes
// the call. Returns nullopt if the call isn't open. An outcome other than `done` or `unknown` means
// "no match": a get or a remove found no key, or a compare-and-swap found another value.
std::optional<Connections::Call> Connections::answer(const raft::OwnAnswer& answer) {
    using enum raft::OwnAnswer::Outcome;
    if (!open_.contains(answer.id)) return std::nullopt;
    if (answer.outcome == unknown) return close(answer.id, ReplyStatus::unknown);
    Call& call = open_[answer.id];
    call.reply.index = answer.entry.index.value;
    call.reply.entry_term = answer.entry.term.value;
    if (call.kind == OperationKind::get)
        call.reply.response =
            Response::read(answer.outcome == done ? std::optional(answer.value) : std::nullopt);
    else if (answer.outcome == done || call.kind == OperationKind::remove)
        call.reply.response = Response::done();
    else if (call.kind == OperationKind::cas)
        call.reply.response = Response::cas_failed();
    else
        throw raft::ConsensusFailure{"adapter",
                                     "answer(): a put or an append can't end with WW_NO_MATCH", "",
                                     "bad_argument"};
    return close(answer.id, ReplyStatus::done);
}

std::optional<Connections::Call> Connections::refuse(const raft::Refused& refusal) {
    if (!open_.contains(refusal.id)) return std::nullopt;
    open_[refusal.id].reply.leader = is_node(refusal.leader) ? refusal.leader : nobody;
    return close(refusal.id, ReplyStatus::refused);
}

Connections::Call Connections::close(raft::ProposalId id, ReplyStatus status) {
    Call call = std::move(open_.extract(id).mapped());
    call.reply.status = status;
    if (LatestAttempt& latest = latest_[call.client]; latest.id == id) latest.answered = call;
    return call;
}

}  // namespace whitewater::kv
