// Copies of the claims about circumstances, with one field changed each.
#pragma once

#include "tests/scenarios/explain/changed_claims.hpp"

namespace whitewater::kv {

inline std::vector<Claim> changed(const ScenarioStepClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.seq = 1; })
        .by([](auto& c) { c.kind = StepKind::round; })
        .by([](auto& c) { c.text += "!"; })
        .all();
}
inline std::vector<Claim> changed(const TrafficClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.seq -= 1; })
        .by([](auto& c) { c.count += 1; })
        .by([](auto& c) { c.example.seq += 1; })
        .by([](auto& c) { c.example.peer.value += 1; })
        .by([](auto& c) { c.took.us += 1; })
        .all();
}
inline std::vector<Claim> changed(const KnowledgeClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.node.value += 1; })
        .by([](auto& c) { c.term.value += 1; })
        .by([](auto& c) { c.vote.value += 1; })
        .by([](auto& c) { c.log.emplace_back(); })
        .by([](auto& c) { c.snapshot.value += 1; })
        .by([](auto& c) { c.durable.value += 1; })
        .by([](auto& c) { c.committed.value += 1; })
        .by([](auto& c) { c.members += "!"; })
        .all();
}
inline std::vector<Claim> changed(const MessageClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.sent.seq += 1; })
        .by([](auto& c) { c.sent.a += 1; })
        .by([](auto& c) { c.details.emplace_back(); })
        .by([](auto& c) { c.text += "!"; })
        .by([](auto& c) { c.sender_crashed += 1; })
        .all();
}
inline std::vector<Claim> changed(const VoteClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.request -= 1; })
        .by([](auto& c) { c.voter.value += 1; })
        .by([](auto& c) { c.term.value += 1; })
        .by([](auto& c) { c.voter_last.term.value += 1; })
        .by([](auto& c) { c.candidate_last.index.value += 1; })
        .by([](auto& c) { c.snapshot.value += 1; })
        .by([](auto& c) { c.heard += 1; })
        .all();
}
inline std::vector<Claim> changed(const RepliesClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.leader.value += 1; })
        .by([](auto& c) { c.term.value += 1; })
        .by([](auto& c) { c.replies.emplace_back(); })
        .by([](auto& c) { c.silent = other(c.silent); })
        .by([](auto& c) { c.read_age = Duration{-1}; })
        .all();
}
inline std::vector<Claim> changed(const FailedSyncClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.seq += 1; })
        .by([](auto& c) { c.node.value += 1; })
        .by([](auto& c) { c.file = raft::FileId::snapshot; })
        .by([](auto& c) { c.went_on = !c.went_on; })
        .all();
}
inline std::vector<Claim> changed(const RefusedStartClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.seq += 1; })
        .by([](auto& c) { c.node.value += 1; })
        .by([](auto& c) { c.reason += "!"; })
        .all();
}
inline std::vector<Claim> changed(const WaitClaim& claim) {
    return Changed(claim)
        .by([](auto& c) { c.node.value += 1; })
        .by([](auto& c) { c.span.us += 1; })
        .by([](auto& c) { c.first_term.value += 1; })
        .by([](auto& c) { c.term.value += 1; })
        .by([](auto& c) { c.requests.emplace_back(); })
        .all();
}

}  // namespace whitewater::kv
