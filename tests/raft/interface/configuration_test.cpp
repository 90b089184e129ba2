// Majorities: how many voters they need, who counts, and what they have reached.
#include "raft/interface/configuration.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <vector>

#include "raft/interface/types.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft::configuration_test {
namespace {

TEST(Configuration, MajorityIsMoreThanHalf) {
    const std::uint32_t expected[] = {0, 1, 2, 2, 3, 3, 4, 4};
    for (std::uint32_t n = 1; n <= 7; ++n)
        EXPECT_EQ(majority_of(NodeSet::first(n)), expected[n]) << n;
}

TEST(Configuration, CountsVotersOnly) {
    const Configuration configuration(NodeSet::first(3));
    EXPECT_FALSE(configuration.is_met_by(NodeSet::of(node(1), node(4), node(5))));
    EXPECT_TRUE(configuration.is_met_by(NodeSet::of(node(1), node(3))));
}

TEST(Configuration, NeedsBothMajoritiesIfItIsJoint) {
    const Configuration joint(NodeSet::of(node(3), node(4), node(5)), {}, NodeSet::first(3));
    EXPECT_FALSE(joint.is_met_by(joint.new_voters()));
    EXPECT_FALSE(joint.is_met_by(joint.old_voters()));
    EXPECT_TRUE(joint.is_met_by(NodeSet::of(node(2), node(3), node(4))));
    EXPECT_EQ(joint.reached([](NodeId id) { return id.value; }), 2U);
    EXPECT_EQ(joint.reached([](NodeId id) { return 10 - id.value; }), 6U);
}

TEST(Configuration, IsReadOnlyIfItIsCompleteAndHasAVoter) {
    const Configuration joint(NodeSet::first(2), NodeSet::of(node(63)), NodeSet::first(3));
    const Bytes bytes = joint.bytes();
    EXPECT_EQ(Configuration::read(bytes), joint);
    EXPECT_FALSE(Configuration::read(ByteView(bytes).first(bytes.size() - 1)));
    EXPECT_FALSE(Configuration::read(Configuration(NodeSet::of(nobody)).bytes()));
}

TEST(Configuration, ReturnsWhatAMajorityHasReached) {
    const Index match[] = {{0}, {7}, {9}, {3}, {5}, {9}};  // by node; slot 0 is unused
    const auto reached = [&match](std::uint32_t n) {
        return Configuration(NodeSet::first(n)).reached([&](NodeId id) { return match[id.value]; });
    };
    EXPECT_EQ(reached(1), Index{7});
    EXPECT_EQ(reached(2), Index{7});
    EXPECT_EQ(reached(3), Index{7});
    EXPECT_EQ(reached(4), Index{5});
    EXPECT_EQ(reached(5), Index{7});
}

// The definition: the largest value that at least a majority has.
RC_GTEST_PROP(Configuration, ReachedIsTheLargestValueOfAMajority, ()) {
    const auto n = *rc::gen::inRange<std::uint32_t>(1, max_nodes + 1);
    const auto values = *rc::gen::container<std::vector<int>>(n, rc::gen::inRange(0, 20));
    const Configuration configuration(NodeSet::first(n));
    const int reached = configuration.reached([&](NodeId id) { return values[id.value - 1]; });
    const auto have = [&values](int least) {
        return std::ranges::count_if(values, [least](int v) { return v >= least; });
    };
    RC_ASSERT(have(reached) >= majority_of(configuration.voters()));
    RC_ASSERT(have(reached + 1) < majority_of(configuration.voters()));
}

RC_GTEST_PROP(Configuration, AnyTwoMajoritiesIntersect, ()) {
    const auto n = *rc::gen::inRange<std::uint32_t>(1, 10);
    const Configuration configuration(NodeSet::first(n));
    const auto subset = [n] {
        NodeSet set;
        for (NodeId id : NodeSet::first(n)) {
            if (*rc::gen::arbitrary<bool>()) set.insert(id);
        }
        return set;
    };
    const NodeSet a = subset();
    const NodeSet b = subset();
    RC_PRE((configuration.is_met_by(a) && configuration.is_met_by(b)));
    RC_ASSERT(!(a & b).is_empty());
}

}  // namespace
}  // namespace whitewater::raft::configuration_test
