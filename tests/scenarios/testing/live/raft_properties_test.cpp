// Three properties of our Raft, stated without the built-in checks. Each catches a planted bug.
#include <gtest/gtest.h>
#include <rapidcheck/state.h>

#include <map>

#include "scenarios/testing/raft_under_test.hpp"
#include "tests/scenarios/testing/live/reports.hpp"

namespace whitewater::test::raft_properties_test {
namespace {

using namespace std::chrono_literals;
using ::testing::IsSubstring;

// Separates random groups, while clients write.
void shake(Cluster& cluster) {
    cluster.start_workload();
    for (int round = *rc::gen::inRange(1, 12); round > 0; --round) {
        const auto node = rc::gen::elementOf(cluster.nodes());
        const auto group = *rc::gen::container<std::set<Node>>(*rc::gen::element(1U, 2U), node);
        cluster.partition({group.begin(), group.end()});
        cluster.run_for(*rc::gen::element(100ms, 400ms, 800ms));
    }
    cluster.recover();
}

void election_safety(Cluster& cluster) {
    std::map<std::uint64_t, Node> leaders;  // by term
    cluster.always("a term has one leader at most", [&](const ClusterView& view) {
        for (const ServerStatus& server : view.servers()) {
            if (server.role != Role::leader) continue;
            if (leaders.try_emplace(server.term, server.id).first->second != server.id)
                return false;
        }
        return true;
    });
    shake(cluster);
}

// The hash covers the whole prefix, so it suffices to look at each entry while it is the last one.
void log_matching(Cluster& cluster) {
    std::map<std::pair<std::uint64_t, std::uint64_t>, std::uint64_t> hashes;  // by index and term
    cluster.always(
        "an index and a term determine the log up to there", [&](const ClusterView& view) {
            for (const ServerStatus& server : view.servers()) {
                const std::optional<LogEntry> last = view.entry(server.id, server.last_index);
                if (!last) continue;
                const auto first =
                    hashes.try_emplace({server.last_index, last->term}, last->hash).first;
                if (first->second != last->hash) return false;
            }
            return true;
        });
    shake(cluster);
}

using StoreModel = std::map<std::string, std::string>;

struct KeyCommand : rc::state::Command<StoreModel, Cluster> {
    std::string key = *rc::gen::element<std::string>("x", "y");
    std::string text = *rc::gen::element<std::string>("a", "b");

    std::optional<std::string> value_in(const StoreModel& model) const {
        return model.contains(key) ? std::optional(model.at(key)) : std::nullopt;
    }
};
struct Put : KeyCommand {
    void apply(StoreModel& model) const override { model[key] = text; }
    void run(const StoreModel&, Cluster& cluster) const override {
        cluster.client().put(key, text).expect_ok();
    }
};
struct Append : KeyCommand {
    void apply(StoreModel& model) const override { model[key] += text; }
    void run(const StoreModel&, Cluster& cluster) const override {
        cluster.client().append(key, text).expect_ok();
    }
};
struct Remove : KeyCommand {
    void apply(StoreModel& model) const override { model.erase(key); }
    void run(const StoreModel&, Cluster& cluster) const override {
        cluster.client().remove(key).expect_ok();
    }
};
struct Swap : KeyCommand {
    void apply(StoreModel& model) const override {
        if (value_in(model) == "a") model[key] = text;
    }
    void run(const StoreModel& model, Cluster& cluster) const override {
        RC_ASSERT(cluster.client().cas(key, "a", text).ok() == (value_in(model) == "a"));
    }
};
struct Get : KeyCommand {
    void run(const StoreModel& model, Cluster& cluster) const override {
        RC_ASSERT(cluster.client().get(key).value == value_in(model));
    }
};
struct LoseReply : KeyCommand {
    void run(const StoreModel&, Cluster& cluster) const override {
        cluster.step("drop reply from all to c1 for 100ms just in case");
    }
};
struct RebootLeader : KeyCommand {
    void run(const StoreModel&, Cluster& cluster) const override {
        const Node leader = cluster.await_leader();
        cluster.crash(leader);
        cluster.restart(leader);
    }
};

void store_model(Cluster& cluster) {
    rc::state::check(StoreModel{}, cluster,
                     rc::state::gen::execOneOfWithArgs<Put, Append, Remove, Swap, Get, LoseReply,
                                                       RebootLeader>());
}

// Returns the known failures of a search in which only the property itself can object to the bug.
// Its failed assertion is listed among them, because a built-in check comes first.
std::string objections_to(const std::string& bug, Options options, void (*property)(Cluster&)) {
    std::set<std::string> checks{"recovery", "linearizability", "unobserved_violation",
                                 "invariant"};
    for (const std::string_view name : raft::check_names()) checks.emplace(name);
    const testing::FurtherKnownIds known(checks);
    options.setup += "\nmutation " + bug;
    ::testing::internal::CaptureStdout();
    const std::string reports = reports_of(options, property);
    return ::testing::internal::GetCapturedStdout() + reports;
}

const Options even_cluster{.nodes = 4, .setup = "raft pre-vote off"};

TEST(RaftProperties, HasElectionSafety) {
    simulate(even_cluster, election_safety);
}

TEST(RaftProperties, LosesElectionSafetyIfHalfIsAQuorum) {
    EXPECT_PRED_FORMAT2(IsSubstring, "\"a term has one leader at most\" is violated",
                        objections_to("half_is_a_quorum", even_cluster, election_safety));
}

TEST(RaftProperties, HasLogMatching) {
    simulate({.clients = 3}, log_matching);
}

TEST(RaftProperties, LosesLogMatchingIfItIgnoresThePreviousTerm) {
    EXPECT_PRED_FORMAT2(IsSubstring, "determine the log up to there\" is violated",
                        objections_to("prev_term_unchecked", {.clients = 3}, log_matching));
}

TEST(RaftProperties, BehavesLikeAMap) {
    simulate({}, store_model);
}

TEST(RaftProperties, DiffersFromAMapWithoutSessions) {
    EXPECT_PRED_FORMAT2(IsSubstring, "RC_ASSERT(cluster.client()",
                        objections_to("no_dedup", {}, store_model));
}

}  // namespace
}  // namespace whitewater::test::raft_properties_test
