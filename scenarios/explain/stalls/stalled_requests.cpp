// Finds out why a request was never served, or why a client's operation was refused or timed out.
#include <algorithm>

#include "scenarios/explain/stalls/decisions.hpp"

namespace whitewater::explain::decisions {

namespace {

enum class Access : std::uint8_t { read, write };

// Returns the arrival of the first read or write since the server last served one, as `serves`
// matches it. Returns 0 unless it came before `stall.middle`, and at least three went unserved.
Seq first_unserved(const StalledCluster& stall, Access access, const EventPattern& serves,
                   Seq after) {
    const TraceQueries& run = stall.run;
    Seq first = 0;
    std::uint64_t count = 0;
    for (Seq seq = after + 1; seq <= run.end(); ++seq) {
        const Call* call = run.index().call(run[seq].op);
        if (call == nullptr || call->is_read != (access == Access::read)) continue;
        if (serves.matches(run.trace(), run[seq])) count = 0;
        if (!gets(serves.node, request).matches(run.trace(), run[seq])) continue;
        if (count == 0) first = seq;
        ++count;
    }
    return count >= StalledCluster::repetitions && first < stall.middle ? first : 0;
}

// Blames a leader that has stopped serving reads or writes, although a majority still answers it.
// The statement is about the first unserved request, and says how far that request got.
void find_unserved_client(StalledCluster& stall, const Record& election, Access access) {
    const TraceQueries& run = stall.run;
    const NodeId leader = election.node;
    // A new leader may put requests off until it has committed an entry.
    const Seq ready =
        std::max(election.seq, run.first(does(leader, TraceKind::committed), election.seq));
    const Seq arrival = first_unserved(stall, access, sends(leader, reply).with_answer(yes), ready);
    if (arrival == 0) return;
    const auto for_request = [&](const EventPattern& pattern) {
        return pattern.of_operation(run[arrival].op);
    };
    const EventPattern acks = gets(leader, append_entries_reply).in_term(election.term);
    const Seq confirmed = run.first_majority(acks, arrival);
    if (confirmed == 0) return;
    Statement statement = run.on_arrival(arrival);
    statement.with_summary(
        "The leader {0.node} did not serve a request from {0.peer}, although it heard from a "
        "majority.");
    const Seq refusal = run.first(for_request(sends(leader, reply).with_answer(no)), arrival);
    if (refusal != 0) statement.add(" It refused at {0.time}.", {run.cite(refusal)});
    const Seq transfer = run.last(does(leader, TraceKind::transferring));
    if (transfer > election.seq && transfer < arrival && run[transfer].peer != nobody)
        statement
            .add(" It never gave up the transfer to {0.peer} that it had begun at {0.time}.",
                 {run.cite(transfer), run.never(does(leader, TraceKind::transferring), transfer)})
            .with_summary(
                "The leader {0.node} never gave up a transfer of its leadership, and did not serve "
                "a request from {0.peer}.");
    const CitedFact unserved =
        run.never(for_request(sends(leader, reply).with_answer(yes)), arrival);
    const EventPattern proposes = for_request(does(leader, TraceKind::proposed));
    if (const Seq proposed = run.first(proposes, arrival); proposed != 0) {
        const Seq applied =
            run.first(does(leader, TraceKind::applied).index_at_least(run[proposed].a), proposed);
        if (applied == 0) return;
        statement
            .add(
                " It appended it as entry {0.index} and applied that, but never returned the "
                "result.",
                {run.cite(proposed), run.cite(applied), unserved})
            .with_rule("A correct leader answers when it has applied the entry (Figure 3.1).");
    } else if (kv::traits_in(run.trace()).has_own_state) {
        statement.add(
            " It still heard from a majority ({0.servers}), but returned no result in the next "
            "{1.span}.",
            {run.majority(acks, arrival, confirmed), unserved});
    } else if (access == Access::write) {
        statement
            .add(" It never appended the write to its log in the next {0.span}.",
                 {run.never(proposes, arrival)})
            .with_rule(
                "A correct leader refuses writes only for a while, as during a transfer of "
                "leadership (§3.10).");
    } else {
        statement.add(
            " It still heard from a majority ({0.servers}), but never served the read in the next "
            "{1.span}.",
            {run.majority(acks, arrival, confirmed), unserved});
        // A refusal may have a good reason that the trace lacks, such as a pending barrier.
        if (refusal == 0)
            statement.with_rule(
                "A correct leader has a majority confirm that it still leads, and then answers at "
                "its commit index (§6.4).");
    }
    stall.blame(statement);
}

// Blames a leader for a change of members that never ends. It may have committed the change without
// using it, have stayed in a joint configuration, or never have begun what the administrator asked
// for. Blames nobody if the leader may have had a reason to wait.
void find_unfinished_change(StalledCluster& stall, const Record& election) {
    const TraceQueries& run = stall.run;
    const NodeId leader = election.node;
    const auto changes = does(leader, TraceKind::appended).labeled(raft::EntryKind::configuration);
    const EventPattern switches = does(leader, TraceKind::configured);
    const Seq last_switch = run.last(switches);
    const Seq last_change = run.last(changes);
    const Seq last_asked = run.last(does(nobody, TraceKind::requested));
    const Seq unused_change = run.first(changes.index_at_least(run[last_switch].a + 1),
                                        std::max(last_asked, election.seq));
    if (last_asked == 0 || !stall.lacks(switches)) return;
    const Seq commit = run.first(
        does(leader, TraceKind::committed).index_at_least(run[unused_change].a), unused_change);
    if (unused_change != 0 && commit > last_switch && commit < stall.middle)
        return stall.blame(
            Statement{commit}
                .add("After the request {0.text}, the leader {1.node} committed entry {1.index}, a "
                     "membership change. But its configuration stayed the same for {2.span}.",
                     {run.cite(last_asked), run.cite(unused_change), run.never(switches, commit),
                      run.cite(commit)})
                .with_rule("A correct server uses the new one when it applies the entry, at the "
                           "latest (§4.1).")
                .with_summary("The leader {1.node} committed a membership change, but never began "
                              "to use it."));
    const Seq due = std::max({last_switch, last_change, election.seq});
    if (due > stall.middle || stall.middle_states[leader].committed.value < run[last_change].a)
        return;
    if (last_switch != 0 && stall.members_of(leader).is_joint())
        return stall.blame(
            Statement{due}
                .add("The leader {0.node} used the joint configuration {0.text}, but appended no "
                     "other in the next {1.span}.",
                     {run.cite(last_switch), run.never(changes, due)})
                .with_rule("A correct leader leaves it once it is committed (§4.3).")
                .with_summary("The leader {0.node} never left its joint configuration, "
                              "although that was committed."));
    const auto kind = static_cast<kv::RequestKind>(run[last_asked].label);
    const bool is_only_request = run.first(does(nobody, TraceKind::requested), 0) == last_asked;
    if (kind == kv::RequestKind::transfer || kind >= kv::RequestKind::snapshot) return;
    if (!is_only_request && last_change > last_asked) return;
    // A leader may delay a change of members until a new server has caught up.
    for (const NodeId member : stall.members_of(leader).members())
        if (stall.final_states[member].last < stall.middle_states[leader].last) return;
    const Seq idle = std::max(due, last_asked);
    stall.blame(
        Statement{idle}
            .add("The administrator had asked for {0.text}. {1.node}, {1.role}, appended no "
                 "membership change in the next {2.span}.",
                 {run.cite(last_asked), run.state(leader, idle), run.never(changes, idle)})
            .with_rule("A correct leader begins one when all earlier ones are committed (§4.1).")
            .with_summary("The leader {1.node} never began the change {0.text}, although all "
                          "earlier ones were committed."));
}

}  // namespace

// Blames the server that leaves a request open in a stalled cluster whose leader commits all its
// entries. It looks at the leader's clients first, then at changes of members, and last at the
// requests that followers get or pass on.
void examine_requests(StalledCluster& stall, const Record& election) {
    const TraceQueries& run = stall.run;
    const NodeId leader = election.node;
    // Whatever keeps entries from being committed also holds up requests.
    if (stall.final_states[leader].committed < stall.middle_states[leader].last) return;
    find_unserved_client(stall, election, Access::write);
    find_unserved_client(stall, election, Access::read);
    if (stall.found) return;
    const FindingKind kind = run.index().kind_of_finding();
    const bool stays_joint =
        kind.is(Variant::no_convergence) && stall.members_of(leader).is_joint();
    if ((kind.is(Variant::open_request) || stays_joint) && run.sees({raft::Evidence::members}))
        return find_unfinished_change(stall, election);
    for (const NodeId server : stall.running) {
        // A follower passes a read on by asking the leader for a read index.
        const EventPattern forwarded = gets(leader, read_index).with(server);
        find_missing_reply(stall, forwarded, sends(leader, read_index_reply).with(server));
        // If a follower passes requests on, the trace doesn't say which of the two drops them.
        if (!stall.lacks(sends(server, other).labeled(read_index))) continue;
        find_missing_reply(stall, gets(server, request), sends(server, reply));
    }
}

// Says why a client's operation was refused or timed out, as far as the trace shows that.

namespace {

EventPattern of_operation(const EventPattern& pattern, const Record& event) {
    return pattern.of_operation(event.op);
}

bool went_to_down_server(const Record& drop) {
    return drop.b == static_cast<std::uint64_t>(sim::DropCause::down);
}

// Describes the last request of an operation that reached no server.
WrongDecision undelivered(const TraceQueries& run, const Record& result) {
    const Seq sent = run.last(of_operation(sends(result.node, request), result), result.seq);
    if (sent == 0) return {};
    const Seq dropped = run.last(of_operation({Kind::drop, result.node}, result), result.seq);
    Statement statement{dropped != 0 ? dropped : sent};
    statement.add("No request of {0.node} reached a server", {run.cite(statement.seq)});
    if (dropped == 0) return end_with_fault(run, {sent, result.seq}, statement.add(" in time"));
    const bool is_down = went_to_down_server(run[dropped]);
    return statement.add(is_down ? ": the last one went to {0.peer}, which was down."
                                 : ": the last one, to {0.peer}, was lost.",
                         {run.cite(dropped)});
}

Statement refusal(const TraceQueries& run, const Record& reply) {
    Statement statement{reply.seq};
    statement.add("{0.node} refused {0.peer}'s last request as {1.role}",
                  {run.cite(reply.seq), run.state(reply.node, reply.seq)});
    const Record& overload = run[run.last(does(reply.node, TraceKind::overloaded), reply.seq)];
    const Record& transfer = run[run.last(does(reply.node, TraceKind::transferring), reply.seq)];
    const ServerView& server = run.view(reply.node, reply.seq);
    if (overload.seq != 0 && overload.cause == reply.cause)
        statement.add(", because it had too many uncommitted entries");
    else if (server.role == Role::leader && transfer.term == server.term.value &&
             transfer.peer != nobody)
        statement.add(", while it was transferring leadership to {0.peer}",
                      {run.cite(transfer.seq)});
    // The peer of a call is the server that `via` names.
    const Record& call = run[run.index().call(reply.op)->invoke];
    if (call.peer != nobody) statement.add(", and 'via' asks only {0.peer}", {run.cite(call.seq)});
    return statement.add(".");
}

// Returns true if some server of the run has had a lease, but this one had none at the arrival.
bool lacks_lease(const TraceQueries& run, const Record& arrival) {
    if (run.last(does(nobody, TraceKind::leased)) == 0) return false;
    const Record& lease = run[run.last(does(arrival.node, TraceKind::leased), arrival.seq)];
    return static_cast<std::int64_t>(lease.b) <= arrival.time.us;
}

// Adds what has kept a server from serving a request, which it had from the event `held` on.
Statement& add_obstacles(const TraceQueries& run, const Record& held, const Record& result,
                         Statement& statement) {
    const Role role = run.view(held.node, held.seq).role;
    if (role == Role::follower || role == Role::learner) return statement;
    const EventCount heard = run.count({Kind::deliver, held.node}, held.seq, result.seq);
    const bool has_majority =
        run.index().members(result.seq).is_met_by(*heard.peers | NodeSet::of(held.node));
    if (!has_majority && run.sees({raft::Evidence::members})) {
        const bool is_read = run.index().call(held.op)->proposals.empty();
        const bool needs_lease = role == Role::leader && is_read && lacks_lease(run, held);
        statement.add(needs_lease ? " It had no lease, and no quorum:" : " It had no quorum:")
            .add(" it heard from no majority for {0.span}.", {heard});
    }
    const Seq change = run.first(does(held.node, TraceKind::role_changed), held.seq);
    const bool has_restarted = run.last({Kind::crash, held.node}, change) > held.seq;
    if (role == Role::leader && change != 0 && change < result.seq && !has_restarted)
        statement.add(" It stepped down at {0.time}.", {run.cite(change)});
    return statement;
}

// Describes a server that never responded to the request. The client gave up at `result`.
Statement silence(const TraceQueries& run, const Record& arrival, const Record& result) {
    Statement statement{arrival.seq};
    statement.add("{0.node}, {1.role}, held {0.peer}'s request without responding",
                  {run.cite(arrival.seq), run.state(arrival.node, arrival.seq)});
    const std::vector<Seq>& proposals = run.index().call(arrival.op)->proposals;
    if (!proposals.empty() && run[proposals[0]].node == arrival.node)
        statement.add(", after it had appended it as entry {0.index}", {run.cite(proposals[0])});
    const Seq stop = run.index().next(arrival.node, arrival.seq, of_kind(Kind::crash, Kind::pause));
    if (stop != 0 && stop < result.seq)
        return statement.add(run[stop].kind == Kind::crash ? ", and crashed at {0.time}."
                                                           : ", and was paused at {0.time}.",
                             {run.cite(stop)});
    return add_obstacles(run, arrival, result, statement.add("."));
}

// Describes an operation that timed out although each response so far was a refusal.
Statement only_refusals(const TraceQueries& run, const Record& last, const Record& result) {
    Statement statement{last.seq};
    statement.add("The last response to {0.peer} was a refusal from {0.node}, {1.role}.",
                  {run.cite(last.seq), run.state(last.node, last.seq)});
    // A follower names the leader, but the client may be cut off from that.
    if (const Seq lost = run.last(of_operation({Kind::drop, result.node}, result), result.seq);
        lost != 0 && !went_to_down_server(run[lost]))
        statement.add(" A request to {0.peer} was lost.", {run.cite(lost)});
    const Seq first_request = run.first(of_operation(gets(last.node, request), result), 0);
    return add_obstacles(run, run[first_request], result, statement);
}

// Describes an operation that timed out although each request that arrived got a response.
WrongDecision unconfirmed(const TraceQueries& run, const Record& result) {
    const EventPattern replies = of_operation(sends(nobody, reply), result);
    const EventPattern answers = replies.with_answer(yes);
    const EventPattern losses = of_operation({Kind::drop}, result).labeled(reply);
    const Seq answer = run.last(answers, result.seq);
    const std::vector<Seq>& proposals = run.index().call(result.op)->proposals;
    if (answer == 0 && !proposals.empty()) {
        const Record& proposal = run[proposals.back()];
        const Seq executed = run.index().executed(entry_of(proposal));
        if (executed == 0 || executed > result.seq) {
            Statement statement{proposal.seq};
            statement.add(
                "{0.node} appended the request as entry {0.index}, but no server executed that "
                "entry before the client gave up.",
                {run.cite(proposal.seq)});
            return add_obstacles(run, proposal, result, statement);
        }
    }
    if (const Seq lost = run.last(losses, result.seq); lost != 0)
        return Statement{lost}.add("{0.node} responded to {0.peer}, but the response was lost.",
                                   {run.cite(lost)});
    const Seq last = answer != 0 ? answer : run.last(replies, result.seq);
    const Seq arrival = run.index().next(result.node, last, [&](const Record& event) {
        return event.kind == Kind::deliver && event.msg == last;
    });
    if (last == 0) return {};
    if (arrival != 0 && arrival < result.seq)
        return answer == 0 ? WrongDecision(only_refusals(run, run[last], result)) : std::nullopt;
    Statement late{last};
    late.add("{0.node} responded to {0.peer}, but the response didn't arrive in time",
             {run.cite(last)});
    return end_with_fault(run, {run.first(answer != 0 ? answers : replies, 0), result.seq}, late);
}

WrongDecision reason_for(const TraceQueries& run, const Record& result) {
    const EventPattern requests = of_operation(gets(nobody, request), result);
    const Seq last_reply = run.last(of_operation(sends(nobody, reply), result), result.seq);
    if (run.last(requests, result.seq) == 0) return undelivered(run, result);
    if (ResultWord{result.label} == ResultWord::refused && last_reply != 0)
        return refusal(run, run[last_reply]);
    // Other servers may have refused the request, but only one that stayed silent explains why its
    // outcome is unknown.
    for (Seq seq = run.first(requests, 0); seq != 0 && seq < result.seq;
         seq = run.first(requests, seq)) {
        const Seq response = run.first(of_operation(sends(run[seq].node, reply), result), seq);
        // A response after a restart is one to a later attempt.
        if (response == 0 || response > result.seq ||
            run.last({Kind::crash, run[seq].node}, response) > seq)
            return silence(run, run[seq], result);
    }
    return unconfirmed(run, result);
}

}  // namespace

WrongDecision missed_answer(const TraceQueries& run) {
    const sim::TraceFinding& finding = *run.index().finding();
    if (!run.index().kind_of_finding().is(Family::outcome) || finding.event > run.end()) return {};
    const Record& result = run[finding.event];
    const auto word = static_cast<ResultWord>(result.label);
    const bool is_missed = word == ResultWord::refused || word == ResultWord::timeout;
    if (!has_kind(result, TraceKind::result) || !is_missed || !run.index().call(result.op))
        return {};
    WrongDecision reason = reason_for(run, result);
    if (!reason) return {};
    reason->cite(run.cite(result.seq));
    reason->gist = reason->text;
    return reason;
}

}  // namespace whitewater::explain::decisions
