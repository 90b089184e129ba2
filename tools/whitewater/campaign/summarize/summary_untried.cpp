// Chooses which of the features that no run has tried a summary names.
#include <algorithm>

#include "tools/whitewater/campaign/summarize/summary.hpp"

namespace whitewater::tools {

// Returns true if the summary should name every feature that no run has tried. A search should try
// all that the Raft can do, and so should a library such as @standard. But the author of one
// scenario about elections knows that it takes no snapshot.
bool Summary::should_try_everything() const {
    constexpr std::size_t few = 10;
    return is_search() || plan_.scenarios.size() + plan_.left_out.size() > few;
}

// Returns true if the scenarios have asked for the feature. A request doesn't count if the
// scenario's own faults may spoil it, as when it isolates n2 and then transfers the leadership to
// n2.
bool Summary::is_meant_to_try(const std::string& feature) const {
    if (feature == "snapshots" && plan_.asks_for_snapshots) return true;
    const auto requests = total_.asked.find(feature);
    return requests != total_.asked.end() && requests->second.fairness > 0;
}

// Returns the features that the runs should have exercised, but never did, so that a pass doesn't
// seem to cover them.
std::vector<UntriedFeature> Summary::untried() const {
    // A blatant bug that ends each run early also keeps it from taking a snapshot. And a search
    // that has stopped at its first failure wasn't meant to be complete.
    if (total_.passed == 0 || (plan_.ends_at_failure && total_.failed > 0)) return {};

    const bool is_ours = plan_.raft.empty();
    // With our own Raft, only a sample of the runs notes which features have worked.
    const FeatureEvidence evidence{.tally = total_,
                                   .is_ours = is_ours,
                                   .is_swarm = plan_.is_swarm || plan_.is_all_drawn(0),
                                   .watched = is_ours ? sampled_runs_ : total_.runs};
    std::vector<UntriedFeature> features = untried_features(plan_.declared, evidence);
    if (!should_try_everything())
        std::erase_if(features,
                      [this](const auto& feature) { return !is_meant_to_try(feature.id); });
    // The build takes only the student's package raft, so even a syntax error in kvraft passes.
    if (plan_.declared.lab_part)
        features.insert(features.begin(),
                        {"other_labs", "the other labs",
                         "only your Raft was tested, not kvraft or any other lab; test "
                         "those with the course's 'go test'"});
    return features;
}

}  // namespace whitewater::tools
