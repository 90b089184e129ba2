// The budgets blame no correct habit of another Raft, but still the mistake that looks like it.
#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

#include "scenarios/advice/run_meter.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios::designs_test {
namespace {

using kv::TraceDetail;
using kv::TraceKind;
using raft::MessageKind;
using raft::Role;

// Shows a meter the events that a test writes. n1, n2, and n3 begin as followers in term 4.
class Story {
  public:
    explicit Story(std::set<Feature> lacking = {Feature::own_raft, Feature::threads},
                   raft::Traits traits = {})
        : meter(scenario_.setup, std::move(lacking), traits) {
        for (const NodeId id : NodeSet::first(3)) add(TraceKind::recovered, id.value);
        wait(milliseconds(10));
    }

    void wait(Duration time) { now_ = now_ + time; }
    void become(std::uint32_t server, Role role) { add(TraceKind::role_changed, server, role); }
    template <class Kind, class Label = int>
    void add(Kind kind, std::uint32_t server, Label label = {}, sim::Record event = {}) {
        event.seq = ++seq_;
        event.time = now_;
        event.node = node(server);
        event.kind = static_cast<sim::Kind>(kind);
        event.label = static_cast<std::uint8_t>(label);
        if (event.term == 0) event.term = term;
        event.cause = seq_ - 1;
        meter.on_record(event, "");
        meter.on_details(std::exchange(next_details, {}).view());
    }
    sim::Seq send(std::uint32_t from, std::uint32_t to, MessageKind kind,
                  const sim::DetailList& details = {}) {
        next_details = details;
        add(sim::Kind::send, from, kind, with(node(to)));
        return seq_;
    }
    void deliver(std::uint32_t from, std::uint32_t to, MessageKind kind, sim::Seq sent) {
        sim::Record event = with(node(from));
        event.msg = sent;
        add(sim::Kind::deliver, to, kind, event);
    }
    void pass(std::uint32_t from, std::uint32_t to, MessageKind kind) {
        deliver(from, to, kind, send(from, to, kind));
    }
    static sim::Record with(NodeId peer, std::uint64_t index = 0) {
        sim::Record event;
        event.peer = peer;
        event.a = index;
        return event;
    }

    // Lets every open duty become due first.
    Cost cost(std::string_view budget) {
        wait(milliseconds(120));
        add(TraceKind::leased, 3);
        const auto all = all_budgets();
        const auto row = std::ranges::find(all, budget, &Budget::name);
        return meter.counts().at(static_cast<std::size_t>(row - all.begin())).cost;
    }
    std::uint64_t bad(std::string_view budget) { return cost(budget).needless; }

  private:
    Scenario scenario_ = parse("nodes 3\nwait 1s\n", "test").value();
    sim::Seq seq_ = 0;
    Time now_;

