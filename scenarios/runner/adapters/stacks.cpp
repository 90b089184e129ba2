// Collects the stacks of all servers, and prints the first lines of each.
#include "scenarios/runner/adapters/stacks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"

namespace whitewater::scenarios {
namespace {

// Streams would add 30 KB to the page's simulator.
std::vector<std::string> lines_of_stacks(std::string_view text) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        lines.emplace_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return lines;
}

}  // namespace

std::string stacks_of(const kv::Cluster& cluster) {
    std::string all;
    try {
        for (const NodeId server : cluster.up()) {
            for (const std::string& line : lines_of_stacks(cluster.stacks(server)))
                all += fmt::format("{}: {}\n", name_of(server), line);
        }
    } catch (const raft::ConsensusFailure& failure) {  // the run already has its finding
        all += failure.sentence + "\n";
    }
    return all;
}

std::string stack_lines(const Finding& finding, std::string_view stacks) {
    constexpr std::size_t most_of_a_server = 16;
    constexpr std::size_t widest = 200;
    if (stacks.empty() || finding.verdict == Verdict::safety) return {};
    std::string text = "  threads that were waiting at the end:\n";
    std::string server;
    std::size_t count = 0;
    for (const std::string& line : lines_of_stacks(stacks)) {
        const std::string name = line.substr(0, line.find(':'));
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
