// Sums up a wrong decision in one sentence, and chooses the few events that show it.
#include "scenarios/explain/gist.hpp"

#include <algorithm>

#include "kv/cluster/observers/membership.hpp"
#include "raft/invariants/safety/names.hpp"
#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/diverged_state.hpp"

namespace whitewater::explain {

namespace {

constexpr std::size_t max_cited_events = 4;

// Returns the arrival of the message that the server was handling, or 0.
sim::Seq arrival_before(sim::Seq seq, const sim::Trace& trace) {
    const sim::Record& event = trace.records[seq - 1];
    if (event.cause == 0) return 0;
    const sim::Record& input = trace.records[event.cause - 1];
    return input.kind == sim::Kind::deliver && input.time == event.time ? input.seq : 0;
}

// Returns true if the statement only repeats what a report says above its story: the harm, the
// sentence about the cause, or a step of the scenario. The abridged story leaves it out.
bool is_said_before_the_story(const Statement& statement, const Explanation& explanation,
                              const sim::Trace& trace) {
    const sim::Record& event = statement.subject().record;
    if (statement.topic == Topic::violation) {
        // The run's first finding is the harm, with which a report begins.
        const bool is_loss =
            !trace.findings.empty() && trace.findings.front().name == statement.check;
        return is_loss || (event.seq == explanation.cause && statement.check == explanation.check);
    }
    // `Step "isolate n1": 3 messages were lost` helps, but `Step "wait 1s": n2 became leader`
    // doesn't. So only the steps that act on the cluster stay: `fault`, `request`, and `operation`.
    if (statement.topic == Topic::step)
        return step_kind(event) < StepKind::fault || step_kind(event) > StepKind::operation;
    if (statement.topic == Topic::event && event.cause != 0) {
        const std::optional<StepKind> step = step_kind(trace.records[event.cause - 1]);
        // A call or a request that a step has caused only repeats that step's text.
        return (has_kind(event, TraceKind::invoke) && step == StepKind::operation) ||
               (has_kind(event, TraceKind::requested) && step == StepKind::request);
    }
    return statement.topic == Topic::contradiction || statement.topic == Topic::verdict;
}

// Returns true if the event deserves a row in the report's table of evidence. Violations and steps
// are no actions, and a `send` adds nothing if its arrival is cited.
bool is_worth_citing(const sim::Record& event, const std::vector<sim::Seq>& cited,
                     const sim::Trace& trace) {
    const auto is_its_arrival = [&](sim::Seq seq) {
        return seq != event.seq && trace.records[seq - 1].msg == event.seq;
    };
    return !has_kind(event, TraceKind::violation) && !has_kind(event, TraceKind::step) &&
           std::ranges::none_of(cited, is_its_arrival);
}

// Returns true if the server switches its configuration at this event, or may have to.
bool may_change_members(const sim::Record& event) {
    using enum TraceKind;
    return of_kind(configured, truncated, snapshot_loaded, recovered)(event) ||
           (has_kind(event, appended) &&
            raft::EntryKind{event.label} == raft::EntryKind::configuration);
}

}  // namespace

// Prefers a server's wrong decision to the step's violation, which shows only the effect. Of
// several decisions, the last one is the most specific.
void sum_up(const Step& step, Explanation& explanation) {
    const Statement* violation = nullptr;
    const Statement* mistake = nullptr;
    for (const Statement& statement : step.statements) {
        if (statement.topic == Topic::violation && violation == nullptr) violation = &statement;
        if (statement.topic != Topic::violation && statement.is_mistake) mistake = &statement;
    }
    if (violation != nullptr) explanation.rule = violation->rule;
    if (mistake != nullptr) {
        explanation.gist = mistake->gist;
    } else if (violation != nullptr) {
        explanation.gist = violation->gist;
        explanation.check = violation->check;
    }
}

std::string abridged_words_of(Step step, const Explanation& explanation, const sim::Trace& trace) {
    std::erase_if(step.statements, [&](const Statement& statement) {
        return is_said_before_the_story(statement, explanation, trace);
    });
    const bool has_news = std::ranges::any_of(
        step.statements, [](const Statement& statement) { return statement.topic != Topic::step; });
    return has_news ? words_of(step) : "";
}

bool has_stopped_unexplained(const Explanation& explanation, const sim::Trace& trace) {
    if (has_lead(explanation) || trace.findings.empty()) return false;
    return finding_kind(trace.findings.front()).has(Trait::ends_program);
}

sim::Seq event_behind(raft::Check check, sim::Seq seen, const TraceIndex& index) {
    const NodeId server = index.event(seen).node;
    // A lost entry shows only once the restarted server has listed all that it has.
    if (check == raft::Check::durable_state_recovered)
        return index.previous(server, seen, of_kind(TraceKind::recovered));
    // A stale index shows only when the read is served.
    if (check == raft::Check::read_covers_writes)
        return index.previous(server, seen, [&](const sim::Record& event) {
            return has_kind(event, TraceKind::read_confirmed) &&
                   event.cause == index.event(seen).cause &&
                   event.a == index.details(seen).find(TraceDetail::read_index);
        });
    // A wrong configuration shows only at a later write or vote.
    if (check == raft::Check::latest_configuration)
        return index.previous(server, seen, may_change_members);
    return 0;
}

// Chooses up to `max_cited_events` events for the table at the top of a report, and returns them in
// the order of time. The cause, the harm, and any restore that may have corrupted a state come
// first. Other events that their sentences cite fill the remaining rows.
std::vector<sim::Seq> evidence_for(const Explanation& explanation, const sim::Trace& trace) {
    const sim::Seq cause = explanation.cause;
    if (cause == 0 || trace.findings.empty() || has_stopped_unexplained(explanation, trace))
        return {};
    std::vector<sim::Seq> essential{cause};
    std::vector<sim::Seq> cited;
    for (const Sentence& sentence : explanation.sentences) {
        const bool is_harm = sentence.check == trace.findings.front().name ||
                             sentence.check == name_of(raft::Check::linearizability);
        if (is_harm) essential.push_back(sentence.events.front());
        if (is_harm || sentence.events.front() == cause) cited.append_range(sentence.events);
    }
    // If the cluster stalled and nobody is blamed, `cause` is only the last event, and shows
    // nothing. But a safety failure whose sentences cite more than one event does have evidence.
    const bool has_stopped = trace.findings.front().verdict == "safety" && cited.size() > 1;
    if (essential.size() == 1 && !has_lead(explanation) && !has_stopped) return {};
    if (cited.size() < max_cited_events) cited.push_back(arrival_before(cause, trace));
    // arrival_before() returns 0 if the cause is no reaction to a message.
    std::erase(cited, 0);
    if (const sim::TraceFinding* divergence = divergence_at(cause, trace)) {
        for (const sim::Seq seq : divergence->events)
            if (seq < cause) essential.push_back(seq);
        for (const NodeId server : divergence->servers)
            essential.push_back(last_restore(server, cause - 1, trace));
    }
    if (kv::traits_in(trace).has_own_state)
        for (const sim::Seq seq : cited) {
            const sim::Record& event = trace.records[seq - 1];
            if (has_kind(event, TraceKind::observed) || seq == cause)
                essential.push_back(
                    last_restore(is_node(event.node) ? event.node : event.peer, seq, trace));
        }
    // Prefers events near the cause. Clients' calls come last, because their answers imply them.
    const auto rank = [&](sim::Seq seq) {
        return std::pair(has_kind(trace.records[seq - 1], TraceKind::invoke),
                         std::max(seq, cause) - std::min(seq, cause));
    };
    std::ranges::stable_sort(cited, {}, rank);
    cited.insert_range(cited.begin(), essential);
    // last_restore() may have returned 0, too.
    std::erase(cited, 0);
    std::vector<sim::Seq> evidence;
    for (const sim::Seq seq : cited)
        if (evidence.size() < max_cited_events && !std::ranges::contains(evidence, seq) &&
            (seq == cause || is_worth_citing(trace.records[seq - 1], cited, trace)))
            evidence.push_back(seq);
    std::ranges::sort(evidence);
    return evidence;
}

}  // namespace whitewater::explain
