// Writes down the sentence of every kind of violation, so that they can be read in one place:
// tests/raft/transcripts/violations.txt.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "tests/raft/invariants/safety/checker_harness.hpp"
#include "tests/support/transcript.hpp"

namespace whitewater::raft::violations_test {
namespace {

class Violations {
  public:
    // Runs `events` on a new cluster, and writes down the first violation of `check`.
    template <class Events>
    void add(Check check, Events events) {
        CheckerHarness harness;
        events(harness);
        const Violation* violation = harness.first(check);
        ASSERT_NE(violation, nullptr) << name_of(check);
        text += violation->signature + "\n    " + violation->sentence + "\n";
        checks.insert(check);
    }

    std::string text;
    std::set<Check> checks;
};

// n1 leads term 1. n1 and n2 have `entries` entries, which n1 has committed.
void commit(CheckerHarness& h, std::uint64_t entries) {
    h.elect(n1, 1, n2);
    for (std::uint64_t i = 0; i < entries; ++i) h.replicate(n1, n2);
    h.commit(n1, entries);
}

void add_elections(Violations& violations) {
    violations.add(Check::election_safety, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.elect(n3, 1, n2);
    });
    violations.add(Check::election_safety, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.crash(n1);
        h.elect(n3, 1, n2);
    });
    violations.add(Check::election_safety, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.crash(n1);
        h.recover(n1);
        h.role(n1, Role::leader);
    });
    violations.add(Check::quorum_recount, [](CheckerHarness& h) { h.elect(n1, 1, n4); });
    violations.add(Check::quorum_recount, [](CheckerHarness& h) { h.role(n1, Role::leader); });
    violations.add(Check::counts_votes_sent, [](CheckerHarness& h) {
        h.term(n1, 2);
        h.role(n1, Role::candidate);
        h.count_vote(n1, n2);
    });
    violations.add(Check::counts_votes_sent, [](CheckerHarness& h) {
        h.term(n1, 2);
        h.role(n1, Role::candidate);
        Observation old_vote;
        old_vote.kind = ObservationKind::vote_received;
        old_vote.node = n1;
        old_vote.peer = n2;
        old_vote.term = {1};
        h.observe(old_vote);
    });
    violations.add(Check::vote_once_per_term, [](CheckerHarness& h) {
        h.term(n1, 4);
        h.voted(n1, n2);
        h.voted(n1, n3);
    });
    violations.add(Check::monotonic_term, [](CheckerHarness& h) {
        h.term(n1, 4);
        h.term(n1, 3);
    });
}

void add_logs(Violations& violations) {
    violations.add(Check::leader_append_only, [](CheckerHarness& h) {
        commit(h, 3);
        h.truncate(n1, 2);
    });
    violations.add(Check::leader_append_only, [](CheckerHarness& h) {
        commit(h, 3);
        h.term(n1, 4);
        h.truncate(n1, 3);
    });
    violations.add(Check::log_matching, [](CheckerHarness& h) {
        h.append(n1, 1, 'x');
        h.append(n2, 1, 'y');
    });
    violations.add(Check::log_matching, [](CheckerHarness& h) {
        h.append(n1, 1, 'x');
        h.truncate(n1, 1);
        h.append(n1, 1, 'y');
    });
    violations.add(Check::log_matching, [](CheckerHarness& h) {
        for (const std::uint64_t term : {1U, 3U}) h.append(n1, term);
        for (const std::uint64_t term : {2U, 3U}) h.append(n2, term);
    });
    violations.add(Check::log_matching, [](CheckerHarness& h) {
        for (const std::uint64_t term : {1U, 3U}) h.append(n1, term);
        h.truncate(n1, 1);
        for (const std::uint64_t term : {2U, 3U}) h.append(n1, term);
    });
    violations.add(Check::contiguous_log, [](CheckerHarness& h) {
        h.append(n1, 1);
        h.memory(n1).log.resize(3);
        h.memory(n1).hash.resize(3);
        h.append(n1, 1);
    });
    violations.add(Check::removes_only_conflicts, [](CheckerHarness& h) {
        commit(h, 3);
        h.truncate(n2, 2);
    });
    violations.add(Check::keeps_committed, [](CheckerHarness& h) {
        commit(h, 3);
        h.commit(n2, 3);
        h.truncate(n2, 3);
    });
}

void add_commits(Violations& violations) {
    violations.add(Check::leader_completeness, [](CheckerHarness& h) {
        commit(h, 3);
        h.append(n3, 1);
        h.elect(n3, 2, n2);
    });
    violations.add(Check::leader_completeness, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.replicate(n1, n2);
        h.elect(n3, 2, n2);
        h.commit(n1, 1);
    });
    violations.add(Check::quorum_recount, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.append(n1, 1);
        h.sync(n1);
        h.commit(n1, 1);
    });
    violations.add(Check::commits_own_term_only, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.replicate(n1, n2);
        h.elect(n1, 2, n2);
        h.commit(n1, 1);
    });
    violations.add(Check::leader_commits_first, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.replicate(n1, n2);
        h.commit(n2, 1);
    });
    violations.add(Check::leader_commits_first, [](CheckerHarness& h) {
        commit(h, 1);
        h.replicate(n1, n2);
        h.commit(n2, 2);
    });
    violations.add(Check::commit_within_log, [](CheckerHarness& h) {
        commit(h, 1);
        h.memory(n3) = h.memory(n1);
        h.commit(n3, 1);
    });
    violations.add(Check::monotonic_commit, [](CheckerHarness& h) {
        commit(h, 2);
        h.commit(n1, 1);
    });
}

