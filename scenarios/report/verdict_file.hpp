// The file verdict.json: what a failure's folder remembers of its finding, options, and Raft.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/report/saved/saved_options.hpp"
#include "scenarios/verdict/run_result.hpp"

namespace whitewater::scenarios {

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
