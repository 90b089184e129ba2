// Checks before the work starts that a command can write its outputs without damage.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/host/text_lines.hpp"
#include "sim/base/result.hpp"
#include "sim/base/text.hpp"

namespace whitewater::host {

// Recognizes what an existing file holds, before an output replaces it.

enum class FileKind : std::uint8_t { other, scenario, history, trace, replay_page, campaign_page };

// The page of a campaign begins with this text in every version.
inline constexpr std::string_view start_of_campaign_page =
    "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
    "<meta name=\"generator\" content=\"whitewater campaign\">\n";

// Returns the kind of a regular file, including one that an earlier version wrote. A scenario or a
// history that can't be parsed is recognized by its extension.
FileKind kind_of_file(const std::string& name);

// Whether the user has typed a file's name, or Whitewater has chosen it.
enum class NameSource : std::uint8_t { given, derived };

// A file to write, and the option or argument that leads to it.
struct OutputFile {
    std::string option;
    std::string name;
    FileKind kind = FileKind::other;  // of the new contents
    NameSource source = NameSource::given;
};

// Returns the file in which --trace saves what the Raft wrote to standard error.
inline std::string standard_error_file(const std::string& trace_file) {
    return trace_file + ".stderr";
}
// Returns true if that file exists, and no earlier --trace has written it. It can hold any text, so
// only a trace beside it shows that it is ours.
bool has_foreign_standard_error(const std::string& trace_file);

// The meaning of the file name "-".
enum class Dash : std::uint8_t { is_standard_output, is_refused };

// Returns an error for each output that has an empty name, whose folder doesn't exist, or that is
// the same file as an input or an earlier output. Recognizes links and different paths to one file.
// Devices such as terminals may be named twice.
//
// It is also an error to replace a foreign file. A file of the output's own kind isn't foreign, and
// neither is an empty one. Under a derived name, any other file is. Under a given name, only a
// scenario or a history is: in `run --trace a.scenario b.scenario`, the user forgot the trace's
// name.
std::vector<Diagnostic> output_errors(const Words& inputs, const std::vector<OutputFile>& outputs,
                                      Dash dash = Dash::is_refused);

// Returns true if both names lead to the same regular file, which need not exist yet.
bool is_one_file(const std::string& a, const std::string& b);

}  // namespace whitewater::host
