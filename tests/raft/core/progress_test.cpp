// A leader's knowledge of a follower: match never decreases, and lost messages never block it.
#include "raft/core/progress.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace whitewater::raft::progress_test {
namespace {

// The state at a new leader whose log ends at index 10.
Progress probing() {
    return Progress(Index{11}, LocalTime{}, InflightWindow(2));
}

TEST(Progress, ProbesOneMessageAtATime) {
    Progress follower = probing();
    EXPECT_TRUE(follower.may_send());
    follower.sent({10});
    EXPECT_FALSE(follower.may_send());
    EXPECT_EQ(follower.next(), Index{11}) << "nothing is assumed of a probe";
    follower.allow_probe();
    EXPECT_TRUE(follower.may_send());
}

TEST(Progress, ReplicatesAfterTheFirstAcceptance) {
    Progress follower = probing();
    follower.sent({10});
    EXPECT_TRUE(follower.accepted({10}));
    EXPECT_EQ(follower.state(), Progress::State::replicating);
    EXPECT_EQ(follower.match(), Index{10});
    EXPECT_EQ(follower.next(), Index{11});
}

TEST(Progress, PipelinesUpToTheWindow) {
    Progress follower = probing();
    follower.accepted({10});
    follower.sent({11});
    EXPECT_TRUE(follower.may_send());
    follower.sent({12});
    EXPECT_FALSE(follower.may_send());
    EXPECT_EQ(follower.next(), Index{13});
    follower.accepted({11});
    EXPECT_TRUE(follower.may_send());
}

TEST(Progress, ReplyAlsoConfirmsEarlierMessages) {
    Progress follower = probing();
    follower.accepted({10});
    follower.sent({11});
    follower.sent({12});
    follower.accepted({12});  // the first reply was lost
    EXPECT_EQ(follower.inflight(), 0U);
}

TEST(Progress, HeartbeatsDoNotFillTheWindow) {
    Progress follower = probing();
    follower.accepted({10});
    for (int i = 0; i < 10; ++i) follower.sent({10});
    EXPECT_EQ(follower.inflight(), 0U);
    EXPECT_EQ(follower.next(), Index{11});
}

TEST(Progress, LateAcceptanceChangesNothing) {
    Progress follower = probing();
    follower.accepted({10});
    EXPECT_FALSE(follower.accepted({4}));
    EXPECT_EQ(follower.match(), Index{10});
    EXPECT_EQ(follower.next(), Index{11});
}

TEST(Progress, RejectionWhileReplicatingStartsAProbe) {
    Progress follower = probing();
    follower.accepted({10});
    follower.sent({11});
    follower.sent({12});
    EXPECT_TRUE(follower.rejected({11}, {11}));
    EXPECT_EQ(follower.state(), Progress::State::probing);
    EXPECT_EQ(follower.next(), Index{11});
    EXPECT_EQ(follower.inflight(), 0U);
    EXPECT_TRUE(follower.may_send());
}

TEST(Progress, IgnoresRejectionsOfMatchingEntries) {
    Progress follower = probing();
    follower.accepted({10});
    EXPECT_FALSE(follower.rejected({10}, {3}));
    EXPECT_FALSE(follower.rejected({7}, {3}));
    EXPECT_EQ(follower.state(), Progress::State::replicating);
    EXPECT_EQ(follower.next(), Index{11});
}

TEST(Progress, IgnoresRejectionsOfEarlierProbes) {
    Progress follower = probing();
    EXPECT_TRUE(follower.rejected({10}, {6}));
    EXPECT_EQ(follower.next(), Index{6});
    EXPECT_FALSE(follower.rejected({10}, {2}));  // a duplicate
    EXPECT_EQ(follower.next(), Index{6});
}

TEST(Progress, KeepsHintsBetweenMatchAndTheRejectedIndex) {
    Progress follower = probing();
    follower.accepted({5});
    follower.sent({8});
    EXPECT_TRUE(follower.rejected({8}, {2}));
    EXPECT_EQ(follower.next(), Index{6});

    Progress other = probing();
    EXPECT_TRUE(other.rejected({10}, {40}));
    EXPECT_EQ(other.next(), Index{10});
}

// With any replies in any order: match < next, match never decreases, and each accepted rejection
// lowers next while probing.
RC_GTEST_PROP(Progress, KeepsItsInvariantsWithAnyReplies, ()) {
    const auto first = *rc::gen::inRange<std::uint64_t>(1, 30);
    Progress follower(Index{first}, LocalTime{}, InflightWindow(3));
    std::uint64_t last_sent = first - 1;
    const int steps = *rc::gen::inRange(1, 100);
    for (int i = 0; i < steps; ++i) {
        const Index match = follower.match();
        const Index next = follower.next();
        const bool was_probing = follower.state() == Progress::State::probing;
        const auto at = *rc::gen::inRange<std::uint64_t>(0, last_sent + 1);
        switch (*rc::gen::inRange(0, 4)) {
            case 0:
                if (!follower.may_send()) break;
                last_sent = std::max(last_sent, next.value + 2);
                follower.sent({next.value + 2});
                break;
            case 1:
                follower.accepted({at});
                break;
            case 2: {
                const auto hint = *rc::gen::inRange<std::uint64_t>(0, 40);
                const bool heeded = follower.rejected({at}, {hint});
                if (heeded && was_probing) RC_ASSERT(follower.next() < next);
                break;
            }
            default:
                follower.allow_probe();
        }
        RC_ASSERT(follower.match() >= match);
        RC_ASSERT(follower.match() < follower.next());
    }
}

}  // namespace
}  // namespace whitewater::raft::progress_test