void add_states(Violations& violations) {
    violations.add(Check::state_machine_safety, [](CheckerHarness& h) {
        commit(h, 2);
        h.append(n3, 1);
        h.append(n3, 2);
        h.commit(n3, 2);
    });
    violations.add(Check::state_machine_safety, [](CheckerHarness& h) {
        commit(h, 3);
        h.apply(n1, 3);
    });
    violations.add(Check::state_machine_safety, [](CheckerHarness& h) {
        commit(h, 3);
        for (const std::uint64_t index : {1U, 2U, 1U}) h.apply(n1, index);
    });
    violations.add(Check::state_machine_safety, [](CheckerHarness& h) {
        commit(h, 1);
        h.append(n3, 2);
        h.apply(n3, 1);
    });
    violations.add(Check::state_machine_safety, [](CheckerHarness& h) {
        h.append(n1, 1);
        h.apply(n1, 1);
    });
    violations.add(Check::state_machine_safety, [](CheckerHarness& h) {
        commit(h, 1);
        h.apply(n1, 1, 'x');
        h.apply(n2, 1, 'y');
    });
    violations.add(Check::state_machine_safety, [](CheckerHarness& h) {
        commit(h, 1);
        h.apply(n2, 1, 'x');
        h.crash(n2);
        h.recover(n2);
        h.apply(n2, 1, 'y');
    });
    violations.add(Check::apply_within_commit, [](CheckerHarness& h) {
        commit(h, 3);
        h.commit(n2, 1);
        h.apply(n2, 3);
    });
}

void add_promises(Violations& violations) {
    violations.add(Check::persisted_before_sent, [](CheckerHarness& h) {
        h.term(n2, 3);
        h.voted(n2, n1);
        h.send_vote(n2, n1);
    });
    violations.add(Check::persisted_before_sent, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.append(n2, 1);
        h.ack(n2, n1, 1);
    });
    violations.add(Check::persisted_before_sent, [](CheckerHarness& h) {
        h.append(n2, 1);
        h.elect(n1, 2, n2);
        h.append(n1, 2);
        h.ack(n2, n1, 1);
    });
    violations.add(Check::persisted_before_sent,
                   [](CheckerHarness& h) { h.request(n2, MessageKind::request_vote, 3); });
    violations.add(Check::persisted_before_sent,
                   [](CheckerHarness& h) { h.request(n2, MessageKind::append_entries, 3); });
    violations.add(Check::match_is_acknowledged, [](CheckerHarness& h) {
        commit(h, 1);
        h.match(n1, n2, 2);
    });
    violations.add(Check::monotonic_match, [](CheckerHarness& h) {
        commit(h, 2);
        h.match(n1, n2, 1);
    });
    violations.add(Check::durable_state_recovered, [](CheckerHarness& h) {
        commit(h, 2);
        h.disk(n1).log.pop_back();
        h.disk(n1).hash.pop_back();
        h.recover(n1);
    });
    violations.add(Check::durable_state_recovered, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.disk(n2).vote = nobody;
        h.recover(n2);
    });
}

void add_durability(Violations& violations) {
    violations.add(Check::durability, [](CheckerHarness& h) {
        commit(h, 1);
        h.acknowledge(n1, 1);
        h.elect(n3, 2, n2);
    });
    violations.add(Check::durability, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.append(n1, 1);
        h.acknowledge(n1, 1);
        h.elect(n3, 2, n2);
    });
    violations.add(Check::durability, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.append(n1, 1);
        h.elect(n3, 2, n2);
        h.acknowledge(n1, 1);
    });
    violations.add(Check::durability, [](CheckerHarness& h) {
        commit(h, 1);
        h.term(n3, 2);
        h.append(n3, 2);
        h.acknowledge(n3, 1);
    });
    violations.add(Check::durability, [](CheckerHarness& h) {
        commit(h, 1);
        h.acknowledge(n1, 1);
        h.safety.converged(NodeSet::of(n3), h.now, 0);
    });
    violations.add(Check::durability, [](CheckerHarness& h) {
        commit(h, 1);
        h.acknowledge(n1, 1);
        h.safety.converged(NodeSet::of(n2), h.now, 0);
    });
    violations.add(Check::acknowledged_before_durable, [](CheckerHarness& h) {
        h.elect(n1, 1, n2);
        h.append(n1, 1);
        h.sync(n1);
        h.acknowledge(n1, 1);
    });
    violations.add(Check::acknowledged_before_durable,
                   [](CheckerHarness& h) { h.safety.acknowledged({{1}, {1}}, nobody, h.now, 0); });
}

TEST(Violations, ReadAsInTheTranscript) {
    Violations violations;
    add_elections(violations);
    add_logs(violations);
    add_commits(violations);
    add_states(violations);
    add_promises(violations);
    add_durability(violations);
    // exactly_once and linearizability are checked elsewhere. membership_test.cpp has four,
    // designs_test.cpp three, leadership_test.cpp two, own_state_test.cpp one,
    // committed_configuration_test.cpp one, snapshot_members_test.cpp one, and pre_votes_test.cpp
    // one.
    EXPECT_EQ(violations.checks.size(), check_count - 15);
    testing::expect_transcript("tests/raft/transcripts/violations.txt", violations.text);
}

}  // namespace
}  // namespace whitewater::raft::violations_test
