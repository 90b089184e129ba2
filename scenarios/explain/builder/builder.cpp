// The outline of an explanation: the violations, the effect on clients, and the context.
#include "scenarios/explain/builder/builder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace whitewater::explain {

namespace {

constexpr std::size_t max_steps = 14;
constexpr std::size_t min_steps = 5;

}  // namespace

std::vector<Step> ExplanationBuilder::build() {
    steps_.separate_at(scenario_steps(trace_, trace_.last()));
    if (!detected_.findings.is_empty() || detected_.contradiction() != nullptr) {
        find_missing_write();
        add_violations();
        add_client_view();
    } else {
        add_scenario_failure();
    }
    const bool failed = !steps_.is_empty();
    if (!is_explained_by_load_) add_unknown_outcomes();
    if (!failed || is_explained_by_load_) return steps_.most_important(max_steps);
    add_context();
    return without_repetition(
        with_scenario(trace_, steps_.most_important(max_steps), first_violation()));
}

// Adds a step that only says that the event happened. Adds nothing for 0, which stands for no
// event.
void ExplanationBuilder::add_event(Step::Importance importance, Seq seq) {
    if (seq != 0) steps_.add(importance, {trace_.happened(seq)});
}

void ExplanationBuilder::add_client_view() {
    if (detected_.contradiction() != nullptr) return add_contradiction(*detected_.contradiction());
    if (detected_.history.judgement != linearizability::Judgement::ok) return;
    steps_.add(essential, {unnoticed()});
}

// Says that all answers were linearizable, and names the acknowledged writes that no server had in
// its log when the run ended.
Statement ExplanationBuilder::unnoticed() {
    const Seq last = trace_.last();
    const auto is_held = [&](Seq event) {
        const EntryId entry = entry_of(trace_.event(event));
        return trace_.servers().any_of(
            [&](NodeId id) { return trace_.has_entry(id, entry, last); });
    };
    std::set<Seq> lost;  // the acknowledgments
    for (const Call& call : trace_.calls()) {
        const Record& result = trace_.event(call.result);
        const ResultWord word{result.label};
        const bool is_acknowledged_write = !call.is_read &&
                                           (word == ResultWord::ok || word == ResultWord::value) &&
                                           result.term != 0;
        if (is_acknowledged_write && !is_held(call.result) &&
            std::ranges::none_of(call.proposals, is_held))
            lost.insert(call.result);
    }
    const Duration span = trace_.event(last).time - detected_.findings.verdict()->at;
    const std::string after =
        span == Duration{} ? "" : ", " + span_text(span) + " after the violation";
    if (lost.empty())
        return trace_.about(last, Topic::verdict)
            .say(fmt::format("No client received a wrong answer before the run ended{}.", after));

    const Record& latest = trace_.event(*lost.rbegin());
    Statement statement = trace_.about(last, Topic::detail);
    statement.say("All answers were still linearizable when the run ended" + after)
        .add(". But {0.peer} had acknowledged {0.operation}, and no ",
             {trace_.cite(latest.seq,
                          does(nobody, TraceKind::result).labeled(ResultWord{latest.label}))})
        .say(ends_with_unread_bytes() ? "running server" : "server")
        .say(" had that write at the end.");
    for (const NodeId server : trace_.servers())
        statement.cite(EntryCopy{server, entry_of(latest), last, Presence::absent});
    if (const std::size_t others = lost.size() - 1; others != 0)
        statement.say(fmt::format(" The same is true of {} {} that had been acknowledged earlier.",
                                  others, kv::plural("write", others)));
    return statement;
}

// Fills up a short explanation with what led to its first step: elections, crashes, truncations,
// and faults that were still active.
void ExplanationBuilder::add_context() {
    Seq first = trace_.last();
    std::set<Seq> explained;
    for (const Step& step : steps_.all()) {
        first = std::min(first, step.seq());
        explained.insert(step.seq());
    }
    // Merging the steps is slow, so this counts them again only if one was added.
    auto has_enough = [this, counted = std::size_t{0}]() mutable {
        const std::size_t size = steps_.all().size();
        return std::exchange(counted, size) != size && steps_.in_order().size() >= min_steps;
    };
    std::set<std::uint64_t> ended;  // faults, by their ordinals
    for (Seq seq = first; seq >= 1 && !has_enough(); --seq) {
        const Record& event = trace_.event(seq);
        if (event.kind == Kind::fault_off) ended.insert(event.a);
        if (explained.contains(seq)) continue;
        const bool is_active_fault = event.kind == Kind::fault_on && !ended.contains(event.a) &&
                                     !trace_.is_shown_by_other_events(seq);
        if (trace_.is_election(seq)) add_election(seq, context);
        if (is_active_fault || is_notable(seq)) add_event(context, seq);
    }
}

// Truncations, crashes and pauses are notable. If no check found a violation, only servers that
// never came back can explain the failure, so other crashes and pauses don't count.
bool ExplanationBuilder::is_notable(Seq seq) const {
    const Record& event = trace_.event(seq);
    const bool is_truncation = trace_.is(seq, TraceKind::truncated);
    const bool is_stop = event.kind == Kind::crash || event.kind == Kind::pause;
    if (!is_stop || !detected_.findings.is_empty() || detected_.contradiction() != nullptr)
        return is_stop || is_truncation;
    if (event.kind == Kind::pause)
        return trace_.next(event.node, seq, of_kind(Kind::resume, Kind::crash)) == 0;
    return trace_.next(event.node, seq, of_kind(TraceKind::recovered)) == 0;
}

}  // namespace whitewater::explain
