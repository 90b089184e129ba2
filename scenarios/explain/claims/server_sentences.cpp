// Sentences about what a server knew: the logs of a vote, and the replies that it had.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <functional>
#include <map>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/explain/claims/sentences.hpp"
#include "scenarios/explain/claims/statement.hpp"

namespace whitewater::kv {

namespace {

std::string end_of_log(raft::EntryId last) {
    return last.index == raft::Index{} ? "was empty" : "ended with " + name(last);
}

// Returns a sentence on how far each follower had acknowledged the leader's log. Followers with the
// same index are named together, the highest index first.
std::string acknowledgments(const RepliesClaim& claim) {
    std::vector<std::string> parts;
    std::map<raft::Index, NodeSet, std::greater<>> peers_by_index;
    for (const RepliesClaim::Reply& reply : claim.replies)
        peers_by_index[reply.acknowledged].insert(reply.peer);
    parts.reserve(peers_by_index.size() + 1);
    for (const auto& [index, nodes] : peers_by_index)
        parts.push_back(index == raft::Index{}
                            ? "of no entry from " + list_of(nodes)
                            : fmt::format("up to entry {} from {}", index.value, list_of(nodes)));
    if (!claim.silent.is_empty()) parts.push_back("none from " + list_of(claim.silent));
    if (claim.replies.empty())
        return fmt::format("{} had received no acknowledgment of an append in term {}.",
                           name_of(claim.leader), claim.term);
    return fmt::format("For its appends in term {}, {} had received acknowledgments {}.",
                       claim.term, name_of(claim.leader), fmt::join(parts, "; "));
}

// Returns sentences on how long ago each follower had last confirmed the leader, from which a
// reader can judge its lease.
std::string confirmations(const RepliesClaim& claim) {
    const std::string leader = name_of(claim.leader);
    std::string text;
    for (const RepliesClaim::Reply& reply : claim.replies) {
        text += fmt::format("{}'s last acknowledgment had arrived {}", name_of(reply.peer),
                            earlier(reply.received));
        if (reply.asked)
            text += fmt::format(", and answered what {} had sent {} before that", leader,
                                span_text(*reply.asked - reply.received));
        text += ". ";
    }
    if (!claim.silent.is_empty())
        text += fmt::format("{} had received no acknowledgment of an append from {} in term {}. ",
                            leader, list_of(claim.silent), claim.term);
    if (!text.empty()) text.pop_back();  // the space after the last sentence
    return text;
}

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

std::string log_phrase(const std::vector<KnowledgeClaim::Run>& log) {
    if (log.empty()) return "was empty";
    std::vector<std::string> runs;
    for (const auto& [first, last] : log) {
        const std::string from = first == last.index ? "" : fmt::format("{} to ", first.value);
        runs.push_back(fmt::format("{}{} (term {})", from, last.index.value, last.term));
    }
    return fmt::format("{} {} {}", log.front().first.value == 1 ? "held" : "ended with",
                       log.front().first == log.back().last.index ? "entry" : "entries",
                       joined(runs));
}

std::string sentence(const ScenarioStepClaim& claim) {
    return steps_phrase({claim}) + ".";
}

std::string steps_phrase(const std::vector<ScenarioStepClaim>& steps) {
    constexpr std::size_t longest = 200;
    std::vector<std::string> texts;
    texts.reserve(steps.size());
    for (const ScenarioStepClaim& step : steps)
        texts.push_back("\"" + (step.text.size() > longest ? shortened(step.text) : step.text) +
                        "\"");
    return fmt::format("{} {}", plural("Step", steps.size()), joined(texts));
}

// Describes a vote with the ends of both logs, and names Raft's rule if the vote broke it.
std::string sentence(const VoteClaim& claim) {
    const std::string voter = name_of(claim.voter);
    const std::string candidate = name_of(claim.candidate);
    std::string text = fmt::format(
        "{} voted for {} in term {}. {}'s log {}, and {}'s own {}", voter, candidate, claim.term,
        candidate, end_of_log(claim.candidate_last), voter, end_of_log(claim.voter_last));
    const bool is_compacted =
        claim.snapshot != raft::Index{} && claim.snapshot >= claim.voter_last.index;
    text += is_compacted ? ", which was also the end of its snapshot." : ".";
    if (claim.is_wrong())
        text += " A voter must refuse a candidate whose log is less up to date than its own.";
    // `heard` is the last arrival from another leader. It is 0 unless add_last_contact() found one.
    if (claim.heard != 0)
        text += fmt::format(" {} had last heard from the leader {} {}.", voter,
                            name_of(claim.heard_from), earlier(claim.since_heard));
    return text;
}

std::string sentence(const RepliesClaim& claim) {
    return claim.topic == RepliesClaim::Topic::entries ? acknowledgments(claim)
                                                       : confirmations(claim);
}

std::string sentence(const FailedSyncClaim& claim) {
    return fmt::format(
        "The sync of {}'s {} failed, so what it had written may be lost. {}", name_of(claim.node),
        file_phrase(claim.file),
        claim.went_on ? "But it went on without reading its disk again." : "It stopped.");
}

std::string sentence(const RefusedStartClaim& claim) {
    return fmt::format("{} refused to start{}.", name_of(claim.node),
                       claim.reason.empty() ? "" : ": " + claim.reason);
}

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

}  // namespace whitewater::kv
