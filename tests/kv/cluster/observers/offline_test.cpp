// The offline checkers find in a trace exactly what the live checkers found in the run.
#include "kv/cluster/observers/offline.hpp"

#include <gtest/gtest.h>

#include <tuple>

#include "kv/cluster/convergence.hpp"
#include "kv/cluster/workload.hpp"
#include "kv/linearizability/checker.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/bugs/planted.hpp"
#include "sim/base/check.hpp"
#include "sim/chaos/injector.hpp"
#include "tests/kv/cluster/run_cluster.hpp"

namespace whitewater::kv::offline_test {
namespace {

// A run with load and crashes that lose what was not synced, and its trace.
class StormyRun {
  public:
    StormyRun(std::uint64_t seed, std::string_view bug)
        : planted_(bug), collector_(trace), cluster(settings(seed)) {
        trace.schema = trace_schema();
        Workload load(cluster, load_of_all_kinds());
        sim::ChaosInjector injector(cluster.world(), crashes(seed));
        const Time end = cluster.world().now() + seconds(4);
        while (cluster.world().next_event() <= end && cluster.first_property() == nullptr)
            cluster.step();
        injector.stop();
        load.stop();
        close();
    }

    sim::Trace trace;

  private:
    bugs::Planted planted_;
    sim::Collector collector_;

    ClusterSettings settings(std::uint64_t seed) {
        ClusterSettings made = cluster_of(3, seed);
        made.raft.pre_vote = raft::Switch::off;
        made.world.disk.sync_min = milliseconds(5);
        made.world.disk.sync_max = milliseconds(40);
        made.client.timeout = seconds(1);
        made.trace = &collector_;
        return made;
    }
    static WorkloadSettings load_of_all_kinds() {
        WorkloadSettings load;
        load.clients = {1, 2, 3};
        load.mix = {{OperationKind::get, Ratio::percent(30)},
                    {OperationKind::put, Ratio::percent(30)},
                    {OperationKind::append, Ratio::percent(20)},
                    {OperationKind::cas, Ratio::percent(10)},
                    {OperationKind::remove, Ratio::percent(10)}};
        load.keys = 2;
        load.think_max = milliseconds(5);
        return load;
    }
    static sim::ChaosProfile crashes(std::uint64_t seed) {
        sim::ChaosClause clause;
        clause.action = sim::ChaosOnMachines{Range<std::uint32_t>{1, 2}, Crash{CrashStyle::losing}};
        clause.every = {milliseconds(50), milliseconds(250)};
        clause.lasting = {milliseconds(1), milliseconds(60)};
        clause.text = "crashes";
        return {seed, NodeSet::first(3), seconds(10), {clause}};
    }
    void close() {
        cluster.abandon_operations();
        cluster.world().heal_everything();
        cluster.world().inject(sim::OnMachines{cluster.servers() - cluster.up(), Restart{}});
        const bool converged = run_until(cluster, [this] { return is_converged(cluster); });
        if (converged) cluster.check_converged();
        has_converged = converged;
    }

