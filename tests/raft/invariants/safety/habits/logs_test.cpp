// Odd logs of correct Rafts, each beside the bug that looks like it.
#include <gtest/gtest.h>

#include "sim/base/hash.hpp"
#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::habits_logs_test {
namespace {

using enum ObservationKind;

// n1 leads term 1, and n2 has acknowledged its three entries. Both know that two are committed.
struct ThreeEntries : CheckerHarness {
    ThreeEntries() {
        elect(n1, 1, n2);
        for (int i = 0; i < 3; ++i) replicate(n1, n2);
        for (const NodeId n : {n1, n2}) commit(n, 2);
        term(n3, 1);
    }
};

TEST(LogHabits, PromisedEntriesMayBeWrittenAgainInOneWriteButNotInTwo) {
    for (const bool is_one_write : {true, false}) {
        ThreeEntries h;
        h.truncate(n2, 2);
        if (!is_one_write) h.begin_write(n2);
        h.catch_up(n1, n2);
        EXPECT_EQ(
            h.failures(),
            is_one_write ? "" : "removes_only_conflicts.matching_entries keeps_committed.removed ");
        h.truncate(n2, 3);  // the promise still holds
        h.begin_write(n2);
        EXPECT_NE(h.failures(), "");
    }
}

TEST(LogHabits, EntriesThatNobodyWasPromisedMayBeRemovedOrLost) {
    ThreeEntries h;
    for (int i = 0; i < 3; ++i) h.append(n3, 1);
    h.commit(n3, 2);
    h.sync(n3);
    h.ack(n3, n1, 1);
    h.truncate(n3, 3);
    h.sync(n3);
    h.disk(n3).log.resize(1);
    h.disk(n3).hash.resize(1);
    h.recover(n3);
    EXPECT_EQ(h.failures(), "");
    h.disk(n3).log.clear();
    h.recover(n3);
    EXPECT_EQ(h.failures(), "durable_state_recovered.entries ");
}

TEST(LogHabits, ALeaderMayRemoveOnlyWhatNobodyElseHas) {
    ThreeEntries h;
    h.append(n1, 1);
    h.truncate(n1, 4);
    EXPECT_EQ(h.failures(), "");
    h.truncate(n1, 3);
    EXPECT_EQ(h.failures(), "leader_append_only.removed_own_entries ");
}

TEST(LogHabits, AnOlderSnapshotIsAHazardIfItTakesPromisedEntriesAway) {
    ThreeEntries h;
    for (const std::uint64_t index : {2U, 1U}) {
        h.snapshot(n3, snapshot_loaded, n1, index);
        h.snapshot(n3, restored, n1, index);
        h.sync(n3);
    }
    EXPECT_EQ(h.failures(), "");
    h.snapshot(n2, snapshot_loaded, n1, 2);
    h.sync(n2);
    EXPECT_EQ(h.failures(), "removes_only_conflicts.matching_entries ");
}

TEST(LogHabits, EntriesMayBeSavedBeforeTheirSnapshotButNotAcknowledged) {
    for (const bool is_filled : {true, false}) {
        ThreeEntries h;
        h.memory(n3) = h.memory(n2);
        h.memory(n3).log.resize(2);
        h.memory(n3).hash.resize(2);
        for (int i = 0; i < 2; ++i) h.append(n3, 1);
        h.sync(n3);
        EXPECT_EQ(h.failures(), "");
        EXPECT_TRUE(h.reports(Check::contiguous_log, {"if a snapshot fills the gap"}));
        if (is_filled) {
            h.snapshot(n3, snapshot_loaded, n1, 2);
            h.append(n3, 1);
            h.sync(n3);
        }
        h.ack(n3, n1, 3);
        EXPECT_EQ(h.failures(), is_filled ? "" : "persisted_before_sent.acknowledgement ");
    }
}

TEST(LogHabits, AGapThatNoSnapshotCanFillAndAFallingTermAreHazards) {
    ThreeEntries h;
    h.memory(n3) = h.memory(n2);
    h.append(n3, 1);
    h.append(n2, 3);
    h.append(n2, 2);
    EXPECT_EQ(h.failures(), "contiguous_log.gap contiguous_log.falling_term ");
}

TEST(LogHabits, AFallingTermMakesLogsContradictEachOther) {
    ThreeEntries h;
    h.append(n3, 2);
    h.append(n3, 1);
    EXPECT_EQ(h.failures(), "contiguous_log.falling_term log_matching.different_predecessor ");
}

TEST(LogHabits, AnEntryMayBeSavedBeforeItsTermButNotAcknowledged) {
    ThreeEntries h;
    h.catch_up(n1, n3);
    h.elect(n1, 2, n2);
    for (const NodeId n : {n1, n3}) h.append(n, 2);
    h.sync(n3);
    h.ack(n3, n1, 3, 2);
    EXPECT_EQ(h.failures(), "");
    h.ack(n3, n1, 4, 2);
    EXPECT_EQ(h.failures(), "persisted_before_sent.acknowledgement ");
}

TEST(LogHabits, ASnapshotKeepsItsTermsIfCommitsAreUnknown) {
    ThreeEntries h;
    h.hide(Evidence::commits);
    h.catch_up(n1, n3);
    h.elect(n1, 2, n2);
    for (int i = 0; i < 2; ++i) h.replicate(n1, n2);
    h.term(n3, 2);
    h.snapshot(n3, snapshot_loaded, n1, 5);
    h.sync(n3);
    h.ack(n3, n1, 3);
    EXPECT_EQ(h.broken(), "");
}

// Returns any observation about three servers, with small numbers so that they often collide.
Observation nonsense(std::uint64_t& state) {
    const auto below = [&state](std::uint64_t bound) {
        state = combine(state, bound);
        return (state >> 16U) % bound;
    };
    Observation o{};
    o.kind = static_cast<ObservationKind>(below(static_cast<std::uint64_t>(replaced) + 1));
    if (o.kind == unreported && below(20) != 0) o.kind = appended;
    o.role = static_cast<Role>(below(5));
    o.detail = static_cast<std::uint8_t>(below(evidence_count));
    o.node = node(1 + static_cast<std::uint32_t>(below(3)));
    o.peer.value = static_cast<std::uint32_t>(below(4));
    o.term.value = below(4);
    o.entry.term.value = below(4);
    o.entry.index.value = 1 + below(4);
    o.hash = below(2);
    o.token.value = below(4);
    const NodeSet voters = NodeSet::from_bits(2 * below(16));
    o.configuration = Configuration(voters, {}, NodeSet::from_bits(below(2) * 6));
    return o;
}

TEST(Checkers, SurviveAnySequenceOfObservations) {
    std::uint64_t found = 0;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        SafetyChecker safety(NodeSet::first(static_cast<std::uint32_t>(1 + seed % 3)));
        std::uint64_t state = seed;
        for (std::uint64_t event = 1; event <= 200; ++event) {
            const Observation o = nonsense(state);
            safety.observe(o, {}, event);
            if (event % 7 == 0) safety.acknowledged(o.entry, o.peer, {}, event);
            if (event % 11 == 0)
                safety.sent({o.node, n1, MessageKind::append_entries, o.term}, {}, event);
        }
        found += safety.findings().is_empty() ? 0U : 1U;
    }
    EXPECT_EQ(found, 300U);
}

}  // namespace
}  // namespace whitewater::raft::habits_logs_test
