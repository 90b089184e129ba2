// Administration and `elect` with Rafts that have needs, leave the cluster, or count ticks.
#include <gtest/gtest.h>

#include <memory>

#include "tests/scenarios/adapters/declared.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::habits_test {
namespace {

// Our Raft, for a test to change its steps.
class Ours : public raft::Consensus {
  public:
    explicit Ours(const raft::Settings& settings)
        : self_(settings.self), raft_(kv::our_raft(settings)) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        raft_->start(now, disk, effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        raft_->step(now, input, effects);
    }
    raft::Committed committed(raft::Index index) const override { return raft_->committed(index); }

  protected:
    NodeId self() const { return self_; }

  private:
    NodeId self_;
    std::unique_ptr<raft::Consensus> raft_;
};

template <class Raft>
RunOptions with(std::uint64_t seed) {
    RunOptions options;
    options.seed = seed;
    options.consensus = [](const raft::Settings& settings) {
        return std::make_unique<Raft>(settings);
    };
    return options;
}

// Its time advances by one tick whenever its timer fires, however late that is.
class CountsTicks : public Ours {
  public:
    using Ours::Ours;

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        Ours::start(counted_, disk, effects);
        effects.deadline = next_ = now + tick;
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        if (std::holds_alternative<raft::DeadlinePassed>(input) && now >= next_) {
            counted_ = counted_ + tick;
            next_ = now + tick;
        }
        Ours::step(counted_, input, effects);
        effects.deadline = next_ = std::min(next_, now + tick);
    }

  private:
    static constexpr Duration tick = milliseconds(10);
    LocalTime counted_;
    LocalTime next_;
};

TEST(Elect, GivesARaftThatCountsTicksAHeadStart) {
    const Scenario scenario = scenario_of(
        "nodes 3\nraft pre-vote off check-quorum off\nelect n1 within 100ms\n"
        "expect term of n1 = 1\nelect n2 within 100ms\n");
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const RunResult result = run(scenario, with<CountsTicks>(seed));
        EXPECT_EQ(result.verdict, Verdict::passed) << seed << ": " << complaint(result);
    }
}

// A leader that has removed itself shuts down.
class Leaves : public Ours {
  public:
    using Ours::Ours;

    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        Ours::step(now, input, effects);
        for (const raft::Observation& seen : effects.observations) {
            if (seen.kind == raft::ObservationKind::configured)
                is_removed_ = !seen.configuration.members().contains(self());
            if (seen.kind == raft::ObservationKind::role_changed && is_removed_)
                effects.add_rare().has_left = true;
        }
    }

  private:
    bool is_removed_ = false;
};

TEST(AServerThatHasLeft, StaysDownUntilItIsAddedAgain) {
    const RunResult result = play(
        "nodes 3\nelect n1\nremove n1\nawait n1 is down within 2s\ncrash n1\n"
        "always n1 is down for 1s\nadd n1\nawait members = n1 n2 n3 within 5s\n"
        "c1 put x 1 -> ok\nawait store of n1 holds x = 1 within 1s\n",
        with<Leaves>(1));
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

class NamesNoKinds : public Ours {
  public:
    using Ours::Ours;

    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        Ours::step(now, input, effects);
        for (raft::Outgoing& message : effects.messages) message.kind = raft::MessageKind::other;
    }
};

TEST(AFaultForOneKindOfMessage, ProvesNothingIfTheRaftNamesNoKinds) {
    const std::string steps =
        "nodes 3\nawait converged within 5s\nlet deaf = follower\n"
        "drop append_entries from all to deaf\nc1 put x 1 -> ok\nwait 20ms\n";
    const RunResult result = play(steps + "expect log of deaf lacks 1\n", with<NamesNoKinds>(1));
    EXPECT_EQ(result.verdict, Verdict::vacuous) << complaint(result);
    EXPECT_TRUE(exempt(result).starts_with("step.failed ")) << exempt(result);
    EXPECT_EQ(play(steps + "expect log of deaf holds 1\n").verdict, Verdict::expectation);
}

TEST(AFaultForOneKindOfMessage, ExcusesNoMissingProgress) {
    const std::string steps = "nodes 3\nelect n1\ndrop append_entries from n1 to n3\n";
    const auto verdict_with = [&](const std::string& more) {
        return play(steps + more, with<NamesNoKinds>(1)).verdict;
    };
    EXPECT_EQ(verdict_with("c1 get x -> 99\n"), Verdict::expectation);
    EXPECT_EQ(verdict_with("c1 put x 1\nawait store of n2 holds x = 1 within 1ms\n"),
              Verdict::liveness);
    EXPECT_EQ(verdict_with("wait 1s\n"), Verdict::vacuous);
}

