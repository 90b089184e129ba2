// Sentences about what servers knew and did: their votes, their leaders, and their logs.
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

// Sentences about elections and leaders: who voted, what was miscounted, and who believed to lead.

namespace {

NodeSet miscounted(const Ballots& ballots) {
    NodeSet nodes;
    for (const Miscount& miscount : ballots.miscounts) nodes.insert(miscount.voter);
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
    for (const Miscount& miscount : ballots.miscounts)
        messages += (messages.empty() ? "" : " and ") + message_text(miscount);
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

// Sentences about log entries: who had them, who lost them, and what a server knew to be committed.

std::string sentence(const CopiesClaim& claim) {
    const std::uint32_t copies = claim.on_disk.size();
    const char* only = claim.members.is_met_by(claim.on_disk) ? "" : "only ";
    const std::string servers =
        copies == 0 ? "on no server" : fmt::format("{}on {}", only, list_of(claim.on_disk));
    std::string text =
        fmt::format("Entry {} (term {}) was durable {} {}.", claim.entry.index.value,
                    claim.entry.term, servers, share_of(claim.on_disk, claim.members));
    if (!claim.unsynced.is_empty())
        text += fmt::format(" {} had written it but not synced it.", list_of(claim.unsynced));
    if (!claim.in_memory.is_empty())
        text += fmt::format(" {} had it only in memory.", list_of(claim.in_memory));
    return text;
}

std::string sentence(const UnsyncedAckClaim& claim) {
    return fmt::format(
        "{} acknowledged the log up to entry {} to {}, but its disk held the log only up to entry "
        "{}.",
        name_of(claim.node), claim.last.value, name_of(claim.leader), claim.durable.value);
}

std::string sentence(const TornRecordClaim& claim) {
    const std::string node = name_of(claim.node);
    return fmt::format(
        "The crash had left {} of the {} bytes that {} had not synced to its log, and {} accepted "
        "a "
        "torn record as complete. So it read {}, which is not the one that it had appended at "
        "index {}.",
        claim.survived, claim.unsynced, node, node, name(claim.entry), claim.entry.index.value);
}

std::string lost_entry_sentence(NodeSet nodes, raft::EntryId entry) {
    return fmt::format("As a result, {} lost {}.", list_of(nodes), name(entry));
}

std::string sentence(const LostEntryClaim& claim) {
    if (!claim.is_certain)
        return fmt::format("{} had not synced {}, and never restarted.", name_of(claim.node),
                           name(claim.entry));
    return lost_entry_sentence(NodeSet::of(claim.node), claim.entry);
}

std::string sentence(const MissingEntryClaim& claim) {
    return fmt::format("{} also lacked {}.", name_of(claim.node), name(claim.entry));
}

std::string sentence(const RemainingCopiesClaim& claim) {
    return fmt::format("When the run ended, {} had {}.",
                       claim.holders.is_empty() ? "no server" : "only " + list_of(claim.holders),
                       name(claim.entry));
}

std::string sentence(const NoCommitInTermClaim& claim) {
    return fmt::format(
        "{} had not committed an entry of its own term {} yet. The last committed entry that it "
        "knew of was {}, so it could not know what else earlier leaders had committed.",
        name_of(claim.node), claim.term, name(claim.committed));
}

std::string sentence(const OldTermCommitClaim& claim) {
    return fmt::format(
        "{} was leader of term {}, but this entry is from term {}. Voters prefer the log whose "
        "last entry has the later term, and {}'s log ended with {}. So {} could still win an "
        "election and overwrite {}.",
        name_of(claim.leader), claim.term, claim.entry.term, name_of(claim.rival),
        name(claim.rival_last), name_of(claim.rival), name(claim.entry));
}

}  // namespace whitewater::kv
