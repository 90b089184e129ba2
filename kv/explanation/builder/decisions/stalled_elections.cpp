// Finds the step at which elections get stuck: the timeout, the requests, the votes, or the
// heartbeats.
#include <algorithm>

#include "kv/explanation/builder/decisions/stall.hpp"
#include "kv/explanation/claims/requests.hpp"

namespace whitewater::kv::decisions {

namespace {

constexpr int max_rounds = 20;  // the most election rounds to examine for one server

EventPattern wins(NodeId server) {
    return does(server, TraceKind::role_changed).labeled(Role::leader);
}

EventPattern self_votes(NodeId server) {
    return does(server, TraceKind::voted).with(server);
}

EventPattern vote_requests(NodeId server) {
    return sends(server, request_vote).labeled(pre_vote);
}

// Returns the end of the server's log.
EntryId end_of_log_in(const ServerView& view) {
    return {view.term_at(view.last), view.last};
}

// Returns true if nothing between the two events allowed the candidate to give up its election
// round.
bool is_undisturbed(const TraceQueries& run, const Record& begin, Seq end) {
    for (Seq seq = begin.seq + 1; seq < end; ++seq) {
        const Record& event = run[seq];
        if (event.node != begin.node) continue;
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
    Seq begin = stall.since(success);
    for (int round = 0; round < max_rounds; ++round) {
        begin = run.first(rounds, begin);
        if (begin == 0 || begin > stall.middle) return;
        EventPattern votes = gets(server, reply_to(kind)).with_answer(yes);
        if (is_real) votes = votes.in_term(run[begin].term);
        const Seq won = run.first_majority(votes, begin);
        if (won == 0 || !is_undisturbed(run, run[begin], won)) continue;
        // In a slow network, a vote may answer an earlier round.
        if (won != begin && run[won].msg < begin) continue;
        Statement said{won};
        if (won == begin) {
            said.add("{0.node} stood for election in term {0.term}.", {run.cite(begin)});
            const Seq quit =
                run.first(does(server, TraceKind::role_changed).labeled(Role::follower), won);
            if (quit != 0 && run[quit].term == run[begin].term)
                said.add(" It went back to being a follower in that term.", {run.cite(quit)}).seq =
                    quit;
        } else {
            said = run.on_arrival(won);
            if (run.index().server(server, won).role == Role::follower)
                said.add(" It had asked at {0.time}, and was no candidate when the answer came.",
                         {run.cite(begin)});
        }
        said.add(is_real
                     ? " It had the votes of a majority ({0.servers}), but never showed the "
                       "role of leader in the next {1.span}."
                     : " It and its supporters were a majority ({0.servers}), but it never began "
                       "the real election in the next {1.span}.",
                 {run.majority(votes, begin, won), run.never(success, won)})
            .with_rule(is_real ? "A correct candidate waits for the votes, leads once it has a "
                                 "majority, and appends an entry (§3.4)."
                               : "A correct server waits for the pre-votes, and with a majority "
                                 "votes for itself in a new term (§9.6).")
            .with_summary(
                is_real ? "{0.node} never became leader, although a majority had voted for it."
                        : "{0.node} never began the election, although it and those who had "
                          "granted it a pre-vote were a majority.");
        return stall.blame(said);
    }
}

// Returns true if the voter was right to refuse this request. n2 may have had the better log at
// that moment, or n3 may still have led, although neither is so at the end of the run.
bool has_reason_to_refuse(const TraceQueries& run, const Record& arrival) {
    const EntryId offered = last_entry(run.index(), arrival.peer, arrival.msg);
    if (offered < last_entry(run.index(), arrival.node, arrival.seq)) return true;
    for (const NodeId server : run.index().servers()) {
        const ServerView& view = run.index().server(server, arrival.seq);
        if (view.is_up && view.role == Role::leader) return true;
    }
    return false;
}

// Blames a voter that keeps refusing a candidate with a later term and a log as good as its own.
// Without a leader, it has no reason to. If the request understates the candidate's log, this
// blames the candidate.
void find_wrong_refusal(StalledCluster& stall, const EventPattern& requests, const EventPattern& replies) {
    const TraceQueries& run = stall.run;
    if (!stall.repeats(replies.with_answer(no)) || !stall.lacks(replies.with_answer(yes))) return;
    const EntryId offered = end_of_log_in(stall.middle_states[requests.peer]);
    if (offered < end_of_log_in(stall.final_states[requests.node])) return;
    // Until its own timeout, a voter may still believe in the last leader.
    const Seq heard = run.last(gets(requests.node, append_entries));
    const Seq timeout =
        heard == 0 ? stall.last_disturbance : run.first(vote_requests(requests.node), heard);
    Seq arrival =
        std::max(stall.since(replies.with_answer(yes)), timeout == 0 ? stall.middle : timeout);
    for (int round = 0; round < max_rounds; ++round) {
        arrival = run.first(requests, arrival);
        const Seq refusal = run.first(replies, arrival);
        if (arrival == 0 || refusal == 0) return;
        if (run[arrival].term <= run.index().server(requests.node, arrival).term.value) continue;
        const Seq sent = run[arrival].msg;
        if (has_reason_to_refuse(run, run[arrival])) continue;
        const EntryId told{Term{run.detail(sent, TraceDetail::last_term)}, Index{run[sent].a}};
        const CitedFact own_log = run.state(requests.peer, sent);
        if (!run.index().details(sent).is_empty() &&
            told < last_entry(run.index(), requests.peer, sent))
            return stall.blame(
                Statement{sent}
                    .add("{0.node} sent {0.peer} {0.message}, although its log {1.log}.",
                         {run.cite(sent), own_log})
                    .with_rule("A correct candidate names its last entry (§3.6.1).")
                    .with_summary(
                        "{0.node} asked {0.peer} for a vote, but named an earlier last entry "
                        "than its log had."));
        return stall.blame(
            run.on_arrival(arrival)
                .add(" It refused, {0.times} from then on. But its own log {1.log}, and {2.node}'s "
                     "{2.log}.",
                     {run.count(replies.with_answer(no), arrival),
                      run.state(requests.node, arrival), own_log})
                .with_rule("Without a leader, a correct voter says yes to a later term and a log "
                           "as good as its own (§3.6.1).")
                .with_summary("{0.node} kept refusing {0.peer} its vote, although nobody led, and "
                              "{0.peer} had a later term and a log as good as its own."));
    }
}

void examine_voter(StalledCluster& stall, NodeId candidate, NodeId voter) {
    const TraceQueries& run = stall.run;
    const EventPattern requests = sends(candidate, request_vote).with(voter);
    const Seq stood = run.first(self_votes(candidate), stall.since(requests));
    if (stood != 0 && stall.repeats(self_votes(candidate)) && stall.lacks(requests))
        stall.blame(
            Statement{stood}
                .add("{0.node} stood for election in term {0.term}, but never asked {1.peer} for "
                     "its vote.",
                     {run.cite(stood), run.never(requests, stood)})
                .with_rule("A correct candidate asks every voter (§3.4).")
                .with_summary(
                    "{0.node} kept standing for election, but never asked {1.peer} for its vote."));
    // Many Rafts ignore a request from a server that they don't know as a voter, or from an earlier
    // term, so neither silence is blamed.
    if (!stall.members_of(voter).voters().contains(candidate)) return;
    for (const MessageKind kind : {pre_vote, request_vote}) {
        const EventPattern arrivals = gets(voter, kind).with(candidate);
        const EventPattern replies = sends(voter, reply_to(kind)).with(candidate);
        if (stall.repeats(
                arrivals.where(&EventPattern::min_term, stall.middle_states[voter].term.value)))
            find_missing_reply(stall, arrivals, replies);
        find_wrong_refusal(stall, arrivals, replies);
    }
}

bool can_win(StalledCluster& stall, NodeId server) {
    const raft::Configuration members = stall.members_of(server);
    NodeSet supporters;
    for (const NodeId voter : stall.running)
        if (end_of_log_in(stall.final_states[voter]) <= end_of_log_in(stall.final_states[server]))
            supporters.insert(voter);
    return members.voters().contains(server) && members.is_met_by(supporters);
}

// Blames a learner that has the best log but never stands. n4 is a learner in its own log, but a
// voter in n2's shorter one. So n2 needs a vote that n4 must refuse. REQUIRES: no voter can win.
void find_blocking_learner(StalledCluster& stall, NodeId server) {
    const TraceQueries& run = stall.run;
    const auto refusals = sends(server, request_vote_reply).labeled(pre_vote_reply).with_answer(no);
    if (stall.members_of(server).voters().contains(server) || !stall.repeats(refusals)) return;
    for (const NodeId rival : stall.running)
        if (end_of_log_in(stall.final_states[server]) < end_of_log_in(stall.final_states[rival]))
            return;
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
            .with_rule("A correct server stands while others need its log, even if it is no voter "
                       "in its own configuration (§4.2.2).")
            .with_summary(
                "{0.node} kept refusing its vote, but never stood itself, although no voter "
                "could win without it."));
}

// Blames a server that hears from no leader, but never starts an election.
void find_missing_candidate(StalledCluster& stall, NodeId server) {
    const TraceQueries& run = stall.run;
    const EventPattern heartbeats = gets(server, append_entries);
    const Seq last = std::max(
        {stall.since(heartbeats), run.last(vote_requests(server)), run.last(self_votes(server))});
    // Each vote that a server grants puts off its own election.
    if (last > stall.middle || !stall.lacks(does(server, TraceKind::vote_sent))) return;
    const Seq began =
        run.first(does(server, TraceKind::role_changed).labeled(Role::pre_candidate), last);
    if (began != 0 && began < stall.middle) {
        Statement said{began};
        said.add(
            "{0.node} became {0.role}, but neither asked for a vote nor voted for itself in the "
            "next {1.span}.",
            {run.state(server, began), run.never(vote_requests(server), began),
             run.never(self_votes(server), began)});
        const EventPattern votes = gets(server, pre_vote_reply);
        if (run.first_majority(votes, began) == began)
            said.add(" Its own pre-vote was a majority.", {run.majority(votes, began, began)});
        return stall.blame(
            said.with_rule("A correct pre-candidate asks the other voters, counts its own "
                           "pre-vote, and with a majority begins the real election (§9.6).")
                .with_summary(
                    "{0.node} became a pre-candidate, but neither asked for a vote nor began "
                    "the election."));
    }
    Statement said{last};
    said.add(
            "From here on, {0.node} heard from no leader for {1.span}. It ended as {0.role}, and "
            "never asked for a vote.",
            {run.state(server, run.end()), run.never(heartbeats, last),
             run.never(vote_requests(server), last), run.never(self_votes(server), last)})
        .with_summary(
            "{0.node} never asked for a vote, although it heard from no leader for {1.span}.");
    // If the silence begins with a restart, the trace doesn't show what went wrong, so the
    // statement cites no rule.
    if (!has_kind(run[last], TraceKind::recovered))
        said.with_rule("A correct voter starts an election whenever its timeout passes (§3.4).");
    stall.blame(said);
}

// Blames the first leader after the last fault if it stepped down wrongly, or stopped sending
// heartbeats. Call it if leaders keep changing.
void find_lost_leadership(StalledCluster& stall) {
    const TraceQueries& run = stall.run;
    const Record& won = run[run.first(wins(nobody), stall.last_disturbance)];
    const Record& lost = run[run.first(does(won.node, TraceKind::role_changed), won.seq)];
    if (lost.seq == 0) return;
    Statement said{lost.seq};
    said.add("{0.node} became leader of term {0.term} at {0.time}", {run.cite(won.seq)});
    Seq half = won.seq;
    while (run[half + 1].time < won.time + (lost.time - won.time) / 2) ++half;
    const EventPattern acks = gets(won.node, append_entries_reply).in_term(won.term);
    const Seq recently = run.last_of(won.node, half);
    const Seq confirmed = run.first_majority(acks, recently);
    const EventCount sent = run.count(sends(won.node, append_entries), half, lost.seq);
    const EventPattern news =
        EventPattern{Kind::deliver, won.node}.where(&EventPattern::min_term, won.term + 1);
    const Seq later = run.last(news.labeled(append_entries_reply), lost.seq);
    // n2 wins, and at once hands its leadership to n1. It leaves before a heartbeat is due.
    const bool has_handed_over = run.last(sends(won.node, timeout_now), lost.seq) > won.seq;
    if (lost.term == won.term && later > won.seq) {
        said.add(
                ". It received {0.message} of term {0.term} from {0.peer}, and stepped down, but "
                "stayed in term {1.term}.",
                {run.cite(later), run.cite(lost.seq)})
            .with_rule("A correct server adopts the later term (§3.3).")
            .with_summary("{0.node} stepped down because of a later term, but stayed in its own.");
    } else if (lost.term == won.term && run.last(news, lost.seq) < won.seq && confirmed != 0 &&
               confirmed < lost.seq) {
        said.add(
                ", and stepped down in that term, although it had heard from a majority "
                "({1.servers}) in the last {1.span}.",
                {run.cite(lost.seq), run.majority(acks, recently, lost.seq)})
            .with_rule("A correct leader stays while a majority answers (§6.2).")
            .with_summary(
                "{0.node} stepped down as leader, although a majority still answered it.");
    } else if (sent.count == 0 && !has_handed_over &&
               stall.repeats(acks.where(&EventPattern::max_term, EventPattern::unlimited))) {
        said.add(", but sent no heartbeat in the {0.span} before it lost that role.",
                 {sent, run.cite(lost.seq)})
            .with_rule(
                "A correct leader sends heartbeats more often than followers time out (§3.4).")
            .with_summary(
                "{0.node} stopped sending heartbeats while it led, and then lost that role.");
    } else {
        return;
    }
    stall.blame(said.add(" After that, a leader was elected {0.times}.",
                         {run.count(wins(nobody), lost.seq)}));
}

}  // namespace

void examine_elections(StalledCluster& stall) {
    using enum raft::Evidence;
    if (!stall.run.sees({votes, votes_sent, acks_sent, members})) return;
    if (stall.repeats(wins(nobody))) find_lost_leadership(stall);
    if (!stall.lacks(wins(nobody)) || !stall.lacks(sends(nobody, append_entries))) return;
    for (const NodeId server : stall.running) {
        find_unused_majority(stall, server, request_vote);
        find_unused_majority(stall, server, pre_vote);
        for (const NodeId voter : stall.members_of(server).voters() & stall.running)
            if (voter != server) examine_voter(stall, server, voter);
    }
    if (stall.found) return;
    NodeSet eligible;
    for (const NodeId server : stall.running)
        if (can_win(stall, server)) eligible.insert(server);
    for (const NodeId server : eligible) find_missing_candidate(stall, server);
    if (!eligible.is_empty()) return;
    for (const NodeId server : stall.running) find_blocking_learner(stall, server);
}

}  // namespace whitewater::kv::decisions
