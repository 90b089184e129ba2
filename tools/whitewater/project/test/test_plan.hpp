// Works out what `whitewater test` runs, from whitewater.toml and the command line.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/campaign/explorer.hpp"
#include "scenarios/campaign/versions/base.hpp"
#include "scenarios/triage/project/kept_failure.hpp"
#include "scenarios/triage/project/known_bug.hpp"
#include "tools/whitewater/project/test/baseline.hpp"
#include "tools/whitewater/summary/digest_output.hpp"

namespace whitewater::tools {

struct TestPlan {
    scenarios::Project project;
    std::vector<scenarios::KeptFailure> kept;
    // The Raft with each old version from which a kept failure upgrades, by that version's name.
    std::map<std::string, std::shared_ptr<rafts::Guest>> kept_upgrades;
    // The kept failures with only those examples whose old version can't be opened. `kept` lacks
    // these examples.
    std::vector<scenarios::KeptFailure> untried_kept;
    std::vector<scenarios::Exemption> why_untried;  // for each of them
    std::vector<scenarios::KnownBug> known_bugs;
    std::optional<Baseline> baseline;
    bool saves_baseline = false;

    campaign::SimulationOptions options;
    DigestOptions digest;
    bool shrinks = true;
    std::vector<scenarios::Scenario> scenarios;
    std::optional<campaign::Seeds> scenario_seeds;  // nullopt: each scenario's own seeds

    bool searches = true;
    campaign::SimulationOptions search_options;  // `options`, and the `set` of whitewater.toml
    campaign::Plan search;
    bool has_fresh_seeds = false;
    bool is_resumed = false;
    bool fails_fast = false;

    // Without a base: the bundled adapter, such as "@etcd", whose bugs the project lists. Its
    // release then stands in for a base.
    std::string release;
    std::string library;                        // its package
    std::vector<std::string> release_versions;  // the first one that exists is that release
    // These describe `options.base`, the version to compare with.
    campaign::Base base;
    bool fails_unattributed = false;
    bool counts_statements = false;  // to name the changed functions that no run has reached

    const char* name_of_base() const { return release.empty() ? "the base" : "the release"; }
};

// Reads all files, builds the adapter, and opens it. A mistake ends the command.
// REQUIRES: `plan.project` is set, and its folder is the working directory.
void complete(TestPlan& plan, const Parsed& parsed);

// Returns an error if --junit or --markdown would replace a file of the project, such as a scenario
// or a failure that `whitewater keep` has saved.
std::vector<Diagnostic> errors_in_outputs(const Parsed& parsed, const TestPlan& plan);

}  // namespace whitewater::tools
