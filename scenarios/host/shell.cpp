// Reads the output of a command.
#include "scenarios/host/shell.hpp"

#include <fmt/format.h>

#include "scenarios/run/real_files/processes.hpp"

namespace whitewater::host {

std::optional<std::string> command_output_in(const std::filesystem::path& folder,
                                             const std::string& command) {
    return scenarios::output_of_command(
        fmt::format("cd {} && {} < /dev/null", shell_word(folder), command));
}

std::optional<std::string> git_output(const std::filesystem::path& folder,
                                      const std::string& arguments) {
    std::optional<std::string> output = command_output_in(
        folder, fmt::format("{} && git 2> /dev/null {}", unset_git_variables, arguments));
    if (output && output->ends_with('\n')) output->pop_back();
    return output;
}

std::vector<std::string> git_list(const std::filesystem::path& folder,
                                  const std::string& arguments) {
    return split_at_each(git_output(folder, arguments).value_or(""), '\0');
}

}  // namespace whitewater::host
