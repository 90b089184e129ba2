// Compares a server's observations and the labels of its messages with what it really did.
#include <algorithm>

#include "raft/invariants/audit/auditors.hpp"

namespace whitewater::raft::audit {

namespace {

// Returns why the server must report the input as dropped, apart from §4.2.3.
std::optional<DropReason> reason_to_drop(const Step& step) {
    if (step.is<Packet>() && !step.message) return DropReason::malformed;
    const auto* vote = step.got<RequestVoteReply>();
    if (vote != nullptr && vote->term < step.before.term) return DropReason::stale_reply;
    if (step.got<InstallSnapshotReply>() != nullptr && !step.round_of_follower())
        return DropReason::stale_reply;
    const auto* ack = step.got<AppendEntriesReply>();
    if (ack == nullptr || ack->outcome == AppendOutcome::stale_term) return std::nullopt;
    if (step.answer_of_follower() == nullptr) return DropReason::stale_reply;
    return std::nullopt;
}

void dropped_messages(const Step& step) {
    const Rule rule{step, "dropped_messages"};
    std::optional<DropReason> reported;
    for (const Observation& said : step.effects.observations) {
        if (said.kind != ObservationKind::dropped) continue;
        reported = static_cast<DropReason>(said.detail);
        rule.require(
            said.peer == step.from && said.term == step.after.term && said.role == step.after.role,
            "wrong_report", "reported the wrong sender, term, or role for a dropped message");
    }
    const bool is_ignored_request = step.got<RequestVote>() != nullptr && step.sent.empty();
    const auto expected = is_ignored_request ? DropReason::sticky : reason_to_drop(step);
    rule.require(reported || !expected, "unreported", "did not report that it dropped the message");
    rule.require(reported == expected, "wrong_reason",
                 "dropped the message for a reason that doesn't apply");
}

void labels(const Step& step) {
    const Rule rule{step, "messages"};
    for (std::size_t i = 0; i < step.sent.size(); ++i) {
        const Outgoing& label = step.effects.messages[i];
        const auto fits = [&label](const auto& m) {
            return label.kind == kind_of(m) && label.term == m.term && label.index == index_of(m);
        };
        rule.require(std::visit(fits, step.sent[i]), "label",
                     "sent a message that differs from its label");
        const auto* reply = std::get_if<AppendEntriesReply>(&step.sent[i]);
        const bool is_ack = reply != nullptr && reply->outcome == AppendOutcome::accepted;
        rule.require(label.is_cumulative == is_ack, "cumulative",
                     "marked the wrong messages as cumulative");
    }
}

void other_effects(const Step& step) {
    const Rule rule{step, "effects"};
    const Effects& effects = step.effects;
    rule.require(effects.proposed.has_value() == step.is<Propose>(), "proposal",
                 "did not answer each command once");
    rule.require(effects.bytes.empty() == (effects.writes.empty() && effects.messages.empty()),
                 "old_bytes", "kept the bytes of an earlier step");
    const bool has_loaded = step.input == nullptr || step.after.snapshot != step.before.snapshot;
    rule.require(has_loaded || !effects.restore, "restored_twice", "restored a snapshot twice");
    const LocalTime election_due = step.after.leads() ? LocalTime::never() : step.after.deadline;
    rule.require(effects.deadline == step.after.deadline && effects.election_due == election_due,
                 "deadline", "reported another deadline than its own");
    const auto confirmed = std::ranges::count(effects.observations, ObservationKind::read_confirmed,
                                              &Observation::kind);
    const auto allowed =
        std::ranges::count(effects.reads, ReadAnswer::Answer::at_index, &ReadAnswer::answer);
    rule.require(confirmed == allowed, "reads", "did not report each read that it allowed");
}

}  // namespace

void Reports::check(const Step& step) {
    const Rule rule{step, "observations"};
    if (step.input == nullptr)
        told_.configuration = Configuration(step.settings.voters, step.settings.learners);
    for (const NodeId id : step.new_peers()) matches_[id.value] = {};
    for (const Observation& said : step.effects.observations) follow(rule, said);
    const State& real = step.after;
    rule.require(told_.role == real.role && told_.leader == real.leader, "role",
                 "did not report its role or its leader");
    rule.require(told_.term == real.term && told_.vote == real.vote, "term_or_vote",
                 "did not report its term or its vote");
    rule.require(told_.last.index == real.last.index && told_.commit == real.commit &&
                     told_.snapshot == real.snapshot,
                 "log", "did not report its log, its snapshot, or its commit index");
    rule.require(told_.configuration == real.configuration && told_.configured == real.configured,
                 "configuration", "did not report its configuration");
    if (step.is<Packet>()) {
        const Progress* sender = step.raft.progress(step.from);
        rule.require(real.leads() && step.peers().contains(step.from)
                         ? sender != nullptr && sender->match() == matches_[step.from.value]
                         : sender == nullptr,
                     "match_index", "did not report the sender's match index");
    }
    dropped_messages(step);
    labels(step);
    other_effects(step);
}

void Reports::follow(const Rule& rule, const Observation& said) {
    using enum ObservationKind;
    if (said.kind == recovered || said.kind == term_changed) told_.term = said.term;
    if (said.kind == recovered || said.kind == voted) told_.vote = said.peer;
    if (said.kind == vote_received) votes_.insert(said.peer);
    if (said.kind == appended) follow_entry(rule, said);
    if (said.kind == snapshot_taken || said.kind == snapshot_loaded)
        told_.snapshot = said.entry.index;
    if (said.kind == snapshot_loaded) {
        rule.require(said.peer == rule.step.from, "snapshot_source",
                     "reported the wrong source of a snapshot");
        told_.commit = told_.last.index = said.entry.index;
    }
    if (said.kind == configured) {
        const bool is_news = said.entry.index != told_.configured || rule.step.input == nullptr ||
                             rule.step.has_said(snapshot_loaded);
        rule.require(is_news, "configuration_twice", "reported a configuration twice");
        told_.configuration = said.configuration;
        told_.configured = said.entry.index;
    }
    if (said.kind == truncated) told_.last.index = previous(said.entry.index);
    if (said.kind == commit_advanced || said.kind == match_advanced) {
        Index& index = said.kind == commit_advanced ? told_.commit : matches_[said.peer.value];
        rule.require(said.entry.index > index, "false_progress",
                     "reported progress that it had not made");
        index = said.entry.index;
    }
    if (said.kind == persisted) {
        rule.require(said.token > told_.durable, "durable_twice", "reported a durable write twice");
        told_.durable = said.token;
    }
    if (said.kind != role_changed) return;
    rule.require(said.role != Role::leader || rule.step.is_majority(votes_), "votes",
                 "became leader without reporting the votes of a majority");
    told_.role = said.role;
    told_.leader = said.peer;
    votes_ = {};
    matches_ = {};
}

void Reports::follow_entry(const Rule& rule, const Observation& said) {
    const Log& log = rule.step.raft.log();
    const Index index = said.entry.index;
    rule.require(index == next(told_.last.index), "log_change",
                 "did not report each change of its log");
    rule.require(log.matches(said.entry) && log.at(index).kind == EntryKind{said.detail}, "entry",
                 "reported another entry than the one in its log");
    rule.require(said.hash != log.hash_at(previous(index)), "hash",
                 "left an entry out of its log's hash");
    told_.last = said.entry;
}

}  // namespace whitewater::raft::audit
