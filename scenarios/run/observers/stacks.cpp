// Collects the stacks of all servers, and prints the first lines of each.
#include "scenarios/run/observers/stacks.hpp"

#include <fmt/format.h>

#include "sim/base/lines.hpp"
#include "sim/base/printable.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

std::string stacks_of(const kv::Cluster& cluster) {
    std::string text;
    try {
        for (const NodeId server : cluster.up()) {
            const std::string stacks = cluster.stacks(server);
            for (const std::string_view line : lines_of(stacks))
                text += fmt::format("{}: {}\n", name_of(server), line);
        }
    } catch (const raft::ConsensusFailure& failure) {  // the run already has its finding
        text += failure.sentence + "\n";
    }
    return text;
}

// Formats the stacks of the waiting threads for a report, with only the first lines of each server.
// They help to explain a stall, so a safety violation gets none.
std::string stack_lines(const Finding& finding, std::string_view stacks) {
    constexpr std::size_t most_of_a_server = 16;
    constexpr std::size_t widest = 200;
    if (stacks.empty() || finding.verdict == Verdict::safety) return {};
    std::string text = "  threads that were waiting at the end:\n";
    std::string_view server;
    std::size_t count = 0;
    // Each line begins with its server, as in "n1:", and the lines of one server are adjacent.
    for (const std::string_view line : lines_of(stacks)) {
        const std::string_view name = line.substr(0, line.find(':'));
        count = name == server ? count + 1 : 1;
        server = name;
        if (count <= most_of_a_server)
            text += fmt::format("  | {}\n", printable(utf8_prefix(line, widest)));
        else if (count == most_of_a_server + 1)
            text += fmt::format("  | {}: --json has the rest\n", server);
    }
    return text;
}

}  // namespace whitewater::scenarios
