// How the runs are made.
#include "tests/scenarios/explained_run.hpp"

#include <filesystem>
#include <map>
#include <set>

#include "kv/offline.hpp"
#include "tests/scenarios/play.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios {

namespace {

Scenario read_from(const std::filesystem::path& file) {
    return scenario_of(testing::read_file(file));
}

Scenario scenario_with(const std::string& bug) {
    return read_from(testing::project_file("scenarios/library/bugs/") + bug + ".scenario");
}

ExplainedRun first_shown(const std::string& bug) {
    const Scenario scenario = scenario_with(bug);
    for (std::uint64_t seed = 1; seed <= scenario.setup.must->seeds; ++seed) {
        RunOptions options;
        options.seed = seed;
        if (judge_must(scenario, run(scenario, options)) == MustResult::expected)
            return explained(bug, seed);
    }
    ADD_FAILURE() << "no run shows " << bug;
    return {};
}

}  // namespace

void explain(ExplainedRun& run) {
    const kv::OfflineJudgement offline = kv::judge_offline(run.trace);
    const linearizability::Verdict verdict = linearizability::check(offline.history);
    const kv::DetectedViolations detected{offline.findings, verdict};
    kv::TraceIndex index(run.trace);
    run.steps = kv::ExplanationBuilder(index, detected).build();
    run.explanation = kv::checked(run.steps, run.trace);
}

ExplainedRun explained(const std::string& bug, std::uint64_t seed) {
    ExplainedRun made{bug, {}, {}, {}};
    RunOptions options;
    options.seed = seed;
    options.trace = &made.trace;
    run(scenario_with(bug), options);
    explain(made);
    return made;
}

const ExplainedRun& run_of(const std::string& bug) {
    static std::map<std::string, ExplainedRun> runs;
    const auto known = runs.find(bug);
    return known != runs.end() ? known->second : runs.emplace(bug, first_shown(bug)).first->second;
}

std::vector<std::reference_wrapper<const ExplainedRun>> all_runs() {
    std::set<std::string> bugs;
    const std::string folder = testing::project_file("scenarios/library/bugs");
    for (const auto& entry : std::filesystem::directory_iterator(folder))
        if (entry.path().extension() == ".scenario") bugs.insert(entry.path().stem().string());
    std::vector<std::reference_wrapper<const ExplainedRun>> runs;
    for (const std::string& bug : bugs) runs.emplace_back(run_of(bug));
    return runs;
}

}  // namespace whitewater::scenarios
