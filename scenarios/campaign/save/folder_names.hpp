// Names a folder after its failure, and adds a seed or a number if that name is taken.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>

#include "scenarios/campaign/save/failure.hpp"

namespace whitewater::campaign {

class FolderNames {
  public:
    // `context` must outlive this object.
    explicit FolderNames(const SaveContext& context) : context_(context) {}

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
    Kind kind_of(const scenarios::FailedRun& failed) const;
    std::string fixed_folder(const scenarios::FailedRun& failed);

    const SaveContext& context_;
    std::map<Kind, std::string> first_folders_;
    std::set<std::string> taken_folders_;
};

}  // namespace whitewater::campaign
