// Keeps the folder of a search up to date with its runs.
#include "scenarios/campaign/search.hpp"

#include "scenarios/campaign/runs/engine.hpp"

namespace whitewater::campaign {

namespace {

constexpr Duration page_interval = seconds(5);

// Shrinking a failure takes as long as thousands of runs, and a library often fails in several
// lesser ways before it first loses a write. So a search only announces its failures at first, and
// leaves the rest for its end. But people look at a long search while it runs, and may never let it
// end. After this time, it therefore pauses to report and shrink each failure.
constexpr Duration head_start_of_search = seconds(60);
// How long after the time of --for a shrink may still begin.
constexpr Duration shrink_grace_period = seconds(20);

}  // namespace

// Counts the runs that the folder has logged, saves their failures, and then executes the rest of
// the plan. So a resumed search ends like one that never stopped. The workers get positions in
// the plan in place of seeds.
Result<void> ResumableSearch::run(const workers::WorkerTask& task, Observer observe) {
    observe_ = std::move(observe);
    const Result<ShardProgress> earlier =
        folder_.read_results(plan_, [this](RunRecord record) { count(record); });
    if (!earlier) return earlier.errors();
    folder_.begin(plan_);
    at_start_ = progress_ = *earlier;
    pipeline_.save_and_announce(nullptr);
    if (is_complete()) shrink_while([this] { return !options_.is_interrupted(); });
    watch_ = {};  // finishing the earlier failures doesn't count toward the time of --for
    if (is_complete() || options_.is_interrupted()) return {};

    pipeline_.listener().on_search(plan_, plan_.at(progress_.runs).seed, folder_.path());
    pipeline_.write_page();
    since_page_ = {};
    CampaignRequest request{.work = {{.first = progress_.runs, .last = plan_.size() - 1}},
                            .task = task,
                            .scenario_of = [this](const RunId& run) { return runs_.scenario(run); },
                            .take =
                                [this](const RunId& run, const ScenarioAnswer& answer) {
                                    return take(run, answer) ? AfterRun::run : AfterRun::nothing;
                                },
                            .show_progress = [this](const Activity&) { report_progress(); },
                            .run_of = [this](RunId position) { return plan_.at(position.seed); }};
    request.reach = runs_.reach;
    request.is_listed_bug = [this](const scenarios::FailedRun& failed) {
        return pipeline_.classifier().listed_bugs().fits(failed.pattern);
    };
    if (shrinking_ == Shrinking::none) request.slow_run_after = std::chrono::minutes(1);
    run_campaign(request, options_, pipeline_.summary().times(), pipeline_.listener());
    shrink_while([this] { return has_time_to_shrink(); });
    pipeline_.listener().on_idle();
    return {};
}

// Only the failures of a program take so long to shrink that --for has to limit their number.
bool ResumableSearch::has_time_to_shrink() const {
    if (options_.is_interrupted()) return false;
    if (!plan_.lasting || options_.persistent_workers == nullptr || plan_.ends_at_failure)
        return true;
    return elapsed() <= *plan_.lasting + shrink_grace_period;
}

void ResumableSearch::count(RunRecord& record) {
    if (runs_.counts_situations) situations_.add_run(record.run, record.situations);
    if (observe_) observe_(record);
    pipeline_.count(record);
}

// Counts and logs the result of a run, and saves its new failures. An interrupted run isn't
// logged, so --resume repeats it. Returns false if the search ends here.
bool ResumableSearch::take(const RunId& run, const ScenarioAnswer& answer) {
    if (was_interrupted(answer.result)) return false;
    RunRecord record = runs_.record_of(run, answer);
    if (runs_.counts_situations) record.situations = answer.situations;
    if (plan_.lasting) record.elapsed = elapsed();
    count(record);
    // This follows count(), so that the summary includes this run. The flag is logged so that
    // --resume and `merge` know that the search is complete.
    record.ended_search_early = plan_.ends_at_failure && pipeline_.summary().is_far_over_a_budget();
    folder_.append(record);
    progress_.add(record, plan_);
    pipeline_.save_and_announce(&answer.result);
    if (elapsed() >= head_start_of_search && !is_complete()) {
        pipeline_.store().report_all();
        shrink_while([this] { return has_time_to_shrink(); });
    }
    report_progress();
    return !is_complete() && !options_.is_interrupted();
}

void ResumableSearch::shrink_while(const std::function<bool()>& has_time) {
    if (shrinking_ == Shrinking::none) return;
    while (has_time() && pipeline_.store().shrink_most_urgent()) pipeline_.write_page();
}

// Rewrites the campaign's page from time to time, and tells the listener the progress. The search
// ends with its time or its seeds, so the larger of the two shares counts.
void ResumableSearch::report_progress() {
    using host::fraction_of;
    if (since_page_.elapsed() >= page_interval) {
        pipeline_.write_page();
        since_page_ = {};
    }
    const Duration passed = watch_.elapsed();
    const Duration total = at_start_.elapsed + passed;
    const double share_of_time = plan_.lasting ? fraction_of(total.us, plan_.lasting->us) : 0;
    const double done =
        std::min(std::max(share_of_time, fraction_of(progress_.runs, plan_.size())), 1.0);
    // The speed counts only this process's runs. The added microsecond avoids a division by zero.
    const double speed = 1e6 * fraction_of(progress_.runs - at_start_.runs, passed.us + 1);
    pipeline_.listener().on_progress({total, done, progress_.runs, speed}, pipeline_.summary());
}

}  // namespace whitewater::campaign
