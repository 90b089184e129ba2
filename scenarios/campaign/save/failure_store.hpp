// Keeps one record for each kind of failure, and chooses which of them takes its next step.
//
// Each is saved at once. Most get a report only if the summary names them as an example, and the
// folders of the others are removed in the end.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "scenarios/campaign/save/failure.hpp"
#include "scenarios/campaign/save/folder_names.hpp"

namespace whitewater::campaign {

class FailureStore {
  public:
    explicit FailureStore(SaveContext context) : context_(context) {}
    FailureStore(const FailureStore&) = delete;
    FailureStore& operator=(const FailureStore&) = delete;

    // Names the failure's folder, and gives it a record if it is the first of its kind.
    void add(scenarios::FailedRun& failed);
    // Saves the failures that were added since the last call, and returns them. It leaves out those
    // that an earlier process has finished. `latest` is as for Failure::save().
    std::vector<scenarios::FailedRun> save_new(const scenarios::RunResult* latest);
    // Writes the report of each saved failure that has none.
    void report_all();

    // Returns the saved failures that wait to be shrunk, the most urgent first. Only the first with
    // each ID does.
    std::vector<Failure*> unshrunk();
    // Shrinks the first of those, and returns false if there is none.
    bool shrink_most_urgent();

    // Returns the folder of a cause's example. It saves and shrinks that if `has_time` allows.
    FailureFolder save_example(scenarios::FailedRun failed, const std::function<bool()>& has_time);
    // Returns the failure that this process has saved in the folder, or null.
    Failure* saved_in(const std::string& folder);
    // Removes the folders that have no report, and that the summary doesn't name.
    void remove_unlisted(const Digest& digest);

    // A suspect is a failure of which it is still open whether the base has it. It doesn't count
    // for the verdict, and gets no report. One for each ID is on disk, so that a kill loses none.
    void update_saved_suspects();
    // Makes this the saved example of the suspects with its ID, and returns the folder.
    std::string save_suspect(scenarios::FailedRun failed);

  private:
    std::string folder_of_example(const scenarios::FailedRun& failed);
    Failure& record_of_example(const scenarios::FailedRun& failed);

    SaveContext context_;
    FolderNames names_{context_};
    std::vector<Failure> failures_;                         // in the order in which they were found
    std::map<std::string, scenarios::FailedRun> suspects_;  // by ID
};

}  // namespace whitewater::campaign
