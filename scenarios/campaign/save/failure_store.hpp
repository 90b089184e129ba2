// Saves the failures of a campaign in their folders, writes their reports, and shrinks them.
//
// A new failure is saved before it is announced, with only the few files that repeat it. A report
// is slow to make, so most failures get one only if the summary names them as an example. The
// folders of the others are removed in the end.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/campaign/runs/runs.hpp"
#include "scenarios/campaign/summarize/page_file.hpp"
#include "scenarios/campaign/summarize/summary.hpp"
#include "scenarios/shrink/shrinker.hpp"
#include "scenarios/triage/failure_classifier.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::campaign {

// How a command saves its failures.
struct SaveOptions {
    // True if a folder's name follows from its failure alone, so that `merge` can find it.
    // Otherwise, a name that is taken gets a number, so that an earlier command's folder stays.
    bool has_fixed_folder_names = false;
    bool is_resumed = false;  // folders may be there from an earlier process
    bool has_causes = true;   // false: group by ID only, and don't look for consequences
    bool shrinks = true;
    bool announces_shrinking = false;
};

class FolderNames {
  public:
    // `source` and `summary` must outlive this object.
    FolderNames(const RunSource& source, const Summary& summary, SaveOptions options)
        : source_(source), summary_(summary), options_(options) {}

    // Gives the failure a folder, and returns true, if it is the first of its `Kind`.
    // With fixed names, a later failure gets the name of a folder, too.
    bool assign(scenarios::FailedRun& failed);
    bool has_one_like(const scenarios::FailedRun& failed) const {
        return first_folders_.contains(kind_of(failed));
    }
    // Returns the folder of the first failure like this one. It may be emptied, once an example has
    // taken it over. REQUIRES: has_one_like().
    std::string& first_folder_like(const scenarios::FailedRun& failed) {
        return first_folders_.at(kind_of(failed));
    }

    // Reserves and returns the first of `stem`, `stem`-2, and so on that is free. After --resume, a
    // folder that an earlier process saved for the same ID counts as free.
    std::string reserve(const scenarios::FailedRun& failed, const std::string& stem);
    void release(const std::string& folder) { taken_folders_.erase(folder); }

  private:
    // An ID, how its failure began, and whether that matches no expected bug.
    using Kind = std::tuple<std::string, std::string, bool>;
    Kind kind_of(const scenarios::FailedRun& failed) const {
        return {failed.finding.id, options_.has_causes ? beginning_of_pattern(failed.pattern) : "",
                summary_.expected_bugs_of(failed).empty()};
    }
    std::string fixed_folder(const scenarios::FailedRun& failed);

    const RunSource& source_;
    const Summary& summary_;
    SaveOptions options_;
    std::map<Kind, std::string> first_folders_;
    std::set<std::string> taken_folders_;
};

class WorkerFolderWriter;

class FailureStore {
  public:
    // The other parts of a campaign. They must outlive the store.
    struct Campaign {
        const RunSource& source;
        scenarios::FailureClassifier& classifier;
        Summary& summary;
        std::optional<PageFile>& page;
        tools::ProgressLine& line;
    };
    FailureStore(Campaign campaign, SaveOptions options) : campaign_(campaign), options_(options) {}

    // Names the failure's folder, and queues it for save_new() if it is the first of its kind.
    void add(scenarios::FailedRun& failed);
    // Saves the queued failures, and returns them. `found` is the result of the run that was
    // counted last, or null.
    std::vector<scenarios::FailedRun> save_new(const scenarios::RunResult* found);
    // Prints a line such as "seed 7 fails: ID".
    void announce(const scenarios::FailedRun& failed, const char* opening = "");

    // Writes the report, the replay page, and the calls to the Raft, unless the folder has them.
    void add_report(const std::string& folder);
    void add_reports();
    // Removes the folders that have no report, and that the summary doesn't name.
    void remove_unlisted(const Digest& digest);

    // Returns how many saved failures wait to be shrunk. At most one for each ID does.
    std::size_t unshrunk() const { return unshrunk_.size(); }
    void shrink_most_severe();
    // Returns the folder of a cause's example. It saves and shrinks that if `has_time` allows.
    FailureFolder save_example(scenarios::FailedRun failed, const std::function<bool()>& has_time);
    // Prints the summary of the failure that was shrunk last, unless that has been done. Call it
    // before any slow work. If there is none, the final summary follows, and says the same.
    void print_shrunk();
    // Searches briefly for harm that the failure in this folder leads to, if it only breaks a rule,
    // and has been shrunk but not searched yet. Returns true if it has searched.
    bool search_harm(const std::string& path);

    // A suspect is a failure of which it is still open whether
    // the base has it. It doesn't count for the verdict, and gets no report.
    void update_saved_suspects();
    // Makes this the saved example of the suspects with its ID, and returns the folder.
    std::string save_suspect(scenarios::FailedRun failed);

  private:
    // The scenario and the options that repeat a saved failure.
    struct Example {
        scenarios::Scenario scenario;
        SimulationOptions options;
        scenarios::FailedRun failure;
        // The result, until its report is written.
        std::optional<scenarios::RunResult> unreported{};
        std::optional<scenarios::Shrunk> shrunk{};  // if this process has shrunk it
    };

    std::string folder_of_example(const scenarios::FailedRun& failed);
    bool has_scenario_of(const FailureFolder& folder, const scenarios::FailedRun& failed) const;
    Example& example_of(const scenarios::FailedRun& failed);
    bool shrinks(const scenarios::FailedRun& failed) const;
    bool is_finished(const scenarios::FailedRun& failed) const;
    void save(const scenarios::FailedRun& failed, const scenarios::RunResult* found);
    void shrink(const scenarios::FailedRun& failed);
    void note_recording_error(const WorkerFolderWriter& writer);

    Campaign campaign_;
    const RunSource& source_ = campaign_.source;
    tools::ProgressLine& line_ = campaign_.line;
    SaveOptions options_;
    FolderNames names_{source_, campaign_.summary, options_};
    std::map<std::string, scenarios::FailedRun> saved_suspects_;  // by ID
    std::map<std::string, Example> examples_;                     // by the folders that were saved
    std::vector<scenarios::FailedRun> unsaved_;
    std::set<std::string> queued_ids_;
    std::multimap<Urgency, scenarios::FailedRun> unshrunk_;
    std::set<std::string> shrunk_folders_;           // including those whose shrinking has failed
    std::string last_announced_id_;                  // the ID that was printed last
    std::optional<scenarios::FailedRun> unprinted_;  // for print_shrunk()
    bool has_recording_error_ = false;
};

}  // namespace whitewater::campaign
