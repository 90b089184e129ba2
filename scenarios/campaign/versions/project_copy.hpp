// A copy of a project in the user's cache, in which its build may run.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

#include "scenarios/campaign/versions/base_files.hpp"
#include "scenarios/rafts/build/build_cache.hpp"
#include "scenarios/rafts/build/build_process.hpp"

namespace whitewater::campaign {

// The files of a copy by their relative paths, each with the path of its original.
using CopyPlan = std::map<std::filesystem::path, std::filesystem::path>;

// Returns the files of this version, without those that git ignores.
CopyPlan files_of(const BaseFiles& version);
// Adds the text files of `donor` that the plan lacks below `prefix`, if their paths contain
// "whitewater" or "adapter".
void add_missing_adapter(const std::filesystem::path& donor, const std::filesystem::path& prefix,
                         CopyPlan& plan);

// Returns true if the plan has one of the project's source files, at its path below `prefix`.
bool shares_a_source(const std::filesystem::path& project, const std::filesystem::path& prefix,
                     const CopyPlan& plan);
// Returns a file's bytes, or the target of a link. They are empty if it can't be read.
std::string content_of(const std::filesystem::path& file);

// Tools such as CMake store absolute paths, so a build has to run under the entry's final name. The
// entry counts only after mark_whole(). Otherwise, `make` would trust what a killed compiler left.
//
// Other processes wait for the copy while this object exists. Any function may throw
// std::system_error.
class ProjectCopy {
  public:
    // A base has one copy for each content, which never changes. The build for coverage follows the
    // user's edits in one copy, so that it compiles only what has changed.
    enum class Purpose : std::uint8_t { base, coverage };

    struct Recipe {
        std::filesystem::path below;  // the project's folder among the files
        std::string script;           // builds the project
        Purpose purpose = Purpose::base;
    };

    ProjectCopy(const CopyPlan& plan, const Recipe& recipe, host::Notifier& notifier);

    const std::filesystem::path& entry() const { return entry_; }
    std::filesystem::path top() const { return entry_ / "files"; }
    std::filesystem::path folder() const { return top() / below_; }

    bool is_whole() const;
    // Runs the script, which finds entry() in the variable WHITEWATER_COPY, after `preamble`.
    rafts::BuildOutcome build(const std::string& preamble = "") const;
    void mark_whole() const;

  private:
    std::string name_for(const CopyPlan& plan, Purpose purpose) const;
    void follow_edits(const CopyPlan& plan) const;

    std::filesystem::path below_;
    std::string script_;
    host::Notifier& notifier_;
    rafts::BuildCache cache_{notifier_};
    std::filesystem::path entry_;
};

}  // namespace whitewater::campaign
