// The rule snapshot_members. Each bug stands beside the correct run that looks like it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::snapshot_members_test {
namespace {

const Configuration three(NodeSet::first(3));
const Configuration four(NodeSet::first(4));
const Configuration with_learner(NodeSet::first(4), NodeSet::of(n5));
constexpr const char* wrong = "snapshot_members.not_in_force ";

// n1 has committed a command, the addition of n4, and another command. Entry 4 adds the learner n5,
// and only n1 has it.
struct Growing : CheckerHarness {
    Growing() {
        elect(n1, 1, n2);
        replicate(n1, n2);
        commit(n1, 1);
        configure(n1, four);
        append(n1, 1);
        sync(n1);
        catch_up(n1, n2);
        catch_up(n1, n3);
        commit(n1, 3);
        configure(n1, with_learner);
    }
    void save(NodeId n, std::uint64_t index, const Configuration& members,
              ObservationKind kind = ObservationKind::snapshot_taken) {
        Observation said;
        said.kind = kind;
        said.node = n;
        said.entry = memory(n1).log.at(index - 1);
        said.hash = memory(n1).hash.at(index - 1);
        said.configuration = members;
        observe(said);
    }
    bool has_reported() const { return first(Check::snapshot_members) != nullptr; }
};

TEST(SnapshotMembers, AreThoseOfTheLastConfigurationAtOrBelowItsIndex) {
    Growing cluster;
    cluster.save(n1, 1, three);
    cluster.save(n1, 2, four);
    cluster.save(n1, 3, four);
    EXPECT_FALSE(cluster.has_reported());
    EXPECT_EQ(cluster.safety.comparisons(Check::snapshot_members), 3U);
}

TEST(SnapshotMembers, AreNeitherLaterNorOlder) {
    for (const Configuration& members : {with_learner, three}) {
        Growing cluster;
        cluster.save(n1, 3, members);
        EXPECT_TRUE(cluster.reports(Check::snapshot_members,
                                    {"n1", "entry 3", describe(members), describe(four)}));
        EXPECT_EQ(cluster.first(Check::snapshot_members)->gravity, Gravity::hazard);
    }
}

TEST(SnapshotMembers, AreAlsoCheckedWhenAFollowerInstallsThem) {
    for (const Configuration& members : {four, with_learner}) {
        Growing cluster;
        cluster.save(n4, 3, members, ObservationKind::snapshot_loaded);
        EXPECT_EQ(cluster.failures().ends_with(wrong), members != four) << cluster.failures();
    }
}

TEST(SnapshotMembers, AreNotComparedWithAnEntryWhoseMembersNobodyHasShown) {
    for (const EntryKind kind : {EntryKind::configuration, EntryKind::command}) {
        CheckerHarness cluster;
        cluster.elect(n1, 1, n2);
        Observation said;
        said.kind = ObservationKind::appended;
        said.node = n1;
        said.entry = {{1}, {1}};
        said.detail = static_cast<std::uint8_t>(kind);
        cluster.observe(said);
        said.kind = ObservationKind::snapshot_taken;
        said.configuration = four;
        cluster.observe(said);
        EXPECT_EQ(cluster.first(Check::snapshot_members) != nullptr, kind == EntryKind::command);
    }
}

TEST(SnapshotMembers, AreNamedAsSkippedIfAnAdapterOmitsThem) {
    for (const auto kind : {ObservationKind::snapshot_taken, ObservationKind::snapshot_loaded}) {
        Growing cluster;
        cluster.save(n3, 3, {}, kind);
        EXPECT_EQ(describe(cluster.safety.skipped()),
                  "checked: 37 of 38; not checked: snapshot_members (the members in snapshots are "
                  "unknown)");
    }
}

// n4 counts its votes among three servers. That follows from the snapshot only if it was loaded.
TEST(SnapshotMembers, ExcuseNothingAsKnownUntilAServerLoadsThem) {
    for (const std::uint64_t loaded : {2U, 3U}) {
        Growing cluster;
        cluster.safety.findings().ignore({"snapshot_members"});
        cluster.save(n1, 3, three);
        cluster.snapshot(n4, ObservationKind::snapshot_loaded, n1, loaded);
        cluster.save(n4, loaded, {}, ObservationKind::restored);
        cluster.term(n4, 2);
        cluster.voted(n4, n4);
        cluster.sync(n4);
        cluster.role(n4, Role::candidate);
        cluster.vote_for(n4, n2);
        EXPECT_EQ(cluster.failures(), loaded == 3 ? "" : "latest_configuration.not_in_use ");
    }
}

}  // namespace
}  // namespace whitewater::raft::snapshot_members_test
