// Finds the step at which elections get stuck: the timeout, the requests, the votes, or the
// heartbeats.
#include <algorithm>

#include "scenarios/explain/stalls/decisions.hpp"
#include "scenarios/explain/statements/messages.hpp"

namespace whitewater::explain::decisions {

namespace {

constexpr int max_rounds = 20;  // the most election rounds to examine for one server

EventPattern wins(NodeId server) {
    return becomes(server, Role::leader);
}

EventPattern self_votes(NodeId server) {
    return does(server, TraceKind::voted).with(server);
}

// Returns true if nothing between the two events allowed the candidate to give up its election
// round.
bool is_undisturbed(const TraceQueries& run, const Record& begin, Seq end) {
    for (const Record& event : run.index().events_of(begin.node, begin.seq, end)) {
        const auto kind = static_cast<MessageKind>(event.label);
        if (has_kind(event, TraceKind::term_changed)) return false;
        if (event.kind == Kind::deliver && is_replication(kind)) return false;
        if (event.kind == Kind::send && kind == pre_vote && event.time != begin.time) return false;
    }
    return true;
}

// Blames a server that gets a majority of votes but never leads, or of pre-votes but never starts
// the election. A round begins with its own vote, or with its first request for a pre-vote.
void find_unused_majority(StalledCluster& stall, NodeId server, MessageKind kind) {
    const TraceQueries& run = stall.run;
    const bool is_real = kind == request_vote;
    const EventPattern rounds = is_real ? self_votes(server) : sends(server, pre_vote);
    const EventPattern success = is_real ? wins(server) : self_votes(server);
    if (!stall.lacks(success)) return;
    Seq round_start = stall.since(success);
    for (int round = 0; round < max_rounds; ++round) {
        round_start = run.first(rounds, round_start);
        if (round_start == 0 || round_start > stall.middle) return;
        EventPattern votes = gets(server, reply_to(kind)).with_answer(yes);
        if (is_real) votes = votes.in_term(run[round_start].term);
        const Seq deciding_vote = run.first_majority(votes, round_start);
        if (deciding_vote == 0 || !is_undisturbed(run, run[round_start], deciding_vote)) continue;
        // In a slow network, a vote may answer an earlier round.
        if (deciding_vote != round_start && run[deciding_vote].msg < round_start) continue;
        Statement statement{deciding_vote};
        if (deciding_vote == round_start) {  // the server alone is a majority
            statement.add("{0.node} started an election in term {0.term}.",
                          {run.cite(round_start)});
            const Seq step_down = run.first(becomes(server, Role::follower), deciding_vote);
            if (step_down != 0 && run[step_down].term == run[round_start].term) {
                statement.add(" It went back to being a follower in that term.",
                              {run.cite(step_down)});
                statement.seq = step_down;
            }
        } else {
            statement = run.on_arrival(deciding_vote);
            if (run.view(server, deciding_vote).role == Role::follower)
                statement.add(
                    " It had asked at {0.time}, and was no candidate when the answer came.",
                    {run.cite(round_start)});
        }
        statement
            .add(is_real
                     ? " It had the votes of a majority ({0.servers}), but never showed the "
                       "role of leader in the next {1.span}."
                     : " It and its supporters were a majority ({0.servers}), but it never began "
                       "the real election in the next {1.span}.",
                 {run.majority(votes, round_start, deciding_vote),
                  run.never(success, deciding_vote)})
            .with_rule(is_real ? "A correct candidate waits for the votes, leads once it has a "
                                 "majority, and appends an entry (§3.4)."
                               : "A correct server waits for the pre-votes, and with a majority "
                                 "votes for itself in a new term (§9.6).")
            .with_summary(
                is_real ? "{0.node} did not become leader, although a majority had voted for it."
                        : "{0.node} never began the election, although it and those who had "
                          "granted it a pre-vote were a majority.");
        return stall.blame(statement);
    }
}

// Returns true if the voter was right to refuse this request. n2 may have had the better log at
// that moment, or n3 may still have led, although neither is so at the end of the run.
bool has_reason_to_refuse(const TraceQueries& run, const Record& arrival) {
    const EntryId offered = run.view(arrival.peer, arrival.msg).last_entry();
    if (offered < run.view(arrival.node, arrival.seq).last_entry()) return true;
    return run.index().servers().any_of([&](NodeId server) {
        const ServerView& view = run.view(server, arrival.seq);
        return view.is_up && view.role == Role::leader;
    });
}

// Blames a voter that keeps refusing a candidate with a later term and a log as good as its own.
// Without a leader, it has no reason to. If the request understates the candidate's log, this
// blames the candidate.
// REQUIRES: `requests` matches arrivals at the voter, its `node`, from the candidate, its `peer`.
void find_wrong_refusal(StalledCluster& stall, const EventPattern& requests,
                        const EventPattern& replies) {
    const TraceQueries& run = stall.run;
    if (!stall.repeats(replies.with_answer(no)) || !stall.lacks(replies.with_answer(yes))) return;
    const EntryId offered = stall.middle_states[requests.peer].last_entry();
    if (offered < stall.final_states[requests.node].last_entry()) return;
    // Until its own timeout, a voter may still believe in the last leader.
    const Seq last_append = run.last(gets(requests.node, append_entries));
    const Seq timeout = last_append == 0 ? stall.last_disturbance
                                         : run.first(vote_requests(requests.node), last_append);
    Seq arrival =
        std::max(stall.since(replies.with_answer(yes)), timeout == 0 ? stall.middle : timeout);
    for (int round = 0; round < max_rounds; ++round) {
        arrival = run.first(requests, arrival);
        const Seq refusal = run.first(replies, arrival);
        if (arrival == 0 || refusal == 0) return;
        // In its current term, the voter may already have voted for another server.
        if (run[arrival].term <= run.view(requests.node, arrival).term.value) continue;
        const Seq sent = run[arrival].msg;
        if (has_reason_to_refuse(run, run[arrival])) continue;
        const EntryId named_last{Term{run.detail(sent, TraceDetail::last_term)},
                                 Index{run[sent].a}};
        // `named_last` is the end of the log that the request states. It means nothing if the Raft
        // doesn't report its messages' details.
        const CitedFact candidate_state = run.state(requests.peer, sent);
        if (!run.index().details(sent).is_empty() &&
            named_last < run.view(requests.peer, sent).last_entry())
            return stall.blame(
                Statement{sent}
                    .add("{0.node} sent {0.peer} {0.message}, although its log {1.log}.",
                         {run.cite(sent), candidate_state})
                    .with_rule("A correct candidate names its last entry (§3.6.1).")
                    .with_summary(
                        "{0.node} asked {0.peer} for a vote, but named an earlier last entry "
                        "than its log had."));
        return stall.blame(
            run.on_arrival(arrival)
                .add(" It refused, {0.times} from then on. But its own log {1.log}, and {2.node}'s "
                     "{2.log}.",
                     {run.count(replies.with_answer(no), arrival),
                      run.state(requests.node, arrival), candidate_state})
                .with_rule("Without a leader, a correct voter says yes to a later term and a log "
                           "as good as its own (§3.6.1).")
                .with_summary("{0.node} kept refusing {0.peer} its vote, although nobody led, and "
                              "{0.peer} asked for a later term, with a log as good as its own."));
    }
}

// Looks for the reason why a candidate never gets one voter's vote in a stalled cluster. Blames the
// candidate if it never asks, and the voter if it never answers or refuses without a reason.
void examine_voter(StalledCluster& stall, NodeId candidate, NodeId voter) {
    const TraceQueries& run = stall.run;
    const EventPattern requests = sends(candidate, request_vote).with(voter);
    const Seq campaign = run.first(self_votes(candidate), stall.since(requests));
    if (campaign != 0 && stall.repeats(self_votes(candidate)) && stall.lacks(requests))
        stall.blame(
            Statement{campaign}
                .add("{0.node} started an election in term {0.term}, but never asked {1.peer} for "
                     "its vote.",
                     {run.cite(campaign), run.never(requests, campaign)})
                .with_rule("A correct candidate asks every voter (§3.4).")
                .with_summary(
                    "{0.node} kept starting elections, but did not ask {1.peer} for its vote."));
    // Many Rafts ignore a request from a server that they don't know as a voter, or from an earlier
    // term, so neither silence is blamed.
    if (!stall.members_of(voter).voters().contains(candidate)) return;
    for (const MessageKind kind : {pre_vote, request_vote}) {
        const EventPattern arrivals = gets(voter, kind).with(candidate);
        const EventPattern replies = sends(voter, reply_to(kind)).with(candidate);
        if (stall.repeats(arrivals.term_at_least(stall.middle_states[voter].term.value)))
            find_missing_reply(stall, arrivals, replies);
        find_wrong_refusal(stall, arrivals, replies);
    }
}

// Returns true if the server is a voter, and a majority of running servers has no better log.
bool can_win(StalledCluster& stall, NodeId server) {
    const raft::Configuration members = stall.members_of(server);
    const EntryId own = stall.final_states[server].last_entry();
    const NodeSet supporters =
        stall.running.where([&](NodeId id) { return stall.final_states[id].last_entry() <= own; });
    return members.voters().contains(server) && members.is_met_by(supporters);
}

// Blames a learner that has the best log but never starts an election. n4 is a learner in its own
// log, but a voter in n2's shorter one. So n2 needs a vote that n4 must refuse.
// REQUIRES: no voter can win.
void find_blocking_learner(StalledCluster& stall, NodeId server) {
    const TraceQueries& run = stall.run;
    const auto refusals = sends(server, request_vote_reply).labeled(pre_vote_reply).with_answer(no);
    if (stall.members_of(server).voters().contains(server) || !stall.repeats(refusals)) return;
    for (const NodeId rival : stall.running)
        if (stall.final_states[server].last_entry() < stall.final_states[rival].last_entry())
            return;
    // Take the first refusal since the last disturbance, and since the learner last asked for
    // votes.
    const Seq refusal =
        run.first(refusals, std::max(stall.last_disturbance, run.last(vote_requests(server))));
    if (refusal == 0 || refusal > stall.middle) return;
    stall.blame(
        Statement{refusal}
            .add(
                "{0.node}, {1.role}, refused its vote to {0.peer}. Its log {1.log}, and {0.peer}'s "
                "{2.log}. But {0.node} never asked for votes itself in the next {3.span}.",
                {run.cite(refusal), run.state(server, refusal),
                 run.state(run[refusal].peer, refusal), run.never(vote_requests(server), refusal)})
            .with_rule("A correct server campaigns while others need its log, even if it is no "
                       "voter in its own configuration (§4.2.2).")
            .with_summary("{0.node} kept refusing its vote, but did not campaign itself, although "
                          "no voter could win without it."));
}

// Blames a server that could win an election and hears from no leader, but never starts one, so
// that the cluster stays without a leader. It may be stuck as a pre-candidate, or never time out at
// all.
void find_missing_candidate(StalledCluster& stall, NodeId server) {
    const TraceQueries& run = stall.run;
    const EventPattern heartbeats = gets(server, append_entries);
    const Seq silence_start = std::max(
        {stall.since(heartbeats), run.last(vote_requests(server)), run.last(self_votes(server))});
    // Each vote that a server grants puts off its own election.
    if (silence_start > stall.middle || !stall.lacks(does(server, TraceKind::vote_sent))) return;
    const Seq pre_candidacy = run.first(becomes(server, Role::pre_candidate), silence_start);
    if (pre_candidacy != 0 && pre_candidacy < stall.middle) {
        Statement statement{pre_candidacy};
        statement.add(
            "{0.node} became {0.role}, but neither asked for a vote nor voted for itself in the "
            "next {1.span}.",
            {run.state(server, pre_candidacy), run.never(vote_requests(server), pre_candidacy),
             run.never(self_votes(server), pre_candidacy)});
        const EventPattern votes = gets(server, pre_vote_reply);
        // first_majority() returns its starting event if the server alone is a majority.
        if (run.first_majority(votes, pre_candidacy) == pre_candidacy)
            statement.add(" Its own pre-vote was a majority.",
                          {run.majority(votes, pre_candidacy, pre_candidacy)});
        return stall.blame(
            statement
                .with_rule("A correct pre-candidate asks the other voters, counts its own "
                           "pre-vote, and with a majority begins the real election (§9.6).")
                .with_summary(
                    "{0.node} became a pre-candidate, but neither asked for a vote nor began "
                    "the election."));
    }
    Statement statement{silence_start};
    statement
        .add(
            "From here on, {0.node} heard from no leader for {1.span}. It ended as {0.role}, and "
            "never asked for a vote.",
            {run.state(server, run.end()), run.never(heartbeats, silence_start),
             run.never(vote_requests(server), silence_start),
             run.never(self_votes(server), silence_start)})
        .with_summary(
            "{0.node} did not ask for a vote, although it heard from no leader for {1.span}.");
    // If the silence begins with a restart, the trace doesn't show what went wrong, so the
    // statement cites no rule.
    if (!has_kind(run[silence_start], TraceKind::recovered))
        statement.with_rule(
            "A correct voter starts an election whenever its timeout passes (§3.4).");
    stall.blame(statement);
}

// Blames the first leader after the last fault if it stepped down wrongly, or stopped sending
// heartbeats. Call it if leaders keep changing.
void find_lost_leadership(StalledCluster& stall) {
    const TraceQueries& run = stall.run;
    const Record& won = run[run.first(wins(nobody), stall.last_disturbance)];
    const Record& lost = run[run.first(does(won.node, TraceKind::role_changed), won.seq)];
    if (lost.seq == 0) return;
    Statement statement{lost.seq};
    statement.add("{0.node} became leader of term {0.term} at {0.time}", {run.cite(won.seq)});
    const Seq midterm = run.index().halfway(won.seq, lost.seq);
    const EventPattern acks = gets(won.node, append_entries_reply).in_term(won.term);
    const Seq own_at_midterm = run.index().last_of(won.node, midterm);
    const Seq confirmed = run.first_majority(acks, own_at_midterm);
    const EventCount late_appends = run.count(sends(won.node, append_entries), midterm, lost.seq);
    const EventPattern later_terms =
        EventPattern{Kind::deliver, won.node}.term_at_least(won.term + 1);
    const Seq later_arrival = run.last(later_terms.labeled(append_entries_reply), lost.seq);
    // n2 wins, and at once hands its leadership to n1. It leaves before a heartbeat is due.
    const bool has_handed_over = run.last(sends(won.node, timeout_now), lost.seq) > won.seq;
    const bool kept_term = lost.term == won.term;
    const bool had_majority = confirmed != 0 && confirmed < lost.seq;
    if (kept_term && later_arrival > won.seq) {
        statement
            .add(
                ". It received {0.message} of term {0.term} from {0.peer}, and stepped down, but "
                "stayed in term {1.term}.",
                {run.cite(later_arrival), run.cite(lost.seq)})
            .with_rule("A correct server adopts the later term (§3.3).")
            .with_summary("{0.node} stepped down because of a later term, but stayed in its own.");
    } else if (kept_term && run.last(later_terms, lost.seq) < won.seq && had_majority) {
        statement
            .add(
                ", and stepped down in that term, although it had heard from a majority "
                "({1.servers}) in the last {1.span}.",
                {run.cite(lost.seq), run.majority(acks, own_at_midterm, lost.seq)})
            .with_rule("A correct leader stays while a majority answers (§6.2).")
            .with_summary(
                "{0.node} stepped down as leader, although a majority still answered it.");
    } else if (late_appends.count == 0 && !has_handed_over &&
               stall.repeats(acks.where(&EventPattern::max_term, EventPattern::unlimited))) {
        statement
            .add(", but sent no heartbeat in the {0.span} before it lost that role.",
                 {late_appends, run.cite(lost.seq)})
            .with_rule(
                "A correct leader sends heartbeats more often than followers time out (§3.4).")
            .with_summary(
                "{0.node} stopped sending heartbeats while it led, and then lost that role.");
    } else {
        return;
    }
    stall.blame(statement.add(" After that, a leader was elected {0.times}.",
                              {run.count(wins(nobody), lost.seq)}));
}

}  // namespace

// Blames the server that keeps a stalled cluster from electing or keeping a leader. It looks first
// at the elections that do take place. Only if nobody erred in those does it blame a server that
// could win, but never tries.
void examine_elections(StalledCluster& stall) {
    using enum raft::Evidence;
    if (!stall.run.sees({votes, votes_sent, acks_sent, members})) return;
    // In a pattern, `nobody` matches any server.
    if (stall.repeats(wins(nobody))) find_lost_leadership(stall);
    // The remaining checks assume that no server leads. While one does, the others are right to
    // refuse their votes, and to start no election.
    if (!stall.lacks(wins(nobody)) || !stall.lacks(sends(nobody, append_entries))) return;
    for (const NodeId server : stall.running) {
        find_unused_majority(stall, server, request_vote);
        find_unused_majority(stall, server, pre_vote);
        for (const NodeId voter : stall.members_of(server).voters() & stall.running)
            if (voter != server) examine_voter(stall, server, voter);
    }
    if (stall.found) return;
    const NodeSet eligible = stall.running.where([&](NodeId id) { return can_win(stall, id); });
    for (const NodeId server : eligible) find_missing_candidate(stall, server);
    if (!eligible.is_empty()) return;
    for (const NodeId server : stall.running) find_blocking_learner(stall, server);
}

}  // namespace whitewater::explain::decisions
