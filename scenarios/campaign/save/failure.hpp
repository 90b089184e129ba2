// One failure of a campaign, and the stages through which it takes its folder.
//
//     found --save()--> saved --report()--> reported --shrink()--> shrunk, then search_harm()
//
// Saving writes only the few files that repeat the run, so that a kill loses no failure. The later
// steps are slow, so FailureStore chooses the failures that get them. A resumed search reads from
// the folder which steps are done.
#pragma once

#include <cstdint>
#include <optional>

#include "scenarios/campaign/events/listener.hpp"
#include "scenarios/campaign/summarize/page_file.hpp"
#include "scenarios/campaign/summarize/summary.hpp"
#include "scenarios/triage/failure_classifier.hpp"

namespace whitewater::campaign {

// How a command saves its failures.
struct SaveOptions {
    // True if a folder's name follows from its failure alone, so that `merge` can find it.
    // Otherwise, a name that is taken gets a number, so that an earlier command's folder stays.
    bool has_fixed_folder_names = false;
    bool is_resumed = false;  // folders may be there from an earlier process
    bool has_causes = true;   // false: group by ID only, and don't look for consequences
    bool shrinks = true;
};

// The other parts of a campaign. They must outlive its failures.
struct SaveContext {
    const RunSource& source;
    scenarios::FailureClassifier& classifier;
    Summary& summary;
    std::optional<PageFile>& page;
    Listener& listener;
    SaveOptions options;
};

class WorkerFolderWriter;

class Failure {
  public:
    enum class Stage : std::uint8_t {
        found,     // it is new, and its folder has a name
        skipped,   // it gets no folder, or an earlier process has finished that
        saved,     // the folder repeats the run
        reported,  // the folder explains the run, or has no need or no room for that
        shrunk,    // this process has tried to shrink it, perhaps in vain
    };

    Failure(const SaveContext& context, scenarios::FailedRun failed);

    const scenarios::FailedRun& run() const { return failed_; }
    FailureFolder folder() const { return FailureFolder(failed_.folder); }
    Stage stage() const { return stage_; }
    bool is_shrinkable() const { return is_shrinkable_; }
    // Returns true if, before --resume, an earlier process has taken it through its last stage.
    bool was_finished_earlier() const;

    // A step does nothing if the failure is past it. REQUIRES, for the last three: it was saved.
    void skip() { stage_ = Stage::skipped; }
    // `latest` is the result of the run that was counted last, or null. If that isn't about this
    // failure, the run is repeated.
    void save(const scenarios::RunResult* latest);
    // Writes the report, the replay page, and the calls to the Raft.
    void report();
    void shrink(ShrinkReason reason);
    // Searches briefly for harm that the failure leads to, if it only breaks a rule, and has been
    // shrunk but not searched yet. Returns true if it has searched.
    bool search_harm();

  private:
    void note_changes(const WorkerFolderWriter& writer);

    const SaveContext* context_;
    scenarios::FailedRun failed_;
    bool is_shrinkable_;
    Stage stage_ = Stage::found;
    std::optional<OriginalRun> original_;      // once it is saved
    scenarios::RunResult result_;              // for the report
    std::optional<scenarios::Shrunk> shrunk_;  // if this process has shrunk it
};

// Returns true if the folder is complete, and repeats this scenario.
bool has_scenario(const FailureFolder& folder, const scenarios::Scenario& scenario);

}  // namespace whitewater::campaign
