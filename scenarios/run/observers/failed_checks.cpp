// Decides whose fault a failed assertion is.
#include "scenarios/run/observers/failed_checks.hpp"

#include <fmt/format.h>

#include "raft/invariants/safety/follows.hpp"
#include "scenarios/verdict/findings.hpp"

namespace whitewater::scenarios {

// A failed CHECK in raft/ is a bug in the Raft under test. Elsewhere it is a bug in Whitewater,
// unless Raft has already violated a property that the other code relies on.
std::vector<Finding> failed_checks(const kv::Cluster& cluster) {
    std::vector<Finding> findings;
    if (const auto& broken = cluster.failed_consensus()) findings.push_back(finding_of(*broken));
    if (const std::optional<CheckFailure>& failure = cluster.failed_check()) {
        const bool is_raft_bug = failure->file().starts_with("raft/") ||
                                 cluster.first_property() != nullptr ||
                                 divergence_in(cluster.safety().findings().excused()) != nullptr;
        findings.push_back(
            finding_of(*failure, is_raft_bug ? Verdict::safety : Verdict::internal_error));
    }
    for (Finding& finding : findings)
        finding.sentence.insert(0, fmt::format("at {}: ", to_text(cluster.world().now())));
    return findings;
}

}  // namespace whitewater::scenarios
