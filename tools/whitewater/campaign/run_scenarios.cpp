// Runs each scenario with its seeds and prints the results.
#include "tools/whitewater/campaign/run_scenarios.hpp"

#include <fmt/format.h>

#include "scenarios/runner/report.hpp"
#include "scenarios/runner/run.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/campaign/run_files.hpp"
#include "tools/whitewater/campaign/tally.hpp"
#include "tools/whitewater/campaign/workers/confirm.hpp"
#include "tools/whitewater/campaign/workers/recordings.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"
#include "tools/whitewater/report/junit.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/progress.hpp"
#include "tools/whitewater/support/text_lines.hpp"
#include "tools/whitewater/traces/explanation_text.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Verdict;

namespace {

// Runs happen only in worker processes. This process judges and prints their results.
class Runner {
  public:
    explicit Runner(const RunCommandOptions& options) : options_(options) {}

    int run_all() {
        for (std::size_t i = 0; i < options_.scenarios.size() && !is_interrupted_; ++i)
            run_seeds(i);
        if (const std::string names = files_.unwritten(); !names.empty())
            print_err("did not write {} because no run failed\n", names);
        for (const std::string& signature : options_.known)
            if (!known_found_.contains(signature))
                print_err("no run had the known finding '{}'\n", signature);
        junit_.write(options_.junit_file);
        return exit_code(worst_.verdict());
    }

  private:
    // Returns the seeds of all scenarios, in order.
    std::vector<SeedRange> work() const {
        std::vector<SeedRange> work;
        for (std::size_t i = 0; i < options_.scenarios.size(); ++i) {
            const Seeds seeds = seeds_of(options_.scenarios[i]);
            work.push_back({i, seeds.first, seeds.last});
        }
        return work;
    }

    Seeds seeds_of(const Scenario& scenario) const {
        if (options_.seeds.has_value()) return *options_.seeds;
        if (scenario.setup.must.has_value()) return {1, scenario.setup.must->seeds};
        return {scenario.setup.seed, scenario.setup.seed};
    }

    void run_seeds(std::size_t index) {
        const Scenario& scenario = options_.scenarios[index];
        const Seeds seeds = seeds_of(scenario);
        if (is_many() && !options_.quiet)
            print_err("{}: {}\n", scenario.source.file, to_text(seeds));
        SeedTally tally;
        std::uint64_t seed = seeds.first;
        for (;; ++seed) {
            const RunResult result = next_result(index, tally);
            if (result.verdict == Verdict::interrupted) {
                interrupt(seed, seeds);
                break;
            }
            count(index, result, tally);
            show_progress(scenario, seeds, seed, tally);
            // Without --seeds, one run that finds the bug is enough for a 'must violate' scenario.
            if (tally.as_expected > 0 && !options_.seeds.has_value()) break;
            if (seed == seeds.last) break;
        }
        pool_.skip(index);
        progress_.clear();
        conclude(index, seeds, tally);
    }

    // Waits for the next run and adds what is known only in this process.
    RunResult next_result(std::size_t index, SeedTally& tally) {
        current_ = index;
        const Outcome outcome = *pool_.next();
        ScenarioAnswer answer = answer_of(outcome);
        RunResult& result = answer.result;
        result.raft = options_.raft();
        ignore_known(result, options_.known);  // also if the worker died
        known_found_.insert(result.known.begin(), result.known.end());
        const bool has_failed =
            result.verdict != Verdict::passed && result.verdict != Verdict::interrupted;
        if (has_failed && tally.confirmed.insert(result.findings.front().signature).second &&
            !outcome.is_alone)
            confirm(options_.scenarios, {run_options(options_), options_.twice},
                    {index, outcome.seed, options_.is_interrupted}, result);
        const bool is_recorded = !answer.trace.empty();
        if (is_recorded) recordings_.add(index, outcome.seed, std::move(answer.trace));
        if (!is_many() && files_.are_wanted() &&
            (is_recorded || result.verdict != Verdict::interrupted))
            write(index, result, RunFiles::Rank::the_only_one);
        if (options_.json) print_json(index, result);
        return std::move(result);
    }

