// Checks before the work starts that a command can write its outputs without damage.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/result.hpp"
#include "tools/whitewater/support/options.hpp"

namespace whitewater::tools {

// A file to write, and the option that names it.
struct OutputFile {
    std::string option;
    std::string name;
};

// Returns the files of those of these options that the command line has.
std::vector<OutputFile> outputs_given(const Parsed& parsed, const Words& options);

// The meaning of the file name "-".
enum class Dash : std::uint8_t { is_standard_output, is_refused };

// Returns an error for each output that has an empty name, whose folder doesn't exist, or that is
// the same file as an input or an earlier output. Recognizes links and different paths to one file.
// Devices such as terminals may be named twice.
std::vector<Diagnostic> output_errors(const Words& inputs, const std::vector<OutputFile>& outputs,
                                      Dash dash = Dash::is_refused);

// Returns true if both names lead to the same regular file, which need not exist yet.
bool is_one_file(const std::string& a, const std::string& b);

}  // namespace whitewater::tools
