// A report says what became of each change of members, and which one a failing server had last.
#include <gtest/gtest.h>

#include "kv/cluster/observers/offline.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::explained_members_test {
namespace {

using ::testing::IsSubstring;

sim::Trace trace_of(const std::string& steps) {
    return explained(scenario_of("nodes 3\nspares 1\nliveness off\nelect n1\n" + steps), 1).trace;
}

std::string table_of(const sim::Trace& trace) {
    RecordedRun run;
    run.trace = trace;
    run.explanation.sentences.emplace_back();
    return member_table(run, trace.records.size());
}

TEST(MemberTable, TellsACommittedChangeFromAReplacedOneIfTheRaftReportsNoMembers) {
    sim::Trace trace = trace_of(
        "wait 100ms\nisolate n1\nremove n3 for 10ms\nelect n2\nheal\nwait 1s\n"
        "add n4 as learner\nwait 1s\n");
    for (sim::Record& event : trace.records)
        if (has_kind(event, kv::TraceKind::members) || has_kind(event, kv::TraceKind::applied))
            event.kind = sim::Kind::timer_fired;
    const std::string table = table_of(trace);
    EXPECT_PRED_FORMAT2(IsSubstring, "|no, another entry was|\n|3 (term 2)|", table);
    EXPECT_PRED_FORMAT2(IsSubstring, "s|by ", table);
}

TEST(MemberTable, CallsAChangeCommittedEvenIfAnotherEntryWasCommittedAtItsIndex) {
    const std::string table = table_of(
        explained(scenario_of("nodes 3\nliveness off\nmutation restart_commits_log\nelect n1\n"
                              "wait 100ms\nisolate n1\nremove n3 for 10ms\nelect n2\nwait 100ms\n"
                              "crash n1\nrestart n1\nwait 100ms\n"),
                  1)
            .trace);
    EXPECT_PRED_FORMAT2(IsSubstring, "|2 (term 1)|", table);
    EXPECT_PRED_FORMAT2(IsSubstring, "s|by ", table);
}

TEST(Panic, NamesTheChangeOfMembersThatTheServerDidNotUseYet) {
    sim::Trace trace = trace_of("add n4 as learner\nwait 1s\n");
    while (!has_kind(trace.records.back(), kv::TraceKind::configured) ||
           trace.records.back().node != node(2))
        trace.records.pop_back();
    trace.records.pop_back();
    trace.findings = {{.verdict = "safety",
                       .name = "exit",
                       .sentence = "panic",
                       .at = trace.records.back().time,
                       .event = trace.records.size(),
                       .servers = {node(2)}}};
    const kv::OfflineJudgement offline = kv::judge_offline(trace);
    const linearizability::Verdict verdict = linearizability::check(offline.history);
    const ExplainedRun run{"", trace, explain::explain(trace, {offline.findings, verdict}), {}};
    EXPECT_PRED_FORMAT2(IsSubstring, "The last change of members in its log was entry 2, which n1",
                        run.text());
}

}  // namespace
}  // namespace whitewater::scenarios::explained_members_test
