// Turns the scenario of a WHITEWATER_SCENARIO into tests, and runs their seeds.
#include "scenarios/testing/scenario_test.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <utility>
#include <whitewater/detail/scenario_tests.hpp>

#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/testing/case_source.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"
#include "sim/base/text.hpp"

namespace whitewater::testing {

using test::detail::Objection;

namespace {

constexpr std::uint64_t usual_seeds = 100;
constexpr std::uint64_t seeds_per_test = 25;

class SeedsOfScenario final : public test::detail::CaseSource {
  public:
    explicit SeedsOfScenario(scenarios::Scenario scenario)
        : CaseSource(test::detail::Author::user), scenario_(std::move(scenario)) {}

    Objection prepare(const test::detail::SharedByCases& shared) override {
        if (const std::vector<Diagnostic> mistakes = fit_to_test(scenario_); !mistakes.empty())
            return shared.mistake(to_text(mistakes.front()));
        const std::string obstacle = run_options().raft.obstacle(scenario_);
        return obstacle.empty() ? Objection{} : shared.skip(obstacle);
    }

    test::detail::CaseEnd run(std::uint64_t seed, test::detail::SharedByCases& shared) override {
        scenario_.setup.seed = seed;
        test::detail::CaseEnd end = run_whole(scenario_, shared);
        for (const scenarios::Exemption& exemption : end.result->exemptions)
            has_violated_ |= exemption.is(scenarios::ExemptionKind::expected_violation);
        return end;
    }

    bool has_violated() const { return has_violated_; }
    bool lacks_violation() const { return scenario_.setup.must && !has_violated_; }

  private:
    scenarios::Scenario scenario_;
    bool has_violated_ = false;  // as `must` demands
};

bool is_scenario_text(const std::string& source) {
    return source.contains('\n');
}

Result<scenarios::Scenario> read_scenario(const std::string& source, test::Caller caller) {
    if (is_scenario_text(source))
        return scenarios::parse(source, fmt::format("{}:{}", caller.file, caller.line));
    std::optional<std::string> text = content_of(source);
    if (!text) text = content_of(std::filesystem::path(caller.file).parent_path() / source);
    if (text) return scenarios::parse(*text, source);
    return Diagnostic{{caller.file, caller.line},
                      fmt::format("there is no file {} here or in the working directory", source),
                      ""};
}

// Returns nullopt if WHITEWATER_SEEDS is no such number.
std::optional<std::uint64_t> seeds_per_scenario() {
    constexpr std::uint64_t most_seeds = 100'000'000;
    const char* const variable = std::getenv("WHITEWATER_SEEDS");
    const std::string_view given = variable == nullptr ? "" : variable;
    if (given.empty()) return usual_seeds;
    const std::uint64_t seeds = whole_number<std::uint64_t>(given).value_or(0);
    return seeds >= 1 && seeds <= most_seeds ? std::optional(seeds) : std::nullopt;
}

// Runs the test whose first seed is `first`.
Objection test_part(const std::string& source, std::uint64_t first,
                    const test::detail::RunningTest& test) {
    const auto mistake = [&test](const std::string& message) {
        return Objection{Objection::Kind::mistake, message, test.caller.file, test.caller.line};
    };
    const Result<scenarios::Scenario> scenario = read_scenario(source, test.caller);
    if (!scenario) return mistake(to_text(scenario.errors().front()));
    const std::optional<std::uint64_t> count = seeds_per_scenario();
    if (!count) return mistake("WHITEWATER_SEEDS must be a number from 1 to 100000000");
    if (first == 1)
        for (const Diagnostic& warning : warnings_about(*scenario))
            fmt::print(stderr, "{}", to_text(warning));
    // One violation among all seeds satisfies a `must`, so the first test gets them all.
    const auto& must = scenario->setup.must;
    std::vector<std::uint64_t> seeds;
    for (std::uint64_t seed = 1; seed <= (must ? must->seeds : *count); ++seed) {
        const std::uint64_t part = must ? 0 : (seed - 1) % usual_seeds / seeds_per_test;
        if (part == first / seeds_per_test) seeds.push_back(seed);
    }
    if (seeds.empty() && !folder_to_replay())
        return {Objection::Kind::skip, "the other tests of this scenario run all its seeds"};
    return test_scenario(*scenario, seeds, test);
}

Objection test_kept_failures(test::Caller caller) {
    if (!has_project(caller.file)) return {Objection::Kind::skip, "there is no whitewater.toml"};
    const test::detail::ProjectRaft raft;
    const std::string failures =
        raft.mistake().empty() ? TestProject::current().retry_kept() : raft.mistake();
    if (failures.empty()) return {};
    return {Objection::Kind::failure, failures, caller.file, caller.line};
}

// Returns the first part of the names of a scenario's tests, which no earlier call has returned. A
// failure's folder has the name of its test, so after a-b.scenario, a_b.scenario gets "a_b_2".
std::string claim_name_of_tests(const std::string& source, test::Caller caller) {
    const bool is_text = is_scenario_text(source);
    std::string stem = std::filesystem::path(is_text ? caller.file : source).stem();
    if (is_text) stem += fmt::format("_{}", caller.line);
    // A filter of GoogleTest would read "leader-crash" as "leader, but not crash".
    std::ranges::replace_if(
        stem, [](unsigned char c) { return c < 0x80 && std::isalnum(c) == 0; }, '_');
    static std::set<std::string> taken;
    std::string name = stem;
    for (int number = 2; !taken.insert(name).second; ++number)
        name = fmt::format("{}_{}", stem, number);
    return name;
}

}  // namespace

Objection test_scenario(const scenarios::Scenario& scenario,
                        const std::vector<std::uint64_t>& seeds,
                        const test::detail::RunningTest& test) {
    const auto cases = std::make_shared<SeedsOfScenario>(scenario);
    const auto search = begin_search(test, cases);
    if (!search->wants_cases()) return search->conclude({});
    for (const std::uint64_t seed : seeds)
        if (search->run_case(seed).kind != Objection::Kind::none || cases->has_violated()) break;
    if (!cases->lacks_violation()) return search->conclude({});
    return search->conclude({fmt::format("{}: none of {} seeds violates {}", scenario.source.file,
                                         seeds.size(), scenario.setup.must->property)});
}

std::vector<ScenarioTest> tests_of(const std::string& source, test::Caller caller) {
    const std::string stem = claim_name_of_tests(source, caller);
    std::vector<ScenarioTest> tests;
    if (static bool is_first = true; std::exchange(is_first, false))
        tests.push_back({"Project", "kept_failures", [=] { return test_kept_failures(caller); }});
    for (std::uint64_t first = 1; first <= usual_seeds; first += seeds_per_test) {
        const std::string name =
            fmt::format("{}_seeds_{}_to_{}", stem, first, first + seeds_per_test - 1);
        tests.push_back(
            {"Scenarios", name, [=] { return test_part(source, first, {caller, name}); }});
    }
    return tests;
}

}  // namespace whitewater::testing
