// Runs our own Raft with random faults. The checks must find nothing, whatever evidence they lack.
#include <gtest/gtest.h>

#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kv/cluster/observers/offline.hpp"
#include "kv/store/trace_schema.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::correct_raft_test {
namespace {

using raft::Check;
using raft::Evidence;
using raft::EvidenceSet;
using Names = std::set<std::string_view>;

Scenario rough_scenario(const std::vector<std::string>& settings = {}) {
    Scenario scenario = scenario_of(R"(
nodes      3
clients    2
raft       pre-vote off check-quorum off snapshot-every off batch 2 inflight 2
network    latency 1ms..20ms loss 10% duplicate 4% reorder 50%
disk       sync 1ms..20ms crash keeps-any

load       c1 c2 put 100% on 2 keys every 5ms..20ms for 4s   just in case
chaos      for 4s
    crash      1..2 nodes       every 200ms..800ms   for 10ms..200ms
    partition  isolate leader   every 300ms..900ms   for 100ms..500ms
)");
    EXPECT_TRUE(override_setup(scenario, settings).empty());
    return scenario;
}

// Returns the checks that have nothing to compare in these runs. The first two are made elsewhere,
// and the others need membership changes, snapshots, leases, or a guest's observations.
Names checks_beyond_these_runs() {
    return {"exactly_once",         "linearizability",      "overlapping_quorums",
            "members_as_requested", "one_change_at_a_time", "latest_configuration",
            "exclusive_lease",      "agreed_observations",  "snapshot_members"};
}

Names all_checks() {
    return {raft::check_names().begin(), raft::check_names().end()};
}

// Removes the checks that have compared something from `idle`.
void remove_busy(Names& idle, const raft::SafetyChecker& safety) {
    for (std::size_t i = 0; i < raft::check_count; ++i) {
        const auto check = static_cast<Check>(i);
        if (safety.comparisons(check) > 0) idle.erase(name_of(check));
    }
}

TEST(CorrectRaft, BreaksNoCheckAndGivesEachSomethingToCompare) {
    Names idle = all_checks();
    RunOptions options;
    options.watch = [&idle](const kv::Cluster& cluster) { remove_busy(idle, cluster.safety()); };
    for (; options.seed <= 60; ++options.seed) {
        const Scenario scenario =
            rough_scenario({options.seed % 2 == 0 ? "nodes=3" : "nodes=5",
                            options.seed % 3 == 0 ? "raft pre-vote=on" : "raft pre-vote=off"});
        const RunResult result = run(scenario, options);
        ASSERT_EQ(result.verdict, Verdict::passed) << options.seed << ": " << complaint(result);
        EXPECT_TRUE(result.figures.recovery.has_value()) << options.seed;
    }
    EXPECT_EQ(idle, checks_beyond_these_runs());
}

// Returns whether observations of this kind are a part of the evidence.
bool is_in(EvidenceSet evidence, raft::ObservationKind kind) {
    using enum raft::ObservationKind;
    constexpr std::array<std::pair<raft::ObservationKind, Evidence>, 12> table = {{
        {role_changed, Evidence::roles},
        {voted, Evidence::votes},
        {appended, Evidence::log},
        {truncated, Evidence::log},
        {persisting, Evidence::disk},
        {persisted, Evidence::disk},
        {commit_advanced, Evidence::commits},
        {applied, Evidence::states},
        {vote_sent, Evidence::votes_sent},
        {vote_received, Evidence::votes_received},
        {ack_sent, Evidence::acks_sent},
        {match_advanced, Evidence::matches},
    }};
    for (const auto& [observed, part] : table)
        if (observed == kind) return evidence.contains(part);
    return false;
}

// Returns a checker that has seen a run of three servers, except for the missing evidence.
raft::SafetyChecker checked_without(EvidenceSet missing, const sim::Trace& trace) {
    raft::SafetyChecker safety(NodeSet::first(3));
    raft::Observation unreported;
    unreported.kind = raft::ObservationKind::unreported;
    unreported.node = node(1);
    for (; unreported.detail < raft::evidence_count; ++unreported.detail)
        if (missing.contains(Evidence{unreported.detail})) safety.observe(unreported, {}, 0);
    kv::ObservationDecoder decoder(trace);
    for (const sim::Record& event : trace.records) {
        const raft::Term term{event.term};
        if (const auto said = decoder.observation(event)) {
            if (!is_in(missing, said->kind)) safety.observe(*said, event.time, event.seq);
        } else if (event.kind == sim::Kind::send && is_node(event.node) && is_node(event.peer)) {
            safety.sent({event.node, event.peer, raft::MessageKind{event.label}, term}, event.time,
                        event.seq);
        } else if (event.kind == sim::Kind::crash) {
            safety.crashed(event.node);
        } else if (event.kind == static_cast<sim::Kind>(kv::TraceKind::result) && event.term != 0) {
            safety.acknowledged({term, raft::Index{event.a}}, event.peer, event.time, event.seq);
        } else if (event.kind == static_cast<sim::Kind>(kv::TraceKind::converged)) {
            safety.converged(NodeSet::first(3), event.time, event.seq);
        }
    }
    return safety;
}

// Checks a run without this evidence, and removes the checks that compared something from `idle`.
void run_without(EvidenceSet missing, std::uint64_t seed, Names& idle) {
    const raft::SafetyChecker safety =
        checked_without(missing, TracedRun(rough_scenario(), seed).trace);
    const raft::Violation* found = safety.findings().verdict();
    ASSERT_EQ(found, nullptr) << "seed " << seed << ": " << found->sentence;
    remove_busy(idle, safety);
}

TEST(CorrectRaft, RaisesNoFalseAlarmIfEvidenceIsMissing) {
    Names idle;
    for (std::uint8_t i = 0; i < raft::evidence_count; ++i)
        for (std::uint8_t j = 0; j < i; ++j)
            run_without({Evidence{i}, Evidence{j}}, 1U + i + j, idle);
    run_without(raft::committed_log | EvidenceSet{Evidence::disk}, 1, idle);
}

TEST(CorrectRaft, GivesEachCheckThatIsNotSkippedSomethingToCompare) {
    for (std::uint8_t i = 0; i < raft::evidence_count; ++i) {
        const EvidenceSet missing{Evidence{i}};
        Names expected = checks_beyond_these_runs();
        // checked_without() passes on neither reads nor the setting of pre-vote.
        expected.insert({"read_covers_writes", "read_is_confirmed", "pre_vote_first"});
        for (const raft::SkippedCheck& skipped : checks_skipped_without(missing))
            expected.insert(name_of(skipped.check));
        Names idle = all_checks();
        for (std::uint64_t seed = 1; seed <= 60 && idle != expected; ++seed)
            run_without(missing, seed, idle);
        EXPECT_EQ(idle, expected) << "without evidence " << int{i};
    }
}

}  // namespace
}  // namespace whitewater::scenarios::correct_raft_test
