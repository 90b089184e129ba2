// Links a failed step to the earlier steps that the Raft couldn't meet.
//
// Say `drop append_entries from all to n3` drops nothing, because the adapter names no kinds. Then
// a correct Raft fails `expect log of n3 lacks 1`, so that step isn't applicable. But a fault that
// never happened doesn't explain why `await store of all holds x = 1` times out, so that one fails.
// See AFaultForOneKindOfMessage.ExcusesNoMissingProgress.
#include "scenarios/run/steps/unmet_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/invariants/judge/table.hpp"
#include "scenarios/language/applicability.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"

namespace whitewater::scenarios {

namespace {

// A step's demand decides which unmet step can explain its failure.
enum class StepDemand : std::uint8_t {
    effect,    // only that it can be carried out: its selector matches, or its fault hits something
    members,   // who is a member
    roles,     // who leads, campaigns, or is down, and in which term
    absence,   // that an entry or an answer doesn't arrive, or how many messages and faults do
    progress,  // that an entry or the right answer arrives
};

StepDemand demand_of(const std::vector<Outcome>& outcomes) {
    const bool wants_no_answer = std::ranges::all_of(outcomes, [](const Outcome& outcome) {
        return outcome.kind == Outcome::Kind::refused || outcome.kind == Outcome::Kind::timeout;
    });
    return wants_no_answer ? StepDemand::absence : StepDemand::progress;
}

// Returns what a step demands if it wants this test to hold.
struct DemandOfTest {
    using enum StepDemand;
    StepDemand operator()(const MembersAre&) const { return members; }
    StepDemand operator()(const IsJoint&) const { return members; }
    StepDemand operator()(const HasRole& test) const {
        return test.role == Role::voter || test.role == Role::learner ? members : roles;
    }
    StepDemand operator()(const HasLeader& test) const { return test.among ? roles : progress; }
    StepDemand operator()(const LeaderCount&) const { return roles; }
    StepDemand operator()(const TermIs&) const { return roles; }
    StepDemand operator()(const LogIs&) const { return roles; }
    StepDemand operator()(const LogHas& test) const {
        return test.presence == Presence::lacks ? absence : progress;
    }
    StepDemand operator()(const StoreLacks&) const { return absence; }
    StepDemand operator()(const MessageCount&) const { return absence; }
    StepDemand operator()(const Fired&) const { return absence; }
    StepDemand operator()(const HasOutcome& test) const { return demand_of(test.outcomes); }
    template <class Test>
    StepDemand operator()(const Test&) const {
        return StepDemand::progress;
    }
};

// `step` is null if the finding says that a line had no effect.
StepDemand demand_of(const Finding& finding, const Step* step) {
    using enum StepDemand;
    if (finding.kind.is(Variant::no_success)) return progress;
    if (step == nullptr || finding.kind.is(Family::selector)) return effect;
    if (std::holds_alternative<Elect>(step->action)) return roles;
    if (const auto* operation = std::get_if<ClientOperation>(&step->action))
        return demand_of(operation->outcomes);
    const Condition* condition = condition_of(*step);
    if (condition == nullptr) return progress;
    const StepDemand demand = std::visit(DemandOfTest{}, condition->test);
    if (!finding.kind.is(Family::never)) return demand;
    // `never` wants the opposite of its test, but a count of messages is a limit either way.
    if (demand == progress) return absence;
    const bool counts_messages = std::holds_alternative<MessageCount>(condition->test);
    return demand == absence && !counts_messages ? progress : demand;
}

// Returns the kinds of messages between servers that the faults of the scenario must hit.
std::set<MessageKind> selected_kinds(const Scenario& scenario) {
    // A fault that is `just in case`, a precaution, is allowed to hit nothing.
    std::set<MessageKind> kinds = message_kinds_in(scenario, Precautions::skipped);
    // `any` selects no kind, and requests and replies are messages of clients.
    for (const MessageKind kind : {MessageKind::any, MessageKind::request, MessageKind::reply})
        kinds.erase(kind);
    return kinds;
}

bool has_sent(const kv::Cluster& cluster, const std::vector<std::uint8_t>& kinds) {
    for (const std::uint8_t kind : kinds)
        for (const NodeId from : cluster.servers())
            for (const NodeId to : cluster.servers())
                if (cluster.world().messages_sent(kind, from, to) > 0) return true;
    return false;
}

bool selects_unnamed_kind(const Scenario& scenario, const kv::Cluster& cluster) {
    if (!has_sent(cluster, {std::to_underlying(raft::MessageKind::other)})) return false;
    const std::set<MessageKind> kinds = selected_kinds(scenario);
    return std::ranges::any_of(
        kinds, [&](MessageKind kind) { return !has_sent(cluster, kinds_of(kind)); });
}

// Returns true if the refusal of a request keeps the step from seeing progress. After a refused
// `add n4`, n4 gets no entries. After a refused `remove n2`, `crash n2` may leave no majority.
bool is_stalled_by_refusal(const Step& step, const UnmetSteps& run) {
    const kv::Cluster& cluster = run.cluster;
    const NodeSet outsiders =
        run.steps.administrator().refused_servers() - cluster.configuration().members();
    return !(run.steps.servers_named_by(step) & outsiders).is_empty() ||
           !cluster.membership().is_met_by(cluster.up());
}

bool awaits_convergence(const Step* step) {
    const Condition* condition = step == nullptr ? nullptr : condition_of(*step);
    return condition != nullptr && std::holds_alternative<Converged>(condition->test);
}

}  // namespace

void UnmetSteps::explain(Finding& finding) const {
    using enum raft::FindingFact;
    using enum StepDemand;
    const Step* step =
        finding.verdict == Verdict::vacuous ? nullptr : steps.failures().failed_step();
    Scenario begun = fitted.scenario();
    begun.steps.resize(steps.begun_count());
    // The effects are judged at the end, when later steps have run, too.
    if (step == nullptr)
        std::erase_if(begun.steps,
                      [&](const Step& later) { return later.at.line > finding.where.line; });

    const StepDemand demand = demand_of(finding, step);
    struct Circumstance {
        raft::FindingFact fact;
        bool has_occurred;
        bool can_explain;
    };
    const Administrator& administrator = steps.administrator();
    const bool was_refused = !administrator.refused_servers().is_empty();
    const Circumstance circumstances[] = {
        {request_refused, was_refused,
         demand != progress ||
             (was_refused && step != nullptr && is_stalled_by_refusal(*step, *this))},
        {kinds_unknown, selects_unnamed_kind(begun, cluster), demand != progress},
        {never_stalled,
         !has_seen_stall && relies_on_lacking(Feature::threads, begun, fitted.lacking()),
         demand != progress && demand != members},
        {transfer_outvoted, administrator.has_outvoted_transfer(),
         demand == effect || demand == roles},
        // `converged` compares the members, and `all` selects them.
        {members_unknown, !cluster.safety().findings().has({raft::Evidence::members}),
         demand == effect || demand == members || awaits_convergence(step)},
    };
    for (const auto& [fact, has_occurred, can_explain] : circumstances) {
        if (!has_occurred) continue;
        if (can_explain)
            finding.facts.add(fact);
        else if (const raft::JudgeRow* row = raft::row_for("", fact, cluster.settings().traits))
            finding.sentence += fmt::format("; note that {}", row->reason);
    }
}

}  // namespace whitewater::scenarios
