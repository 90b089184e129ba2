// Compares what each server says and commits with its own log.
#include <map>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "scenarios/explain/stalls/decisions.hpp"
#include "scenarios/explain/statements/messages.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain::decisions {

namespace {

// Reads a trace in order, and finds messages that contradict their server's own state.
class WrongMessageFinder {
  public:
    explicit WrongMessageFinder(const TraceQueries& run) : run_(run) {}

    // Returns a statement that blames the event's server if the event contradicts that server's own
    // log or term, and nullopt otherwise. It also tracks what can excuse a rejection: disk faults,
    // snapshots, and appends that don't fit. REQUIRES: it gets all events in order.
    WrongDecision read(const Record& event) {
        if (event.kind == Kind::fault_on && sim::row_of(event).verb == "disk")
            bad_disks_ = bad_disks_ | run_.index().nodes(event.seq);
        if (has_kind(event, TraceKind::snapshot_taken)) compacted_[event.node] = event.a;
        if (has_kind(event, TraceKind::snapshot_loaded)) compacted_[event.node] = event.a;
        if (has_kind(event, TraceKind::appended)) return wrong_acceptance(event);
        if (has_kind(event, TraceKind::truncated)) return obeyed_earlier_leader(event);
        if (run_.index().is_election(event.seq)) return ignored_later_leader(event);
        const auto kind = static_cast<MessageKind>(event.label);
        // An adapter logs the faults that it injects itself, such as an error of its store.
        if (event.kind == Kind::deliver && kind == append_entries &&
            (!must_accept(event) ||
             run_.index().text(event.seq).contains(raft::guest::injected_fault_prefix)))
            ++may_reject_[{event.node, event.peer}];
        const sim::Details details = run_.index().details(event.seq);
        // The remaining checks read a sent message's contents, which not every Raft reports.
        if (event.kind != Kind::send || details.is_empty() || bad_disks_.contains(event.node))
            return {};
        // The original message was already checked.
        if (details.find(TraceDetail::retransmission)) return {};
        reports_prev_term_ |= details.number(TraceDetail::prev_term) != 0;
        if (kind == append_entries) return wrong_append(event);
        if (kind == request_vote) return overstated_log(event);
        if (kind == request_vote_reply && !is_refusal(details)) return unasked_vote(event);
        if (kind == append_entries_reply && is_refusal(details)) return wrong_rejection(event);
        return {};
    }

  private:
    const ServerView& view_at(const Record& event) const {
        return run_.view(event.node, event.seq);
    }

    // Returns true if a correct follower has no reason to reject the append that arrives.
    bool must_accept(const Record& arrival) {
        const ServerView& view = view_at(arrival);

        if (arrival.term < view.term.value) return false;
        if (arrival.a == 0) return true;
        const Index previous{run_.detail(arrival.seq, TraceDetail::prev_index)};
        return !run_.index().details(arrival.msg).is_empty() && previous <= view.last &&
               previous.value >= compacted_[arrival.node] &&
               view.term_at(previous).value == run_.detail(arrival.seq, TraceDetail::prev_term);
    }

    // Blames a follower that rejects an append which fits its log.
    //
    // A reply doesn't say which request it answers. n2 gets an append with a gap, and then the one
    // that fills it. Its rejection of the first may leave only now. So a rejection is wrong only if
    // n2 has already sent one for each append that deserved it.
    WrongDecision wrong_rejection(const Record& reply) {
        // A needless rejection may stall or crash a leader, but it excuses no unsafe action.
        const FindingKind failure = run_.index().kind_of_finding();
        if (failure.check) return {};
        std::uint64_t& deserved = may_reject_[{reply.node, reply.peer}];
        if (deserved > 0) {
            --deserved;
            return {};
        }
        const Record& arrival = run_[reply.cause];
        const auto appends = gets(reply.node, append_entries).with(reply.peer).in_term(reply.term);
        if (!appends.index_at_least(1).matches(run_.trace(), arrival) || !must_accept(arrival))
            return {};
        // An adapter may let one write fail, which no trace shows. So rejecting new entries is
        // wrong only if the follower never stores any, and still rejects them in the second half of
        // the time left. Likewise, only rejections that go on can explain a stall.
        const bool has_entries = arrival.a > run_.detail(arrival.seq, TraceDetail::prev_index);
        if (has_entries && run_.first(does(reply.node, TraceKind::appended), reply.seq) != 0)
            return {};
        if (has_entries || failure.is(Family::recovery)) {
            const Time last_rejection =
                run_[run_.last(sends(reply.node, append_entries_reply).with_answer(no))].time;
            if (last_rejection - reply.time <= run_[run_.end()].time - last_rejection) return {};
        }
        return run_.on_arrival(arrival.seq)
            .about(reply.seq)
            .add(" It answered with {0.message}, although its log {1.log}.",
                 {run_.cite(reply.seq), run_.state(reply.node, arrival.seq)})
            .with_rule("A correct follower accepts an append if it has the entry before it (§3.5).")
            .with_summary(
                "{0.node} rejected {0.message} from {0.peer}, although it had the preceding "
                "entry.");
    }

