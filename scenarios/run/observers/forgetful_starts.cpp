// Puts the returns of servers with an empty or an older disk into words.
#include "scenarios/run/observers/forgetful_starts.hpp"

#include <fmt/format.h>

#include <map>

#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios {

namespace {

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

std::optional<Exemption> forgetful_exemption(const sim::World& world) {
    if (world.forgetful_starts().empty()) return std::nullopt;
    return Exemption{id_of(ExemptionKind::forgotten_promises),
                     "the promises that a server made before it lost its disk",
                     "the scenario lets it return with an empty or older one"};
}

void name_forgetful_starts(const sim::World& world, Finding& finding) {
    const std::string returns = describe_restarts_until(world, finding.at);
    if (returns.empty() || gravity_of(finding).empty()) return;
    finding.sentence += fmt::format("{} Before that, {}. That is outside Raft's fault model.",
                                    finding.sentence.ends_with('.') ? "" : ".", returns);
}

bool has_forgetful_start(const RunResult& result) {
    return find_exemption(result.exemptions, ExemptionKind::forgotten_promises) != nullptr ||
           find_exemption(result.exemptions, ExemptionKind::undetectable_loss) != nullptr;
}

}  // namespace whitewater::scenarios