    // After Ctrl-C, keeps the results so far and prints how to run the remaining seeds.
    void interrupt(std::uint64_t seed, const Seeds& seeds) {
        is_interrupted_ = true;
        worst_.note(Verdict::interrupted);
        progress_.clear();
        print_err("interrupted; continue with --seeds {}..{}\n", seed, seeds.last);
    }

    bool is_many() const {
        const Seeds seeds = seeds_of(options_.scenarios.front());
        return seeds.first != seeds.last || options_.scenarios.size() > 1;
    }

    void write(std::size_t index, const RunResult& result, RunFiles::Rank rank) {
        progress_.clear();
        files_.write(index, result, reproduction(index, result), rank);
    }

    // Writes the files for one of many runs.
    void write_files_for(std::size_t index, const RunResult& result, RunFiles::Rank rank) {
        if (is_many() && files_.should_write(rank)) write(index, result, rank);
    }

    void explain(std::size_t index, std::uint64_t seed) {
        if (!options_.explain) return;
        const Bytes& binary = recordings_.binary(index, seed);
        if (binary.empty()) return;
        const sim::Trace trace = trace_in(binary);
        print_lines(
            to_text(explanation_of(trace), trace, title_of_explanation(trace.verdict != "passed")));
    }

    // If there are many runs, explains only those that did not pass, as the text output does.
    void print_json(std::size_t index, const RunResult& result) {
        const Scenario& scenario = options_.scenarios[index];
        const bool should_explain = options_.explain && result.verdict != Verdict::interrupted &&
                                    (result.verdict != Verdict::passed || !is_many());
        kv::Explanation explanation;
        if (should_explain)
            if (const Bytes& binary = recordings_.binary(index, result.seed); !binary.empty())
                explanation = explanation_of(trace_in(binary));
        print_json_lines(
            to_json(scenario, result, WHITEWATER_VERSION, should_explain ? &explanation : nullptr));
    }

    void count(std::size_t index, const RunResult& result, SeedTally& tally) {
        const Scenario& scenario = options_.scenarios[index];
        ++tally.runs;
        if (!result.void_reason.empty()) ++tally.with_void_checks;
        tally.last = result;
        if (!result.known.empty()) ++tally.known;
        for (const std::string& warning : result.warnings) ++tally.warnings[warning];
        if (result.verdict == Verdict::passed) {
            ++tally.passed;
            return;
        }
        if (scenario.setup.must.has_value() && !is_single_seed()) {
            const scenarios::MustResult shown = judge_must(scenario, result);
            if (shown == scenarios::MustResult::expected && tally.as_expected++ == 0) {
                tally.first_as_expected = result;
                write_files_for(index, result, RunFiles::Rank::shows_the_bug);
            }
            if (shown != scenarios::MustResult::unexpected) return;
        }
        write_files_for(index, result, RunFiles::Rank::failed);
        worst_.note(result.findings.front());
        // Print only the first of several equal failures.
        if (!tally.add_failure(result) || options_.json) return;
        progress_.clear();
        print_wrapped(failure(scenario, result, reproduction(index, result)));
        if (!options_.explain)
            print_out(
                "  add --explain to see step by step how it happened, or --html FILE to "
                "replay it in a browser; 'whitewater shrink' makes it shorter\n");
        explain(index, result.seed);
        flush_output();  // before the next messages on standard error
    }

    // With `--seed N`, a violation counts as a failure even if the scenario expects it.
    bool is_single_seed() const {
        return options_.seeds.has_value() && options_.seeds->first == options_.seeds->last;
    }

