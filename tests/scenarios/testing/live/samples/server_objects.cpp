// A test that looks into the servers of an adapter which is linked into it.
#include <whitewater.hpp>
#include <whitewater/test.hpp>

#include "scenarios/testing/googletest.hpp"

namespace server_objects {
namespace {

using namespace whitewater::test;

// It never leads.
struct Idler : ww::Server {
    Idler(ww::Host& /*host*/, const ww::Start& start) : incarnation(start.incarnation) {}
    void on_propose(ww::RequestId /*request*/, const std::string& /*command*/) override {}
    ww::Status status() override { return {}; }

    std::uint64_t incarnation;
};

TEST(Objects, AreThoseOfTheLatestStart) {
    whitewater::testing::use_raft(*ww::describe<Idler>({"idler", "1"}));
    simulate({.setup = "liveness off", .seed = 1}, [](Cluster& cluster) {
        cluster.crash(n2);
        EXPECT_EQ(cluster.server_object<Idler>(n2), nullptr);
        cluster.restart(n2);
        ADD_FAILURE() << "starts: " << cluster.server_object<Idler>(n1)->incarnation << " and "
                      << cluster.server_object<Idler>(n2)->incarnation;
    });
}

}  // namespace
}  // namespace server_objects
