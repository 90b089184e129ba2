// The test of a bank, which is also the benchmark of tests with a state machine.
#undef NDEBUG
#include "tests/scenarios/testing/live/samples/bank.hpp"

namespace bank {
namespace {

using namespace std::chrono_literals;

TEST(Bank, KeepsItsTotal) {
    const char* const setup = "raft snapshot-every 5 keep 0";
    simulate({.clients = 3, .setup = setup, .state_machine = make<Bank>()}, [](Cluster& cluster) {
        cluster.client().call("open a").expect_ok();
        cluster.client().call("open b").expect_ok();
        cluster.always("the total stays", is_balanced);
        cluster.start_workload(*rc::gen::container<std::vector<std::string>>(commands()));
        cluster.inject(*outages(2s), {.max_down = 2});
    });
}

TEST(Bank, IsFollowedByAnotherTest) {
    simulate({.seed = 1, .state_machine = make<Bank>()},
             [](Cluster& cluster) { cluster.client().call("richest").expect_value("nobody"); });
}

}  // namespace
}  // namespace bank