  public:
    bool has_converged = false;
    Cluster cluster;  // last, because it writes the trace
};

auto all_of(const raft::Violation& v) {
    return std::tie(v.check, v.sentence, v.signature, v.at, v.event, v.involved);
}

void expect_equal(const raft::Findings& live, const raft::Findings& offline) {
    ASSERT_EQ(live.all().size(), offline.all().size());
    for (std::size_t i = 0; i < live.all().size(); ++i)
        EXPECT_EQ(all_of(live.all()[i]), all_of(offline.all()[i])) << live.all()[i].sentence;
    for (std::size_t i = 0; i < raft::check_count; ++i) {
        const auto check = static_cast<raft::Check>(i);
        EXPECT_EQ(live.count(check), offline.count(check)) << raft::name_of(check);
    }
}

auto all_of(const linearizability::Operation& o) {
    return std::tie(o.id, o.client, o.request, o.response, o.call_position, o.return_position,
                    o.call_time, o.return_time);
}

void expect_equal(const linearizability::History& live, const linearizability::History& offline) {
    ASSERT_EQ(live.size(), offline.size());
    EXPECT_EQ(live.open_count(), offline.open_count());
    for (std::size_t i = 0; i < live.size(); ++i)
        EXPECT_EQ(all_of(live.operations()[i]), all_of(offline.operations()[i])) << i;
    const auto verdict = linearizability::check(live);
    const auto again = linearizability::check(offline);
    EXPECT_EQ(verdict.judgement, again.judgement);
    EXPECT_EQ(verdict.steps, again.steps);
}

void expect_same_judgement(const StormyRun& run) {
    const OfflineJudgement judged = judge_offline(run.trace);
    expect_equal(run.cluster.safety().findings(), judged.findings);
    expect_equal(run.cluster.operations().history(), judged.history);
}

TEST(Offline, FindsNothingInAnInnocentRun) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
        const StormyRun run(seed, "");
        EXPECT_TRUE(run.has_converged);
        EXPECT_GT(run.cluster.elections(), 2U);
        EXPECT_GT(run.cluster.operations().answered(), 20U);
        EXPECT_TRUE(run.cluster.safety().findings().is_empty());
        expect_same_judgement(run);
        EXPECT_GT(judge_offline(run.trace).observations, 1'000U);
    }
}

// Runs of ever further seeds until the live checkers find a broken property; each judged alike.
std::string first_found(std::string_view bug) {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const StormyRun run(seed, bug);
        const raft::Findings& live = run.cluster.safety().findings();
        EXPECT_FALSE(live.is_empty()) << "seed " << seed;
        expect_same_judgement(run);
        if (live.first_property() != nullptr)
            return std::string(name_of(live.first_property()->check));
    }
    return "nothing";
}

TEST(Offline, FindsTheSameWhenVotesLeaveBeforeTheyAreDurable) {
    EXPECT_EQ(first_found("vote_before_persist"), "election_safety");
}

TEST(Offline, FindsTheSameWhenAcknowledgementsLeaveBeforeTheyAreDurable) {
    EXPECT_EQ(first_found("ack_before_fsync"), "durability");
}

TEST(Offline, FindsTheSameWhenARetryIsExecutedTwice) {
    std::uint64_t found = 0;
    for (std::uint64_t seed = 1; seed <= 30 && found == 0; ++seed) {
        const StormyRun run(seed, "no_dedup");
        expect_same_judgement(run);
        found = judge_offline(run.trace).findings.count(raft::Check::exactly_once);
    }
    EXPECT_GT(found, 0U);
}

// Destroying a cluster doesn't crash its servers, so it adds nothing to the trace.
TEST(Offline, RecordsNothingAfterTheLastEvent) {
    sim::Trace trace;
    sim::Collector collector(trace);
    ClusterSettings settings = cluster_of(3);
    settings.trace = &collector;
    std::size_t facts = 0;
    {
        Cluster cluster(settings);
        elect(cluster);
        facts = trace.facts.size();
    }
    EXPECT_GT(facts, 0U);
    EXPECT_EQ(trace.facts.size(), facts);
}

// Returns the trace of a server that starts, and then reports an event about this index.
sim::Trace trace_with(TraceKind kind, std::uint64_t index) {
    sim::Trace trace;
    trace.schema = trace_schema();
    sim::Record event;
    event.node = node(1);
    event.term = 1;
    for (const TraceKind what : {TraceKind::recovered, kind}) {
        event.seq = trace.records.size() + 1;
        event.kind = static_cast<sim::Kind>(what);
        trace.records.push_back(event);
        event.a = index;
    }
    return trace;
}

// The checkers' tables grow up to the highest index, so a small file must not name index 2^60.
TEST(Offline, RejectsImpossibleIndexes) {
    for (const TraceKind kind : {TraceKind::appended, TraceKind::ack_sent, TraceKind::committed})
        EXPECT_THROW(judge_offline(trace_with(kind, std::uint64_t{1} << 60)), CheckFailure)
            << static_cast<int>(kind);
    for (const TraceKind kind : {TraceKind::appended, TraceKind::truncated})
        EXPECT_THROW(judge_offline(trace_with(kind, 0)), CheckFailure) << static_cast<int>(kind);
    EXPECT_NO_THROW(judge_offline(trace_with(TraceKind::appended, 1)));
}

}  // namespace
}  // namespace whitewater::kv::offline_test
