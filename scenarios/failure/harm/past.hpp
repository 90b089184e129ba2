// A run up to a broken rule, and what is known at that moment.
#pragma once

#include <optional>

#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/verdict.hpp"
#include "scenarios/search/swarm/opponent/script.hpp"
#include "sim/trace.hpp"

namespace whitewater::scenarios {

struct Past {
    // Its steps end right after the finding, and further steps change nothing before that.
    Scenario scenario;
    std::uint32_t first_idle_client = 1;  // no step uses this one, or the later ones
    Position position;
    NodeSet involved{};
    NodeId culprit{};   // the server that broke the rule
    NodeSet holders{};  // of the finding's entry on disk, or else of the culprit's last one
    NodeSet leaders{};  // by their own belief
};

// Returns nullopt if the language can't express the run.
std::optional<Past> past_of(const Scenario& scenario, const sim::Trace& trace,
                            const Finding& finding);

// Returns the past with random further steps, which aim at what the finding has put at risk.
Scenario future_of(const Past& past, const Draws& draws, const std::set<Feature>& missing);

}  // namespace whitewater::scenarios
