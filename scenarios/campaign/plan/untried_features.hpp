// Compares what a Raft declares with what its runs did, so that a pass can say what it never tried.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/report/markdown/course_lab.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/verdict/tally.hpp"

namespace whitewater::campaign {

// The features of a Raft. A search saves them, because `merge` has no adapter to ask.
struct DeclaredFeatures {
    std::vector<std::string> names;  // as in RunFigures::worked
    bool is_whole = false;           // a whole server, whose snapshots only its adapter can see
    std::string files_option;        // the setting that gives it real files, such as "store=files"
    // The last finished part, if the Raft is a student's solution of MIT's lab.
    std::optional<scenarios::LabPart> lab_part{};
    bool has_failing_lab_part = false;  // the next part fails, and `parts=` doesn't leave it out
};

// Returns the features of another Raft, or those of our own if `guest` is null.
DeclaredFeatures features_declared_by(const scenarios::GuestRaft* guest);

// The runs whose features are in question.
struct FeatureEvidence {
    const scenarios::Tally& tally;
    bool is_ours = false;     // the Raft is our own, so there is no adapter
    bool is_swarm = false;    // the scenarios are random, so more seeds may try more
    std::uint64_t watched{};  // how many of the tally's runs noted which features worked
};

// Something that the Raft can do, but that no run did, or that Whitewater couldn't see.
struct UntriedFeature {
    std::string id;        // for programs, such as "snapshot_installs"
    std::string name;      // for a list, such as "installing a snapshot"
    std::string sentence;  // what is missing, and what the user can do
};

// Returns an item for each feature that worked in no run, the most important first. If no snapshot
// was taken, it doesn't add that none was installed.
std::vector<UntriedFeature> untried_features(const DeclaredFeatures& declared,
                                             const FeatureEvidence& evidence);

}  // namespace whitewater::campaign