    // Blames a follower that appends an entry although it lacks the append's previous entry. The
    // entry must be the first of this very append, because one call may also save entries that an
    // earlier append has brought.
    WrongDecision wrong_acceptance(const Record& entry) const {
        const Record& arrival = run_[entry.cause];
        const Index previous{run_.detail(arrival.seq, TraceDetail::prev_index)};
        if (!gets(entry.node, append_entries)
                 .index_at_least(entry.a)
                 .matches(run_.trace(), arrival))
            return {};
        const Term named_term{run_.detail(arrival.seq, TraceDetail::prev_term)};
        // The named term is 0 if the append begins the log, or if the Raft reports no details.
        if (entry.a != previous.value + 1 || named_term == Term{}) return {};
        if (view_at(entry).term_at(previous) == named_term) return {};
        // If the sender has another entry at this index, the saved one came from an earlier append.
        const Term senders_term = run_.view(arrival.peer, entry.seq).term_at(Index{entry.a});
        if (senders_term.value != entry.term) return {};
        return run_.on_arrival(arrival.seq)
            .about(entry.seq)
            .add(" It appended entry {0.index}, although its stored log {1.log}.",
                 {run_.cite(entry.seq), run_.state(entry.node, arrival.seq)})
            .with_rule(
                "A correct follower rejects an append unless it has the entry before it, with the "
                "same term (§3.5).")
            .with_summary(
                "{0.node} accepted {0.message} from {0.peer}, although it had not stored that "
                "preceding entry.");
    }

    // Blames a server that replaces its entries by those of an append from an earlier term.
    WrongDecision obeyed_earlier_leader(const Record& truncation) const {
        const Record& arrival = run_[truncation.cause];
        // `truncation.a` is the first removed index. The append must carry an entry for that index.
        const EventPattern appends = gets(truncation.node, append_entries)
                                         .index_at_least(truncation.a)
                                         .where(&EventPattern::previous_below, truncation.a);
        if (!appends.matches(run_.trace(), arrival)) return {};
        if (arrival.term >= view_at(arrival).term.value) return {};
        // This call may also save what the current leader has sent earlier, so the new entry must
        // be the old leader's.
        const Record& entry =
            run_[run_.first(does(truncation.node, TraceKind::appended), truncation.seq)];
        const Term sent_term = view_at(run_[arrival.msg]).term_at(Index{truncation.a});
        if (entry.cause != arrival.seq || entry.term != sent_term.value) return {};
        return run_.on_arrival(arrival.seq)
            .about(truncation.seq)
            .add(
                " That message had term {0.term}, but {0.node} replaced its entries from "
                "{1.index} on.",
                {run_.cite(arrival.seq), run_.cite(truncation.seq)})
            .with_rule("A correct server rejects a request from an earlier term (§3.3).")
            .with_summary(
                "{0.node}, {1.role}, accepted an append from {0.peer} that had the earlier term "
                "{0.term}.");
    }

    // Blames a leader that gets an append from a later term, and adopts that term but keeps its
    // role. In the trace, that looks like an election without a vote.
    WrongDecision ignored_later_leader(const Record& role) const {
        const Record& arrival = run_[run_.triggering_input(role.seq)];
        const auto appends = gets(role.node, append_entries).labeled(install_snapshot);
        if (!appends.in_term(role.term).matches(run_.trace(), arrival)) return {};
        // A server that has voted for itself in this term did start an election.
        if (run_.last(does(role.node, TraceKind::voted).with(role.node).in_term(role.term)) != 0)
            return {};
        return run_.on_arrival(arrival.seq)
            .about(role.seq)
            .add(" That message had term {0.term}, and {0.node} went on as a leader of that term.",
                 {run_.cite(role.seq)})
            .with_rule(
                "A correct server becomes a follower when it hears from the leader of a later term "
                "(§3.3).")
            .with_summary(
                "{0.node} went on leading, although it had heard from {0.peer}, the leader of the "
                "later term {0.term}.");
    }

