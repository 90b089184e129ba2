// Runs a build, and notes the files that its compiler complains about.
#pragma once

#include <expected>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/host/notifier.hpp"
#include "scenarios/host/text_lines.hpp"

namespace whitewater::rafts {

// The error of a failed build is the end of a sentence, such as "; the compiler names raft.c:12",
// or an empty string.
using BuildOutcome = std::expected<void, std::string>;

// Runs a shell command in the folder. All its output goes to the notifier. A signal
// that asks this process to end also ends the command.
BuildOutcome run_build_command(const std::filesystem::path& folder, const std::string& command,
                               host::Notifier& notifier);

// Returns the place of the first error in each file, such as "raft.c:12", from the output of a
// compiler for C, C++, Go, Rust, or Java.
std::vector<std::string> places_of_errors(std::string_view output);

}  // namespace whitewater::rafts
