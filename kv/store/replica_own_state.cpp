// Connects the clients to a guest's own state machine.
#include "kv/store/connections.hpp"
#include "kv/store/replica.hpp"
#include "raft/guest/own_state/request.hpp"

namespace whitewater::kv {

// Hands a client's request to a guest that has its own state machine. Such a guest has no sessions,
// so a duplicate never reaches it, and gets the earlier reply instead.
void Replica::pass_to_own_state(const Command& command) {
    const auto [id, duplicate_reply] =
        settings_.connections->arrive(command, machine_.incarnation());
    if (duplicate_reply)
        answer(duplicate_reply->client, duplicate_reply->reply, duplicate_reply->kind);
    // Without an ID, the request is a duplicate, is outdated, or was withdrawn.
    if (id == raft::ProposalId{}) return;
    // The table is in the order of OperationKind.
    constexpr std::uint32_t kinds[] = {WW_GET, WW_PUT, WW_DELETE, WW_APPEND, WW_CAS};
    const auto field = [](std::string_view text) { return ww_bytes{text.data(), text.size()}; };
    const Bytes request =
        raft::guest::request_bytes({kinds[static_cast<int>(command.kind)], field(command.key),
                                    field(command.argument), field(command.expected)});
    step(raft::Propose{request, id});
}

// Sends the answers and refusals of a guest's own state machine to their clients, and passes its
// observations to the checkers. Stops as soon as the server is crashing.
void Replica::pass_on_from_own_state() {
    const auto send = [this](const std::optional<Connections::Call>& call) {
        if (call) answer(call->client, call->reply, call->kind);
    };
    for (const auto& output : effects_.said) {
        if (machine_.is_dying()) return;
        if (const auto* observation = std::get_if<raft::SequenceItem>(&output))
            listener_.on_observed(*observation);
        else
            send(settings_.connections->answer(std::get<raft::OwnAnswer>(output)));
    }
    if (settings_.connections == nullptr || machine_.is_dying()) return;
    for (const raft::Refused& refusal : effects_.refused)
        send(settings_.connections->refuse(refusal));
}

}  // namespace whitewater::kv
