// Finds the first call of a run that two versions of a Raft answer differently.
//
// A server is a function of its inputs. So each server of the change gets a twin that runs the
// base. The twin gets the same inputs, and its actions have no effect. The difference is often the
// wrong decision, but it may be a harmless one, so it decides no verdict.
#pragma once

#include <optional>
#include <string>

#include "scenarios/campaign/options/simulation_options.hpp"

namespace whitewater::campaign {

struct FirstDifference {
    sim::Seq event = 0;    // in the change's trace: the call's input, or the event before it
    std::string lines;     // the input, and what each version did and logged; printable
    std::string sentence;  // `lines` as a sentence, without the logs

    // Returns false if no call differs in time. `lines` then says so.
    bool exists() const { return !sentence.empty(); }
};

// Returns the first call that the old and the changed version answer differently, up to the
// earliest finding of `failed`. Returns nullopt if the old one can't run the scenario, or if no
// call of the whole run differs.
// REQUIRES: the options have both versions, `guest` and `base`.
std::optional<FirstDifference> first_difference_in(const scenarios::Scenario& scenario,
                                                   const scenarios::RunResult& failed,
                                                   const SimulationOptions& options);

}  // namespace whitewater::campaign
