// Tells who won an election, who voted in it, and what the winner counted.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/explain/builder/builder.hpp"

namespace whitewater::explain {

namespace {

// The votes with which a leader was elected.
struct Ballots {
    NodeId leader;
    NodeSet votes;                  // voted for it in its term, and were counted
    NodeSet repeated;               // those of `votes` that were counted more than once
    NodeSet uncounted;              // voted for it before the election, but were not counted
    NodeSet miscounted;             // were counted, but had not voted for it
    std::vector<Record> miscounts;  // the first event that counts each of those, in their order
    std::vector<EventCount> facts;  // that show who had voted, and who was counted
};

// A counted vote proves nothing. Only the voter's own event shows that it cast the vote: one for
// another server when it is sent, and one for itself at once.
Ballots ballots_of(const TraceIndex& trace, Seq election) {
    const Record& won = trace.event(election);
    // A candidate discards the votes of earlier terms, and a crash discards all votes.
    const Seq start = trace.previous(won.node, election, of_kind(Kind::crash));
    Ballots ballots{won.node, {}, {}, {}, {}, {}, {}};
    for (const NodeId voter : trace.servers()) {
        const TraceKind kind = voter == won.node ? TraceKind::voted : TraceKind::vote_sent;
        const EventPattern votes = does(voter, kind).with(won.node).in_term(won.term);
        const bool has_voted = trace.previous(votes, election - 1) != 0;
        if (has_voted) ballots.uncounted.insert(voter);
        ballots.facts.push_back((has_voted ? some : none)(votes, 0, election));
    }
    for (const Record& event : trace.events_of(won.node, start, election + 1)) {
        if (event.term != won.term || !has_kind(event, TraceKind::vote_received)) continue;
        if (ballots.votes.contains(event.peer)) {
            ballots.repeated.insert(event.peer);
        } else if (ballots.uncounted.contains(event.peer)) {
            ballots.uncounted.erase(event.peer);
            ballots.votes.insert(event.peer);
        } else if (!ballots.miscounted.contains(event.peer)) {
            ballots.miscounted.insert(event.peer);
            ballots.miscounts.push_back(event);
        }
    }
    const EventPattern counts = does(won.node, TraceKind::vote_received).in_term(won.term);
    for (const NodeId voter : ballots.votes | ballots.miscounted)
        ballots.facts.push_back({counts.with(voter), start, election,
                                 ballots.repeated.contains(voter) ? 2U : 1U,
                                 EventCount::Bound::at_least});
    return ballots;
}

// Returns what the candidate took for a vote in the event `counted`.
std::string miscounted_message(const TraceIndex& trace, const Record& counted) {
    const Record& arrival = trace.event(counted.cause);
    const std::string voter = name_of(counted.peer);
    if (arrival.kind != Kind::deliver) return "a vote from " + voter;
    if (MessageKind{arrival.label} == MessageKind::request_vote_reply)
        return fmt::format("{}'s reply of term {}", voter, Term{arrival.term});
    if (MessageKind{arrival.label} == MessageKind::pre_vote_reply)
        return voter + "'s pre-vote reply";
    return "a message from " + voter;
}

// Returns what the leader counted as votes by mistake; empty if nothing.
std::string miscount_sentences(const TraceIndex& trace, const Ballots& ballots, Term term) {
    // A guest's own vote is inferred from its role, so it may have counted nothing.
    if ((ballots.miscounted - NodeSet::of(ballots.leader)).is_empty()) return {};
    std::string messages;
    for (const Record& counted : ballots.miscounts)
        messages += (messages.empty() ? "" : " and ") + miscounted_message(trace, counted);
    return fmt::format(
        " {0} also counted {1}, but {2} had sent it no vote in term {3}. The mistake is {0}'s.",
        name_of(ballots.leader), messages, list_of(ballots.miscounted), term);
}

// The short form of miscount_sentences(), for a statement about two elections.
std::string miscount_summary(const Ballots& ballots) {
    if (ballots.miscounts.empty()) return {};
    return fmt::format(" {} counted {} that {} had not given it in this term.",
                       name_of(ballots.leader), ballots.miscounts.size() == 1 ? "a vote" : "votes",
                       list_of(ballots.miscounted));
}

// Returns "n1 and n2 elected n1".
std::string voters_text(const Ballots& ballots) {
    const bool is_alone = ballots.votes == NodeSet::of(ballots.leader);
    return fmt::format("{} {} {}", ballots.votes.is_empty() ? "nobody" : list_of(ballots.votes),
                       ballots.miscounts.empty() && !is_alone ? "elected" : "voted for",
                       is_alone ? "itself" : name_of(ballots.leader));
}

// Tells who voted in each of two elections of one term.
Statement rival_elections(const TraceIndex& trace, Seq earlier, Seq later) {
    const Ballots first = ballots_of(trace, earlier);
    const Ballots second = ballots_of(trace, later);
    const Term term{trace.event(later).term};
    Statement rivals = trace.about(later, Topic::action, wins(second.leader, term));
    rivals.cite(trace.cite(earlier, wins(first.leader, term)));
    for (const Ballots* ballots : {&first, &second})
        for (const EventCount& fact : ballots->facts) rivals.cite(fact);
    const NodeSet both = first.votes & second.votes;
    for (const NodeId voter : both) rivals.remarks.push_back({voter, "voted twice"});
    if (first.leader == second.leader) {
        rivals.say(fmt::format("{} had elected {}, and {} elected it again in the same term.",
                               list_of(first.votes), name_of(first.leader), list_of(second.votes)));
    } else {
        rivals.say(fmt::format("{}, and {}.", voters_text(first), voters_text(second)));
        if (!both.is_empty())
            rivals.say(" " + list_of(both))
                .say(" voted in both elections, although a server may vote only once per term.");
    }
    return rivals.say(miscount_summary(first) + miscount_summary(second));
}

// Cites the end of the server's log after the event, and returns it in words.
std::string end_of_log(TraceIndex& trace, NodeId server, Seq seq, Statement& statement) {
    const EntryId last = trace.server(server, seq).last_entry();
    statement.cite(trace.state(server, seq));
    if (last.index == Index{}) return "was empty";
    statement.cite(EntryCopy{server, last, seq, Presence::in_log});
    return "ended with " + kv::name(last);
}

// Tells a vote with the ends of both logs, and names Raft's rule if the vote broke it. The voter's
// log is taken at the arrival of the request, and the candidate's at its sending.
Statement vote_at(TraceIndex& trace, Seq seq, const Record& request) {
    const NodeId voter = request.node;
    const NodeId candidate = request.peer;
    Statement vote = trace.about(seq, Topic::detail);
    vote.add("{0.node} voted for {0.peer} in term {0.term}. ",
             {trace.cite(request.seq, gets(voter, MessageKind::request_vote)
                                          .with(trace.event(seq).peer)
                                          .in_term(trace.event(seq).term))});
    const EntryId offered = trace.server(candidate, request.msg).last_entry();
    const std::string candidates_log = end_of_log(trace, candidate, request.msg, vote);
    const EntryId own = trace.server(voter, request.seq).last_entry();
    const std::string voters_log = end_of_log(trace, voter, request.seq, vote);
    vote.entries = {own, offered};
    vote.say(fmt::format("{}'s log {}, and {}'s own {}", name_of(candidate), candidates_log,
                         name_of(voter), voters_log));
    const Index snapshot = snapshot_index_at(trace, voter, request.seq);
    const bool is_compacted = snapshot != Index{} && snapshot >= own.index;
    vote.say(is_compacted ? ", which was also the end of its snapshot." : ".");
    if (own <= offered) return vote;
    vote.remarks = {{voter, "voted for a worse log"}};
    return vote.say(" A voter must refuse a candidate whose log is less up to date than its own.")
        .as_mistake_from(
            "{0.node} voted for {0.peer} in term {0.term}, although its own log was more up to "
            "date.");
}

}  // namespace

Statement election_at(const TraceIndex& trace, Seq election, Seq first_violation) {
    const Ballots ballots = ballots_of(trace, election);
    const Term term{trace.event(election).term};
    const raft::Configuration members = trace.members(election);
    Statement elected = trace.about(election, Topic::action, wins(ballots.leader, term));
    for (const EventCount& fact : ballots.facts) elected.cite(fact);
    const bool has_majority = members.is_met_by(ballots.votes);
    if (!has_majority) elected.remarks = {{ballots.leader, "won with too few votes"}};
    // A trace shows another Raft's vote for itself only once that is saved, so n1 may well have
    // counted a vote of its own that the trace lacks.
    const bool is_own_unsaved = ballots.miscounted.contains(ballots.leader);
    std::string votes = is_own_unsaved ? "without any durable votes" : "without any votes";
    if (!ballots.votes.is_empty())
        votes = fmt::format("with {}the {} of {}{}", has_majority || is_own_unsaved ? "" : "only ",
                            kv::plural("vote", ballots.votes.size()), list_of(ballots.votes),
                            is_own_unsaved ? ", but no durable vote for itself" : "");
    elected.say(fmt::format("{} became leader of term {} {} {}.", name_of(ballots.leader), term,
                            votes, kv::share_of(ballots.votes, members)));
    if (!has_majority && !ballots.repeated.is_empty())
        elected.say(fmt::format(" It had counted the {} of {} more than once.",
                                kv::plural("vote", ballots.repeated.size()),
                                list_of(ballots.repeated)));
    const NodeSet given = ballots.votes | ballots.uncounted;
    if (!has_majority && members.is_met_by(given) && election < first_violation)
        elected.say(fmt::format(
            " It had not yet counted the {} of {}. Including {}, {} servers had voted for it, so "
            "no check reported this election.",
            kv::plural("vote", ballots.uncounted.size()), list_of(ballots.uncounted),
            ballots.uncounted.size() == 1 ? "that vote" : "those votes", given.size()));
    return elected.say(miscount_sentences(trace, ballots, term));
}

std::vector<Statement> votes_for(TraceIndex& trace, Seq election) {
    const Record& won = trace.event(election);
    std::vector<Statement> votes;
    for (const NodeId voter : trace.servers() - NodeSet::of(won.node)) {
        const Seq vote = trace.next(voter, 0, [&](const Record& event) {
            return event.peer == won.node && event.term == won.term &&
                   of_kind(TraceKind::voted, TraceKind::vote_sent)(event);
        });
        // For a server that never voted for the winner, `vote` is 0, and so is the request's.
        const EventPattern requests = gets(voter, MessageKind::request_vote).with(won.node);
        const Record& request = trace.event(trace.previous(requests.in_term(won.term), vote));
        if (request.seq == 0 || vote > election) continue;
        // n2's log ends in term 2, but its request says term 17. The voter has to believe that.
        const auto stated_term = trace.details(request.msg).find(TraceDetail::last_term);
        if (stated_term > trace.server(won.node, request.msg).last_entry().term.value) continue;
        votes.push_back(vote_at(trace, vote, request));
    }
    return votes;
}

void ExplanationBuilder::add_election(Seq election, Step::Importance importance) {
    steps_.add(importance, {election_at(trace_, election, first_violation())});
    if (importance == context) return;
    add_last(TraceKind::configured, trace_.event(election).node, election);
    // Find the step `elect` that brought about the election. No other step runs before it is over.
    const Seq step = trace_.previous(does(nobody, TraceKind::step), election);
    if (trace_.is(step, StepKind::elect)) add_event(detail, step);
    for (const Record& counted : ballots_of(trace_, election).miscounts)
        add_miscounted_vote(counted);
}

// Returns an event after the last one if no check found a violation.
Seq ExplanationBuilder::first_violation() const {
    Seq first = trace_.last() + 1;
    for (const raft::Violation& each : detected_.findings.all())
        first = std::min<Seq>(first, each.event);
    return first;
}

// Adds the votes for a leader that lacks an entry, with both logs. If any vote was wrong, the right
// ones don't matter. Neither does one that was still on its way when the leader won.
void ExplanationBuilder::add_votes(Seq election) {
    std::vector<Statement> votes = votes_for(trace_, election);
    const Ballots ballots = ballots_of(trace_, election);
    // A Raft may not report which votes it has counted.
    const NodeSet unused = ballots.votes.is_empty() ? NodeSet{} : ballots.uncounted;
    std::erase_if(votes,
                  [&](const auto& vote) { return unused.contains(trace_.event(vote.seq).node); });
    const bool has_wrong_vote = std::ranges::any_of(votes, &Statement::is_mistake);
    if (has_wrong_vote)
        std::erase_if(votes, [](const Statement& vote) { return !vote.is_mistake; });
    for (const Statement& vote : votes) steps_.add(has_wrong_vote ? essential : context, {vote});
}

// Adds the vote that the miscounted message carried, which belongs to another term.
void ExplanationBuilder::add_miscounted_vote(const Record& counted) {
    const Record& arrival = trace_.event(counted.cause);
    if (arrival.kind != Kind::deliver) return;
    const Record& sent = trace_.event(arrival.msg);
    const Seq vote = trace_.previous(counted.peer, sent.seq, [&](const Record& event) {
        return has_kind(event, TraceKind::vote_sent) && event.cause == sent.cause &&
               event.peer == counted.node && event.time == sent.time;
    });
    add_event(detail, vote);
}

// If the term already had a leader, adds that election and the votes of everybody who voted in
// both.
void ExplanationBuilder::add_rival_election(Seq election) {
    const std::uint64_t term = trace_.event(election).term;
    const Seq earlier = trace_.next(wins(nobody, Term{term}), 0);
    if (earlier == election) return;
    add_election(earlier, essential);
    const NodeSet votes = ballots_of(trace_, election).votes;
    if (votes.is_empty()) return;  // there may have been no second election
    steps_.add(essential, {rival_elections(trace_, earlier, election)});
    const NodeSet both = votes & ballots_of(trace_, earlier).votes;
    for (const NodeId voter : both) add_votes_in_term(voter, Term{term});
}

// The bug of 2015 (§4.1): a leader must commit an entry of its own term before it changes the
// members. Adds the last earlier leader that didn't, if the new one lacks its change.
void ExplanationBuilder::add_premature_change(Seq election) {
    std::vector<Statement> last;
    for (Seq seq = 1; seq < election; ++seq) {
        const Record& change = trace_.event(seq);
        if (!has_kind(change, TraceKind::configured) ||
            trace_.server(change.node, seq).term != Term{change.term})
            continue;
        const std::optional<Statement> early = no_commit_in_term(trace_, seq);
        if (early && !trace_.has_entry(trace_.event(election).node, entry_of(change), election))
            last = {trace_.happened(seq), *early};
    }
    if (!last.empty()) steps_.add(essential, std::move(last));
}

// Adds each vote of the server in the term, what its disk held at that time, and restarts in
// between.
void ExplanationBuilder::add_votes_in_term(NodeId voter, Term term) {
    std::vector<Seq> votes;
    for (const Record& record : trace_.events_of(voter, 0)) {
        const bool is_vote = has_kind(record, TraceKind::voted) && record.peer != nobody;
        if (is_vote && record.term == term.value && votes.size() < 3) votes.push_back(record.seq);
    }
    for (std::size_t i = 0; i < votes.size(); ++i) {
        const Seq end = i + 1 < votes.size() ? votes[i + 1] : trace_.last();
        const EventPattern sending = does(voter, TraceKind::vote_sent).in_term(term.value);
        const Seq sent = trace_.next(sending.with(trace_.event(votes[i]).peer), votes[i]);
        const Seq vote = sent != 0 && sent < end ? sent : votes[i];
        steps_.add(detail, {trace_.happened(vote), disk_at(trace_, vote)});
        if (i + 1 == votes.size()) return;
        add_restarts(voter, votes[i], end);
        add_forgotten_vote(votes[i], end);
    }
}

// Adds the event with which a running server cleared its vote before the event `before`, if any.
void ExplanationBuilder::add_forgotten_vote(Seq vote, Seq before) {
    const Record& cast = trace_.event(vote);
    const Seq cleared = trace_.next(cast.node, vote, of_kind(cast.kind, Kind::crash));
    if (cleared >= before || cleared == 0 || !trace_.is(cleared, TraceKind::voted)) return;
    if (trace_.event(cleared).peer != nobody || trace_.event(cleared).term != cast.term) return;
    std::vector<Statement> statements = circumstances_of(trace_, cleared);
    statements.insert(statements.begin(), trace_.happened(cleared));
    steps_.add(essential, std::move(statements));
}

// Adds each crash of the server between the two events, and the restart after it.
void ExplanationBuilder::add_restarts(NodeId server, Seq after, Seq before) {
    Seq crash = 0;
    for (const Record& record : trace_.events_of(server, after, before)) {
        if (record.kind == Kind::crash) crash = record.seq;
        if (crash != 0 && has_kind(record, TraceKind::recovered)) {
            add_event(detail, crash);
            steps_.add(detail, restart_at(trace_, record.seq));
            crash = 0;
        }
    }
}

}  // namespace whitewater::explain
