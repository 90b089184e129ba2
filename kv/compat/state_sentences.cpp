// Sentences that restate a server's state. Explanations show a table instead, but programs written
// against earlier versions may put these claims into words.
#include <fmt/format.h>

#include "kv/explanation/claims/phrases.hpp"
#include "kv/explanation/claims/sentences.hpp"
#include "kv/explanation/claims/statement.hpp"

namespace whitewater::kv {

namespace {

// Returns a clause that states the commit index, or "" for index 0, which may be wrong. libraft
// starts with commit index 1, but a trace has only the commits that follow.
std::string commit_clause(raft::Index committed) {
    if (committed == raft::Index{}) return {};
    return fmt::format(", and its commit index was {}", committed.value);
}

std::string vote_clause(const KnowledgeClaim& claim) {
    if (claim.role == raft::Role::leader) return {};
    if (claim.vote == nobody) return ", with no vote";
    return ", with a vote for " + (claim.vote == claim.node ? "itself" : name_of(claim.vote));
}

}  // namespace

// Describes a server's role, vote, log, snapshot, and members just before it acted, so that a
// reader can judge the action.
std::string sentence(const KnowledgeClaim& claim) {
    const std::string node = name_of(claim.node);
    const std::string role = claim.role == raft::Role::leader
                                 ? "the leader of"
                                 : fmt::format("a {} in", spaced(raft::name_of(claim.role)));
    const std::string vote = vote_clause(claim);
    // The state is the one after the event `claim.at`, which is the action or an earlier event.
    const std::string opening = claim.at == claim.seq ? "At that point, " + node + " was"
                                                      : "Until then, " + node + " had been";
    std::string text = fmt::format("{} {} term {}{}. Its log {}", opening, role, claim.term.value,
                                   vote, log_phrase(claim.log));
    if (!claim.log.empty()) {
        const bool is_durable = claim.durable == claim.log.back().last.index;
        text +=
            is_durable ? ", all durable" : fmt::format(", durable up to {}", claim.durable.value);
    }
    text += commit_clause(claim.committed) + ".";
    if (claim.snapshot != raft::Index{})
        text += fmt::format(" Its snapshot reached up to entry {}.", claim.snapshot.value);
    if (!claim.members.empty()) text += fmt::format(" Its members were \"{}\".", claim.members);
    return text;
}

std::string sentence(const ServerStatesClaim& claim) {
    return fmt::format("The servers at that point: {}.", claim.states);
}

}  // namespace whitewater::kv
