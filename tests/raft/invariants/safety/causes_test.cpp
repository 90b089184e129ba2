// A wrong configuration is the cause of a later violation only if its server had a part in that.
#include "raft/invariants/safety/causes.hpp"

#include <gtest/gtest.h>

namespace whitewater::raft::causes_test {
namespace {

Violation violation_by(NodeId server, Check check, std::uint64_t event) {
    Violation violation;
    violation.check = check;
    violation.gravity = check_row(check).gravity;
    violation.event = event;
    violation.involved = {server};
    return violation;
}

// n3 campaigns in term 2 although it was removed, and `leader` then breaks election safety in that
// term. Returns the number of violations that lead up to the second one, including itself.
std::size_t length_of_chain(NodeId leader, Term last_won_by_n3) {
    const Findings findings;
    ObservedCluster cluster(Configuration(NodeSet::first(3)), findings);
    for (ObservedServer& server : cluster.servers) server.term = {2};
    cluster.server(node(3)).elected_in = last_won_by_n3;
    Causes causes;
    causes.add(violation_by(node(3), Check::committed_configuration, 10), cluster);
    causes.add(violation_by(leader, Check::election_safety, 20), cluster);
    return causes.leading_to(20).size();
}

TEST(WrongConfiguration, IsNoCauseIfItsServerLosesTheElection) {
    EXPECT_EQ(length_of_chain(node(1), {}), 1U);
}

TEST(WrongConfiguration, IsTheCauseIfItsServerWinsOrIsInvolved) {
    EXPECT_EQ(length_of_chain(node(1), {2}), 2U);
    EXPECT_EQ(length_of_chain(node(3), {}), 2U);
}

}  // namespace
}  // namespace whitewater::raft::causes_test
