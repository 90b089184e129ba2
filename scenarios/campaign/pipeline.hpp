// Takes the runs of `run`, `explore`, `test`, or `merge` through the later stages of a campaign.
//
//     plan -> runs -> classify -> save and shrink -> summarize
//                     `-------------- this file ------------'
//
// A command passes each run to count(), and in the end gets the summary from summarize().
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "scenarios/campaign/save/failure_store.hpp"
#include "scenarios/campaign/summarize/causes.hpp"
#include "scenarios/campaign/trials/trials.hpp"

namespace whitewater::campaign {

struct PipelineOptions {
    SaveOptions saving{};
    std::optional<PageFile> page{};
    SimulationOptions simulation{};  // for trials; it has the base, if any
    // Gets the share of the comparison with the base that is done.
    std::function<void(double)> show_comparison{};
    ReleaseOpener open_release{};  // empty unless a release stands in for the base
    // For `test`. The log doesn't say whether a failure is new, so Plan::ends_at_failure can't stop
    // it.
    bool fails_fast = false;
};

class Pipeline final : scenarios::FailureClassifier::Receiver {
  public:
    // The references must outlive the pipeline.
    Pipeline(const Plan& plan, const RunSource& source, Listener& listener,
             PipelineOptions options);

    // Classifies the run's failures, and counts it. With a base, it may be counted only later.
    void count(RunRecord record);
    // Saves the new failures of the counted runs, and tells the listener. `found` is the result
    // of the run that was counted last, or null if that run came from a log.
    void save_and_announce(const scenarios::RunResult* found);
    // Returns true if the test should start no further run.
    bool has_failed_fast() const { return options_.fails_fast && summary_.has_failure(); }
    // Ends the comparison with the base, and counts the runs that have waited for it. After
    // has_failed_fast(), it leaves the open failures unattributed.
    void finish_comparison();

    // Groups the failures by cause, and returns the summary. While `has_time` returns true, it
    // shrinks an example of each, and then searches for their harm. `amend` may change the list,
    // which has an entry for each cause in order.
    using Amendment =
        std::function<void(const std::vector<FoundCause>&, std::vector<ListedFailure>&)>;
    Digest summarize(const std::function<bool()>& has_time, const Amendment& amend = {});
    // Removes the folders that `digest` doesn't name, writes the page, and returns the exit code.
    int finish(const Digest& digest);
    // Writes the page of the unfinished campaign.
    void write_page();

    WorkerVariants& variants() { return variants_; }
    scenarios::FailureClassifier& classifier() { return classifier_; }
    FailureStore& store() { return store_; }
    Summary& summary() { return summary_; }
    Listener& listener() { return listener_; }

  private:
    WorkerVariants::Setup setup_of_variants();
    void count_run(scenarios::ClassifiedRun run) override;
    void count_failure(const scenarios::FailedRun& failed) override;
    void save_progress() override;
    std::vector<FoundCause> find_causes(const std::function<bool()>& has_time);
    std::vector<FoundCause> find_saved_causes();
    void search_harm(std::vector<ListedFailure>& entries, const std::function<bool()>& has_time);
    scenarios::RunList possibly_known_failures() const;

    const RunSource& source_;
    Listener& listener_;
    PipelineOptions options_;
    Summary summary_;
    WorkerVariants variants_{setup_of_variants(), listener_};
    scenarios::FailureClassifier classifier_{variants_};
    FailureStore store_{
        {source_, classifier_, summary_, options_.page, listener_, options_.saving}};
    std::map<std::uint64_t, RunRecord> unclassified_;  // by their numbers
    std::uint64_t runs_ = 0;
};

}  // namespace whitewater::campaign
