// Reads what a failure's folder remembers: its finding, its options, and its Raft.
#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "scenarios/host/notifier.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/report/verdict_file.hpp"
#include "sim/base/result.hpp"

namespace whitewater::campaign {

using scenarios::FailureFolder;
// NOLINTNEXTLINE(misc-unused-alias-decls): callers of file() and has() use it
namespace failure_files = scenarios::failure_files;

using scenarios::SavedVerdict;

// Returns an error if only the test that wrote the folder can tell whether it still fails.
std::optional<Diagnostic> error_for_property(const SavedVerdict& saved, const std::string& folder);

Result<SavedVerdict> read_verdict(const FailureFolder& folder);
// Returns the verdict of the failure's folder that holds this scenario. Returns an empty one if the
// file is no scenario of such a folder.
SavedVerdict verdict_beside(const std::filesystem::path& file);

// Returns the directory from which the saved Raft's relative paths work today. It tries the same
// place relative to `folder`, in case the checkout has moved, then the saved directory, and then
// the working directory.
Result<std::string> directory_of(const SavedVerdict& saved, const std::string& folder);

// Returns true if two titles, such as "libmine 1.4.0, 5f0c21ab", differ at most in their versions.
bool has_same_name(const std::string& title, const std::string& other);

// Warns if the scenario was found with another Raft than `raft`, which is a title, or
// empty for ours. Versions may differ.
void warn_of_other_raft(const scenarios::Scenario& scenario, const std::string& raft,
                        host::Notifier& notifier);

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

}  // namespace whitewater::campaign
