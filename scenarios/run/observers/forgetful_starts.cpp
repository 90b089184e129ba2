// Puts the returns of servers with an empty or an older disk into words.
#include "scenarios/run/observers/forgetful_starts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios {

namespace {

constexpr const char* forgetful_id = "not_checked.forgotten_promises";

// Describes the latest return of each server up to `end`.
std::string describe_restarts_until(const sim::World& world, Time end) {
    std::map<NodeId, sim::ForgetfulStart> latest;
    for (const sim::ForgetfulStart& start : world.forgetful_starts())
        if (start.at <= end) latest[start.node] = start;
    std::string text;
    for (const auto& [id, start] : latest)
        text +=
            fmt::format("{}{} returned at {} with {}", text.empty() ? "" : " and ", name_of(id),
                        to_text(start.at),
                        start.backup ? "its disk of " + to_text(*start.backup) : "an empty disk");
    return text;
}

}  // namespace

void note_forgetful_starts(const sim::World& world, RunResult& result) {
    if (world.forgetful_starts().empty()) return;
    result.exemptions.push_back({forgetful_id,
                                 "the promises that a server made before it lost its disk",
                                 "the scenario lets it return with an empty or older one"});
    for (Finding& finding : result.findings) {
        const std::string returns = describe_restarts_until(world, finding.at);
        if (returns.empty() || gravity_of(finding).empty()) continue;
        finding.sentence += fmt::format("{} Before that, {}. That is outside Raft's fault model.",
                                        finding.sentence.ends_with('.') ? "" : ".", returns);
    }
}

bool has_forgetful_start(const RunResult& result) {
    const auto is_forgetful = [](const Exemption& exemption) {
        return exemption.id == forgetful_id || exemption.id == "storage.undetectable_loss";
    };
    return std::ranges::any_of(result.exemptions, is_forgetful);
}

}  // namespace whitewater::scenarios
