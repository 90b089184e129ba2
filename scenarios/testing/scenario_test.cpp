// Finds, shrinks, and saves the failures of tests.
#include "scenarios/testing/scenario_test.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <utility>

#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/runner/adapters/options.hpp"
#include "scenarios/runner/missing_features.hpp"
#include "scenarios/runner/overrides.hpp"
#include "scenarios/runner/totals/substance.hpp"
#include "scenarios/runner/totals/tally.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"

namespace whitewater::testing {

using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Verdict;

namespace {

std::string seed_of(scenarios::RunId run) {
    return fmt::format("seed {}", run.seed);
}

// The ways to handle a failure.
enum class Handling : std::uint8_t {
    identify,  // only return its ID
    shrink,
    // A generator crashes one of three servers, and its property expects an answer to each request.
    // Our shrinker would remove two servers, and the property would then fail for a correct Raft,
    // too. So only the generator may shrink what breaks a property. Checks hold for any scenario.
    shrink_for_checks,
};

struct Request {
    std::string name;
    Property property;
    Handling handling;
};

std::string describe(const Scenario& scenario, const RunResult& result, const Request& test) {
    const scenarios::Finding& finding = result.findings.front();
    if (test.handling == Handling::identify) return finding.id;
    if (result.verdict == Verdict::vacuous || result.verdict == Verdict::undecided)
        return finding_text(scenario, result);
    // A generated failure was announced before its generator shrank it.
    if (test.handling == Handling::shrink)
        detail::announce_failure(scenario.source.file, result.seed, finding.id);
    const auto shrunk =
        test.handling == Handling::shrink || finding.id != scenarios::failed_property
            ? shrink_with_progress(scenario, test.property)
            : scenarios::Shrunk{scenario, finding};
    if (!shrunk)
        return finding_text(scenario, result) +
               "It passes if it runs again, so the code keeps some state.\n";
    const auto judged = [&test](RunResult run) {
        return PropertyExecutor(test.property).judged(std::move(run));
    };
    return save_counterexample({scenario, result}, *shrunk, {test.name, judged});
}

// A known failure has set the verdict. So this repeats and shrinks the run with these IDs known.
std::string describe_behind(const std::set<std::string>& ids, const Scenario& scenario,
                            const Request& test) {
    const FurtherKnownIds known(ids);
    const RunResult result = run_here(scenario, run_options());
    return result.findings.empty() ? "a failure doesn't reproduce; the code keeps state\n"
                                   : describe(scenario, result, test);
}

std::string try_seeds(const Scenario& scenario, std::uint64_t first, std::uint64_t last,
                      const Request& test) {
    TestProject& project = TestProject::current();
    if (!project.mistakes().empty()) return project.mistakes();
    if (const auto replayed = replayed_failure(test.name, test.property)) return *replayed;
    if (first == 1 && !scenario.source.is_random)
        for (const Diagnostic& warning : warnings_about(scenario))
            fmt::print(stderr, "{}", to_text(warning));
    Scenario seeded = scenario;
    for (const auto& [option, value] : project.options()) seeded.setup.options[option] = value;
    for (const auto& [option, value] : raft_under_test().options)
        seeded.setup.options[option] = value;
    if (const auto mistakes = option_mistakes(raft_under_test().adapter(), seeded);
        !mistakes.empty())
        return to_text(mistakes.front());
    scenarios::Tally tally;
    for (std::uint64_t seed = first; seed <= last; ++seed) {
        seeded.setup.seed = seed;
        RunResult result = PropertyExecutor(test.property).judged(run_here(seeded, run_options()));
        excuse_expected(scenario, result);
        // A random scenario need not have an effect.
        if (scenario.source.is_random) excuse_vacuous(result);
        const std::set<std::string> behind = project.excuse(seeded, result);
        recent_runs().add(result);
        if (!behind.empty()) return describe_behind(behind, seeded, test);
        if (tally.add(result)) return describe(seeded, result, test);
        if (tally.exemptions.contains(scenarios::expected_violation)) return {};
    }
    if (!scenario.setup.must) return {};
    return fmt::format("{}: none of {} seeds violates {}", scenario.source.file, last - first + 1,
                       scenario.setup.must->property);
}

// Returns the scenario, or its mistakes. These include what this build can't run.
Result<Scenario> runnable(const std::string& text, const std::string& file) {
    Result<Scenario> parsed = scenarios::parse(text, file);
    if (!parsed) return parsed;
    const std::vector<Diagnostic> mistakes = missing_features(parsed.value());
    return mistakes.empty() ? parsed : mistakes;
}

// Returns nullopt if the Raft under test can't run the generated text.
std::optional<std::string> try_text(const std::string& text, std::uint64_t seed,
                                    const Request& test) {
    Result<Scenario> parsed = runnable(text, test.name);
    const std::vector<Diagnostic> mistakes =
        parsed ? override_setup(parsed.value(), TestProject::current().settings())
               : parsed.errors();
    if (!mistakes.empty())
        return test.handling == Handling::identify ? "a mistake" : to_text(mistakes.front());
    parsed.value().source.is_random = true;
    if (!obstacle(parsed.value()).empty()) return std::nullopt;
    return try_seeds(parsed.value(), seed, seed, test);
}

std::uint64_t seeds_per_scenario() {
    const char* given = std::getenv("WHITEWATER_SEEDS");
    const std::uint64_t seeds = given == nullptr ? 0 : std::strtoull(given, nullptr, 10);
    return seeds == 0 ? 100 : seeds;
}

// Returns the content of the file, or nullopt.
std::optional<std::string> content_of(const std::filesystem::path& file) {
    std::ifstream in(file, std::ios::binary);
    if (!in) return std::nullopt;
    return std::string(std::istreambuf_iterator<char>(in), {});
}

}  // namespace

// NOLINTNEXTLINE(readability-function-size): the fifth parameter is optional
std::string first_failure(const Scenario& scenario, std::uint64_t first, std::uint64_t last,
                          const std::string& name, const Property& property) {
    const std::uint64_t ended_before = recent_runs().ended + recent_runs().inapplicable;
    std::string failure = first_real_failure(scenario, first, last, name, property);
    if (!failure.empty() ||
        recent_runs().ended + recent_runs().inapplicable - ended_before <= last - first)
        return failure;
    return fmt::format(
        "{}: no run passed, because known failures ended them, or they were not applicable",
        scenario.source.file);
}

// NOLINTNEXTLINE(readability-function-size): the fifth parameter is optional
std::string first_real_failure(const Scenario& scenario, std::uint64_t first, std::uint64_t last,
                               const std::string& name, const Property& property) {
    return try_seeds(scenario, first, last, {name, property, Handling::shrink});
}

std::optional<std::string> id_of_failure(const std::string& text, std::uint64_t seed,
                                         const Property& property) {
    return try_text(text, seed, {"", property, Handling::identify});
}

std::string describe_generated(const std::string& text, std::uint64_t seed, const std::string& name,
                               const Property& property) {
    const auto failure = try_text(text, seed, {name, property, Handling::shrink_for_checks});
    recent_runs() = {};  // id_of_failure() has counted this run
    return failure.value_or("");
}

std::optional<std::string> replayed_failure(const std::string& name, const Property& property) {
    const std::optional<std::string> file = scenario_to_replay(name);
    if (!file) return std::nullopt;
    const std::optional<std::string> text = content_of(*file);
    if (!text) return fmt::format("WHITEWATER_REPLAY: there is no file {}", *file);
    const Result<Scenario> saved = runnable(*text, *file);
    const auto mistakes =
        saved ? option_mistakes(raft_under_test().adapter(), saved.value()) : saved.errors();
    if (!mistakes.empty()) return to_text(mistakes.front());
    const RunResult result =
        PropertyExecutor(property).judged(run_here(saved.value(), run_options()));
    return result.findings.empty() ? "" : finding_text(saved.value(), result);
}

TestSelector& selector_of_test() {
    static TestSelector selector = nullptr;
    return selector;
}

std::string vacuity() {
    std::string text;
    for (const auto& finding : judge_vacuity(recent_runs(), run_options().known).findings)
        text += fmt::format("vacuous: {}: {}\n", finding.id, finding.sentence);
    return text;
}

bool have_all_ended() {
    const scenarios::Tally& runs = recent_runs();
    return runs.ended + runs.inapplicable > 0 && runs.passed == 0 && runs.failed == 0;
}

std::string take_exemptions() {
    const scenarios::Tally runs = std::exchange(recent_runs(), {});
    return exemption_counts(runs, seed_of) +
           exemption_lines(judge_vacuity(runs, run_options().known).exemptions) +
           coverage_and_advice(runs, seed_of);
}

std::string take_known_failures() {
    const char* const verbose = std::getenv("WHITEWATER_VERBOSE");
    const bool is_verbose = verbose != nullptr && std::string_view(verbose) == "1";
    if (is_verbose || have_all_ended()) return take_exemptions();
    scenarios::Tally runs = std::exchange(recent_runs(), {});
    const std::string known_vacuity =
        exemption_lines(judge_vacuity(runs, run_options().known).exemptions);
    std::erase_if(runs.exemptions, [](const auto& exemption) {
        const std::string& id = exemption.first;
        return !id.starts_with("known.") && !id.starts_with("kept.");
    });
    return exemption_counts(runs, seed_of) + known_vacuity;
}

std::vector<ScenarioPart> parts_of(const std::string& source, const std::string& file, int line) {
    constexpr std::uint64_t most_seeds = 25;
    const std::filesystem::path test = file;
    const bool is_text = source.find('\n') != std::string::npos;
    std::optional<std::string> text = is_text ? source : content_of(source);
    if (!text) text = content_of(test.parent_path() / source);

    ScenarioPart whole;
    whole.name = is_text ? fmt::format("{}_{}", test.stem().string(), line)
                         : std::filesystem::path(source).stem().string();
    if (!text) {
        whole.mistake = fmt::format("there is no file {} here or next to {}", source, file);
        return {whole};
    }
    const std::string origin = is_text ? fmt::format("{}:{}", file, line) : source;
    Result<Scenario> scenario = runnable(*text, origin);
    if (!scenario) {
        for (const Diagnostic& mistake : scenario.errors()) whole.mistake += to_text(mistake);
        return {whole};
    }
    whole.scenario = std::move(scenario.value());
    whole.last = seeds_per_scenario();
    if (whole.scenario.setup.must) {
        whole.last = whole.scenario.setup.must->seeds;
        return {whole};
    }
    std::vector<ScenarioPart> parts;
    for (std::uint64_t first = 1; first <= whole.last; first += most_seeds) {
        parts.push_back(whole);
        parts.back().first = first;
        parts.back().last = std::min(whole.last, first + most_seeds - 1);
        parts.back().name += fmt::format("_seeds_{}_to_{}", first, parts.back().last);
    }
    return parts;
}

}  // namespace whitewater::testing
