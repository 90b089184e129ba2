// Answers questions about a step, and describes the rule that it has broken.
#include "raft/invariants/audit/auditors.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "raft/invariants/safety/checks/sentences.hpp"
#include "raft/invariants/safety/old_signatures.hpp"
#include "raft/invariants/safety/quorums.hpp"

namespace whitewater::raft::audit {

namespace {

// Returns true if the server leads, and a reply answers what it has sent to a current follower.
bool is_current(const Step& step, Term term, std::uint64_t round) {
    return step.after.leads() && step.peers().contains(step.from) && term == step.after.term &&
           round >= step.raft.progress(step.from)->first_round();
}

}  // namespace

State State::of(const Raft& raft) {
    return {raft.role(),
            raft.term(),
            raft.hard_state().vote,
            raft.leader(),
            raft.log().last(),
            raft.commit(),
            raft.durable(),
            raft.read_round(),
            raft.deadline(),
            raft.log().base().index,
            raft.snapshot().last().index,
            raft.configuration(),
            raft.configurations().latest().id.index};
}

const AppendEntriesReply* Step::answer_of_follower() const {
    const auto* m = got<AppendEntriesReply>();
    const bool counts = m != nullptr && m->outcome != AppendOutcome::stale_term &&
                        is_current(*this, m->term, m->read_round);
    return counts ? m : nullptr;
}

std::optional<std::uint64_t> Step::round_of_follower() const {
    if (const AppendEntriesReply* m = answer_of_follower()) return m->read_round;
    const auto* m = got<InstallSnapshotReply>();
    if (m != nullptr && is_current(*this, m->term, m->read_round)) return m->read_round;
    return std::nullopt;
}

bool Step::has_asked_all_followers() const {
    return (receivers_of(MessageKind::append_entries) |
            receivers_of(MessageKind::install_snapshot)) == peers();
}

NodeSet Step::receivers_of(MessageKind kind) const {
    NodeSet receivers;
    for (const Outgoing& outgoing : effects.messages)
        if (outgoing.kind == kind) receivers.insert(outgoing.to);
    return receivers;
}

NodeSet Step::new_peers() const {
    return was_elected() ? peers() : peers() - before.configuration.members();
}

bool Step::is_majority(NodeSet nodes) const {
    return raft::is_majority(nodes, after.configuration);
}

bool Step::may_stand() const {
    NodeSet needed = after.configuration.voters();
    if (after.configured > after.commit)
        needed =
            needed | raft.configurations().at(previous(after.configured)).configuration.voters();
    return needed.contains(settings.self) && after.last >= settings.joins_after;
}

bool Step::was_settled() const {
    return before.leads() && before.commit >= before.configured &&
           raft.log().matches({before.term, before.commit});
}

bool Step::must_retire() const {
    return was_settled() && !before.configuration.voters().contains(settings.self);
}

bool Step::has_said(ObservationKind kind) const {
    return std::ranges::contains(effects.observations, kind, &Observation::kind);
}

bool Step::has_timed_out() const {
    return is<DeadlinePassed>() && now >= before.deadline;
}

bool Step::has_heard_leader() const {
    if (const auto* m = got<TimeoutNow>()) return m->term >= before.term;
    if (const auto* m = got<InstallSnapshot>()) return m->term >= before.term;
    const auto* m = got<AppendEntries>();
    return m != nullptr && m->term >= before.term;
}

bool Step::has_granted_vote() const {
    const auto* m = reply<RequestVoteReply>();
    return m != nullptr && m->kind == VoteKind::vote && m->answer == VoteAnswer::granted;
}

// Describes a broken protocol rule: what the rule asks for, and what the server did instead.

namespace {

struct Expectation {
    std::string_view rule;
    std::string_view text;
};

constexpr Expectation expectations[] = {
    {"adopts_higher_terms", "a server ends in the higher of its own term and the message's"},
    {"answers_candidates",
     "a server answers each candidate, grants its vote exactly if that is free and the "
     "candidate's log is at least as up to date, and then follows; pre-votes need no disk"},
    {"changes_members",
     "a leader takes the next step of a change as soon as the last one is committed and the new "
     "voters have caught up, and counts only what they answer from then on"},
    {"check_quorum",
     "a leader steps down exactly if CheckQuorum is on and no majority has answered for an "
     "election timeout"},
    {"compaction",
     "a server takes a snapshot when one is due, and then discards exactly the entries that it "
     "needn't keep for its followers"},
    {"consistency_check",
     "a follower answers each AppendEntries: it rejects an old term, says where a conflict "
     "begins, or else acknowledges and commits exactly what the message covers"},
    {"dropped_messages", "a server reports each message that it drops, with the true reason"},
    {"drops_forgeries", "a server drops an impossible message, even if its checksum is valid"},
    {"effects", "the effects of a step name its own answers, bytes, and deadline, each once"},
    {"flow_control",
     "a leader sends one probe at a time, and after that each entry once, as soon as its batch "
     "and its window allow"},
    {"forged_records", "a server trusts no impossible record, even if its checksum is valid"},
    {"ignores_disruptions", "a server that hears from a leader keeps its term and sends nothing"},
    {"learners", "a server is a learner exactly if it is a member without a vote"},
    {"lease",
     "a lease lasts for the shortest election timeout, less the drift bound, from a heartbeat "
     "that a majority answered; it serves reads at once, and ends with a transfer"},
    {"leaves_joint", "a leader leaves a joint configuration at the heartbeat after its commit"},
    {"lost_files", "a server refuses to start if it has lost a file or its vote"},
    {"messages", "each message can be read, and has the kind, term, and index of its label"},
    {"observations", "a server reports each change of its state once, and nothing else"},
    {"randomized_timeouts", "each election has a new random timeout"},
    {"read_index",
     "a leader answers each read once and in order, as soon as a majority has confirmed it and it "
     "has committed an entry of its term; other servers refuse or forward it"},
    {"forwards_reads",
     "a follower asks its leader about each read, and serves it at the index in the answer; it "
     "refuses the read when it loses that leader"},
    {"read_rounds",
     "a leader asks all followers to confirm its leadership exactly if a read waits for that, a "
     "member is new, or a heartbeat renews its lease"},
    {"receives_chunks",
     "a follower saves each new chunk once, says how much it has, and acknowledges the whole "
     "snapshot"},
    {"recovery", "the durable files hold the server's term, vote, snapshot, and log"},
    {"retires", "a leader hands over and steps down once its removal is committed"},
    {"rot",
     "a server survives one rotten copy of its vote, and refuses to start with a rotten log"},
    {"saves_chunks", "the disk holds the chunks that the server has received"},
    {"sends_chunks", "a leader sends the next chunk after each answer or heartbeat, and only then"},
    {"starts_elections", "a server whose timer fires asks every other voter"},
    {"syncs", "a sync follows each write"},
    {"takes_commands",
     "a leader appends a command unless it is handing over, or reports that too much is "
     "uncommitted"},
    {"takes_over",
     "a voter starts an election at once after timeout_now, and marks only that one as a transfer"},
    {"timer",
     "a leader sends heartbeats at each interval; a voter waits for an election timeout, and "
     "starts over only when it hears from a leader, votes, or stands"},
    {"torn_log", "a restart cuts off a torn write, and keeps everything before it"},
    {"torn_vote", "a write leaves one good copy of the vote alone"},
    {"transfer",
     "a leader sends timeout_now when its successor has its whole log, and gives up after the "
     "longest election timeout"},
};

void add_changes(const State& before, const State& after, std::vector<std::string>& parts) {
    const auto add = [&parts](const char* what, const auto& from, const auto& to) {
        if (from != to) parts.push_back(fmt::format("its {} went from {} to {}", what, from, to));
    };
    add("role", std::string_view(name_of(before.role)), std::string_view(name_of(after.role)));
    add("term", before.term.value, after.term.value);
    add("last entry", text(before.last), text(after.last));
    add("commit index", before.commit.value, after.commit.value);
    add("snapshot's index", before.snapshot.value, after.snapshot.value);
    add("voters", voters_in(before.configuration), voters_in(after.configuration));
    if (before.vote != after.vote && after.vote != nobody)
        parts.push_back("it voted for " + name_of(after.vote));
}

// Returns what the rule expects of a server, as a clause that can follow "Expected:". Returns an
// empty string for an unknown rule.
std::string expectation_of(const Rule& rule) {
    for (const Expectation& expectation : expectations)
        if (expectation.rule == rule.name) return std::string(expectation.text);
    return {};
}

// Returns the input that the server handled in this step, as a clause that can follow "when".
std::string occasion_of(const Step& step) {
    if (step.input == nullptr) return "it started";
    if (step.is<DeadlinePassed>()) return "its timer fired";
    if (step.is<Synced>()) return "a sync ended";
    if (step.is<Propose>()) return "it got a command";
    if (step.is<ReadRequest>()) return "it got a read";
    if (step.is<Compact>()) return "it took a snapshot";
    if (step.is<ChangeMembers>()) return "it was asked to change the members";
    if (step.is<TransferLeadership>()) return "it was asked to transfer its leadership";
    if (!step.message) return "it got a damaged message from " + name_of(step.from);
    const auto describe = [&step](const auto& message) {
        return fmt::format("it got {} of term {} from {}", name_of(kind_of(message)),
                           message.term.value, name_of(step.from));
    };
    return std::visit(describe, *step.message);
}

// Returns what the server changed and sent while it handled one input, as a clause that can follow
// "In that step,".
std::string outcome_of(const Step& step) {
    std::vector<std::string> parts;
    add_changes(step.before, step.after, parts);
    for (std::uint8_t i = 0; i < message_kind_count; ++i)
        if (const NodeSet to = step.receivers_of(MessageKind{i}); !to.is_empty())
            parts.push_back(fmt::format("it sent {} to {}", name_of(MessageKind{i}), list_of(to)));
    if (step.effects.messages.empty()) parts.emplace_back("it sent nothing");
    return fmt::format("{}", fmt::join(parts, ", and "));
}

}  // namespace

void Rule::fail(std::string_view variant, std::string_view what) const {
    const std::string expected = expectation_of(*this);
    throw ConsensusFailure{
        fmt::format("audit:{}", name),
        fmt::format("{} was a {} in term {} when {}. It {}. In that step, {}.{}",
                    name_of(step.settings.self), name_of(step.before.role), step.before.term.value,
                    occasion_of(step), what, outcome_of(step),
                    expected.empty() ? "" : " Expected: " + expected + "."),
        old_rule_words(name, variant, what), std::string(variant), step.settings.self};
}

}  // namespace whitewater::raft::audit
