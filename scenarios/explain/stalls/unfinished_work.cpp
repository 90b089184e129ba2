// Says what a stalled cluster was waiting for if no rule blames a server.
#include <algorithm>
#include <ranges>

#include "scenarios/explain/stalls/decisions.hpp"

namespace whitewater::explain::decisions {

namespace {

// Appends a sentence both to the text and to the gist.
Statement& add_to_gist(Statement& statement, const char* form,
                       std::initializer_list<CitedFact> facts) {
    const std::size_t start = statement.text.size();
    statement.gist += statement.add(form, facts).text.substr(start);
    return statement;
}

// Describes the latest operation that was open throughout the second half of the stall. If `server`
// names one, the operation must have reached it.
WrongDecision open_operation(const StalledCluster& stall, NodeId server = nobody) {
    // A calm run asks for its last write late.
    const Seq latest =
        stall.run.index().kind_of_finding().is(Family::calm) ? stall.run.end() : stall.middle;
    for (const Call& call : stall.run.index().calls() | std::views::reverse)
        if (call.result == 0 && call.invoke <= latest &&
            (server == nobody || stall.run.last(gets(server, request).of_operation(call.op)) != 0))
            return unanswered(stall.run, call);
    return {};
}

// Describes the server that asked for votes last, from its first request in the stall on.
WrongDecision open_election(const StalledCluster& stall) {
    const TraceQueries& run = stall.run;
    const Record& asked = run[run.last(vote_requests(nobody))];
    const Seq start = std::max<Seq>(stall.last_disturbance, 1);
    if (asked.seq <= start)
        return Statement{start}.add(
            "No running server led at the end, and none asked for a vote in the last {0.span}.",
            {run.never(vote_requests(nobody), start)});
    Statement wait = wait_of(run.index(), asked.node, start);
    wait.facts.erase(wait.facts.begin());  // the server's last event
    wait.text.insert(0, "No running server led at the end. ");
    return wait.about(run.first(vote_requests(asked.node), start));
}

// Adds the last message that arrived on a link. If later ones were sent in vain, adds those, and
// returns the first of them; otherwise 0.
Seq add_link(const StalledCluster& stall, NodeId from, NodeId to, Statement& statement) {
    const TraceQueries& run = stall.run;
    const EventPattern arrivals{Kind::deliver, to, from};
    const EventPattern messages{Kind::send, from, to};
    const Seq arrival = run.last(arrivals);
    if (arrival != 0)
        statement.add(" {0.node} last heard from {0.peer} at {0.time}, with {0.message}.",
                      {run.cite(arrival)});
    const Seq in_vain = run.first(messages, arrival);
    if (in_vain == 0 || in_vain > stall.middle) return 0;
    add_to_gist(statement,
                " From {0.time} on, {0.node} tried {1.times} to reach {0.peer}, in vain.",
                {run.cite(in_vain), run.count(messages, arrival), run.never(arrivals, arrival)});
    return in_vain;
}

// Describes the follower's last request for a vote, if it came between two heartbeats.
WrongDecision needless_campaign(const StalledCluster& stall, NodeId follower) {
    const TraceQueries& run = stall.run;
    const Record& asked = run[run.last(vote_requests(follower))];
    const EventPattern appends = gets(follower, append_entries).in_term(run[stall.election].term);
    const Record& heard = run[run.last(appends, asked.seq)];
    const Record& before = run[heard.seq == 0 ? 0 : run.last(appends, heard.seq - 1)];
    if (before.seq == 0 || asked.time - heard.time > heard.time - before.time) return {};
    const Seq answer = run.first(sends(follower, append_entries_reply), heard.seq);
    Statement statement{asked.seq};
    statement.add(
        "{0.node} sent {0.message} only {2.span} after it had received {1.message} from its leader "
        "{1.peer}.",
        {run.cite(asked.seq), run.cite(heard.seq), run.count(appends, heard.seq, asked.seq)});
    statement.with_summary(
        "{0.node} asked for a vote only {2.span} after an append from its leader {1.peer}.");
    if (answer != 0)
        add_to_gist(statement, " It answered that with {0.message}.", {run.cite(answer)});
    return statement;
}

// Describes how the messages between the leader and a follower that lacks its entries ended.
WrongDecision lagging_follower(const StalledCluster& stall, NodeId leader, NodeId follower) {
    if (WrongDecision campaign = needless_campaign(stall, follower)) return campaign;
    const TraceQueries& run = stall.run;
    Statement statement;
    statement.add(
        "{0.node} was behind the leader {1.node}: its log {0.log}, and {1.node}'s {1.log}.",
        {run.state(follower, run.end()), run.state(leader, run.end())});
    statement.with_summary("{0.node} stayed behind the leader {1.node}.");
    if (!stall.members_of(leader).members().contains(follower))
        add_to_gist(statement, " The configuration that {0.node} used didn't have {1.node}.",
                    {run.state(leader, run.end()), run.state(follower, run.end())});
    if (const Seq lost = add_link(stall, leader, follower, statement)) return statement.about(lost);
    if (const Seq lost = add_link(stall, follower, leader, statement)) return statement.about(lost);
    const Seq match = run.last(does(leader, TraceKind::match_advanced).with(follower));
    if (match > stall.election && run[match].a > stall.final_states.at(follower).last.value)
        return add_to_gist(
            statement.about(match),
            " At {0.time}, {0.node} had noted that {0.peer} has entry {0.index}, but it doesn't.",
            {run.cite(match)});
    const Record& last =
        run[std::max({run.last({Kind::deliver, follower, leader}),
                      run.last({Kind::deliver, leader, follower}), stall.election})];
    // The receiver of the last message had the next move.
    const EventPattern moves{Kind::send, last.node, last.node == leader ? follower : leader};
    if (last.seq <= stall.middle && run.first(moves, last.seq) == 0)
        add_to_gist(statement, " {0.node} sent {0.peer} nothing in the last {0.span}.",
                    {run.never(moves, last.seq)});
    else if (last.kind == Kind::deliver && last.seq > stall.middle)
        add_to_gist(statement, " They kept exchanging messages to the end.", {});
    return statement.about(last.seq);
}

// Describes a leader's entry that a majority of the others or of all has, but that isn't committed.
Statement uncommitted_entry(const StalledCluster& stall, NodeId leader) {
    const TraceQueries& run = stall.run;
    const ServerView& view = stall.final_states.at(leader);
    const std::uint64_t index = view.committed.value + 1;
    const Seq appended = run.last(does(leader, TraceKind::appended).at_index(index));
    Statement statement{std::max(appended, stall.election)};
    statement.add(
        "The leader {0.node} did not commit entry {0.index} in {0.span}. ",
        {run.never(does(leader, TraceKind::committed).index_at_least(index), statement.seq)});
    if (const auto acks = acknowledgments_at(run.index(), run.index().last_of(leader, run.end()))) {
        statement.facts.append_range(acks->facts | std::views::drop(1));
        statement.say(acks->text + " ");
    }
    return statement.add("Its own disk held the log up to entry {0.durable}.",
                         {run.state(leader, run.end())});
}

// Describes the first thing that a leader had to finish by the middle of the stall, but never did.
WrongDecision open_replication(const StalledCluster& stall, NodeId leader) {
    const raft::Configuration members = stall.members_of(leader);
    const ServerView& view = stall.final_states.at(leader);
    const Index due = std::min(stall.middle_states.at(leader).last, view.last);
    // A leader may not know of a member whose addition is committed.
    const Seq committed = stall.run.last(does(nobody, TraceKind::members));
    const NodeSet servers = members.members() | stall.run.index().members(committed).members();
    const NodeSet lagging = servers.where([&](NodeId id) {
        return stall.final_states.contains(id) &&
               stall.final_states.at(id).term_at(due) != view.term_at(due);
    });
    const bool is_committed = view.committed >= due;
    if (!is_committed && members.is_met_by(members.members() - lagging))
        return uncommitted_entry(stall, leader);
    // A server that is down matters only if the commit needs it, or if a step may wait for it.
    const NodeSet awaited = is_committed ? lagging & stall.awaited : lagging;
    if (const NodeSet running = awaited & stall.running; !running.is_empty())
        return lagging_follower(stall, leader, running.lowest());
    if (!awaited.is_empty() &&
        (!is_committed || stall.run.index().kind_of_finding().is(Family::await)))
        return lagging_follower(stall, leader, awaited.lowest());
    return {};
}

WrongDecision first_unfinished(const StalledCluster& stall) {
    const TraceQueries& run = stall.run;
    const FindingKind kind = run.index().kind_of_finding();
    const sim::TraceFinding& finding = *run.index().finding();
    WrongDecision found;
    if (kind.is(Family::outcome)) found = open_operation(stall);
    if (!finding.operations.empty()) {
        if (const Call* call = run.index().call(finding.operations.front()))
            found = unanswered(run, *call);
    } else if (kind.is(Family::calm) && !finding.servers.empty()) {
        found = open_operation(stall, finding.servers.front());
    }
    if (found || !run.sees({raft::Evidence::roles, raft::Evidence::log})) return found;
    if (stall.election == 0) return open_election(stall);
    const NodeId leader = run[stall.election].node;
    if (run.sees({raft::Evidence::commits})) found = open_replication(stall, leader);
    if (!found) found = open_operation(stall);
    const EventPattern appends = does(leader, TraceKind::appended);
    if (found || !stall.lacks(appends)) return found;
    const Seq last = std::max(run.last(appends), stall.election);
    return Statement{last}.add("{0.node} was {0.role}, and appended nothing in the last {1.span}.",
                               {run.state(leader, run.end()), run.never(appends, last)});
}

}  // namespace

WrongDecision unfinished_work(const TraceQueries& run) {
    WrongDecision work = first_unfinished(StalledCluster(run));
    if (work && work->gist.empty()) work->gist = work->text;
    return work;
}

}  // namespace whitewater::explain::decisions
