// Tests that IDs, old and new, resolve to their kinds.
#include "scenarios/verdict/findings/kind.hpp"

#include <gtest/gtest.h>

#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::kind_test {
namespace {

TEST(FindingKind, FollowsFromTheId) {
    EXPECT_TRUE(finding_kind("durability.at_election").is(raft::Check::durability));
    EXPECT_TRUE(finding_kind("audit_timer.moved").is(Family::audit));
    EXPECT_TRUE(finding_kind("vacuity_check.no_success_5c0e1f7a").is(Variant::no_success));
    EXPECT_TRUE(finding_kind("assertion.size_gt_in_append").has(Trait::named_by_place));
    EXPECT_FALSE(finding_kind("hang.in_tick").has(Trait::named_by_place));
    EXPECT_TRUE(finding_kind("of_a_later_release.case").is(Family::unknown));
}

TEST(FindingKind, EachPinnedIdHasAFamily) {
    const std::string pinned = testing::read_project_file("tests/stored/ids.txt");
    for (const std::string_view id : lines_of(pinned)) {
        if (id.starts_with('#')) continue;
        EXPECT_FALSE(finding_kind(id).is(Family::unknown)) << id;
    }
}

TEST(FindingKind, AKitsPanicKeepsTheFamilyOfItsCrash) {
    const Finding panic = finding_of(raft::ConsensusFailure{
        "failure", "", "bad entry", "reported", {}, "panic", {"whitewater.panic", "main.load"}});
    EXPECT_EQ(panic.id, "adapter.kit_panic");
    EXPECT_EQ(panic.name(), "failure");
    EXPECT_TRUE(panic.kind.is(Family::failure));
    EXPECT_TRUE(finding_kind(panic.id, panic.name()).is(Family::failure));
    EXPECT_TRUE(panic.is_stored_as("failure.panic_bad_entry_in_load"));
}

TEST(FindingKind, AStoredSignatureStandsForItsCheck) {
    Finding stored{.verdict = Verdict::safety, .id = "monotonic_commit: a commit index decreased"};
    resolve_stored(stored, "");
    EXPECT_TRUE(stored.kind.is(raft::Check::monotonic_commit));
    EXPECT_EQ(stored.gravity, raft::Gravity::advice);
}

}  // namespace
}  // namespace whitewater::scenarios::kind_test
