// Sentences about elections and leaders: who voted, what was miscounted, and who believed to lead.
#include <fmt/format.h>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/explain/claims/sentences.hpp"
#include "scenarios/explain/claims/statement.hpp"

namespace whitewater::kv {

namespace {

NodeSet miscounted(const Ballots& ballots) {
    NodeSet nodes;
    for (const Miscount& each : ballots.miscounts) nodes.insert(each.voter);
    return nodes;
}

std::string message_text(const Miscount& miscount) {
    const std::string voter = name_of(miscount.voter);
    if (miscount.message == 0) return fmt::format("a vote from {}", voter);
    if (miscount.kind == raft::MessageKind::request_vote_reply)
        return fmt::format("{}'s reply of term {}", voter, miscount.term);
    if (miscount.kind == raft::MessageKind::pre_vote_reply)
        return fmt::format("{}'s pre-vote reply", voter);
    return fmt::format("a message from {}", voter);
}

// Returns what `leader` counted as votes by mistake; empty if nothing.
std::string miscount_sentences(NodeId leader, raft::Term term, const Ballots& ballots) {
    std::string messages;
    for (const Miscount& each : ballots.miscounts)
        messages += (messages.empty() ? "" : " and ") + message_text(each);
    // A guest's own vote is inferred from its role, so it may have counted nothing.
    if (messages.empty() || miscounted(ballots) == NodeSet::of(leader)) return {};
    return fmt::format(
        " {} also counted {}, but {} had sent it no vote in term {}. The mistake is {}'s.",
        name_of(leader), messages, list_of(miscounted(ballots)), term, name_of(leader));
}

// "n1 and n2 elected n1"
std::string voters_text(const Ballots& ballots, NodeId leader) {
    const bool is_alone = ballots.votes == NodeSet::of(leader);
    return fmt::format("{} {} {}", ballots.votes.is_empty() ? "nobody" : list_of(ballots.votes),
                       ballots.miscounts.empty() && !is_alone ? "elected" : "voted for",
                       is_alone ? "itself" : name_of(leader));
}

// The short form of miscount_sentences(), for a claim about two elections.
std::string miscount_summary(NodeId leader, const Ballots& ballots) {
    if (ballots.miscounts.empty()) return {};
    return fmt::format(" {} counted {} that {} had not given it in this term.", name_of(leader),
                       ballots.miscounts.size() == 1 ? "a vote" : "votes",
                       list_of(miscounted(ballots)));
}

}  // namespace

std::string sentence(const ElectedClaim& claim) {
    const Ballots& ballots = claim.ballots;
    const bool has_majority = claim.members.is_met_by(ballots.votes);
    // A trace shows another Raft's vote for itself only once that is saved, so n1 may well have
    // counted a vote of its own that the trace lacks.
    const bool is_own_unsaved = miscounted(ballots).contains(claim.leader);
    std::string votes = is_own_unsaved ? "without any durable votes" : "without any votes";
    if (!ballots.votes.is_empty())
        votes = fmt::format("with {}the {} of {}{}", has_majority || is_own_unsaved ? "" : "only ",
                            plural("vote", ballots.votes.size()), list_of(ballots.votes),
                            is_own_unsaved ? ", but no durable vote for itself" : "");
    std::string text = fmt::format("{} became leader of term {} {} {}.", name_of(claim.leader),
                                   claim.term, votes, share_of(ballots.votes, claim.members));
    if (!has_majority && !ballots.repeated.is_empty())
        text += fmt::format(" It had counted the {} of {} more than once.",
                            plural("vote", ballots.repeated.size()), list_of(ballots.repeated));
    const NodeSet given = ballots.votes | ballots.uncounted;
    if (!has_majority && claim.members.is_met_by(given) && claim.is_before_all_findings)
        text += fmt::format(
            " It had not yet counted the {} of {}. Including {}, {} servers had voted for it, so "
            "no check reported this election.",
            plural("vote", ballots.uncounted.size()), list_of(ballots.uncounted),
            ballots.uncounted.size() == 1 ? "that vote" : "those votes", given.size());
    return text + miscount_sentences(claim.leader, claim.term, ballots);
}

std::string sentence(const RivalElectionsClaim& claim) {
    const NodeSet votes = claim.ballots.votes;
    const NodeSet earlier = claim.earlier_ballots.votes;
    const NodeSet both = votes & earlier;
    const std::string mistakes = miscount_summary(claim.earlier_leader, claim.earlier_ballots) +
                                 miscount_summary(claim.leader, claim.ballots);
    if (claim.leader == claim.earlier_leader)
        return fmt::format("{} had elected {}, and {} elected it again in the same term.{}",
                           list_of(earlier), name_of(claim.leader), list_of(votes), mistakes);
    const std::string elections =
        fmt::format("{}, and {}", voters_text(claim.earlier_ballots, claim.earlier_leader),
                    voters_text(claim.ballots, claim.leader));
    if (both.is_empty()) return fmt::format("{}.{}", elections, mistakes);
    return fmt::format(
        "{}. {} voted in both elections, although a server may vote only once per term.{}",
        elections, list_of(both), mistakes);
}

std::string sentence(const DiskClaim& claim) {
    const std::string vote =
        claim.vote == nobody ? "no vote" : fmt::format("a vote for {}", name_of(claim.vote));
    return fmt::format("At that point, {}'s disk held term {} and {}.", name_of(claim.node),
                       claim.term, vote);
}

std::string sentence(const ForgottenStateClaim& claim) {
    if (claim.term < claim.durable_term)
        return fmt::format("But it had reported term {} as durable, so {} forgot that term.",
                           claim.durable_term, name_of(claim.node));
    return fmt::format(
        "But it had reported term {} and a vote for {} as durable, so {} forgot its vote.",
        claim.durable_term, name_of(claim.durable_vote), name_of(claim.node));
}

std::string sentence(const BeliefClaim& claim) {
    const std::string node = name_of(claim.node);
    if (claim.led != raft::Term{})
        return fmt::format(
            "{} was stepping down as leader of term {}, because it had learned of term {}.", node,
            claim.led, claim.term);
    if (claim.role == raft::Role::leader)
        return fmt::format("{} believed it was the leader of term {}.", node, claim.term);
    return fmt::format("{} was a {} in term {}.", node, spaced(raft::name_of(claim.role)),
                       claim.term);
}

std::string sentence(const DeposedClaim& claim) {
    return fmt::format("But {} earlier, {} had become leader of term {}.", span_text(claim.before),
                       name_of(claim.leader), claim.term);
}

std::string sentence(const UnconfirmedLeaderClaim& claim) {
    const std::string learners =
        claim.learners.is_empty()
            ? ""
            : fmt::format(" Replies from {} don't count, because a learner has no vote.",
                          list_of(claim.learners));
    return fmt::format(
        "Between the client's call and this answer, {} heard {}, so no majority confirmed that it "
        "was still leader.{}",
        name_of(claim.node),
        claim.heard.is_empty() ? "from no other server" : "only from " + list_of(claim.heard),
        learners);
}

}  // namespace whitewater::kv
