// The IDs of findings, what they involve, and their way into traces and back.
#include "scenarios/verdict/findings/findings.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include "kv/store/trace_schema.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::findings_test {
namespace {

using Known = std::set<std::string>;

constexpr std::uint64_t two_leaders_seed = 3;  // of bugs/half_is_a_quorum

Finding first_finding(const std::string& text) {
    return play(text).findings.at(0);
}

RunResult run_ignoring(Known known) {
    RunOptions options;
    options.seed = two_leaders_seed;
    options.known = std::move(known);
    return run(in_library("bugs/half_is_a_quorum"), options);
}

bool has(const RunResult& result, std::string_view id) {
    return std::ranges::contains(result.findings, id, &Finding::id);
}

TEST(OldSignature, OfAFailedCheckNamesTheFileOfEarlierReleases) {
    const auto signature_in = [](const char* file) {
        return finding_of(CheckFailure(file, 1, "", "a < b"), Verdict::safety).aliases.signature;
    };
    EXPECT_EQ(signature_in("raft/core/log.cpp"), "invariant:raft/log.cpp");
    EXPECT_EQ(signature_in("raft/server/server.cpp"), "invariant:raft/server.cpp");
    EXPECT_EQ(signature_in("raft/storage/storage.cpp"), "invariant:raft/storage/storage.cpp");
}

// tests/stored/check_ids pins the IDs without a hash.
TEST(FindingId, OfAStepOrAConditionNeverChanges) {
    EXPECT_EQ(first_finding("expect leaders = 2\n").id, "expect.step_f09fb48f");
    EXPECT_EQ(first_finding("await leaders = 2 within 1s\n").id, "await.step_3e46cd4c");
    EXPECT_EQ(first_finding("drop install_snapshot from n1 to n2\nwait 1s\n").id,
              "vacuity_check.no_effect_22d55c5c");
    EXPECT_EQ(first_finding("crash n1\nnever n1 is leader for 1s\nwait 1s\n").id,
              "vacuity_check.no_input_2b718e92");
    EXPECT_EQ(finding_of(CheckFailure("raft/core/log.cpp", 1, "", "a < b"), Verdict::safety).id,
              "invariant.condition_2ca96434");
}

TEST(FindingId, DependsOnTheStepButNotOnItsLineOrTime) {
    const Finding first = first_finding("expect leaders = 2\n");
    EXPECT_EQ(first_finding("# later\nwait 1s\nexpect  leaders = 2\n").id, first.id);
    EXPECT_NE(first_finding("expect leaders = 3\n").id, first.id);
    EXPECT_EQ(first.aliases.signature, "expect: expect leaders = 2");
}

TEST(FindingId, OfAFailedCheckDependsOnlyOnItsCondition) {
    const auto finding = [](const char* file, const char* sentence, const char* condition) {
        return finding_of(CheckFailure(file, 7, sentence, condition), Verdict::internal_error);
    };
    const Finding moved = finding("kv/cluster/observers/offline.cpp", "too high", "a < b");
    EXPECT_EQ(moved.id, finding("sim/world/world.cpp", "reworded", "a < b").id);
    EXPECT_NE(moved.id, finding("kv/cluster/observers/offline.cpp", "too high", "a < c").id);
    EXPECT_EQ(moved.aliases.signature, "check:kv/offline.cpp");
}

TEST(FindingId, IsTheSignatureOfANewCheck) {
    EXPECT_EQ(make_finding(Verdict::safety, "small_steps.jump", "").aliases.signature,
              "small_steps.jump");
}

TEST(FindingId, IsWhatAReportPrints) {
    const TracedRun bug(in_library("bugs/half_is_a_quorum"), two_leaders_seed);
    EXPECT_TRUE(failure_lines(bug.scenario, bug.result, {}, Wording::complete)
                    .contains("id: election_safety.two_leaders\n"));
}

TEST(Known, TakesAnIdACheckOrAnOldSignature) {
    const char* id = "election_safety.two_leaders";
    for (const char* word : {id, "election_safety", "election_safety: two leaders in one term"}) {
        const RunResult result = run_ignoring({word});
        EXPECT_FALSE(has(result, id)) << word;
        EXPECT_TRUE(has(result, "quorum_recount.votes")) << word;
        EXPECT_EQ(result.known_words(), Known{word});
    }
    const RunResult other =
        run_ignoring({"election_safety.elected_twice", "election", "two_leaders", ""});
    EXPECT_TRUE(has(other, id));
    EXPECT_TRUE(other.known_words().empty());
}

TEST(Known, TakesEachNameOfAFailureOfTheConsensus) {
    const raft::ConsensusFailure broken{"audit:timer", "", "a server moved its timer", "moved"};
    for (const char* word : {"audit_timer.moved", "audit_timer", "audit:timer",
                             "audit:timer: a server moved its timer"}) {
        RunResult result;
        result.verdict = Verdict::safety;
        result.findings = {finding_of(broken)};
        ignore_known(result, {word});
        EXPECT_TRUE(was_ended_by_known(result)) << word;
    }
}

TEST(Finding, NamesBothLeadersAndTheirElections) {
    const TracedRun bug(in_library("bugs/half_is_a_quorum"), two_leaders_seed);
    const Finding& finding = bug.result.findings.at(0);
    ASSERT_EQ(finding.servers.size(), 2U);
    ASSERT_EQ(finding.events.size(), 2U);
    EXPECT_NE(finding.servers[0], finding.servers[1]);
    for (std::size_t i = 0; i < 2; ++i) {
        const sim::Record& event = bug.trace.records.at(finding.events[i] - 1);
        EXPECT_EQ(event.node, finding.servers[i]);
        EXPECT_EQ(static_cast<raft::Role>(event.label), raft::Role::leader);
    }
}

TEST(Finding, NamesTheOperationsThatConflict) {
    const TracedRun bug(in_library("bugs/read_local_leader"));
    const Finding& finding = bug.result.findings.at(0);
    ASSERT_EQ(finding.id, "linearizability.no_order");
    ASSERT_GE(finding.operations.size(), 2U);
    const sim::Record& wrong = bug.trace.records.at(finding.event - 1);
    EXPECT_EQ(wrong.op, finding.operations.at(0));
    EXPECT_EQ(wrong.peer, finding.servers.at(0));
    EXPECT_EQ(wrong.time, finding.at);
}

TEST(Finding, IsInTheTraceAndInJson) {
    const TracedRun bug(in_library("bugs/fig8_commit_old_term"));
    const auto json = findings_json(bug.result.findings);
    EXPECT_EQ(json[0]["id"], "commits_own_term_only.other_term");
    EXPECT_EQ(json[0]["servers"].dump(), R"(["n2"])");
    EXPECT_EQ(json[0]["entries"].dump(), R"([{"index":4,"term":3}])");
    const auto stored = findings_json(findings_of(bug.trace));
    ASSERT_EQ(stored.size(), json.size());
    for (std::size_t i = 0; i < json.size(); ++i)
        for (const auto& field : json[i].items()) {
            if (field.key() == "signature") continue;
            EXPECT_EQ(stored[i][field.key()], field.value());
        }
}

// Returns the finding that a `violation` event reports, or null if the trace lacks it.
const sim::TraceFinding* finding_at(const sim::Trace& trace, const sim::Record& violation) {
    std::string_view check;
    for (const sim::Schema::LabelList& list : trace.schema.labels)
        if (list.name == "check" && violation.label < list.words.size())
            check = list.words[violation.label];
    // The finding that sets the verdict is listed first, even if advice came before it.
    std::vector<const sim::TraceFinding*> found;
    for (const sim::TraceFinding& finding : trace.findings)
        if (finding.name == check) found.push_back(&finding);
    std::ranges::stable_sort(found, {}, [](const auto* finding) {
        return std::pair(finding->event, finding->gravity != "advice");
    });
    return violation.a >= 1 && violation.a <= found.size() ? found[violation.a - 1] : nullptr;
}

TEST(Finding, FollowsFromEachViolationEvent) {
    const TracedRun bug(in_library("bugs/half_is_a_quorum"), two_leaders_seed);
    std::set<const sim::TraceFinding*> reached;
    for (const sim::Record& event : bug.trace.records) {
        if (event.kind != static_cast<sim::Kind>(kv::TraceKind::violation)) continue;
        const sim::TraceFinding* finding = finding_at(bug.trace, event);
        ASSERT_NE(finding, nullptr);
        EXPECT_EQ(bug.trace.text_of(event.seq), finding->name + ": " + finding->sentence);
        EXPECT_TRUE(reached.insert(finding).second);
    }
    EXPECT_GE(reached.size(), 3U);
}

}  // namespace
}  // namespace whitewater::scenarios::findings_test
