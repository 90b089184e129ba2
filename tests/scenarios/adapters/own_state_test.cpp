// Tests whole runs of guests that answer their clients themselves.
#include <gtest/gtest.h>

#include "kv/cluster/observers/offline.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "tests/scenarios/adapters/toy_server.hpp"

namespace whitewater::scenarios {
namespace {

// Returns "passed", or the ID of the first finding.
std::string served(const std::string& steps, ToyServer::Script script = {}) {
    const RunResult result = ToyServer::run(steps, std::move(script));
    return result.findings.empty() ? "passed" : result.findings.front().id;
}

// Only the writes of x go wrong.
ToyServer::Script with_writes(std::function<void(ToyServer&, const ww_event&)> write) {
    return {[wrong = std::move(write)](ToyServer& server, const ww_event& event) {
        if (event.request->kind == WW_GET || ToyServer::text(event.request->key) != "x")
            return server.execute(event);
        wrong(server, event);
    }};
}

TEST(OwnState, GetsEachKindOfRequest) {
    EXPECT_EQ(served("client transactions on\n"
                     "c1 get x -> none\n"
                     "c1 put x a -> ok\n"
                     "c1 append x b -> ok\n"
                     "c1 cas x a c -> failed\n"
                     "c1 cas x ab c -> ok\n"
                     "c1 get x -> c\n"
                     "c1 delete x -> ok\n"
                     "c1 get x -> none\n"),
              "passed");
}

TEST(OwnState, GetsAWriteOnceAlthoughTheNetworkLosesAndRepeatsMessages) {
    EXPECT_EQ(served("network loss 20% duplicate 50%\nrepeat 20 times\n    c1 append x a -> ok\n"),
              "passed");
    EXPECT_EQ(ToyServer::data["x"], std::string(20, 'a'));
}

TEST(OwnState, GetsAWriteThatCouldNotReachAnotherServer) {
    EXPECT_EQ(served("c1 get x via n2 -> none\n"
                     "pause n2 for 1s\n"
                     "c1 append x a -> ok within 500ms\n"
                     "wait 1s\n"
                     "c1 get x -> a\n"),
              "passed");
}

TEST(OwnState, NeverGetsAWriteAgainAfterARestart) {
    EXPECT_EQ(served("drop reply from n2 to c1 for 100ms\n"
                     "c1 append x a via n2 as lost\n"
                     "wait 50ms\n"
                     "crash n2\n"
                     "restart n2\n"
                     "await lost -> timeout within 1s\n"
                     "c1 get x -> a\n"),
              "passed");
}

TEST(OwnState, MayHaveDoneWhatIsUnknownButNotWhatItRefused) {
    const std::string steps = "c1 put x 1 via n1 -> refused or timeout\n";
    EXPECT_EQ(served(steps, with_writes([](ToyServer& server, const ww_event& event) {
                         ToyServer::data["x"] = "1";
                         server.answer(event, WW_UNKNOWN);
                     })),
              "passed");
    EXPECT_EQ(served(steps, with_writes([](ToyServer& server, const ww_event& event) {
                         ToyServer::data["x"] = "1";
                         server.harness->refuse(server.harness, event.id, 0);
                     })),
              "linearizability.no_order");
}

TEST(OwnState, IsReadBackThroughEachMember) {
    const auto follower_forgets = [](ToyServer& server, const ww_event& event) {
        if (server.id == 2 && ToyServer::text(event.request->key) == "x")
            return server.answer(event, WW_NO_MATCH);
        server.execute(event);
    };
    EXPECT_EQ(served("c1 put x 1 via n1 -> ok\n", {follower_forgets}), "linearizability.no_order");
}

TEST(OwnState, MustLetSomeServerAnswerForEachKey) {
    const auto refusing_up_to = [](std::uint32_t last) {
        return ToyServer::Script{[last](ToyServer& server, const ww_event& event) {
            const bool reads_x =
                event.request->kind == WW_GET && ToyServer::text(event.request->key) == "x";
            if (reads_x && server.id <= last)
                return server.harness->refuse(server.harness, event.id, 0);
            server.execute(event);
        }};
    };
    EXPECT_EQ(served("c1 put x 1 via n1 -> ok\n", refusing_up_to(1)), "passed");
    EXPECT_EQ(served("c1 put x 1 via n1 -> ok\n", refusing_up_to(2)), "recovery.no_reads");
}

TEST(OwnState, IsNotBlamedForAWriteThatMeetsANewLeader) {
    ToyServer::Script silent =
        with_writes([](ToyServer&, const ww_event&) { ToyServer::data["was asked"]; });
    const std::string steps = "liveness off\nc1 put x 1 via n1 -> ok\n";
    EXPECT_EQ(ToyServer::run(steps, silent).verdict, Verdict::expectation);
    silent.status = [](const ToyServer&, ww_status& status) {
        status.term += ToyServer::data.size();
    };
    EXPECT_EQ(served(steps, silent), "not_applicable.step");
}

TEST(OwnState, MustServeAReadWithoutAnEarlierWrite) {
    const auto needs_a_write = [](ToyServer& server, const ww_event& event) {
        if (event.request->kind == WW_GET && ToyServer::data.empty())
            return server.harness->refuse(server.harness, event.id, 0);
        server.execute(event);
    };
    EXPECT_EQ(served("c1 put x 1 -> ok\n", {needs_a_write}), "passed");
    EXPECT_EQ(served("wait 1s\n", {needs_a_write}), "recovery.no_service");
}

TEST(OwnState, IsToldOfItsMistakes) {
    for (const std::uint32_t outcome : {0U, unsigned{WW_NO_MATCH}})
        EXPECT_EQ(served("c1 put x 1 -> ok\n",
                         with_writes([outcome](ToyServer& server, const ww_event& event) {
                             server.answer(event, outcome);
                         })),
                  "adapter.bad_argument");
    EXPECT_EQ(
        served("c1 put x 1 -> ok\n", with_writes([](ToyServer& server, const ww_event& event) {
                   server.harness->apply(server.harness, 0, event.data);
               })),
        "adapter.bad_argument");
}

TEST(OwnState, GetsOnlyTheRequestsThatItKnows) {
    std::uint32_t seen = 0;
    const auto note = [&](ToyServer& server, const ww_event& event) {
        seen |= event.request->kind;
        server.execute(event);
    };
    constexpr std::uint32_t known = WW_GET | WW_PUT | WW_DELETE;
    EXPECT_EQ(served("load c1 cas 30% append 30% delete 40% on 1 keys every 1ms for 1s\nwait 1s\n",
                     {.request = note, .requests = known}),
              "passed");
    EXPECT_EQ(seen, known);
}

// Each `do` makes its server report the next of these. The trace must give the same verdict.
std::string observed(const std::string& steps, const std::vector<ww_observation>& items) {
    std::size_t next = 0;
    const auto report = [&](ToyServer& server, const ww_event& event) {
        if (event.kind == WW_OPERATION) server.harness->observe(server.harness, &items.at(next++));
    };
    sim::Trace trace;
    RunOptions options;
    options.trace = &trace;
    const RunResult result = ToyServer::run(steps, {.other = report}, options);
    std::string id = result.findings.empty() ? "passed" : result.findings.front().id;
    const raft::Findings offline = kv::judge_offline(trace).findings;
    EXPECT_EQ(offline.all().empty() ? "passed" : offline.all().front().id, id);
    return id;
}

ww_observation item_at(std::uint64_t position, std::string_view data,
                       const char* sequence = "state") {
    return {sizeof(ww_observation), sequence, position, {data.data(), data.size()}, 0, 0, 0};
}
ww_observation watched(std::uint64_t position, std::uint64_t from = 0) {
    return {sizeof(ww_observation), "revision", position, {}, 1, from, 0};
}
ww_observation progress_to(std::uint64_t position) {
    return {sizeof(ww_observation), "revision", position, {}, 1, 0, 1};
}

constexpr const char* around_a_restart = "do watch on n2\ncrash n2\nrestart n2\ndo watch on n2\n";

TEST(Observations, MustAgreeAmongServersAndStarts) {
    for (const char* steps : {"do watch on all\n", around_a_restart}) {
        EXPECT_EQ(observed(steps, {item_at(7, "a"), item_at(7, "a")}), "passed");
        EXPECT_EQ(observed(steps, {item_at(7, "a"), item_at(9, "b")}), "passed");
        EXPECT_EQ(observed(steps, {item_at(7, "a"), item_at(7, "b", "other")}), "passed");
        EXPECT_EQ(observed(steps, {item_at(7, "a"), item_at(7, "b")}),
                  "agreed_observations.differs");
    }
}

TEST(Observations, ReachASubscriberOnceAndInOrder) {
    const std::string twice = "do watch on n2\ndo watch on n2\n";
    EXPECT_EQ(observed(twice, {watched(4), watched(5)}), "passed");
    EXPECT_EQ(observed(twice, {watched(4), watched(6)}), "agreed_observations.gap");
    EXPECT_EQ(observed(twice, {watched(4), watched(4)}), "agreed_observations.out_of_order");
    EXPECT_EQ(observed(twice, {watched(4, 3), watched(5, 3)}), "agreed_observations.missed_first");
    EXPECT_EQ(observed(twice, {watched(4), progress_to(4)}), "passed");
    EXPECT_EQ(observed(twice, {watched(4), progress_to(5)}), "agreed_observations.early_progress");
    EXPECT_EQ(observed(around_a_restart, {watched(4), watched(2)}), "passed");
}

TEST(DeclaredOperations, GetTheirNameAndANumberThatTheSeedFixes) {
    std::vector<std::pair<std::string, std::uint64_t>> got;
    const auto note = [&](ToyServer&, const ww_event& event) {
        got.emplace_back(ToyServer::text(event.data), event.id);
    };
    EXPECT_EQ(served("do compact on all seed 7\n"
                     "do compact on n1 seed 8\n"
                     "chaos for 150ms\n"
                     "    do watch on 1 nodes every 100ms\n"
                     "wait 1s\n",
                     {.other = note}),
              "passed");
    ASSERT_EQ(got.size(), 4U);
    EXPECT_EQ(got[0], got[1]);
    EXPECT_NE(got[0], got[2]);
    EXPECT_EQ(got[2].first + " " + got[3].first, "compact watch");
}

TEST(DeclaredOperations, AreTheOnlyOnesThatAScenarioMayName) {
    const raft::guest::Adapter adapter(ToyServer::described());
    const Scenario scenario = parse("do compact on n1\ndo defrag on n1\n", "f").value();
    const std::vector<Diagnostic> mistakes = option_mistakes(&adapter, scenario);
    ASSERT_EQ(mistakes.size(), 1U);
    EXPECT_TRUE(to_text(mistakes[0]).starts_with("f:2:1"));
    EXPECT_TRUE(mistakes[0].message.ends_with("has no operation 'defrag'; known: compact watch"));
    EXPECT_EQ(option_mistakes(nullptr, scenario).size(), 2U);
}

TEST(AimedCrashes, FollowTheAnswerToAWrite) {
    EXPECT_EQ(served("crash n2 after answer #2\n"
                     "c1 put x 1 via n2 -> ok\n"
                     "c1 get x via n2 -> 1\n"
                     "expect n2 is follower\n"
                     "c1 put x 2 via n2 -> ok\n"
                     "expect n2 is down\n"),
              "passed");
    EXPECT_EQ(play("nodes 1\n"
                   "crash n1 after answer #1\n"
                   "c1 get x -> none\n"
                   "c1 put x 1 -> ok\n"
                   "expect n1 is down\n")
                  .verdict,
              Verdict::passed);
}

TEST(AimedCrashes, ComeAtTheEndOfAStall) {
    const auto stalls = [](ToyServer& server, const ww_event& event) {
        if (event.kind == WW_OPERATION) server.harness->stall(server.harness, 10'000, "here");
    };
    EXPECT_EQ(served("kill n2 during stall #2\n"
                     "do compact on n2\n"
                     "wait 20ms\n"
                     "do compact on n2\n"
                     "wait 9ms\n"
                     "expect n2 is follower\n"
                     "wait 1ms\n"
                     "expect n2 is down\n",
                     {.other = stalls}),
              "passed");
}

TEST(AimedCrashes, AreNotApplicableIfNoThreadEverStalls) {
    const std::string steps = "kill n2 during stall #2\ndo compact on n2\nwait 20ms\n";
    EXPECT_EQ(served(steps), "not_applicable.step");
    EXPECT_EQ(served(steps + "expect n2 is down\n"), "not_applicable.step");
    EXPECT_TRUE(served(steps + "c1 get x -> 99\n").starts_with("outcome."));
    EXPECT_TRUE(served("expect n2 is down\n" + steps).starts_with("expect."));

    // One stall shows that the scenario suits this Raft, so its mistake counts.
    const auto stalls = [](ToyServer& server, const ww_event& event) {
        if (event.kind == WW_OPERATION) server.harness->stall(server.harness, 10'000, "here");
    };
    EXPECT_TRUE(served(steps, {.other = stalls}).starts_with("vacuity_check.no_effect"));
}

TEST(AimedCrashes, ReserveNoWord) {
    const Result<Scenario> scenario = parse(
        "let do = n1\n"
        "let during = n2\n"
        "let stall = n3\n"
        "let answer = n4\n"
        "crash do during stall answer during stall #1\n"
        "do do on do seed 1\n",
        "f");
    ASSERT_TRUE(scenario);
    EXPECT_EQ(scenario.value().steps[4].text, "crash do during stall answer during stall #1");
    EXPECT_EQ(scenario.value().steps[5].text, "do do on do seed 1");
}

TEST(Streams, TellOfADeadProcessButNotOfAPowerLoss) {
    std::vector<std::uint64_t> ended;
    const auto note = [&](ToyServer&, const ww_event& event) {
        if (event.kind == WW_PEER_ENDED && event.peer == 2) ended.push_back(event.id);
    };
    EXPECT_EQ(served("crash n2\nrestart n2\nkill n2\nrestart n2\nwait 1s\nisolate n2\nkill n2\n",
                     {.other = note}),
              "passed");
    EXPECT_EQ(ended, std::vector<std::uint64_t>{2});
}

TEST(HiddenLog, MayLeadOneTermAgainButNotBesideAnother) {
    EXPECT_EQ(served("crash n1\nrestart n1\n"), "passed");
    EXPECT_EQ(served("wait 1s\n", {.status = [](const ToyServer&,
                                                ww_status& status) { status.role = WW_LEADER; }}),
              "election_safety.two_leaders");
}

TEST(HiddenLog, WithoutTermsIsLedByTheServerThatWasElectedLast) {
    const auto both_lead = [](const ToyServer&, ww_status& status) {
        status.role = WW_LEADER;
        status.term = 0;
    };
    EXPECT_EQ(served("liveness off\nc1 get x -> none\ncrash leader\nexpect n2 is down\n",
                     {.status = both_lead}),
              "passed");
}

TEST(HiddenLog, MustStillConverge) {
    EXPECT_EQ(served("wait 1s\n", {.status =
                                       [](const ToyServer& server, ww_status& status) {
                                           status.applied_index = 1'000'000 - server.id;
                                       }}),
              "recovery.no_convergence");
}

TEST(HiddenLog, ChangesItsMembersOnceALeaderHasAppliedAll) {
    const auto ask = [](ToyServer&, const ww_event& event) {
        ToyServer::data[event.kind == WW_OPERATION ? "applied" : "committed"] += "x";
    };
    const auto tell = [](const ToyServer&, ww_status& status) {
        status.commit_index = 1 + ToyServer::data.count("committed");
        status.applied_index = 1 + ToyServer::data.count("applied");
        if (status.commit_index == 2) status.member_count = 1;
    };
    EXPECT_EQ(
        served(
            "remove n2\nwait 1s\nexpect members = n1 n2\ndo compact on n1\nexpect members = n1\n",
            {.other = ask, .status = tell}),
        "passed");
    EXPECT_EQ(ToyServer::data["committed"], "x") << "it was asked again, with outdated members";
}

TEST(HiddenLog, RunsAllOfItsSwarmButNoStepThatLooksInside) {
    ww_raft raft = ToyServer::described();
    raft.min_heartbeats_per_election = 5;
    const GuestRaft guest(raft);
    for (const char* step :
         {"elect n1", "drop append_entries from n1 to n2", "c1 put x 1\nexpect committed 1"})
        EXPECT_NE(guest.obstacle(parse(step, "f").value()), "") << step;
    Swarm swarm;
    fit_to_guest(swarm, guest);
    std::string all;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        const Scenario drawn = random_scenario(seed, swarm);
        EXPECT_EQ(guest.obstacle(drawn), "") << seed;
        EXPECT_LE(drawn.setup.raft.heartbeat * 5, drawn.setup.raft.election.min) << seed;
        all += print(drawn);
    }
    for (const char* words : {"compact on", "watch on", "after answer"})
        EXPECT_TRUE(all.contains(words)) << words;
}

}  // namespace
}  // namespace whitewater::scenarios
