// Counts events, operations, faults, and the checks that compared something.
#include "scenarios/run/observers/figures.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/step_queries.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

// Returns how much it says that a feature didn't work in this run. A run without faults says most.
// Faults that the scenario has chosen may be meant to spoil a request, so such a run says nothing.
std::uint64_t evidence_weight_of(const Scenario& scenario, const RunFigures& figures) {
    if (figures.fault_counts.empty()) return 5;
    return has_step_of<Chaos>(scenario) ? 1 : 0;
}

}  // namespace

// Copies the statistics of an ended run into `figures`: its length, its operations, the faults that
// took effect, and the checks that compared something. They show whether a run that passed has
// tested anything.
void add_figures(const Scenario& scenario, const kv::Cluster& cluster, const Conditions& conditions,
                 RunFigures& figures) {
    const sim::World& world = cluster.world();
    figures.ended = world.now();
    figures.steps = world.steps();
    figures.elections = cluster.elections();
    for (const NodeId id : cluster.servers())
        figures.committed = std::max(figures.committed, cluster.view(id).committed.value);
    figures.operations = cluster.operations().history().size();
    figures.answered = cluster.operations().answered();
    for (const Entry<FaultKind>& kind : entries<FaultKind>()) {
        const std::uint64_t count = conditions.fired(kind.value);
        const bool is_rate = kind.value >= FaultKind::loss && kind.value <= FaultKind::reorder;
        if (count == 0 || is_rate) continue;  // rates are no injected faults
        figures.fault_counts[kind.value] = count;
        figures.faults.push_back(fmt::format("{} {}", kind.word, count));
    }
    figures.checked = cluster.safety().checked(figures.answered);
    // This comes last, because it is computed from the other figures.
    figures.fairness = evidence_weight_of(scenario, figures);
}

}  // namespace whitewater::scenarios
