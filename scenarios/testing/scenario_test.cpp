// Finds, shrinks, and saves the failures of tests.
#include "scenarios/testing/scenario_test.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <stdexcept>
#include <utility>

#include "scenarios/runner/adapters/options.hpp"
#include "scenarios/runner/findings.hpp"
#include "scenarios/runner/guest_raft.hpp"
#include "scenarios/runner/judge/substance.hpp"
#include "scenarios/runner/missing_features.hpp"
#include "scenarios/runner/tally.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "sim/trace/binary.hpp"

namespace whitewater::testing {

using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Verdict;

namespace {

// The Raft under test; null: Whitewater's own.
std::unique_ptr<scenarios::GuestRaft>& guest() {
    static std::unique_ptr<scenarios::GuestRaft> raft;
    return raft;
}

const raft::guest::Adapter* adapter() {
    return guest() == nullptr ? nullptr : &guest()->adapter();
}

// Those of use_option().
scenarios::OptionValues& fixed_options() {
    static scenarios::OptionValues options;
    return options;
}

// The runs since take_exemptions() was last called.
scenarios::Tally& recent_runs() {
    static scenarios::Tally tally;
    return tally;
}

std::string seed_of(scenarios::RunId run) {
    return fmt::format("seed {}", run.seed);
}

// Adds a finding to each run that lacks the property.
class PropertyExecutor : public scenarios::LocalExecutor {
  public:
    explicit PropertyExecutor(const Property& property)
        : LocalExecutor(run_options()), property_(property) {}

    void run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
             const std::function<bool(const RunResult&)>& next) override {
        LocalExecutor::run(scenarios, bounds,
                           [&](const RunResult& result) { return next(judged(result)); });
    }
    RunResult judged(RunResult result) const {
        const bool has_ended = result.verdict == Verdict::passed;
        const std::string problem = property_ && has_ended ? property_(result) : "";
        if (problem.empty()) return result;
        result.verdict = Verdict::expectation;
        result.findings.push_back(
            make_finding(result.verdict, "property.failed", problem, {problem}));
        result.findings.back().at = result.figures.ended;
        return result;
    }

