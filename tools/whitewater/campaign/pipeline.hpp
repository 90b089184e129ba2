// Counts the judged runs of `run`, `explore`, `test`, and `merge`, saves and shrinks their
// failures, and prints the summary.
//
//     plan -> runs -> judge -> triage -> record -> group -> examples -> digest -> printers
//             `- engine.hpp -'           `------------- this file -------------'
//
// A new failure is saved before it is announced, with only the few files that repeat it. Only the
// examples that the summary names get a full report. Grouping by cause labels and orders the
// failures, but changes no verdict.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/whitewater/campaign/failure/causes.hpp"
#include "tools/whitewater/campaign/page/page_file.hpp"
#include "tools/whitewater/campaign/stages/run_source.hpp"
#include "tools/whitewater/campaign/upgrade/upgrade_triage.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

class WorkerFolderWriter;

// The switches with which each command configures its Pipeline.
struct PipelineOptions {
    // True if a folder's name follows from its failure alone, so that `merge` can find it.
    // Otherwise, a name that is taken gets a number, so that an earlier command's folder stays.
    bool has_fixed_folder_names = false;
    bool is_resumed = false;  // folders may be there from an earlier process
    bool has_causes = true;   // false: group by ID only, and don't look for consequences
    bool shrinks = true;
    std::optional<PageFile> page{};
};

class Pipeline final : public RunCounter {
  public:
    // `plan` and `source` must outlive the pipeline.
    Pipeline(const Plan& plan, const RunSource& source, PipelineOptions pipeline_options)
        : summary_(plan), source_(source), options_(std::move(pipeline_options)) {}

    Summary& summary() { return summary_; }
    ProgressLine& line() { return line_; }
    UpgradeTriage& upgrades() { return upgrades_; }
    // Compares a counted failure with each version alone, and tells the summary.
    std::optional<scenarios::UpgradeVerdict> verdict_on_upgrade(const scenarios::FailedRun& failed);

    // Calls label_failures() and admit(). `test` has its triage between the two.
    void count(RunRecord record) override;
    // Gives each failure its run, and the command that repeats it.
    void label_failures(RunRecord& record) const;
    // Adds the run to the summary. Queues a failure for save_new() if no earlier one had both its
    // ID and the same first finding.
    void admit(RunRecord record);
    // Does the same for one more failure of a run that has already been counted as failed.
    void admit_further(scenarios::FailedRun failed);
    // Saves the failures that admit() has queued, and returns them. `found` is the result of the
    // run that was counted last, or null if that run came from a log.
    std::vector<scenarios::FailedRun> save_new(const scenarios::RunResult* found);
    // Calls save_new(), and prints a line such as "seed 7 fails: ID" for each failure.
    void save_and_announce(const scenarios::RunResult* found);
    // Writes the report, the replay page, and the calls to the Raft for each saved failure, without
    // waiting for the campaign's end.
    void add_reports();
    void announce(const scenarios::FailedRun& failed, const char* opening = "");
    // Returns true if admit() has had a failure with this ID that began in the same way.
    bool has_saved_one_like(const scenarios::FailedRun& failed) const;

    // The next three functions are for a failure that doesn't count for the verdict, such as one
    // that may be older than the change under test. It gets no report.

    // Reserves a folder whose path begins with `stem`.
    std::string unused_folder(const scenarios::FailedRun& failed, const std::string& stem);
    // Saves the failure in `failed.folder`, in place of any earlier one.
    void save_without_counting(const scenarios::FailedRun& failed);
    void discard(const std::string& folder);

    // Returns how many saved failures wait to be shrunk. At most one for each ID does.
    std::size_t unshrunk() const { return unshrunk_.size(); }
    void shrink_most_severe();

    // Groups the failures, and shrinks an example of each cause while `has_time` returns true.
    std::vector<FoundCause> find_causes(const std::function<bool()>& has_time);

    void write_page(Summary::Stage stage = Summary::Stage::running);
    // Writes the HTML page and JUnit, prints the summary, and returns the exit code.
    int finish(const Digest& digest, const DigestOptions& options);

  private:
    // The scenario and the options that repeat a saved failure.
    struct Example {
        scenarios::Scenario scenario;
        SimulationOptions options;
        scenarios::FailedRun failure;
        // The result, until its report is written.
        std::optional<scenarios::RunResult> unreported{};
    };

    void queue_if_first(scenarios::FailedRun& failed);
    std::string fixed_folder(const scenarios::FailedRun& failed);
    std::string unused_folder(const scenarios::FailedRun& failed);
    std::string folder_of_example(const scenarios::FailedRun& failed);
    bool has_scenario_of(const FailureFolder& folder, const scenarios::FailedRun& failed) const;
    Example& example_of(const scenarios::FailedRun& failed);
    bool searches_harm(const scenarios::FailedRun& failed) const;
    bool is_finished(const scenarios::FailedRun& failed) const;
    void save(const scenarios::FailedRun& failed, const scenarios::RunResult* found);
    void add_report(const std::string& folder);
    void shrink(const scenarios::FailedRun& failed);
    void note_recording_error(const WorkerFolderWriter& writer);

    Summary summary_;
    const RunSource& source_;
    PipelineOptions options_;
    ProgressLine line_;
    UpgradeTriage upgrades_{
        source_, line_,
        options_.has_causes ? UpgradeTriage::Effort::brief : UpgradeTriage::Effort::thorough};
    // By a failure's ID and the ID with which it began: the folder of the first such failure. It
    // becomes empty once find_causes() has reused it for an example.
    std::map<std::pair<std::string, std::string>, std::string> first_folders_;
    std::set<std::string> taken_folders_;
    std::map<std::string, Example> examples_;  // by the folders that were saved
    std::vector<scenarios::FailedRun> unsaved_;
    std::set<std::string> queued_ids_;
    std::multimap<Urgency, scenarios::FailedRun> unshrunk_;
    std::set<std::string> shrunk_folders_;  // including those whose shrinking has failed
    std::string last_announced_id_;         // the ID that was printed last
    bool has_recording_error_ = false;
};

}  // namespace whitewater::tools
