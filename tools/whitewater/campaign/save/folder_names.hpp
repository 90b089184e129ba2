// Chooses the folder of each failure that a campaign saves.
#pragma once

#include <map>
#include <set>
#include <string>

#include "tools/whitewater/campaign/options/saved_verdict.hpp"
#include "tools/whitewater/campaign/runs/run_source.hpp"

namespace whitewater::tools {

// How a command saves its failures.
struct SaveOptions {
    // True if a folder's name follows from its failure alone, so that `merge` can find it.
    // Otherwise, a name that is taken gets a number, so that an earlier command's folder stays.
    bool has_fixed_folder_names = false;
    bool is_resumed = false;  // folders may be there from an earlier process
    bool has_causes = true;   // false: group by ID only, and don't look for consequences
    bool shrinks = true;
};

class FolderNames {
  public:
    // `source` must outlive this object.
    FolderNames(const RunSource& source, SaveOptions options)
        : source_(source), options_(options) {}

    // Gives the failure a folder, and returns true, if it is the first with its ID and its symptom.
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
    using Kind = std::pair<std::string, std::string>;  // an ID, and how its failure began
    Kind kind_of(const scenarios::FailedRun& failed) const {
        return {failed.finding.id, options_.has_causes ? beginning_of_pattern(failed.pattern) : ""};
    }
    std::string fixed_folder(const scenarios::FailedRun& failed);

    const RunSource& source_;
    SaveOptions options_;
    std::map<Kind, std::string> first_folders_;
    std::set<std::string> taken_folders_;
};

}  // namespace whitewater::tools
