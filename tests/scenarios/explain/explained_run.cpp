// How the runs are made.
#include "tests/scenarios/explain/explained_run.hpp"

#include <filesystem>
#include <map>
#include <regex>
#include <set>

#include "kv/cluster/observers/offline.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios {

namespace {

Scenario scenario_with(const std::string& bug) {
    return in_library("bugs/" + bug);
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

ExplainedRun explained(const Scenario& scenario, std::uint64_t seed) {
    ExplainedRun made;
    made.trace = TracedRun(scenario, seed).trace;

    const kv::OfflineJudgement offline = kv::judge_offline(made.trace);
    const linearizability::Verdict verdict = linearizability::check(offline.history);
    const explain::DetectedViolations detected{offline.findings, verdict};
    explain::TraceIndex index(made.trace);
    made.steps = explain::ExplanationBuilder(index, detected).build();
    made.explanation = explain::explain(made.trace, detected);
    return made;
}

ExplainedRun explained(const std::string& bug, std::uint64_t seed) {
    ExplainedRun made = explained(scenario_with(bug), seed);
    made.name = bug;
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

std::vector<explain::Statement> statements_like(const ExplainedRun& run,
                                                const std::string& pattern) {
    const std::regex expression(pattern);
    std::vector<explain::Statement> found;
    for (const explain::Step& step : run.steps)
        for (const explain::Statement& statement : step.statements)
            if (std::regex_search(statement.text, expression)) found.push_back(statement);
    return found;
}

}  // namespace whitewater::scenarios
