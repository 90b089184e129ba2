// Tests how the events of a file get their order: from its lines or, if those are not sorted, from
// their times.
#include <gtest/gtest.h>

#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/readers/store_history.hpp"
#include "tests/kv/linearizability/mentions.hpp"
#include "tests/tools/importers/read_log.hpp"

namespace whitewater::linearizability::order_of_events_test {
namespace {

// Returns an event of JSON Lines. The process has one operation at a time.
std::string event(int time, int process, const std::string& rest) {
    return "{\"t\":" + std::to_string(time) + ",\"p\":" + std::to_string(process) + "," + rest +
           "}\n";
}
std::string put(int time, int process, const std::string& value) {
    return event(time, process, R"("e":"invoke","f":"put","k":"x","v":")" + value + "\"");
}
std::string get(int time, int process) {
    return event(time, process, R"("e":"invoke","f":"get","k":"x")");
}
std::string ok(int time, int process, const std::string& value = "") {
    return event(time, process, value.empty() ? R"("e":"ok")" : R"("e":"ok","v":")" + value + "\"");
}

Verdict verdict_on(const std::string& text) {
    const Result<Log> log = read_log(text, "h");
    EXPECT_TRUE(log) << to_text(log.errors().front());
    return check(store_history(log.value(), StoreModel::kv).value());
}

std::string error_of(const std::string& text) {
    const Result<Log> log = read_log(text, "h");
    return log ? "fine" : to_text(log.errors().front());
}

TEST(OrderOfEvents, FollowsTheTimesIfTheLinesDoNot) {
    const std::string reader = get(50, 0) + ok(60, 0, "1");
    const std::string writer = put(10, 1, "1") + ok(20, 1);
    EXPECT_EQ(verdict_on(reader + writer).judgement, Judgement::ok);
    EXPECT_EQ(verdict_on(writer + reader).judgement, Judgement::ok);
    EXPECT_EQ(read_log(reader + writer, "h").value().order, EventOrder::times);
    EXPECT_EQ(read_log(writer + reader, "h").value().order, EventOrder::lines);
    // Even the end of an operation may be in an earlier line than its call.
    EXPECT_EQ(verdict_on(ok(60, 0, "1") + ok(20, 1) + put(10, 1, "1") + get(50, 0)).judgement,
              Judgement::ok);
}

TEST(OrderOfEvents, IsTheOneThatTheExplanationNames) {
    const Verdict verdict = verdict_on(get(50, 0) + ok(60, 0, "1") + put(10, 1, "1") + ok(20, 1) +
                                       put(30, 1, "2") + ok(40, 1));
    ASSERT_TRUE(verdict.violation);
    EXPECT_TRUE(mentions(verdict.violation->sentence,
                         {"returned \"1\" at 0.000060s", "at 0.000040s", "called at 0.000050s"}));
}

// Otherwise a clock that ticks rarely would make correct histories look wrong.
TEST(OrderOfEvents, LetsOperationsOverlapThatMeetAtOneMoment) {
    const std::string unsorted = get(90, 9) + ok(95, 9, "2");
    const std::string writes = put(10, 0, "1") + ok(20, 0) + put(20, 1, "2") + ok(30, 1);
    EXPECT_EQ(verdict_on(unsorted + writes).judgement, Judgement::ok);
    const std::string reads = put(10, 0, "2") + ok(20, 0) + get(20, 1) + ok(30, 1);
    const Log log = read_log(unsorted + reads, "h").value();
    EXPECT_LT(log.operations[1].called, log.operations[0].ended);
    // A process may end one operation and call the next at the same time, in any line.
    EXPECT_EQ(
        verdict_on(unsorted + ok(30, 0) + put(20, 0, "2") + ok(20, 0) + put(10, 0, "1")).judgement,
        Judgement::ok);
}

TEST(OrderOfEvents, KeepsTheOrderOfOneProcessAtOneMoment) {
    const std::string start = put(80, 1, "2") + ok(90, 1) + put(10, 0, "1") + ok(20, 0);
    EXPECT_EQ(verdict_on(start + get(20, 0) + ok(30, 0)).judgement, Judgement::not_linearizable);
    EXPECT_EQ(verdict_on(start + get(20, 0) + ok(30, 0, "1") + get(20, 2) + ok(30, 2)).judgement,
              Judgement::ok);
}

TEST(OrderOfEvents, IsRefusedIfItIsUnknown) {
    const std::string untimed = R"({"p":3,"e":"invoke","f":"get","k":"x"})";
    EXPECT_TRUE(mentions(error_of(get(50, 0) + ok(60, 0, "1") + put(10, 1, "1") + untimed),
                         {"h:3:", "earlier", "line 2", "line 4 has no time"}));
    EXPECT_EQ(error_of(put(10, 1, "1") + get(50, 0) + ok(60, 0, "1") + untimed), "fine");
}

TEST(OrderOfEvents, IsRefusedIfAnOperationEndsBeforeItsCall) {
    EXPECT_TRUE(mentions(error_of(put(50, 0, "1") + ok(40, 0)),
                         {"h:2:1:", "process 0 ends, but was never called", "order of the times"}));
    // If the lines are in order, the message says nothing about times.
    EXPECT_FALSE(error_of(put(10, 0, "1") + ok(20, 1)).contains("order of the times"));
}

TEST(OrderOfEvents, OfAJepsenFileComesFromNanoseconds) {
    const Log log = read_log(
                        "{:process 0 :type :invoke :f :read :value nil :time 2001}"
                        "{:process 0 :type :ok :f :read :value 1 :time 2003}"
                        "{:process :nemesis :type :info :f :start :value nil :time 2000}"
                        "{:process 1 :type :invoke :f :write :value 1 :time 2002}",
                        "h")
                        .value();
    EXPECT_EQ(log.disturbances[0].at, 0U);
    EXPECT_EQ(log.operations[0].called, 1U);
    EXPECT_EQ(log.operations[1].called, 2U);
    EXPECT_EQ(log.operations[0].ended, 3U);
    EXPECT_EQ(log.operations[0].call_time, 2);
}

}  // namespace
}  // namespace whitewater::linearizability::order_of_events_test
