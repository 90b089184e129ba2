// Finds scenarios by name, such as @election/a_leader_emerges, in the library that is installed
// with the program.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/host/notifier.hpp"
#include "scenarios/host/text_lines.hpp"
#include "sim/base/result.hpp"

namespace whitewater::host {

// @upstream/ADAPTER has a scenario for each known bug of that adapter's library.
inline constexpr const char* upstream_folder = "upstream";

struct ScenarioFile {
    std::string name;  // for output: the path as given, or a name that starts with @
    std::string path;  // where the file is
};

// Returns the files that the words of a command line stand for: the path of a file or a folder,
// @FOLDER/NAME for one scenario of the library, @FOLDER for all scenarios in a folder, or @all.
// Sorts the scenarios of a folder by name. Returns an error for each name or folder without any.
Result<std::vector<ScenarioFile>> find_scenarios(const Words& words, Notifier& notifier);

// Returns the text of the file. Of one that is too large for a scenario, reads only enough for the
// parser to say so.
Result<std::string> read_scenario_text(const ScenarioFile& file);

// Returns what follows "# NAME: " in the comment with which a scenario of @upstream begins, with
// the indented lines below it. Returns an empty string if there is no such field.
std::string field_of_comment(std::string_view scenario, std::string_view name);

Words paths_of(const std::vector<ScenarioFile>& files);

}  // namespace whitewater::host
