// Functions of installed headers that only programs written against earlier releases call.
#include <fmt/format.h>

#include "raft/judge/table.hpp"
#include "scenarios/runner/checks/liveness_phase.hpp"
#include "scenarios/runner/checks/void_checks.hpp"
#include "scenarios/runner/guest_raft.hpp"

namespace whitewater::scenarios {

std::string void_line(const std::string& reason) {
    return reason.empty() ? "" : fmt::format("  void: {}, because {}\n", void_checks, reason);
}

std::set<std::string> GuestRaft::adapt(Scenario& scenario) const {
    drop_mutation(scenario);
    return fit(scenario);
}

bool LivenessPhase::is_excused() const {
    const Finding found = failure();
    return row_for(found.id, found.facts) != nullptr;
}

}  // namespace whitewater::scenarios
