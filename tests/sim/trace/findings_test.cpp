// The findings in the header of a trace, and those that old traces get from their texts.
#include <gtest/gtest.h>

#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/file.hpp"
#include "sim/trace/files/json.hpp"
#include "sim/trace/upgrade/upgrade.hpp"
#include "tests/sim/trace/samples.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::sim::findings_test {
namespace {

using Entries = std::vector<TraceFinding::Entry>;

Trace failed_trace() {
    Trace trace = small_trace();
    trace.findings = {{"safety",
                       "durability",
                       "durability.at_election",
                       "odd \xff",
                       Time{5},
                       2,
                       7,
                       {node(3), node(1)},
                       {{UINT64_MAX, 2}},
                       {2, 1},
                       {{UINT64_MAX}}},
                      {.verdict = "vacuous"}};
    return trace;
}

Trace stored(const std::string& name) {
    const std::string bytes = testing::read_project_file("tests/stored/traces/" + name + ".trace");
    return read_trace(as_bytes(bytes), name).value();
}

TEST(TraceFindings, SurviveBothForms) {
    const Trace trace = failed_trace();
    EXPECT_TRUE(from_binary(to_binary(trace), "").value().findings == trace.findings);
    EXPECT_TRUE(from_jsonl(to_jsonl(trace), "").value().findings == trace.findings);
}

TEST(TraceFindings, MustNameServersAndEventsThatExist) {
    const std::string good = to_jsonl(failed_trace());
    for (const auto& [from, to] : {std::pair{R"("servers":["n3")", R"("servers":["c3")"},
                                   {R"("events":[2,)", R"("events":[999999,)"},
                                   {R"("events":[2,)", R"("events":[null,)"},
                                   {R"("event":2,)", R"("event":999999,)"},
                                   {R"("entries":[)", R"("entries":[3,)"},
                                   {R"("findings":[)", R"("findings":[3,)"}}) {
        std::string bad = good;
        bad.replace(bad.find(from), std::string_view(from).size(), to);
        EXPECT_FALSE(from_jsonl(bad, "")) << to;
    }
}

TEST(TraceFindings, AreLeftOutIfAProgramCutsOffTheirEvents) {
    Trace trace = failed_trace();
    trace.records.resize(1);
    trace.facts.clear();
    trace.texts.clear();
    trace.findings.resize(1);
    EXPECT_TRUE(from_binary(to_binary(trace), "").value().findings.empty());
    EXPECT_TRUE(from_jsonl(to_jsonl(trace), "").value().findings.empty());
}

TEST(OldFindings, ComeFromViolationsWithTheVerdictFirst) {
    const Trace trace = stored("0d518e1/fig8_commit_old_term");
    const TraceFinding& first = trace.findings.at(0);
    EXPECT_EQ(first.id, "leader_completeness");
    EXPECT_EQ(first.servers, std::vector{node(5)});
    EXPECT_EQ(first.entries, (Entries{{2, 1}, {2, 2}}));
    EXPECT_EQ(trace.records.at(first.event - 1).node, node(5));
    EXPECT_EQ(trace.findings.at(1).id, "commits_own_term_only");
    EXPECT_TRUE(from_binary(to_binary(trace), "").value().findings == trace.findings);
    EXPECT_EQ(stored("21b6eb4/two_leaders").findings.at(0).servers,
              (std::vector{node(2), node(1)}));
    EXPECT_TRUE(stored("0d518e1/known").findings.empty());
}

TEST(OldFindings, NameTheWrongAnswer) {
    for (const char* name : {"0d518e1/read_local_leader", "21b6eb4/stale_read"}) {
        const Trace trace = stored(name);
        const TraceFinding& first = trace.findings.at(0);
        EXPECT_EQ(first.verdict, "not linearizable");
        ASSERT_EQ(first.operations.size(), 1U) << name;
        const std::string answer(trace.text_of(first.event));
        EXPECT_TRUE(first.sentence.contains("returned \"" + answer + "\" at " + to_text(first.at)))
            << first.sentence;
    }
}

TEST(OldFindings, HaveAnIdWithoutAPath) {
    for (const auto& [name, id] : {std::pair{"invariant:raft/log.cpp", "invariant"},
                                   {"audit:timer", "audit_timer"},
                                   {"impossible log", "impossible_log"}}) {
        Trace trace;
        trace.verdict = std::string("safety: ") + name + ": at 1.000s: n2: it failed";
        upgrade(trace);
        EXPECT_EQ(trace.findings.at(0).name, name);
        EXPECT_EQ(trace.findings.at(0).id, id);
        EXPECT_EQ(trace.findings.at(0).servers, std::vector{node(2)});
    }
}

}  // namespace
}  // namespace whitewater::sim::findings_test
