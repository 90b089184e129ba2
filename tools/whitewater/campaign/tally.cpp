// Groups failures by their signatures.
#include "tools/whitewater/campaign/tally.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/runner/checks/void_checks.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::tools {

bool SeedTally::add_failure(const scenarios::RunResult& result) {
    ++failed;
    const scenarios::Finding& finding = result.findings.front();
    const auto same = std::find_if(
        failures.begin(), failures.end(),
        [&](const FailureGroup& group) { return group.first.signature == finding.signature; });
    if (same == failures.end()) {
        failures.push_back({finding, result.seed, 1});
        return true;
    }
    ++same->count;
    return false;
}

std::string to_text(const SeedTally& tally) {
    std::string text = fmt::format("{} passed, {} failed", tally.passed, tally.failed);
    if (tally.failures.size() > 1) text += fmt::format(" in {} ways", tally.failures.size());
    if (tally.known > 0) text += fmt::format("; {} had known findings", tally.known);
    text += "\n";
    if (tally.with_void_checks > 0)
        text += fmt::format("  void in {} of {} runs: {}, because too many disks were lost\n",
                            tally.with_void_checks, tally.runs, scenarios::void_checks);
    if (tally.failures.size() != tally.failed)
        for (const FailureGroup& group : tally.failures)
            text += fmt::format("  {} x {}: {}, first with seed {}\n", group.count,
                                name_of(group.first.verdict), printable(group.first.signature),
                                group.seed);
    for (const auto& [warning, runs] : tally.warnings)
        if (runs == tally.runs)
            text += fmt::format("  warning, in all {} runs: {}\n", runs, printable(warning));
    return text;
}

}  // namespace whitewater::tools
