// Takes each judged run of `run`, `explore`, `test`, and `merge` to the end of the command.
//
//     plan -> runs -> judge -> record -> group -> examples -> digest -> printers
//             `- engine.hpp -'  `------------- this file -------------'
//
// A new failure is on disk before anybody hears of it, with the few files that repeat it. Only the
// examples that people will read get a report. Grouping labels and orders the failures, and changes
// no verdict.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/whitewater/campaign/failure/causes.hpp"
#include "tools/whitewater/campaign/page/page_file.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

// The ways in which the commands differ.
struct PipelineOptions {
    std::function<std::string(const scenarios::FailedRun&)> command_for;
    // Returns the folder for a failure. If it is empty, nothing is saved.
    std::function<std::string(const scenarios::Finding&)> folder_for{};
    // These repeat a run. `merge` can't.
    std::function<scenarios::Scenario(const RunId&)> scenario_of{};
    std::function<SimulationOptions(const RunId&)> options_of{};
    // Takes the failures that a project knows out of a run, before it is counted.
    std::function<void(RunRecord&)> apply_known = [](RunRecord&) {};
    // Returns true to keep such a run back for now. Pipeline::admit() counts it later.
    std::function<bool(const RunRecord&)> holds_back = [](const RunRecord&) { return false; };

    // `merge` finds the folders of a campaign by their names. Other commands count on from a name
    // that is taken, so that an earlier command's folder stays.
    bool has_fixed_names = false;
    bool is_resumed = false;  // folders may be there from an earlier process
    bool has_causes = true;   // if not, the failures are listed by ID, and get no search for harm
    bool shrinks = true;
    std::optional<PageFile> page{};
};

// Returns the handling for the folder of a search, which may be one of several shards. Both
// arguments must outlive it, and `folder` may change.
PipelineOptions pipeline_options_for(const Plan& plan, const std::string& folder);

class Pipeline {
  public:
    // `plan` must outlive the pipeline.
    Pipeline(const Plan& plan, PipelineOptions pipeline_options)
        : summary_(plan), how_(std::move(pipeline_options)) {}

    Summary& summary() { return summary_; }
    ProgressLine& line() { return line_; }

    void count(RunRecord record);
    void admit(RunRecord record);
    // Saves the failures that are the first of their kind, and returns them. `found` is the result
    // of the run that was counted last, or null if that came from a log.
    std::vector<scenarios::FailedRun> save_new(const scenarios::RunResult* found);
    // Does the same, and names them.
    void save_and_announce(const scenarios::RunResult* found);
    // Gives each saved failure its report, its page, and its calls, without waiting for the end.
    void add_reports();
    // Saves a failure that fails nothing, and returns its folder, whose name begins with `stem`.
    std::string save_apart(scenarios::FailedRun failed, const std::string& stem);
    void announce(const scenarios::FailedRun& failed);

    // Returns how many of the first failures with an ID wait to be shrunk.
    std::size_t unshrunk() const { return unshrunk_.size(); }
    void shrink_gravest();

    // Groups the failures, and shrinks an example of each cause while `has_time` returns true.
    std::vector<FoundCause> find_causes(const std::function<bool()>& has_time);

    void write_page(Summary::Stage stage = Summary::Stage::running);
    // Writes the page and JUnit, prints the digest, and returns the exit code.
    int finish(const Digest& digest, const DigestOptions& options);

  private:
    // How to repeat the failure of a folder.
    struct Example {
        scenarios::Scenario scenario;
        SimulationOptions options;
        std::optional<scenarios::RunResult> unreported{};  // until the folder has its report
    };

    std::string fixed_folder(const scenarios::FailedRun& failed);
    std::string free_folder(const scenarios::FailedRun& failed);
    std::string free_folder(const scenarios::FailedRun& failed, const std::string& stem);
    std::string folder_of_example(const scenarios::FailedRun& failed);
    bool has_scenario_of(const FailureFolder& folder, const scenarios::FailedRun& failed) const;
    Example& example_of(const scenarios::FailedRun& failed);
    bool searches_harm(const scenarios::FailedRun& failed) const;
    bool is_finished(const scenarios::FailedRun& failed) const;
    void save(const scenarios::FailedRun& failed, const scenarios::RunResult* found);
    void add_report(const std::string& folder);
    void shrink(const scenarios::FailedRun& failed);

    Summary summary_;
    PipelineOptions how_;
    ProgressLine line_;
    // The folder of the first failure with each ID and symptom, until an example has taken it.
    std::map<std::pair<std::string, std::string>, std::string> first_folders_;
    std::set<std::string> taken_folders_;
    std::map<std::string, Example> examples_;  // by the folders that were saved
    std::vector<scenarios::FailedRun> unsaved_;
    std::set<std::string> queued_ids_;
    std::multimap<Urgency, scenarios::FailedRun> unshrunk_;
    std::set<std::string> shrunk_folders_;  // also if that has failed
    std::string last_named_;                // the ID that was printed last
};

}  // namespace whitewater::tools
