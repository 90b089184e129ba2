// Relates the findings of a run to each other.
#include "scenarios/cause/signs.hpp"

#include <tuple>

#include "raft/judge/follows.hpp"
#include "raft/judge/table.hpp"
#include "scenarios/shrink/draft.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::scenarios {

namespace {

std::optional<raft::Check> check_with(const std::string& id) {
    return raft::check_named(raft::check_in(id));
}

}  // namespace

bool may_lead_to(const Finding& cause, const Finding& effect) {
    const std::optional<raft::Check> from = check_with(cause.id);
    const std::optional<raft::Check> to = check_with(effect.id);
    if (!from) return false;
    if (!to) return effect.verdict == Verdict::safety && harms_of(*from).has_liveness();  // a crash
    if (from == to || can_lead_to(*from, *to)) return true;
    // A wrong answer leaves nothing behind in a server.
    if (from == raft::Check::linearizability || raft::is_early_warning(cause.name)) return false;
    // One mistake often breaks several rules. n1 falls back from term 5 to term 4, and then
    // acknowledges entries in a term that isn't the one on its disk.
    return !is_property(*to) && !cause.servers.empty() && !effect.servers.empty() &&
           cause.servers.front() == effect.servers.front();
}

const Finding& first_finding(const RunResult& result) {
    // A leader without a majority may lack a committed entry, too. The checks report the property
    // first, but within one instant, the rule is its cause.
    const auto order = [](const Finding& each) {
        return std::tuple(each.at, !is_broken_rule(each.id), each.event);
    };
    const Finding* first = &result.findings.front();
    for (const Finding& each : result.findings)
        if (order(each) < order(*first) && may_lead_to(each, result.findings.front()))
            first = &each;
    return *first;
}

std::string symptom_of(const std::string& id) {
    if (id == "recovery.no_leader_in_change") return "recovery.no_leader";
    for (const char* variant : {"no_convergence", "no_reads", "cannot_serve", "cannot_lead",
                                "open_request", "uncommitted_write"})
        if (id == std::string("recovery.") + variant) return "recovery.no_service";
    return id;
}

bool is_broken_rule(const std::string& symptom) {
    const std::optional<raft::Check> check = check_with(symptom);
    return check && !is_property(*check);
}

Signs signs_of(const RunResult& result, Ingredients ingredients) {
    const Finding& first = first_finding(result);
    Signs signs{.symptom = symptom_of(first.id),
                .ingredients = std::move(ingredients),
                .events = result.figures.records};
    for (const Finding& each : result.advice)
        if (each.id != first.id && each.event <= first.event && may_lead_to(each, first))
            signs.earlier.insert(each.id);
    for (const Finding& each : result.findings)
        if (each.id != first.id && is_broken_rule(each.id) && may_lead_to(first, each))
            signs.later.insert(each.id);
    return signs;
}

Signs signs_of(const RunResult& result, const sim::Trace& trace, const Setup& setup,
               const GuestRaft* guest) {
    Ingredients all = ingredients_of(trace, first_finding(result));
    all.merge(ingredients_of(setup, guest));
    return signs_of(result, std::move(all));
}

bool is_about_steps(const Finding& finding) {
    return finding.where.line != 0 || finding.verdict == Verdict::vacuous;
}

Signs within(const Scenario& scenario, const RunResult& result, Signs signs) {
    if (!is_about_steps(result.findings.front())) return signs;
    Draft steps = draft_of(scenario);
    steps.setup = {};
    steps.setup.nodes = scenario.setup.nodes;
    return {fmt::format("{} in {:016x}", signs.symptom, hash_text(print(scenario_of(steps))))};
}

}  // namespace whitewater::scenarios
