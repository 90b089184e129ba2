// Words the events of a campaign, and keeps the line of progress out of their way.
#include "tools/whitewater/summary/terminal_listener.hpp"

#include <unistd.h>

#include <utility>

#include "scenarios/campaign/summarize/summary.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

using campaign::Plan;
using scenarios::FailedRun;

host::Notifier& TerminalListener::cleared_console() {
    line_.clear();
    return console();
}

void TerminalListener::on_search(const Plan& plan, std::uint64_t seed, const std::string& folder) {
    note("exploring from seed {}{}; the results go to {}", seed,
         plan.lasting ? " for " + to_text(*plan.lasting) : "", folder);
    since_search_line_ = {};
}

void TerminalListener::on_progress(const campaign::SearchProgress& progress,
                                   const campaign::Summary& summary) {
    if (unprinted_) begin_slow_work();  // the search had paused to shrink it
    if (is_log_ && !since_search_line_.restart_after(seconds(30))) return;
    const std::string speed = fmt::format("{:.0f} runs/s", progress.runs_per_second);
    if (is_log_) return note("{:.0f}%: {}, {}", 100 * progress.done, summary.figures(), speed);
    show({progress.elapsed, progress.done, progress.runs, summary.total().failed, speed});
}

void TerminalListener::on_failure(const FailedRun& failed, const Plan& plan) {
    announce("", failed, plan);
}

void TerminalListener::on_suspect(const FailedRun& failed, const Plan& plan) {
    announce("unclassified: ", failed, plan);
}

// Prints a line such as "seed 7 fails: ID".
void TerminalListener::announce(const char* opening, const FailedRun& failed, const Plan& plan) {
    const std::size_t index = failed.run.scenario;
    note("{}seed {}{} {}fails: {}", opening, failed.run.seed,
         plan.is_all_drawn(index) ? "" : " of " + plan.name_of_scenario(index),
         failed.is_later() ? "also " : "", failed.finding.id);
    last_printed_id_ = failed.finding.id;
}

void TerminalListener::on_shrinking(const FailedRun& failed, campaign::ShrinkReason reason) {
    begin_slow_work();
    if (reason == campaign::ShrinkReason::example_of_cause) note("shrinking {}", failed.folder);
    if (reason != campaign::ShrinkReason::first_with_id) return;
    const std::string& id = failed.finding.id;
    const bool was_just_printed = std::exchange(last_printed_id_, id) == id;
    if (options_.verbose && !was_just_printed) note("shrinking {}", id);
}

void TerminalListener::on_shrunk(const campaign::ListedFailure& entry) {
    if (options_.prints_shrunk) unprinted_ = entry;
}

void TerminalListener::on_harm_search(const scenarios::Finding& finding) {
    begin_slow_work();
    note("searching briefly for harm that {} leads to", finding.id);
}

void TerminalListener::begin_slow_work() {
    line_.clear();
    if (!unprinted_) return;
    print_err_wrapped("\n" + paragraph_of(*unprinted_, terminal_width(STDERR_FILENO)));
    unprinted_.reset();
    last_printed_id_.clear();
}

void TerminalListener::on_slow_task(std::string_view task) {
    if (is_log_) note("{}", task);
}

void TerminalListener::on_task(const campaign::TaskProgress& progress) {
    constexpr Duration interval = seconds(20);
    if (progress.limit == Duration()) return line_.show(std::string(progress.task));
    const std::string text =
        fmt::format("{} ({}s of at most {}s)", progress.task, progress.used.us / 1'000'000,
                    progress.limit.us / 1'000'000);
    line_.show(text);
    if (is_log_ && progress.used >= interval && since_task_line_.restart_after(interval))
        note("{}", text);
}

}  // namespace whitewater::tools
