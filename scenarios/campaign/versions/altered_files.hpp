// Decides which files an older version must not use, because they have code of the change. If the
// base ran that code, each new bug would look pre-existing.
#pragma once

#include <filesystem>
#include <map>
#include <vector>

#include "scenarios/campaign/versions/project_copy.hpp"

namespace whitewater::campaign {

// Returns true if the file is in a virtual environment or a hidden folder below `top`. By
// convention, those hold tools, caches, and the packages of others. Both paths are canonical.
bool is_in_folder_of_tools(const std::filesystem::path& file, const std::filesystem::path& top);

class AlteredFiles {
  public:
    // `change` and `older` are the same folder in each version, and `sources` are the files of
    // `older`. A shared object has neither. `allowed` has what else the older version may use.
    AlteredFiles(const std::filesystem::path& change, std::filesystem::path older,
                 const CopyPlan& sources, std::vector<std::filesystem::path> allowed);

    // REQUIRES: the path is canonical.
    bool contains(const std::filesystem::path& file) const;

  private:
    bool is_copy_of_edited_source(const std::filesystem::path& file) const;

    std::filesystem::path change_;
    std::filesystem::path older_;
    std::vector<std::filesystem::path> allowed_;
    // The relative path of each source of the older version, by its last part.
    std::multimap<std::filesystem::path, std::filesystem::path> sources_;
};

}  // namespace whitewater::campaign