    void conclude(std::size_t index, const Seeds& seeds, const SeedTally& tally) {
        const Scenario& scenario = options_.scenarios[index];
        junit_.add(scenario, seeds, tally);
        if (scenario.setup.must.has_value() && !is_single_seed() && tally.failed == 0)
            return conclude_must(index, seeds, tally);
        if (options_.json) return;
        if (tally.runs == 1 && tally.passed == 1 && !is_interrupted_) {
            print_out("{}\n", headline(scenario, *tally.last));
            if (!options_.quiet) print_wrapped(details(*tally.last));
            explain(index, tally.last->seed);
        } else if (tally.runs > 1 || is_interrupted_) {
            const std::string raft =
                options_.guest == nullptr ? "" : "  " + options_.guest->title();
            print_out("{}{}  {}  {}{}: ",
                      tally.failed > 0  ? "FAILED"
                      : is_interrupted_ ? "interrupted"
                                        : "passed",
                      unchecked_recovery(scenario), scenario.source.file, to_text(seeds), raft);
            print_wrapped(to_text(tally));
        }
    }

    // Reports a 'must violate' scenario without unexpected failures.
    void conclude_must(std::size_t index, const Seeds& seeds, const SeedTally& tally) {
        const Scenario& scenario = options_.scenarios[index];
        const std::string& property = scenario.setup.must->property;
        if (!tally.first_as_expected.has_value()) {
            scenarios::Finding finding;
            if (is_interrupted_) return;
            finding.verdict = Verdict::expectation;
            worst_.note(finding);
            if (!options_.json)
                print_out("FAILED  {}  {}: expected a run to violate {}, but none did\n",
                          scenario.source.file, to_text(seeds), property);
            return;
        }
        if (options_.json) return;
        print_out("passed  {}  violated {} as expected, first with seed {} ({} of {} runs)\n",
                  scenario.source.file, property, tally.first_as_expected->seed, tally.as_expected,
                  tally.runs);
        if (!options_.quiet)
            print_out("  {}\nreproduce with\n  {}\n",
                      tally.first_as_expected->findings.front().sentence,
                      reproduction(index, *tally.first_as_expected));
        explain(index, tally.first_as_expected->seed);
    }

    std::string reproduction(std::size_t index, const RunResult& result) const {
        const Scenario& scenario = options_.scenarios[index];
        const Seeds seeds =
            depends_on_earlier_runs(result) ? seeds_of(scenario) : Seeds{result.seed, result.seed};
        return command_to_run(options_, scenario.source.file, seeds);
    }

    void show_progress(const Scenario& scenario, const Seeds& seeds, std::uint64_t seed,
                       const SeedTally& tally) {
        if (seeds.first == seeds.last) return;
        progress_.show(fmt::format("{}: seed {} of {}, {} failed", scenario.source.file, seed,
                                   to_text(seeds), tally.failed));
    }
    void show_progress(const Activity& activity) {
        progress_.show(fmt::format("{}: seed {}, {} simulated, {} events",
                                   options_.scenarios[current_].source.file, activity.seed,
                                   to_text(activity.now), activity.steps));
    }

    Pool pool() {
        ScenarioTask task{run_options(options_), options_.twice};
        task.is_recorded = !is_many() && (files_.are_wanted() || options_.explain);
        PoolOptions options;
        options.jobs = options_.jobs;
        options.is_interrupted = options_.is_interrupted;
        options.report = [this](const Activity& activity) { show_progress(activity); };
        return {work(), task_of(options_.scenarios, task), options};
    }

    const RunCommandOptions& options_;
    scenarios::WorstFinding worst_;
    Recordings recordings_{options_};
    RunFiles files_{options_, recordings_};
    JunitReport junit_{options_.guest == nullptr ? "" : options_.guest->title()};
    Pool pool_ = pool();
    std::size_t current_ = 0;  // the index of the scenario whose runs are being printed
    std::set<std::string> known_found_;
    ProgressLine progress_;
    bool is_interrupted_ = false;
};

}  // namespace

int run_scenarios(const RunCommandOptions& options) {
    return Runner(options).run_all();
}

}  // namespace whitewater::tools