  private:
    const Property& property_;
};

// Replaces the file, or leaves the old one.
bool save(const std::filesystem::path& file, std::string_view content) {
    const std::filesystem::path unfinished = file.string() + ".new";
    std::ofstream out(unfinished, std::ios::binary);
    out.write(content.data(), static_cast<std::streamsize>(content.size()));
    out.close();
    std::error_code problem;
    if (out) std::filesystem::rename(unfinished, file, problem);
    return out && !problem;
}

// Returns a sentence that says where the files are.
std::string save(const scenarios::Shrunk& shrunk, const std::string& name,
                 PropertyExecutor& executor) {
    const char* folder = std::getenv("WHITEWATER_COUNTEREXAMPLES");
    const std::filesystem::path directory = folder == nullptr ? "." : folder;
    std::error_code ignored;
    std::filesystem::create_directories(directory, ignored);
    const std::filesystem::path file = directory / ("failure_of_" + name + ".scenario");
    std::filesystem::path trace_file = file;
    trace_file.replace_extension(".trace");
    sim::Trace trace = executor.record(shrunk.scenario);
    trace.version = WHITEWATER_VERSION;
    if (!save(file, to_text(shrunk)) || !save(trace_file, as_text(to_binary(trace))))
        return fmt::format("It could not be saved in {}.", directory.string());
    return fmt::format("It is in {}, and its run in {}.", file.string(), trace_file.string());
}

std::string describe(const Scenario& scenario, const RunResult& result, const std::string& name,
                     PropertyExecutor& executor) {
    const scenarios::Finding& finding = result.findings.front();
    std::string text =
        fmt::format("{} fails with seed {}: {}: {}: {}\n", scenario.source.file, result.seed,
                    name_of(result.verdict), finding.name, finding.sentence);
    if (!gravity_of(finding).empty()) text += fmt::format("  gravity: {}\n", gravity_of(finding));
    text += fmt::format("  id: {}\n", finding.id);
    if (result.verdict == Verdict::vacuous || result.verdict == Verdict::undecided) return text;
    Scenario failing = scenario;
    failing.setup.seed = result.seed;
    const auto shrunk = scenarios::Shrinker(executor).shrink(failing);
    if (!shrunk) return text + "It passes if it runs again, so the code keeps some state.\n";
    return text + "This is the shortest scenario that fails in the same way. " +
           save(*shrunk, name, executor) + "\n\n" + to_text(*shrunk);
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

scenarios::RunOptions& run_options() {
    static scenarios::RunOptions options;
    return options;
}

void use_raft(const ww_raft& raft) {
    if (const std::string problem = raft::guest::Adapter::problem_with(&raft); !problem.empty())
        throw std::runtime_error(problem);
    guest() = std::make_unique<scenarios::GuestRaft>(raft);
    run_options().consensus = guest()->factory();
    run_options().raft = guest()->title();
    run_options().guest = guest().get();
    fixed_options().clear();
}

void use_option(const std::string& name, const std::string& value) {
    const std::string mistake = scenarios::option_mistake(adapter(), name, value);
    if (!mistake.empty()) throw std::runtime_error(mistake);
    fixed_options()[name] = value;
}

std::string obstacle(Scenario& scenario) {
    if (guest() == nullptr) return {};
    std::string reason = guest()->obstacle(scenario);
    if (reason.empty()) {
        drop_mutation(scenario);
        return reason;
    }
    RunResult left_out;
    left_out.seed = scenario.setup.seed;
    left_out.exemptions = {{scenarios::not_applicable, scenario.source.file, reason}};
    recent_runs().add(left_out);
    return reason;
}

scenarios::Swarm swarm() {
    scenarios::Swarm supported;
    if (guest() == nullptr) return supported;
    supported.fixed = guest()->fixed_settings();
    supported.missing = guest()->unsupported_features();
    supported.min_election = guest()->min_election_timeout();
    supported.min_heartbeat = guest()->min_heartbeat();
    supported.options = scenarios::option_choices(*adapter());
    supported.base.setup.options = fixed_options();
    return supported;
}

// NOLINTNEXTLINE(readability-function-size): the fifth parameter is optional
std::string first_failure(const Scenario& scenario, std::uint64_t first, std::uint64_t last,
                          const std::string& name, const Property& property) {
    const std::uint64_t ended_before = recent_runs().ended;
    std::string failure = first_real_failure(scenario, first, last, name, property);
    if (!failure.empty() || recent_runs().ended - ended_before <= last - first) return failure;
    return fmt::format("{}: no run passed, because known findings ended them",
                       scenario.source.file);
}

// NOLINTNEXTLINE(readability-function-size): the fifth parameter is optional
std::string first_real_failure(const Scenario& scenario, std::uint64_t first, std::uint64_t last,
                               const std::string& name, const Property& property) {
    PropertyExecutor executor(property);
    Scenario seeded = scenario;
    for (const auto& [option, value] : fixed_options()) seeded.setup.options[option] = value;
    if (const auto mistakes = option_mistakes(adapter(), seeded); !mistakes.empty())
        return to_text(mistakes.front());
    scenarios::Tally tally;
    for (std::uint64_t seed = first; seed <= last; ++seed) {
        seeded.setup.seed = seed;
        RunResult result = executor.judged(run_here(seeded, run_options()));
        excuse_expected(scenario, result);
        // A random scenario need not have an effect.
        if (scenario.source.is_random) excuse_vacuous(result);
        recent_runs().add(result);
        if (tally.add(result)) return describe(seeded, result, name, executor);
        if (tally.exemptions.contains(scenarios::expected_violation)) return {};
    }
    if (!scenario.setup.must) return {};
    return fmt::format("{}: none of {} seeds violates {}", scenario.source.file, last - first + 1,
                       scenario.setup.must->property);
}

std::string vacuity() {
    std::string text;
    for (const auto& finding : judge_substance(recent_runs(), run_options().known).findings)
        text += fmt::format("vacuous: {}: {}\n", finding.id, finding.sentence);
    return text;
}

bool have_all_ended() {
    const scenarios::Tally& runs = recent_runs();
    return runs.ended > 0 && runs.passed == 0 && runs.failed == 0;
}

std::string take_exemptions() {
    const scenarios::Tally runs = std::exchange(recent_runs(), {});
    return exemption_counts(runs, seed_of) +
           exemption_lines(judge_substance(runs, run_options().known).exemptions) +
           coverage_and_advice(runs, seed_of);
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
    Result<Scenario> scenario = scenarios::parse(*text, origin);
    std::vector<Diagnostic> mistakes =
        scenario ? missing_features(scenario.value()) : scenario.errors();
    for (const Diagnostic& mistake : mistakes) whole.mistake += to_text(mistake);
    if (!mistakes.empty()) return {whole};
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