TEST(AFaultForOneKindOfMessage, ExcusesNoEarlierStep) {
    const RunResult result =
        play("nodes 3\nelect n1\nexpect n2 is leader\ndrop append_entries from n1 to n3\n",
             with<NamesNoKinds>(1));
    EXPECT_EQ(result.verdict, Verdict::expectation) << complaint(result);
}

// The kinds of changes that some runs with random requests committed.
struct Changes {
    explicit Changes(const ww_raft& raft) {
        const Scenario scenario = scenario_of(
            "nodes 3\nspares 2\nclients 0\nchaos for 3s\n  members by one every 100ms\n"
            "  members any every 700ms just in case\n");
        for (std::uint64_t seed = 1; seed <= 6; ++seed) {
            RunOptions options;
            options.seed = seed;
            options.watch = [this, before = raft::Configuration(NodeSet::first(3)),
                             removed = NodeSet()](const kv::Cluster& cluster) mutable {
                const raft::Configuration& now = cluster.configuration();
                removed = removed | (before.members() - now.members());
                reuses |= !(removed & now.members()).is_empty();
                demotes |= !(before.voters() & now.learners()).is_empty();
                has_one_voter |= now.voters().size() == 1;
                before = now;
            };
            const RunResult result = run_as(raft, scenario, options);
            EXPECT_EQ(result.verdict, Verdict::passed) << seed << ": " << complaint(result);
            exemptions += exempt(result);
        }
    }

    bool names(const char* id) const { return exemptions.contains(id); }

    bool reuses = false;
    bool demotes = false;
    bool has_one_voter = false;
    std::string exemptions;
};

TEST(RandomChanges, RespectEachNeedAndSaySo) {
    const std::uint64_t supports = all_changes | WW_SUPPORTS_PRE_VOTE | WW_SUPPORTS_CHECK_QUORUM;
    const Changes new_ids(declaring(supports, WW_NEEDS_NEW_IDS));
    EXPECT_TRUE(!new_ids.reuses && new_ids.names("needs.reused-ids"));
    const Changes no_demotion(declaring(supports, WW_NEEDS_NO_DEMOTION));
    EXPECT_TRUE(!no_demotion.demotes && no_demotion.names("needs.demotion"));
    EXPECT_TRUE(no_demotion.reuses && no_demotion.has_one_voter);
    const Changes two_voters(declaring(supports, WW_NEEDS_TWO_VOTERS));
    EXPECT_TRUE(!two_voters.has_one_voter && two_voters.names("needs.single-voter"));
    EXPECT_TRUE(two_voters.demotes);
    const Changes three_voters(declaring(supports, WW_NEEDS_THREE_VOTERS));
    EXPECT_TRUE(!three_voters.has_one_voter && three_voters.names("needs.two-voters"));
    const Changes no_learners(declaring(supports - WW_SUPPORTS_LEARNERS));
    EXPECT_TRUE(!no_learners.demotes && no_learners.reuses);
}

TEST(AStepThatViolatesANeed, IsRefusedEvenIfOnlyTheRunShowsThat) {
    const RunResult result =
        run_as(declaring(all_changes | WW_ALWAYS_PRE_VOTE, WW_NEEDS_NEW_IDS),
               scenario_of("nodes 3\nelect n1\nlet gone = follower\nremove gone\nadd gone\n"
                           "wait 1s\nexpect members = n1 n2 n3\n"));
    EXPECT_EQ(result.verdict, Verdict::vacuous) << complaint(result);
    EXPECT_EQ(exempt(result), "step.failed needs.reused-ids ");
}

TEST(AStepThatViolatesANeed, ExcusesOnlyTheProgressThatItPrevents) {
    const auto verdict_with = [](const std::string& last) {
        const std::string steps =
            "nodes 3\nelect n1\nlet gone = follower\nremove gone\nadd gone\nwait 1s\n";
        return run_as(declaring(all_changes | WW_ALWAYS_PRE_VOTE, WW_NEEDS_NEW_IDS),
                      scenario_of(steps + "c1 put x 1 -> ok\n" + last))
            .verdict;
    };
    EXPECT_EQ(verdict_with("await store of gone holds x = 1 within 1s\n"), Verdict::vacuous);
    EXPECT_EQ(verdict_with("crash n1\nc1 get x -> 1\n"), Verdict::vacuous);
    EXPECT_EQ(verdict_with("await store of all holds x = 2 within 1s\n"), Verdict::liveness);
    EXPECT_EQ(verdict_with("c1 get x -> 2\n"), Verdict::expectation);
}

}  // namespace
}  // namespace whitewater::scenarios::habits_test