    // Blames a voter that grants a vote in a term for which the candidate never asked it.
    WrongDecision unasked_vote(const Record& vote) const {
        const EventPattern requests = gets(vote.node, request_vote).with(vote.peer);
        const Seq arrival = run_.last(requests, vote.seq);
        if (vote.term == 0 || run_[arrival].term == 0) return {};
        if (run_.last(requests.in_term(vote.term), vote.seq) != 0) return {};
        return run_.on_arrival(arrival)
            .about(vote.seq)
            .add(" It answered with {0.message}.", {run_.cite(vote.seq)})
            .with_rule("A correct voter grants a vote only in the term of the request (§3.4).")
            .with_summary(
                "{0.node} granted {0.peer} a vote in a term for which {0.peer} had not asked.");
    }

    // Blames a candidate whose request overstates its log. n1's log ends with entry 2 of term 2,
    // but its request says term 4. A voter with a better log then says yes, and is not to blame.
    WrongDecision overstated_log(const Record& sent) const {
        const ServerView& view = view_at(sent);
        const Term own_term = view.term_at(view.last);
        if (sent.a != view.last.value || own_term == Term{}) return {};
        if (run_.detail(sent.seq, TraceDetail::last_term) <= own_term.value) return {};
        return Statement{sent.seq}
            .add("{0.node} sent {0.peer} {0.message}, although its log {1.log}.",
                 {run_.cite(sent.seq), run_.state(sent.node, sent.seq)})
            .with_rule("A correct candidate names its last entry (§3.6.1).")
            .with_summary(
                "{0.node} asked {0.peer} for a vote, but named a later term than its last entry "
                "had.");
    }

    // Blames a leader whose append names another term for the preceding entry than its own log has.
    // A correct follower would then reject a fitting append, or accept one that doesn't fit.
    WrongDecision wrong_append(const Record& sent) const {
        const ServerView& view = view_at(sent);
        const Index previous{run_.detail(sent.seq, TraceDetail::prev_index)};
        const Term own_term = view.term_at(previous);
        // A sender that no longer leads the append's term may have changed its log since it made
        // the append. Without an entry at `previous`, there is nothing to compare.
        if (view.role != Role::leader || view.term.value != sent.term || own_term == Term{})
            return {};
        // The trace only suggests the terms of entries within a snapshot, so they prove nothing.
        // But no entry has the term 0, so that is wrong unless the adapter omits the field.
        const std::uint64_t named_term = run_.detail(sent.seq, TraceDetail::prev_term);
        const auto snapshot = compacted_.find(sent.node);
        const bool is_compacted = snapshot != compacted_.end() && previous.value < snapshot->second;
        if (named_term != 0 ? is_compacted : !reports_prev_term_) return {};
        if (own_term.value == named_term) return {};
        return Statement{sent.seq}
            .add("{0.node}, {1.role}, sent {0.peer} {0.message}, although its own log {1.log}.",
                 {run_.cite(sent.seq), run_.state(sent.node, sent.seq)})
            .with_rule(
                "A correct leader names the term that the preceding entry has in its log (§3.5).")
            .with_summary(
                "The leader {0.node} sent {0.peer} {0.message}, although the preceding entry has "
                "another term in its log.");
    }

    const TraceQueries& run_;
    bool reports_prev_term_ = false;  // an append so far had that optional field
    NodeSet bad_disks_;               // servers with a disk fault, which may reject any append
    std::map<NodeId, std::uint64_t> compacted_;  // the last index of each server's snapshot
    // By follower and leader: how many appends deserve a rejection that hasn't been sent yet.
    std::map<std::pair<NodeId, NodeId>, std::uint64_t> may_reject_;
};

// Returns true if the wrong action can still matter at the event `later`. One that changed a log
// does so until those entries are replaced, and any other until its term is over.
bool still_matters(const TraceQueries& run, const Record& wrong, Seq later, NodeId involving) {
    if (of_kind(TraceKind::appended, TraceKind::truncated)(wrong)) {
        const Seq replaced = run.index().next(wrong.node, wrong.seq, [&](const Record& event) {
            return has_kind(event, TraceKind::truncated) && event.a <= wrong.a;
        });
        return replaced == 0 || replaced >= later;
    }
    const Term term = run.view(wrong.node, wrong.seq).term;
    return run.view(involving == nobody ? wrong.node : involving, later).term <= term;
}

}  // namespace

WrongDecision wrong_message(const TraceQueries& run, Seq before, NodeId involving) {
    if (!run.sees({raft::Evidence::log, raft::Evidence::roles})) return {};
    WrongMessageFinder reader(run);
    for (Seq seq = 1; seq < before; ++seq) {
        WrongDecision wrong = reader.read(run[seq]);
        if (!wrong) continue;
        const Record& event = run[wrong->seq];
        const NodeId sender = run[run.triggering_input(event.seq)].peer;
        const bool is_involved = involving == nobody || involving == event.node ||
                                 involving == event.peer || involving == sender;
        if (is_involved && still_matters(run, event, before - 1, involving)) return wrong;
    }
    return {};
}

