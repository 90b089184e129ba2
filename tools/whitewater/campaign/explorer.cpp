// The main loop of a campaign.
#include "tools/whitewater/campaign/explorer.hpp"

#include "scenarios/shrink/shrunk_text.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/campaign/workers/confirm.hpp"
#include "tools/whitewater/campaign/workers/pool_executor.hpp"
#include "tools/whitewater/support/files.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Verdict;

namespace {

// A terminal has one live line. A log gets a new line from time to time.
Duration progress_interval() {
    return ProgressLine::is_visible() ? milliseconds(200) : seconds(30);
}

}  // namespace

int Explorer::run() {
    const Result<ShardProgress> earlier =
        folder_.read_results(plan_, [this](const RunRecord& one) { summary_.add(one, folder_); });
    if (!earlier) return report_errors(earlier.errors());
    if (!folder_.begin(plan_)) return exit_code(Verdict::undecided);
    progress_ = at_start_ = earlier.value();
    complete_earlier_failures();
    started_ = Clock::now();
    next_progress_ = progress_interval();
    if (!progress_.is_complete(plan_)) search();
    line_.clear();
    return conclude();
}

// The campaign may have been killed while it saved or shrank one of them.
void Explorer::complete_earlier_failures() {
    for (const auto& [signature, failure] : summary_.failures()) {
        const bool needs_shrinking = options_.shrinks && can_shrink(failure.verdict);
        const char* last = needs_shrinking ? failure_files::shrunk : failure_files::verdict;
        if (folder_.failure(signature).has(last) || options_.is_interrupted()) continue;
        const RunResult result = result_alone(runs_.scenario(failure.first), options_);
        if (!was_interrupted(result) && result.verdict == failure.verdict)
            save_failure(failure.first, result);
    }
}

void Explorer::search() {
    print_err("exploring from seed {}{}; the results go to {}\n", plan_.at(progress_.runs).seed,
              plan_.lasting ? " for " + to_text(*plan_.lasting) : "", folder_.path());
    Pool pool({{0, progress_.runs, plan_.size() - 1}}, runs_.task(),
              {.jobs = options_.jobs,
               .is_interrupted = options_.is_interrupted,
               .report = [this](const Activity&) { show_progress(); }});
    while (!progress_.is_complete(plan_) && !options_.is_interrupted() && take(*pool.next()))
        show_progress();
}

// Returns false if the campaign can't go on.
bool Explorer::take(const Outcome& outcome) {
    const RunId run = plan_.at(outcome.seed);
    MeasuredResult measured = runs_.result_of(outcome);
    RunRecord record = runs_.record_of(run, measured);
    if (record.signature == "lost") {  // somebody killed the worker, so the run gets another one
        const Assignment again{0, outcome.seed, options_.is_interrupted};
        measured = runs_.result_of(outcome_alone(runs_.task(), again));
        record = runs_.record_of(run, measured);
    } else if (is_new_failure(record) && !outcome.is_alone) {
        confirm({runs_.scenario(run)}, {run_options(options_)},
                {0, run.seed, options_.is_interrupted}, measured.result);
        record = runs_.record_of(run, measured);
    }
    if (was_interrupted(measured.result)) return false;
    if (plan_.lasting) record.elapsed = at_start_.elapsed + time_since_start();
    const bool is_new = is_new_failure(record);
    summary_.add(record, folder_);
    if (!folder_.append(record)) return false;
    progress_.add(record, plan_);
    if (is_new) save_failure(run, measured.result);
    return true;
}

bool Explorer::is_new_failure(const RunRecord& record) const {
    return record.has_failed() && !summary_.failures().contains(record.signature);
}

void Explorer::save_failure(const RunId& run, const RunResult& result) {
    const scenarios::Scenario scenario = runs_.scenario(run);
    const std::string& signature = result.findings.front().signature;
    const FailureFolder folder = folder_.failure(signature);
    line_.clear();
    print_err("seed {} of {} fails: {}\n", run.seed, scenario.source.file, signature);
    if (!folder.save(scenario, result, options_)) return;
    if (!options_.shrinks || !can_shrink(result.verdict)) return;
    const auto shrunk =
        folder.shrink(scenario, options_, [this](const std::string& text) { line_.show(text); });
    line_.clear();
    if (shrunk) print_err_lines("\n" + to_text(*shrunk) + "\n");
}

Duration Explorer::time_since_start() const {
    return {std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - started_).count()};
}

void Explorer::show_progress() {
    const Duration passed = time_since_start();
    if (passed < next_progress_) return;
    next_progress_ = passed + progress_interval();
    const auto ratio = [](auto a, auto b) {
        return static_cast<double>(a) / static_cast<double>(b);
    };
    const double of_time =
        plan_.lasting ? ratio((at_start_.elapsed + passed).us, plan_.lasting->us) : 0;
    const double done = std::min(std::max(of_time, ratio(progress_.runs, plan_.size())), 1.0);
    const std::string text =
        fmt::format("{:.0f}%: {}, {:.0f} runs/s", 100 * done, summary_.figures(),
                    1e6 * ratio(progress_.runs - at_start_.runs, passed.us));
    if (ProgressLine::is_visible())
        line_.show(text);
    else
        print_err("{}\n", text);
}

int Explorer::conclude() {
    if (!progress_.is_complete(plan_))
        summary_.add_gap(
            options_.is_interrupted() ? Verdict::interrupted : Verdict::undecided,
            fmt::format("to go on: whitewater explore --resume {}{}", shell_word(folder_.path()),
                        options_.guest ? " " + options_.guest->option() : ""));
    const std::string report = summary_.report();
    write_file(folder_.report_file(), report);
    summary_.write_junit(options_.junit_file);
    print_wrapped(report);
    return exit_code(summary_.verdict());
}

}  // namespace whitewater::tools
