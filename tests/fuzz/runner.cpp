// Fuzzes the runner. Each valid scenario runs without a failed CHECK, and no fault in it breaks a
// correct Raft.
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/run.hpp"
#include "sim/base/check.hpp"
#include "tests/fuzz/fuzz.hpp"

namespace whitewater::scenarios {
namespace {

// Enough for elections, a few faults, and recovery, but few enough for many runs per second.
constexpr int max_polls = 8;  // one per 1,024 events
constexpr std::uint32_t max_machines = 7;

bool is_correct(const Setup& setup) {
    return !setup.mutation.has_value() && setup.raft.reads != ReadMethod::local;
}

void check_run(const Scenario& scenario) {
    RunOptions options;
    options.seed = scenario.setup.seed;
    options.budget.steps = 100'000;
    int polls = 0;
    options.is_interrupted = [&] { return ++polls > max_polls; };
    const RunResult result = run(scenario, options);
    for (const Finding& finding : result.findings) {
        CHECK(finding.verdict != Verdict::internal_error, "{}", finding.sentence);
        if (!is_correct(scenario.setup)) continue;
        CHECK(finding.verdict != Verdict::safety, "{}: {}", finding.name(), finding.sentence);
        CHECK(finding.verdict != Verdict::not_linearizable, "{}", finding.sentence);
    }
}

}  // namespace
}  // namespace whitewater::scenarios

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    using namespace whitewater::scenarios;
    const Result<Scenario> scenario = parse(as_text({data, size}), "fuzzed.scenario");
    if (!scenario || !missing_features(scenario.value()).empty()) return 0;
    if (scenario.value().setup.machines() <= max_machines) check_run(scenario.value());
    return 0;
}
