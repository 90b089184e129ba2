// A run up to a broken rule, and what is known at that moment.
#pragma once

#include <optional>

#include "scenarios/language/scenario.hpp"
#include "scenarios/swarm/opponent.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

struct RunPrefix {
    // The steps up to right after the finding. Appending steps doesn't change the run before that
    // point.
    Scenario scenario;
    std::uint32_t first_idle_client = 1;  // this client and all higher ones are unused so far
    ExpectedCluster position;
    NodeSet involved{};
    NodeId culprit{};  // the server that broke the rule
    // The servers that have the entry at risk on disk: the finding's entry, or else the culprit's
    // last one.
    NodeSet holders{};
    NodeSet leaders{};  // the servers that believe that they lead
};

// Returns the run up to the finding as plain steps, with the servers' state at that moment. Returns
// nullopt if the scenario language can't express the run.
std::optional<RunPrefix> prefix_up_to(const Scenario& scenario, const sim::Trace& trace,
                                      const Finding& finding);

// Returns the steps of `past` and random further ones, which aim at what its finding put at risk.
Scenario continuation_of(const RunPrefix& past, const Draws& draws,
                         const std::set<Feature>& missing);

}  // namespace whitewater::scenarios