// Finds out who is to blame if a follower commits an entry that it lacks, or the wrong one.

namespace {

// Blames a leader for the commit index in a heartbeat that names no previous entry. The follower
// can't check such a heartbeat, so the leader must not exceed what the follower has acknowledged.
WrongDecision unacknowledged_commit(const TraceQueries& run, const Record& arrival) {
    const std::uint64_t commit = run.detail(arrival.seq, TraceDetail::commit);
    // `arrival.peer` is the leader. Only acknowledgments that reached it before it sent the
    // heartbeat, at the event `arrival.msg`, can justify the commit index.
    const auto acks = gets(arrival.peer, append_entries_reply).with(arrival.node).with_answer(yes);
    const EventCount earlier_acks =
        run.count(acks.in_term(arrival.term).index_at_least(commit), 0, arrival.msg);
    if (earlier_acks.count != 0 || !run.sees({raft::Evidence::acks_sent})) return {};
    return Statement{arrival.msg}
        .add(
            "{0.node}, {1.role}, sent {0.peer} {0.message}, although {0.peer} had not acknowledged "
            "entry {2.index} in that term. {0.peer}'s log {3.log}.",
            {run.cite(arrival.msg), run.state(arrival.peer, arrival.msg), earlier_acks,
             run.state(arrival.node, arrival.seq)})
        .with_rule(
            "If a heartbeat names no previous entry, a correct leader limits its commit index to "
            "what that follower has acknowledged.")
        .with_summary(
            "The leader {0.node} sent {0.peer} {0.message}, although {0.peer} had not acknowledged "
            "that entry.");
}

// Returns true if the append shows that the follower's log equals the leader's up to `index`.
bool confirms_log(const TraceQueries& run, const Record& arrival, Index index) {
    const Index previous{run.detail(arrival.seq, TraceDetail::prev_index)};
    const Term own_term = run.view(arrival.node, arrival.seq).term_at(previous);
    const Term named_term{run.detail(arrival.seq, TraceDetail::prev_term)};
    return own_term == named_term && index.value <= arrival.a;
}

}  // namespace

WrongDecision commit_beyond_log(const TraceQueries& run, const Record& arrival) {
    const Index commit{run.detail(arrival.seq, TraceDetail::commit)};
    const Index last = run.view(arrival.node, arrival.seq).last;
    if (arrival.a != 0 || commit <= last) return {};
    return unacknowledged_commit(run, arrival);
}

// Finds out who erred if a follower, on an append, commits or applies an entry that differs from
// its leader's. After a heartbeat without a previous entry, only the leader can be to blame.
// Otherwise, the follower is, unless the append showed that the two logs agree up to that entry.
WrongDecision commit_of_other_entry(const TraceQueries& run, const Record& event) {
    if (!of_kind(TraceKind::committed, TraceKind::applied)(event)) return {};
    const Record& arrival = run[run.triggering_input(event.seq)];
    if (!gets(event.node, append_entries).matches(run.trace(), arrival)) return {};
    const Index index{event.a};
    // An append with a lower commit index can't be what made the follower commit this entry.
    if (run.detail(arrival.seq, TraceDetail::commit) < index.value) return {};

    const Term leaders_term = run.view(arrival.peer, arrival.msg).term_at(index);
    const Term own_term = run.view(event.node, event.seq).term_at(index);
    // The term 0 means that a log has no entry at that index, so there is nothing to compare.
    if (leaders_term == Term{} || own_term == Term{} || own_term == leaders_term) return {};

    const bool names_no_entry = arrival.a == 0;
    if (names_no_entry) return unacknowledged_commit(run, arrival);
    if (confirms_log(run, arrival, index)) return {};
    // A check may object only when the follower applies the entry.
    const Seq committed = run.last(does(event.node, TraceKind::committed), event.seq);
    return run.on_arrival(arrival.seq)
        .about(committed > arrival.seq ? committed : event.seq)
        .add(" It committed entry {0.index}. Its log {1.log}, but the leader's {2.log}.",
             {run.cite(event.seq), run.state(event.node, event.seq),
              run.state(arrival.peer, arrival.msg)})
        .with_rule(
            "A correct follower commits only up to the last entry of an append that fits its log "
            "(Figure 3.1).")
        .with_summary(
            "{0.node} committed entry {2.index} on an append from {0.peer} that did not show that "
            "their logs agree up to there.");
}

}  // namespace whitewater::explain::decisions
