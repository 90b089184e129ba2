// The audit changes no run, and it notices mistakes that do no harm.
#include <gtest/gtest.h>

#include "raft/invariants/audit/audited_server.hpp"
#include "scenarios/run/run.hpp"

namespace whitewater::scenarios::audit_test {
namespace {

constexpr const char* rough = R"(clients 4
raft snapshot-every 9 keep 2 chunk 90B batch 2 inflight 2
load c1..c4 put 50% get 50% on 2 keys every 5ms..20ms for 5s
chaos for 5s
    partition isolate leader every 1500ms for 700ms
    crash 1 nodes every 1s for 200ms
    clock offset -1s..1s every 700ms for 300ms
)";

RunResult run_with(const std::string& setup, const RunOptions& options = {}) {
    return run(parse(setup + rough, "test").value(), options);
}

std::string first_finding(const RunResult& result) {
    return result.findings.empty() ? "" : result.findings.front().name();
}

// Runs servers that don't keep to their settings.
template <class T>
std::string finding_with(T raft::Settings::* setting, T value) {
    RunOptions options;
    options.consensus = [=](const raft::Settings& assumed) {
        raft::Settings real = assumed;
        real.*setting = value;
        return std::make_unique<raft::audit::AuditedServer>(assumed, real);
    };
    return first_finding(run_with("", options));
}

TEST(Audit, LeavesTheRunAsItIs) {
    const RunResult audited = run_with("raft audit on\n");
    EXPECT_EQ(first_finding(audited), "");
    EXPECT_EQ(audited.fingerprint, run_with("").fingerprint);
}

TEST(Audit, NoticesServersThatIgnoreASetting) {
    using raft::Settings;
    EXPECT_EQ(finding_with(&Settings::pre_vote, raft::Switch::off), "audit:starts_elections");
    EXPECT_EQ(finding_with(&Settings::check_quorum, raft::Switch::off), "audit:check_quorum");
    EXPECT_EQ(finding_with(&Settings::heartbeat, milliseconds(51)), "audit:timer");
    EXPECT_EQ(finding_with(&Settings::inflight, 3U), "audit:flow_control");
    EXPECT_EQ(finding_with(&Settings::inflight, 1U), "audit:flow_control");
    EXPECT_EQ(finding_with(&Settings::batch, 3U), "audit:flow_control");
    EXPECT_EQ(finding_with(&Settings::keep, std::uint64_t{3}), "audit:compaction");
    EXPECT_EQ(finding_with(&Settings::chunk, std::uint64_t{91}), "audit:sends_chunks");
    EXPECT_EQ(finding_with(&Settings::reads, raft::ReadMode::local), "audit:read_rounds");
}

TEST(Audit, TellsTheMistakesOfOneRuleApart) {
    const RunResult result = run_with("mutation rotten_log_truncated\nraft audit on\n");
    ASSERT_FALSE(result.findings.empty());
    EXPECT_TRUE(result.findings.front().aliases.signature.contains(": a server would start"));
}

TEST(Audit, NoticesABugOfRecoveryThatTheRunNeverTriggers) {
    EXPECT_EQ(first_finding(run_with("mutation rotten_log_truncated\n")), "");
    EXPECT_TRUE(first_finding(run_with("mutation rotten_log_truncated\nraft audit on\n"))
                    .starts_with("audit:"));
}

TEST(Audit, SaysWhatHappenedAndWhatItExpected) {
    RunOptions options;
    options.seed = 3;
    const char* text =
        "nodes 3\nraft heartbeat 5500us audit on reads lease\nmutation lease_survives_transfer\n"
        "transfer leadership to n3\n";
    const Finding finding = run(parse(text, "test").value(), options).findings.at(0);
    EXPECT_EQ(finding.id, "audit_read_rounds.needless");
    for (const char* part :
         {"give up its lease", "it sent append_entries to", "Expected: a leader"})
        EXPECT_TRUE(finding.sentence.contains(part)) << finding.sentence;
}

TEST(Audit, ComesAfterARealCheckThatTheRunBreaksLater) {
    const char* text =
        "nodes 3\nraft audit on reads lease\nmutation lease_survives_transfer\nwait 1s\n"
        "let old = leader\nlet new = follower\ndrop any from new to old\n"
        "transfer leadership to new\nwait 1s\n";
    const RunResult result = run(parse(text, "test").value(), {});
    EXPECT_EQ(first_finding(result), "exclusive_lease");
    EXPECT_TRUE(result.findings.back().name().starts_with("audit:"));
}

TEST(Audit, LeavesARunThatGoesOnAsItIs) {
    const std::string steps =
        "mutation lease_survives_transfer\nwait 1s\nlet old = leader\nlet new = follower\n"
        "drop any from new to old\ntransfer leadership to new\nwait 1s\n";
    const auto run_of = [&steps](const std::string& audit) {
        return run(parse("nodes 3\nraft reads lease audit " + audit + "\n" + steps, "test").value(),
                   {});
    };
    EXPECT_EQ(run_of("on").fingerprint, run_of("off").fingerprint);
}

TEST(Audit, EndsARunThatWouldHaveNoViolation) {
    const RunResult result = run_with("mutation rotten_log_truncated\nraft audit on\n");
    ASSERT_EQ(result.findings.size(), 1U);
    EXPECT_EQ(result.findings.front().event, result.figures.records);
}

TEST(Audit, NeedsNoSecondPassForARecordedRun) {
    int starts = 0;
    sim::Trace trace;
    RunOptions options;
    options.trace = &trace;
    options.consensus = [&starts](const raft::Settings& settings) {
        ++starts;
        return kv::our_raft(settings);
    };
    run(parse("nodes 3\nraft audit on\nwait 1s\n", "test").value(), options);
    EXPECT_EQ(starts, 3);
}

}  // namespace
}  // namespace whitewater::scenarios::audit_test
