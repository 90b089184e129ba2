// The label and the details of a fault's event give the fault back.
#include <gtest/gtest.h>

#include "sim/trace/fault_events.hpp"

namespace whitewater::sim::fault_events_test {

namespace {

const NodeSet some = NodeSet::of(node(1), node(3));
const NodeSet others = NodeSet::of(node(2), client(4));

Trace trace_of(const Fault& fault, const std::vector<std::string>& message_kinds = {}) {
    Trace trace;
    Collector collector(trace);
    Timeline timeline;
    timeline.recorder.attach(&collector);
    record_fault(timeline, {.kind = Kind::fault_on}, fault, message_kinds);
    trace.fingerprint = timeline.recorder.fingerprint();
    return trace;
}

void expect_to_come_back(const Fault& fault) {
    const std::optional<Fault> again = fault_of(trace_of(fault), 1);
    ASSERT_TRUE(again) << to_text(fault, {});
    EXPECT_EQ(to_text(*again, {}), to_text(fault, {}));
}

TEST(FaultEvents, HaveTheLabelOfTheirRow) {
    for (std::size_t label = 4; label < fault_rows.size(); ++label) {
        const FaultRow::What& what = fault_rows[label].what;
        const Fault fault = std::holds_alternative<LinkFault>(what)
                                ? Fault(OnLinks{some, others, std::get<LinkFault>(what)})
                                : OnMachines{some, std::get<MachineFault>(what)};
        EXPECT_EQ(trace_of(fault).records[0].label, label);
        expect_to_come_back(fault);
    }
}

TEST(FaultEvents, KeepEveryAmountAndPlace) {
    const MessageRule rule{MessageRule::Effect::delay, 2, Ratio{2'500}, milliseconds(30)};
    const CrashAt moment{CrashAt::Moment::after, CrashAt::IoAction::send, 7};
    for (const Fault& fault : std::vector<Fault>{
             Partition{{some, others, some | others}}, Heal{}, Heal{some}, Release{},
             Release{3, some, others}, OnLinks{some, others, Cut{}, Direction::both_ways},
             OnLinks{some, others, Slow{seconds(1)}}, OnLinks{some, others, rule, {}, 0},
             OnMachines{some, Crash{CrashStyle::losing}},
             OnMachines{some, Crash{CrashStyle::tearing, moment}},
             OnMachines{some, DiskSlow{milliseconds(5)}},
             OnMachines{some, ClockStep{milliseconds(-200)}},
             OnMachines{some, ClockDrift{Ratio::percent(-2)}}})
        expect_to_come_back(fault);
}

TEST(FaultEvents, AddTheirDetailsToTheFingerprintButNotTheirText) {
    const OnLinks drop{some, others, MessageRule{}, {}, 0};
    const Trace one = trace_of(drop, {"ping"});
    const Trace reworded = trace_of(drop, {"hello"});
    EXPECT_NE(one.text_of(1), reworded.text_of(1));
    EXPECT_EQ(one.fingerprint, reworded.fingerprint);
    EXPECT_NE(one.fingerprint, trace_of(OnLinks{others, some, MessageRule{}, {}, 0}).fingerprint);
}

TEST(FaultEvents, OfALaterVersionKeepTheirText) {
    Trace trace = trace_of(OnMachines{some, Pause{}});
    trace.schema = simulator_schema();
    trace.records[0].label = 200;
    EXPECT_FALSE(fault_of(trace, 1));
    EXPECT_EQ(fault_as_step(trace, 1), "pause n1 n3");
}

}  // namespace
}  // namespace whitewater::sim::fault_events_test
