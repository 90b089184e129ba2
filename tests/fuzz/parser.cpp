// Fuzzes the scenario language. A text is refused, or it is the same after printing and parsing.
#include <algorithm>

#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "sim/base/check.hpp"
#include "tests/fuzz/fuzz.hpp"

namespace whitewater::scenarios {
namespace {

constexpr const char* file = "fuzzed.scenario";

// Checks that each error has a message, and that errors are in the order of the text.
void check_errors(const std::vector<Diagnostic>& errors, std::string_view text) {
    const auto lines = 1 + std::ranges::count(text, '\n') + std::ranges::count(text, '\r');
    int line_before = 0;
    CHECK(errors.size() <= 21);
    for (const Diagnostic& error : errors) {
        CHECK(!error.message.empty() && !to_text(error).empty());
        CHECK(error.place.line <= lines);
        if (error.place.line == 0) continue;
        CHECK(error.place.line >= line_before);
        line_before = error.place.line;
    }
}

void check_printing(const Scenario& scenario) {
    const std::string printed = print(scenario);
    const Result<Scenario> again = parse(printed, file);
    CHECK(again.has_value(), "{}the printed scenario does not parse:\n{}",
          to_text(again.errors().front()), printed);
    CHECK(again.value() == scenario, "the printed scenario differs from the original:\n{}",
          printed);
    CHECK(print(again.value()) == printed, "printing again gives a different text:\n{}", printed);
}

void check_warnings(const Scenario& scenario) {
    const std::vector<Diagnostic> warnings = warnings_about(scenario);
    CHECK(warnings.size() <= 21);
    for (const Diagnostic& warning : warnings)
        CHECK(warning.message.starts_with("warning: ") && !to_text(warning).empty());
}

// Checks what the runner does before a run.
void check_readiness(const Scenario& scenario) {
    const std::vector<Diagnostic> missing = missing_features(scenario);
    for (const Diagnostic& feature : missing) {
        CHECK(feature.place.line > 0 && !feature.message.empty());
        CHECK(!to_text(feature).empty());
    }
    if (!missing.empty()) return;
    CHECK(cluster_settings(scenario.setup, scenario.setup.seed).nodes == scenario.setup.nodes);
    CHECK(recovery_bound(scenario.setup).us > 0);
}

}  // namespace
}  // namespace whitewater::scenarios

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    using namespace whitewater::scenarios;
    const std::string_view text = as_text({data, size});
    const Result<Scenario> scenario = parse(text, file);
    if (!scenario) {
        check_errors(scenario.errors(), text);
        return 0;
    }
    check_printing(scenario.value());
    check_warnings(scenario.value());
    check_readiness(scenario.value());
    return 0;
}