  public:
    RunMeter meter;
    std::uint64_t term = 4;        // of the next events
    sim::DetailList next_details;  // of the next event alone
};

TEST(Designs, APreVoteMayLeaveJustAfterItsSenderHasGivenUp) {
    for (const int delay : {0, 100}) {
        Story run;
        run.become(1, Role::pre_candidate);
        run.become(1, Role::follower);
        run.wait(milliseconds(delay));
        run.send(1, 2, MessageKind::pre_vote);
        EXPECT_EQ(run.bad("wrong_status"), delay == 0 ? 0U : 1U);
    }
}

TEST(Designs, APreVoteNeedsAnElectionInTheStatus) {
    Story run;
    run.become(1, Role::learner);
    run.send(1, 2, MessageKind::pre_vote);
    EXPECT_EQ(run.bad("wrong_status"), 1U);
}

TEST(Designs, ACallForVotesMayTimeOutWhenTheClockJumps) {
    for (const bool jumps : {true, false}) {
        Story run;
        run.add(TraceKind::voted, 1, 0, Story::with(node(1)));
        run.become(1, Role::candidate);
        if (jumps) run.add(sim::Kind::clock_changed, 1, 0, Story::with(nobody, 1'000'000));
        run.wait(milliseconds(1));
        const auto grant = sim::DetailList().add(TraceDetail::outcome, kv::MessageOutcome::granted);
        const auto kind = MessageKind::request_vote_reply;
        run.deliver(2, 1, kind, run.send(2, 1, kind, grant));
        EXPECT_EQ(run.bad("ignored_votes"), jumps ? 0U : 1U);
    }
}

TEST(Designs, APreVoteMayCarryTheTermThatItsSenderHas) {
    for (const bool is_senders : {true, false}) {
        Story run;
        run.term = 5;
        if (is_senders) run.add(TraceKind::term_changed, 1);
        run.pass(1, 2, MessageKind::pre_vote);
        run.add(TraceKind::term_changed, 2);
        EXPECT_EQ(run.bad("binding_pre_votes"), is_senders ? 0U : 1U);
    }
}

TEST(Designs, ALeaderMayResignAndThenTellSeveralVoters) {
    for (const std::uint32_t told : {0U, 1U, 2U}) {
        Story run;
        run.become(1, Role::leader);
        run.wait(milliseconds(10));
        run.become(1, Role::follower);
        std::vector<sim::Seq> sent;
        for (std::uint32_t i = 0; i < told; ++i)
            sent.push_back(run.send(1, 2 + i, MessageKind::timeout_now));
        if (told > 0) run.deliver(1, 2, MessageKind::timeout_now, sent.front());
        EXPECT_EQ(run.bad("hasty_step_downs"), told == 0 ? 1U : 0U);
        EXPECT_EQ(run.bad("late_transfers"), told == 1 ? 1U : 0U);
    }
}

TEST(Designs, AnElectionAfterTimeoutNowIsNotEarly) {
    for (const auto kind : {MessageKind::timeout_now, MessageKind::other}) {
        Story run;
        run.pass(1, 2, kind);
        run.become(2, Role::pre_candidate);
        EXPECT_EQ(run.bad("early_elections"), kind == MessageKind::other ? 1U : 0U);
    }
}

TEST(Designs, AFollowerThatSendsAChunkIsNoLeader) {
    for (const Role role : {Role::follower, Role::leader}) {
        Story run;
        run.become(1, role);
        run.pass(1, 2, MessageKind::install_snapshot);
        EXPECT_EQ(run.bad("wrong_status"), role == Role::leader ? 1U : 0U);
    }
}

TEST(Designs, AnotherRaftMayRefuseRequestsWhileSomeArePending) {
    for (const std::uint64_t last : {1U, 2U}) {
        Story run;
        run.become(1, Role::leader);
        for (std::uint64_t index = 1; index <= last; ++index)
            run.add(TraceKind::appended, 1, raft::EntryKind::command, Story::with(nobody, index));
        run.add(TraceKind::committed, 1, 0, Story::with(nobody, 1));
        sim::Record of_client = Story::with(client(1));
        of_client.op = {1};
        run.add(sim::Kind::deliver, 1, MessageKind::request, of_client);
        run.next_details.add(TraceDetail::outcome, kv::MessageOutcome::busy);
        run.add(sim::Kind::send, 1, MessageKind::reply, of_client);
        EXPECT_EQ(run.bad("refused_requests"), last == 1 ? 1U : 0U);
    }
}

TEST(Designs, CallsMayWaitBehindALostOneUntilTheNextLeader) {
    for (const bool is_new_leader : {false, true}) {
        Story run({Feature::own_raft});
        if (!is_new_leader) run.become(1, Role::leader);
        run.send(1, 2, MessageKind::append_entries);
        run.pass(1, 2, MessageKind::append_entries);
        run.wait(seconds(2));
        if (is_new_leader) run.become(1, Role::leader);
        run.pass(1, 2, MessageKind::append_entries);
        EXPECT_EQ(run.bad("unanswered_appends"), is_new_leader ? 1U : 0U);
    }
}

TEST(Designs, ARetransmissionBeginsNoElection) {
    for (const auto detail : {TraceDetail::retransmission, TraceDetail::last_term}) {
        Story run;
        run.send(1, 2, MessageKind::pre_vote, sim::DetailList().add(detail, 1));
        EXPECT_EQ(run.cost("needless_votes").all, detail == TraceDetail::last_term ? 1U : 0U);
    }
}

TEST(Designs, FollowersThatPullAreNamedAsNotChecked) {
    Story run;
    run.become(1, Role::leader);
    run.pass(1, 2, MessageKind::append_entries);
    EXPECT_EQ(run.bad("unanswered_appends"), 1U);
    EXPECT_TRUE(run.meter.exemptions().empty());
    run.send(3, 1, MessageKind::append_entries_reply,
             sim::DetailList().add(TraceDetail::last_term, 1));
    EXPECT_EQ(run.cost("unanswered_appends").all, 0U);
    EXPECT_EQ(run.bad("silent_leaders"), 1U);
    ASSERT_EQ(run.meter.exemptions().size(), 1U);
    EXPECT_TRUE(run.meter.exemptions().front().what.contains("unanswered_appends"));
}

TEST(Designs, ALimitOfBytesIsNamedAsNotChecked) {
    const Story run({}, {.limits_bytes = true});
    ASSERT_EQ(run.meter.exemptions().size(), 1U);
    EXPECT_EQ(run.meter.exemptions().front().what, "the budgets late_entries, slow_writes");
}

}  // namespace
}  // namespace whitewater::scenarios::designs_test
