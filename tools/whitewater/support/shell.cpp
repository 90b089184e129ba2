// Reads the output of a command.
#include "tools/whitewater/support/shell.hpp"

#include <fmt/format.h>

#include <array>
#include <cstdio>

#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

std::optional<std::string> command_output_in(const std::filesystem::path& folder,
                                             const std::string& command) {
    const std::string whole = fmt::format("cd {} && {} < /dev/null", shell_word(folder), command);
    FILE* pipe = ::popen(whole.c_str(), "re");
    if (pipe == nullptr) return std::nullopt;
    std::string output;
    std::array<char, 4096> part{};
    while (const std::size_t size = std::fread(part.data(), 1, part.size(), pipe))
        output.append(part.data(), size);
    if (::pclose(pipe) != 0) return std::nullopt;
    return output;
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

}  // namespace whitewater::tools
