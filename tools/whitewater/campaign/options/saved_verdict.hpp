// Reads what a failure's folder remembers: its finding, its options, and its Raft.
#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/report/result/run_report.hpp"
#include "scenarios/report/saved/files.hpp"
#include "sim/base/result.hpp"
#include "tools/whitewater/campaign/options/simulation_options.hpp"

namespace whitewater::tools {

using scenarios::FailureFolder;
// NOLINTNEXTLINE(misc-unused-alias-decls): callers of file() and has() use it
namespace failure_files = scenarios::failure_files;

// The field "raft_source" of verdict.json.
struct SavedRaft {
    scenarios::RaftSource source;       // empty: the folder doesn't say
    std::string directory;              // the working directory when it was saved
    std::string directory_from_folder;  // that directory, relative to the failure's folder
    std::vector<std::string> needs;     // the files that must exist to open the Raft
};

// The part of verdict.json that a replay needs.
struct SavedVerdict {
    std::string id;  // of the finding; in format 1, its signature
    scenarios::Verdict verdict{};
    sim::Seq event = 0;       // at which the run failed
    bool is_of_step = false;  // a step of the scenario failed, and no check of Whitewater
    std::string raft;         // the title of the Raft; empty for our own
    SavedRaft source;
    std::string test_command;  // reruns the unit test that found it, if one did
    Guest::Terms terms;
    VerdictOptions options;
    scenarios::OptionValues defaults;  // the adapter's default options at that time
    std::string symptom;               // the ID with which the failure began; may be empty
    // For a failure of a test's own property, which only that test could find again.
    std::optional<scenarios::Finding> of_property;
    std::string fingerprint;       // of the run, in hexadecimal digits
    std::string saved_by;          // the version of Whitewater
    std::set<std::string> behind;  // as in FailureOrigin
    std::string exit_path;         // as in Finding
    bool has_storm_limit = false;  // as in Source

    // Returns true if the finding is the saved one, under any of its names.
    bool is_about(const scenarios::Finding& found) const { return found.is_stored_as(id); }
};

// Returns an error if only the test that wrote the folder can tell whether it still fails.
std::optional<Diagnostic> error_for_property(const SavedVerdict& saved, const std::string& folder);

Result<SavedVerdict> read_verdict(const FailureFolder& folder);
// Returns the verdict of the failure's folder that holds this scenario. Returns an empty one if the
// file is no scenario of such a folder.
SavedVerdict verdict_beside(const std::filesystem::path& file);

// Returns the directory from which the saved Raft's relative paths work today. It tries the same
// place relative to `folder`, in case the checkout has moved, then the saved directory, and then
// the working directory.
Result<std::string> directory_of(const SavedRaft& raft, const std::string& folder);

// Returns true if two titles, such as "libmine 1.4.0, 5f0c21ab", differ at most in their versions.
bool has_same_name(const std::string& title, const std::string& other);

// Prints a warning if the scenario was found with another Raft than `raft`, which is a title, or
// empty for ours. Versions may differ.
void warn_of_other_raft(const scenarios::Scenario& scenario, const std::string& raft);

// Reads the JSON that Whitewater wrote earlier. It may have been damaged or edited since.

using scenarios::count_in;
using scenarios::Json;
using scenarios::read_json;

using scenarios::folder_format_version;
using scenarios::json_line;
using scenarios::json_of;

// Calls read_json() with the content of a file.
std::vector<Diagnostic> read_json_file(const std::string& name,
                                       const std::function<void(const Json&)>& read);

// Reads the options that json_of() has written.
VerdictOptions verdict_options_in(const Json& json);

// Reads the field "raft_flags". It is missing if there are none, and in older files.
Guest::Terms terms_in(const Json& json);

}  // namespace whitewater::tools
