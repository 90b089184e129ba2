// Writes and reads that comment. It is no line of the language, so older versions can run the file.
#include "scenarios/failure/found_with.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/printable.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::string_view found_with_prefix = "# found with: ";

}  // namespace

std::string with_found_with(std::string_view scenario, std::string_view raft) {
    std::string text =
        raft.empty() ? "" : fmt::format("{}{}\n", found_with_prefix, printable(raft));
    while (!scenario.empty()) {
        const std::size_t size = std::min(scenario.find('\n'), scenario.size() - 1) + 1;
        if (!scenario.starts_with(found_with_prefix)) text += scenario.substr(0, size);
        scenario.remove_prefix(size);
    }
    return text;
}

std::string found_with(const Scenario& scenario) {
    for (const std::string& line : scenario.source.lines)
        if (line.starts_with(found_with_prefix)) return line.substr(found_with_prefix.size());
    return {};
}

}  // namespace whitewater::scenarios
