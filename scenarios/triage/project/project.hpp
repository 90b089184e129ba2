// The file whitewater.toml, which says what a project tests and which failures it knows.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/report/saved/saved_options.hpp"
#include "sim/base/result.hpp"

namespace whitewater::scenarios {

inline constexpr const char* project_file = "whitewater.toml";

// A value of the file. Only the command that uses it can check it, so it remembers its place.
struct ProjectValue {
    std::string text{};  // empty: the file doesn't have it
    Place place{};
    std::string line{};

    explicit operator bool() const { return !text.empty(); }
    Diagnostic mistake(std::string message) const { return {place, std::move(message), line}; }
};

// tools/docs/project.md describes the fields.
struct Project {
    struct Profile {
        ProjectValue seeds;
        ProjectValue search;
        ProjectValue scenario_seeds;
        ProjectValue base{};
        ProjectValue upgrade_from{};
    };
    struct Known {
        ProjectValue failure;
        ProjectValue id;
        ProjectValue reason;
        ProjectValue link;
        int first_line = 0;
        int last_line = 0;
    };

    std::string file;
    ProjectValue raft;
    ProjectValue command;
    ProjectValue source;
    ProjectValue version;
    ProjectValue build;
    ProjectValue fail_on;
    std::vector<ProjectValue> scenarios;
    std::vector<ProjectValue> settings;
    std::map<std::string, ProjectValue> options;
    std::map<std::string, Profile> profiles;
    std::vector<Known> known;
    ProjectValue base_fallback{};
    std::vector<ProjectValue> known_bugs{};

    // Returns a path that the file names, as seen from the working directory.
    std::string path_of(const std::string& path) const;
};

// Returns the Raft that the file names, as seen from the working directory. It is empty for ours.
RaftSource raft_of(const Project& project);
// Returns an error unless the file chooses a Raft. A mutation chooses ours, as "@whitewater" does.
std::optional<Diagnostic> lack_of_raft_in(const Project& project);

// Returns the path of the file in `folder`, or in the nearest folder above it. The search ends at
// the top of a git repository.
std::optional<std::string> find_project(const std::string& folder = ".");

Result<Project> read_project(const std::string& file);
Result<Project> parse_project(std::string_view text, const std::string& file);

// Returns the content of one of a project's small files, or why it can't be read.
Result<std::string> read_small_file(const std::string& file);

}  // namespace whitewater::scenarios
