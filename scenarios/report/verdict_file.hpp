// The file verdict.json: what a failure's folder remembers of its finding, options, and Raft.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/report/saved/saved_options.hpp"
#include "scenarios/verdict/run_result.hpp"

namespace whitewater::scenarios {

// How the failure was found: the options, the Raft, and the test program. The folder saves this, so
// that the failure can be repeated.
struct FailureOrigin {
    SavedOptions options;  // without the settings that the scenario has
    std::string raft{};    // the Raft's title and hash; empty for our own Raft
    RaftSource source{};   // relative to the working directory
    std::vector<std::string> raft_flags{};
    // The command of a test program that repeats the failure; empty for the command line.
    std::string test_command{};
    bool needs_test = false;     // only the test program can repeat the failure
    OptionValues defaults{};     // the default values of the adapter's options
    bool is_course_lab = false;  // the Raft is a student's solution of MIT's lab
    // The IDs in `options.known` that no user has declared. They are other failures of the run,
    // which would hide this one.
    std::set<std::string> behind{};
    std::string raft_option{};  // what a command needs to select the Raft, after a space
};

// The part of verdict.json with which `replay`, `shrink`, and `test` repeat the failure. The paths
// in `source` start in `directory`.
struct SavedVerdict : FailureOrigin {
    Finding finding{};                      // in format 1, its ID is its signature
    std::string symptom{};                  // the ID with which the failure began; may be empty
    std::string fingerprint{};              // of the run, in hexadecimal digits
    std::string saved_by{};                 // the version of Whitewater
    bool has_storm_limit = false;           // as in Source
    std::string directory{};                // the working directory when it was saved
    std::string directory_from_folder{};    // that directory, relative to the failure's folder
    std::vector<std::string> raft_files{};  // those that must exist to open the Raft

    // Returns true if a step of the scenario failed, and no check of Whitewater.
    bool is_of_step() const { return finding.where.line != 0; }
    // Returns true for a failure of a test's own property, which only that test could find again.
    bool is_of_property() const { return finding.kind.is(Variant::property_failed); }
};

// Returns the content of verdict.json for a failure in `folder`.
Json verdict_json(const Scenario& scenario, const RunResult& result, const FailureOrigin& origin,
                  const std::string& folder);

// These read what this or an earlier version has written. They throw if a value is invalid, which
// read_json() turns into an error.
SavedVerdict saved_verdict_in(const Json& json);
// Reads a finding of verdict.json, or of a search's log.
Finding finding_in(const Json& json);

}  // namespace whitewater::scenarios
