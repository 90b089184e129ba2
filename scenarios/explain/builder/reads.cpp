// Tells why a server that answered a read without a log entry may have been outdated.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/explain/builder/builder.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

namespace {

// Returns true if the read was served on the arrival of a follower's reply that is older than it.
bool follows_older_reply(const TraceIndex& trace, const Record& served) {
    const Record& reply = trace.event(served.cause);
    return reply.kind == Kind::deliver && reply.time == served.time &&
           MessageKind{reply.label} == MessageKind::append_entries_reply &&
           reply.msg < trace.call(served.op)->invoke;
}

// Blames a leader if the servers that it heard from between a read's call and its answer are no
// majority, even with itself. Then nobody has confirmed that it still led.
std::optional<Statement> unconfirmed_read(const TraceIndex& trace, const Record& served) {
    const Call& call = *trace.call(served.op);
    NodeSet heard;
    for (const Record& event : trace.events_of(served.node, call.invoke, served.seq))
        if (event.kind == Kind::deliver) heard.insert(event.peer);
    heard = heard & trace.servers();
    const raft::Configuration members = trace.members(served.seq);
    if (members.is_met_by(heard | NodeSet::of(served.node))) return std::nullopt;

    Statement alone =
        trace.about(served.seq, Topic::detail, does(served.node, TraceKind::read_served));
    alone.cite(cite_call(trace, call));
    for (const NodeId server : trace.servers() - heard)
        alone.cite(none({Kind::deliver, served.node, server}, call.invoke, served.seq));
    const std::string whom =
        heard.is_empty() ? "from no other server" : "only from " + list_of(heard);
    const NodeSet learners = heard & members.learners();
    alone.remarks = {{served.node, "outdated leader"}};
    alone.as_mistake(fmt::format(
        "{} answered a read although no majority had confirmed that it still led: since the "
        "client's call, it had heard {}{}.",
        name_of(served.node), whom, learners.is_empty() ? "" : ", and a learner has no vote"));
    alone.say(
        fmt::format("Between the client's call and this answer, {} heard {}, so no majority "
                    "confirmed that it was still leader.",
                    name_of(served.node), whom));
    if (learners.is_empty()) return alone;
    return alone.say(fmt::format(" Replies from {} don't count, because a learner has no vote.",
                                 list_of(learners)));
}

}  // namespace

// Adds the state of the server that answered a read without a log entry, and why it may have been
// outdated.
void ExplanationBuilder::add_read(Seq served) {
    const Record& record = trace_.event(served);
    std::vector<Statement> statements{trace_.happened(served), belief_at(trace_, served)};
    const CitedState state = trace_.state(record.node, served);
    const std::optional<Statement> early = no_commit_in_term(trace_, served);
    if (early && term_it_led(trace_, served) == Term{}) statements.push_back(*early);
    // A leader may answer a read that began before its successor was elected. And a follower's
    // answer rests on its leader's read index, whatever its own term is.
    const auto rival = std::ranges::find_last_if(trace_.elections(), [&](Seq seq) {
        const Record& won = trace_.event(seq);
        return seq < trace_.call(record.op)->invoke && won.node != record.node &&
               won.term > state.term.value;
    });
    if (!rival.empty() && state.role == raft::Role::leader)
        add_successor(served, rival.front(), statements);
    steps_.add(essential, std::move(statements));
}

// Tells that another server had won the election `rival` before a leader served a read, and why the
// leader didn't notice.
void ExplanationBuilder::add_successor(Seq served, Seq rival, std::vector<Statement>& statements) {
    const Record& read = trace_.event(served);
    const Record& won = trace_.event(rival);
    Statement deposed = trace_.about(served, Topic::detail);
    deposed.say(fmt::format("But {} earlier, ", span_text(read.time - won.time)))
        .add("{0.node} had become leader of term {0.term}.",
             {trace_.cite(rival, wins(won.node, Term{won.term}))});
    // A read before the leader's first commit is the more telling mistake.
    if (!statements.back().is_mistake)
        deposed.as_mistake(
            fmt::format("{} answered a read{}, although {} had become leader of term {} by then.",
                        name_of(read.node),
                        follows_older_reply(trace_, read)
                            ? " on a reply that had been sent before the read began"
                            : "",
                        name_of(won.node), Term{won.term}));
    statements.push_back(deposed);
    add_active_partition(served);
    add_lease(read.node, served);
    std::optional<Statement> support = unconfirmed_read(trace_, read);
    if (!support) support = confirmations_at(trace_, served);
    if (support) statements.push_back(*support);
    add_election(rival, detail);
}

// Adds the partition that was active at the event, if any.
void ExplanationBuilder::add_active_partition(Seq seq) {
    const auto is_active_partition = [&](const Record& event) {
        if (event.kind != Kind::fault_on || sim::row_of(event).label != "partition") return false;
        const Seq end = trace_.end_of_fault(event.seq);
        return end == 0 || end > seq;
    };
    add_event(detail, trace_.previous(nobody, seq, is_active_partition));
}

}  // namespace whitewater::explain
