// Tests that one value answers for our own Raft, and for a guest.
#include "scenarios/run/setup/raft_under_test.hpp"

#include <gtest/gtest.h>

#include "tests/scenarios/adapters/declared.hpp"

namespace whitewater::scenarios::raft_under_test_test {
namespace {

TEST(RaftUnderTest, IsOursByDefault) {
    const RaftUnderTest ours;
    EXPECT_TRUE(ours.is_ours());
    EXPECT_EQ(ours.title(), "Whitewater's own Raft");
    EXPECT_FALSE(ours.declares(WW_FORMS_CLUSTER));
    EXPECT_TRUE(ours.option_defaults().empty());
    EXPECT_TRUE(ours.accepts(parse("nodes 3\nupgrade n1\n", "").value()));
}

TEST(RaftUnderTest, AnswersForAGuestFromItsDeclarations) {
    const ww_raft declared = declaring(WW_FORMS_CLUSTER);
    const GuestRaft guest(declared);
    const RaftUnderTest tested{"declared, 5f0c21ab", &guest};
    EXPECT_FALSE(tested.is_ours());
    EXPECT_EQ(tested.title(), guest.title());
    EXPECT_TRUE(tested.declares(WW_FORMS_CLUSTER));
    EXPECT_FALSE(tested.has_old_version());
    const Scenario upgrade = parse("nodes 3\nupgrade n1\n", "").value();
    EXPECT_FALSE(tested.accepts(upgrade));
    EXPECT_NE(tested.obstacle(upgrade), "");
}

}  // namespace
}  // namespace whitewater::scenarios::raft_under_test_test
