// Tests the changes of members and the retirements that the harness plans for a guest.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/raft/guest/scripted_guest.hpp"

namespace whitewater::raft::guest::planning_test {
namespace {

using enum ChangeMembers::Method;
using Members = std::vector<ww_member>;

void lead(ScriptedGuest& server, const Members& members) {
    ww_status& status = server.script.status;
    status.role = WW_LEADER;
    status.term = 1;
    status.members = members.data();
    status.member_count = static_cast<std::uint32_t>(members.size());
    server.step(DeadlinePassed{}, milliseconds(1));
}

// Returns the step that the leader n1 is asked to take.
std::string step_between(const Members& from, const Members& to,
                         ChangeMembers::Method method = single_server,
                         std::uint64_t supports = WW_SUPPORTS_LEARNERS) {
    ScriptedGuest server(WW_PLANNED_CHANGES | supports);
    lead(server, from);
    std::string step;
    server.script.step = [&](ww_harness&, const ww_event& event) {
        ASSERT_EQ(event.kind, WW_CHANGE_STEP);
        EXPECT_EQ(event.peer == 1, method == joint);
        constexpr const char* words[] = {"", "learner", "voter", "promote", "demote", "remove"};
        const auto* changes = static_cast<const ww_change*>(event.data.data);
        for (const ww_change& change : std::span(changes, event.data.size / sizeof(ww_change)))
            step += fmt::format("{} n{};", words[change.kind], change.id);
    };
    server.step(ChangeMembers{configuration_of(to), method}, milliseconds(2));
    return step;
}

TEST(Planning, AddsALearnerAndPromotesItBeforeAnybodyLeavesAndTheLeaderLast) {
    const Members target{{2, 0}, {3, 1}};
    EXPECT_EQ(step_between({{1, 1}, {2, 1}}, target), "learner n3;");
    EXPECT_EQ(step_between({{1, 1}, {2, 1}, {3, 0}}, target), "promote n3;");
    EXPECT_EQ(step_between({{1, 1}, {2, 1}, {3, 1}}, target), "demote n2;");
    EXPECT_EQ(step_between({{1, 1}, {2, 0}, {3, 1}}, target), "remove n1;");
    EXPECT_EQ(step_between(target, target), "");
}

TEST(Planning, AddsAVoterAtOnceIfTheRaftHasNoLearners) {
    EXPECT_EQ(step_between({{1, 1}}, {{1, 1}, {2, 1}}, single_server, 0), "voter n2;");
}

TEST(Planning, PutsAllChangesIntoAJointStepAndWaitsForItsEnd) {
    EXPECT_EQ(step_between({{1, 1}, {2, 1}}, {{2, 0}, {3, 1}}, joint),
              "voter n3;demote n2;remove n1;");
    EXPECT_EQ(step_between({{1, 1}, {3, 2}}, {{2, 1}}, joint), "");
}

// Returns the successors that the leader n1 is offered within 800 ms.
std::string successors(const Members& members, std::uint64_t needs) {
    ScriptedGuest server(WW_SUPPORTS_TRANSFER | WW_APPLIES_MEMBERS, needs);
    lead(server, members);
    std::string names;
    server.script.step = [&](ww_harness&, const ww_event& event) {
        if (event.kind == WW_TRANSFER_LEADERSHIP) names += fmt::format("n{};", event.peer);
    };
    for (int ms = 10; ms <= 800; ms += 10) server.step(DeadlinePassed{}, milliseconds(ms));
    return names;
}

TEST(Retirement, OffersEachVoterInTurnToALeaderWithoutAVote) {
    const Members without{{2, 1}, {3, 0}, {4, 1}};
    EXPECT_EQ(successors(without, WW_NEEDS_RETIREMENT), "n2;n4;n2;");
    EXPECT_EQ(successors(without, 0), "");
    EXPECT_EQ(successors({{1, 1}, {2, 1}}, WW_NEEDS_RETIREMENT), "");
}

}  // namespace
}  // namespace whitewater::raft::guest::planning_test
