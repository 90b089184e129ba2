// The logs of servers with their own threads: what `check` finds in them, and what it must not.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "kv/store/trace_schema.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tools/analysis/server_logs/judge.hpp"

namespace whitewater::tools::server_logs_test {
namespace {

using kv::TraceKind;
using raft::Check;

importers::ServerLogs logs_of(const std::vector<std::string>& texts) {
    importers::ServerLogs logs;
    for (const std::string& text : texts) {
        const Result<void> added =
            importers::add_server_log(text, "log" + std::to_string(logs.files.size() + 1), logs);
        if (!added) ADD_FAILURE() << to_text(added.errors().front());
    }
    return logs;
}

// Returns a line such as {"node":1,"event":"leader","term":2}.
std::string line(int node, const std::string& event, int term, const std::string& more = "") {
    return fmt::format("{{\"node\":{},\"event\":\"{}\",\"term\":{}{}}}\n", node, event, term, more);
}
std::string append(int node, int term, int index, int entry_term, const std::string& data = "") {
    return line(node, "append", term,
                fmt::format(",\"index\":{},\"entry_term\":{}{}", index, entry_term,
                            data.empty() ? "" : ",\"data\":\"" + data + "\""));
}
std::string at(int node, const std::string& event, int term, int index,
               const std::string& more = "") {
    return line(node, event, term, fmt::format(",\"index\":{}{}", index, more));
}
std::string vote(int node, int term, int candidate, const std::string& more = "") {
    return line(node, "vote", term, fmt::format(",\"for\":{}{}", candidate, more));
}

// Returns the names of the checks that failed, each followed by a space.
std::string broken(const std::vector<std::string>& texts) {
    const analysis::ServerLogVerdict verdict = analysis::judge_server_logs(logs_of(texts));
    std::string names;
    for (std::size_t i = 0; i < raft::check_count; ++i)
        if (verdict.findings.count(static_cast<Check>(i)) > 0)
            names += std::string(name_of(static_cast<Check>(i))) + " ";
    return names;
}

TEST(ServerLogs, FindTwoLeadersOfOneTerm) {
    EXPECT_EQ(broken({line(1, "leader", 1), line(2, "leader", 1)}), "election_safety ");
    EXPECT_EQ(broken({line(1, "leader", 1), line(2, "leader", 2)}), "");
    EXPECT_EQ(broken({line(1, "leader", 1) + line(1, "leader", 1)}), "");
}

TEST(ServerLogs, FindALeaderThatRemovesItsOwnEntries) {
    const std::string leader = line(1, "leader", 2) + append(1, 2, 1, 2);
    EXPECT_EQ(broken({leader + at(1, "truncate", 2, 1)}), "leader_append_only ");
    EXPECT_EQ(broken({leader + append(1, 2, 1, 1)}), "leader_append_only ");
    EXPECT_EQ(broken({leader + at(1, "truncate", 3, 1)}), "");  // it has stepped down
    EXPECT_EQ(broken({leader + line(1, "follower", 2) + at(1, "truncate", 2, 1)}), "");
    EXPECT_EQ(broken({leader + at(1, "truncate", 2, 2)}), "");  // nothing is there
}

TEST(ServerLogs, FindOneEntryWithDifferentDataOrPredecessors) {
    EXPECT_EQ(broken({append(1, 1, 1, 1, "x"), append(2, 1, 1, 1, "y")}), "log_matching ");
    EXPECT_EQ(broken({append(1, 1, 1, 1, "x"), append(2, 1, 1, 1)}), "");
    const std::string first = append(1, 3, 1, 1) + append(1, 3, 2, 3);
    EXPECT_EQ(broken({first, append(2, 3, 1, 2) + append(2, 3, 2, 3)}), "log_matching ");
    EXPECT_EQ(broken({first, append(2, 3, 2, 3)}), "");  // its first entry is unknown
}

// The leader of term 2 lacks what was committed in term 1. If it was committed in term 3, that is
// fine: the events of n1 and n2 may have happened in any order.
TEST(ServerLogs, FindALeaderWithoutACommittedEntry) {
    const std::string committed = append(1, 1, 1, 1) + at(1, "commit", 1, 1);
    const std::string leader = line(2, "leader", 2) + append(2, 2, 1, 2);
    EXPECT_EQ(broken({committed, leader}), "leader_completeness ");
    EXPECT_EQ(broken({leader, committed}), "leader_completeness ");
    EXPECT_EQ(broken({append(1, 3, 1, 1) + at(1, "commit", 3, 1), leader}), "");
    EXPECT_EQ(broken({committed, line(2, "leader", 2) + append(2, 2, 2, 2)}), "");
}

TEST(ServerLogs, JudgeALeaderByTheLogThatItHadThen) {
    const std::string committed = append(1, 1, 1, 1) + at(1, "commit", 1, 1);
    const std::string leads = line(2, "leader", 3) + line(2, "follower", 4);
    const std::string right = append(2, 4, 1, 1);
    EXPECT_EQ(broken({committed, append(2, 2, 1, 2) + leads + right}), "leader_completeness ");
    EXPECT_EQ(
        broken({committed, append(2, 2, 1, 2) + append(2, 2, 1, 1) + leads + append(2, 4, 1, 4)}),
        "");
}

TEST(ServerLogs, FindServersThatCommitOrApplyDifferentEntries) {
    const std::string one = append(1, 2, 1, 1) + at(1, "commit", 2, 1);
    EXPECT_EQ(broken({one, append(2, 2, 1, 2) + at(2, "commit", 2, 1)}), "state_machine_safety ");
    EXPECT_EQ(broken({one, at(2, "apply", 2, 1, ",\"entry_term\":2")}), "state_machine_safety ");
    const std::string applied = at(1, "apply", 2, 1, ",\"data\":1,\"state\":5");
    EXPECT_EQ(broken({applied, at(2, "apply", 2, 1, ",\"data\":2")}), "state_machine_safety ");
    EXPECT_EQ(broken({applied, at(2, "apply", 2, 1, ",\"state\":6")}), "state_machine_safety ");
    EXPECT_EQ(broken({applied, at(2, "apply", 2, 1, ",\"data\":1,\"state\":5")}), "");
}

TEST(ServerLogs, FindALeaderThatCommitsAnEntryOfAnotherTerm) {
    const std::string log = append(1, 1, 1, 1) + append(1, 1, 2, 1) + append(1, 1, 3, 1);
    EXPECT_EQ(broken({log + at(1, "commit", 1, 1) + line(1, "leader", 2) + at(1, "commit", 2, 2)}),
              "commits_own_term_only ");
    EXPECT_EQ(broken({log + line(1, "leader", 2) + at(1, "commit", 2, 2)}), "");
    EXPECT_EQ(broken({log + at(1, "commit", 1, 1) + line(1, "leader", 2) + append(1, 2, 4, 2) +
                      at(1, "commit", 2, 4)}),
              "");
}

TEST(ServerLogs, FindAServerThatContradictsItself) {
    const std::string committed = append(1, 1, 1, 1) + append(1, 1, 2, 1) + at(1, "commit", 1, 1);
    EXPECT_EQ(broken({committed + at(1, "truncate", 2, 1)}), "keeps_committed ");
    EXPECT_EQ(broken({committed + at(1, "truncate", 2, 2)}), "");
    EXPECT_EQ(broken({committed + at(1, "commit", 1, 0)}), "monotonic_commit ");
    EXPECT_EQ(broken({line(1, "follower", 2) + line(1, "follower", 1)}), "monotonic_term ");
    EXPECT_EQ(broken({vote(1, 1, 2) + vote(1, 1, 3)}), "vote_once_per_term ");
    EXPECT_EQ(broken({vote(1, 1, 2) + vote(1, 2, 3)}), "");
}

// A restart may lose whatever was not on disk.
TEST(ServerLogs, AcceptWhatARestartMayLose) {
    const std::string start = "{\"node\":1,\"event\":\"start\"}\n";
    const std::string before = vote(1, 5, 2) + append(1, 5, 1, 5) + at(1, "commit", 5, 1);
    const std::string after = vote(1, 5, 3) + append(1, 5, 1, 5) + at(1, "commit", 5, 1);
    EXPECT_EQ(broken({before + start + after}), "");
    EXPECT_EQ(broken({before + start + line(1, "follower", 4)}), "");
    EXPECT_EQ(broken({vote(1, 5, 2, ",\"durable\":true") + start + vote(1, 5, 3)}),
              "vote_once_per_term ");
}

TEST(ServerLogs, AcceptEntriesThatAreLoggedAgain) {
    const std::string log = append(1, 1, 1, 1) + append(1, 1, 2, 1) + append(1, 1, 3, 1);
    EXPECT_EQ(broken({log + at(1, "commit", 1, 3) + append(1, 1, 2, 1) + append(1, 1, 3, 1)}), "");
}

// The snapshot replaced entry 2 of term 1 by entry 2 of term 2.
TEST(ServerLogs, AcceptALogThatASnapshotReplaced) {
    const std::string old = append(1, 1, 1, 1) + append(1, 1, 2, 1);
    const std::string other = append(2, 3, 1, 1) + append(2, 3, 2, 2) + append(2, 3, 3, 3);
    EXPECT_EQ(broken({old + at(1, "snapshot", 3, 2) + append(1, 3, 3, 3), other}), "");
    EXPECT_EQ(broken({old + append(1, 3, 3, 3), other}), "log_matching ");
}

// Returns what the servers of a run would have logged, one log per server.
std::vector<std::string> logs_of_run(const std::string& scenario, std::uint64_t seed) {
    constexpr std::array roles = {"follower", "pre_candidate", "candidate", "leader", "learner"};
    std::vector<std::string> logs(5);
    std::vector<int> terms(logs.size());
    for (const sim::Record& e : trace_of_run(scenario, seed).records) {
        if (e.node.value == 0 || e.node.value > logs.size()) continue;
        std::string& log = logs[e.node.value - 1];
        int& term = terms[e.node.value - 1];
        const int node = static_cast<int>(e.node.value);
        const int index = static_cast<int>(e.a);
        const int event_term = static_cast<int>(e.term);
        const auto is = [&](TraceKind kind) { return e.kind == static_cast<sim::Kind>(kind); };
        if (is(TraceKind::recovered) || is(TraceKind::term_changed) ||
            is(TraceKind::role_changed) || is(TraceKind::voted))
            term = event_term;
        if (is(TraceKind::recovered)) log += line(node, "start", term);
        if (is(TraceKind::role_changed)) log += line(node, roles.at(e.label), term);
        if (is(TraceKind::voted) && e.peer != nobody)
            log += vote(node, term, static_cast<int>(e.peer.value));
        if (is(TraceKind::vote_sent) && event_term == term)
            log += vote(node, term, static_cast<int>(e.peer.value), ",\"durable\":true");
        if (is(TraceKind::appended))
            log += append(node, term, index, event_term, std::to_string(e.b));
        if (is(TraceKind::truncated)) log += at(node, "truncate", term, index);
        if (is(TraceKind::committed)) log += at(node, "commit", term, index);
        if (is(TraceKind::applied))
            log += at(node, "apply", term, index,
                      fmt::format(",\"entry_term\":{},\"state\":{}", event_term, e.b));
    }
    return logs;
}

// The judge sees each server's log, but not how their events interleaved.
TEST(ServerLogs, OfACorrectRaftShowNoViolation) {
    const std::string scenario =
        "nodes 5\nclients 2\nnetwork latency 1ms..8ms loss 2% duplicate 2% reorder 5%\n"
        "disk sync 1ms..6ms crash keeps-any\nload c1 c2 put 60% get 40% on 3 keys every 5ms..20ms "
        "for 10s\n"
        "chaos rough for 10s\nawait load done within 40s\n";
    std::array<std::uint64_t, raft::check_count> comparisons{};
    for (std::uint64_t seed = 1; seed <= 9; ++seed) {
        const analysis::ServerLogVerdict verdict =
            analysis::judge_server_logs(logs_of(logs_of_run(scenario, seed)));
        ASSERT_TRUE(verdict.findings.is_empty()) << verdict.findings.verdict()->sentence;
        for (std::size_t i = 0; i < raft::check_count; ++i)
            comparisons[i] += verdict.comparisons[i];
    }
    EXPECT_EQ(std::ranges::count(comparisons, 0U), 28);
}

TEST(ServerLogs, OfABrokenRaftShowWhatIsWrong) {
    const auto broken_by = [](const std::string& bug) {
        return broken(logs_of_run(
            testing::read_project_file("scenarios/library/bugs/" + bug + ".scenario"), 1));
    };
    EXPECT_EQ(broken_by("follower_commit_lastindex"), "state_machine_safety keeps_committed ");
    EXPECT_EQ(broken_by("leader_grants_vote"), "vote_once_per_term ");
    EXPECT_TRUE(broken_by("single_node_commit_before_persist").contains("leader_completeness "));
}

TEST(ServerLogs, ThatLackEventsLeaveChecksOut) {
    const analysis::ServerLogVerdict verdict =
        analysis::judge_server_logs(logs_of({line(1, "leader", 1), line(2, "follower", 1)}));
    EXPECT_FALSE(verdict.is_vacuous());
    const auto reason = [&](Check check) {
        for (const analysis::NotChecked& each : verdict.not_checked)
            if (each.check == check) return each.reason;
        return std::string("checked");
    };
    EXPECT_EQ(reason(Check::election_safety), "checked");
    EXPECT_EQ(reason(Check::vote_once_per_term), "votes are unknown");
    EXPECT_EQ(reason(Check::log_matching), "logs are unknown");
    EXPECT_EQ(reason(Check::monotonic_term), "there was nothing to compare");
    EXPECT_EQ(reason(Check::linearizability), "server logs don't show enough");
}

}  // namespace
}  // namespace whitewater::tools::server_logs_test
