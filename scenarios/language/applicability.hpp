// Decides which scenarios, and which of their lines, apply to a Raft that lacks some features.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/features.hpp"
#include "scenarios/language/step_table.hpp"

namespace whitewater::scenarios {

// The features that Whitewater's own Raft lacks.
inline const std::set<Feature> lacking_in_our_raft{Feature::threads, Feature::files,
                                                   Feature::file_faults, Feature::two_versions,
                                                   Feature::forced_cluster};

// Returns true if a Raft without these features can meet what the row describes.
inline bool can_meet(const StepRow& row, const std::set<Feature>& lacking) {
    return !row.need || !lacking.contains(*row.need);
}

// Returns "`reason`; `instead`", or only the reason.
inline std::string with_remedy(std::string reason, std::string_view instead, Remedy remedy) {
    return remedy == Remedy::given ? reason.append("; ").append(instead) : reason;
}

// A line that the Raft can never meet.
struct UnmetLine {
    Spot place;
    std::string text;  // empty for a line of the setup
    std::string reason;
    std::string_view instead;       // what to write
    std::optional<Feature> need{};  // none: it needs a request that the adapter doesn't know
    bool is_optional = false;       // the scenario allows that the line has no effect
};

// Returns "line 2, 'elect n1': this is a whole server, ...; write 'await leader ...'".
std::string to_text(const UnmetLine& line, Remedy remedy = Remedy::given);

// Returns the first line without which the scenario would test something else, or nullopt. That is
// no fault that may have no effect, and no line of a chaos block that has other lines to run.
// Ignores `requires`.
std::optional<UnmetLine> first_obstacle(const Scenario& scenario, const std::set<Feature>& lacking);

// Returns true if the Raft lacks the feature, and a step that must have an effect needs it. Such a
// scenario still runs if the step's row needs no declaration.
bool relies_on_lacking(Feature feature, const Scenario& scenario, const std::set<Feature>& lacking);

// Returns first_obstacle() for Whitewater's own Raft as text, or "". That Raft ignores `requires`,
// so that it can be the control for a scenario that was written for another one.
std::string obstacle_for_our_raft(const Scenario& scenario);

// Leaves out the steps that are `just with` a lacking feature. Each becomes a `wait`, so that
// `always ... for` still takes its time and no block is empty.
void leave_out_steps(Scenario& scenario, const std::set<Feature>& lacking);

// Returns the lines of chaos blocks that the Raft can't meet.
std::vector<UnmetLine> unmet_clauses(const Scenario& scenario, const std::set<Feature>& lacking);
// Removes those lines. The others keep their random draws.
void remove_unmet_clauses(Scenario& scenario, const std::set<Feature>& lacking);

}  // namespace whitewater::scenarios
