// The text of faults is the scenario step that makes them.
#include <gtest/gtest.h>

#include "sim/faults/fault.hpp"

namespace whitewater::sim::fault_text_test {

namespace {

constexpr NodeId n1 = node(1);
constexpr NodeId n2 = node(2);
constexpr NodeId n3 = node(3);

std::string text(const Fault& fault) {
    return to_text(fault, {"request_vote", "append_entries"});
}

using Effect = MessageRule::Effect;

TEST(FaultText, IsAScenarioStep) {
    EXPECT_EQ(text(Partition{{NodeSet::of(n1, n2), NodeSet::of(n3)}}), "partition n1 n2 | n3");
    EXPECT_EQ(text(OnLinks{NodeSet::of(n1), NodeSet::of(n2, n3), Cut{}}), "cut n1 -> n2 n3");
    EXPECT_EQ(text(OnLinks{NodeSet::of(n1), NodeSet::of(client(1)), Cut{}, Direction::both_ways}),
              "cut n1 <-> c1");
    EXPECT_EQ(text(OnLinks{NodeSet::of(n1), NodeSet::of(n2), Slow{milliseconds(50)}}),
              "slow n1 -> n2 by 50ms");
    EXPECT_EQ(text(Heal{}), "heal");
    EXPECT_EQ(text(Heal{NodeSet::of(n1, n2)}), "heal n1 n2");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1, n2), Crash{CrashStyle::tearing}}),
              "crash n1 n2 tearing");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n3), Restart{}}), "restart n3");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n3), Pause{}}), "pause n3");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n3), Resume{}}), "resume n3");
}

TEST(FaultText, OfMessageRulesOmitsDefaults) {
    const NodeSet from = NodeSet::of(n1);
    const NodeSet to = NodeSet::of(n2);
    EXPECT_EQ(text(OnLinks{.from = from, .to = to, .fault = MessageRule{.effect = Effect::drop}}),
              "drop any from n1 to n2");
    EXPECT_EQ(text(OnLinks{.from = from,
                           .to = to,
                           .fault = MessageRule{.effect = Effect::hold, .nth = 3},
                           .message_kind = 0}),
              "hold request_vote #3 from n1 to n2");
    EXPECT_EQ(text(OnLinks{.from = from,
                           .to = to,
                           .fault = MessageRule{.effect = Effect::delay,
                                                .share = Ratio::percent(20),
                                                .by = milliseconds(30)},
                           .message_kind = 1}),
              "delay append_entries from n1 to n2 20% by 30ms");
    EXPECT_EQ(text(OnLinks{.from = from,
                           .to = to,
                           .fault = MessageRule{.effect = Effect::duplicate, .share = Ratio{2'500}},
                           .message_kind = 9}),
              "duplicate kind-9 from n1 to n2 0.25%");
    EXPECT_EQ(text(Release{}), "release");
    EXPECT_EQ(text(Release{.message_kind = 1, .from = from, .to = to}),
              "release append_entries from n1 to n2");
}

TEST(FaultText, OfACrashCanNameAnIoAction) {
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1),
                              Crash{CrashStyle::losing, CrashAt{.moment = CrashAt::Moment::before,
                                                                .action = CrashAt::IoAction::write,
                                                                .nth = 3}}}),
              "crash n1 losing before write #3");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1), Crash{CrashStyle::prefix,
                                                     CrashAt{.moment = CrashAt::Moment::after,
                                                             .action = CrashAt::IoAction::sync}}}),
              "crash n1 prefix after sync #1");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1),
                              Crash{CrashStyle::any, CrashAt{.action = CrashAt::IoAction::send}}}),
              "crash n1 any before send #1");
}

TEST(FaultText, OfClocksHasASign) {
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1), ClockStep{milliseconds(200)}}), "clock n1 +200ms");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1), ClockStep{milliseconds(-50)}}), "clock n1 -50ms");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1, n2), ClockDrift{Ratio::percent(2)}}),
              "clock n1 n2 drift 2%");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1), ClockFreeze{}}), "clock n1 freezes");
    EXPECT_EQ(text(OnMachines{NodeSet::of(n1), ClockMends{}}), "clock n1 mends");
}

}  // namespace

}  // namespace whitewater::sim::fault_text_test
