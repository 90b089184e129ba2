// Measures how many commands a whole cluster commits per second, with all checks on.
#include <benchmark/benchmark.h>

#include <memory>

#include "kv/cluster/cluster.hpp"
#include "kv/cluster/workload.hpp"
#include "kv/linearizability/checker.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/workers/keep_memory.hpp"
#include "sim/base/check.hpp"
#include "sim/trace/files/binary.hpp"

namespace whitewater {
namespace {

constexpr std::uint32_t in_flight = 16;
constexpr std::uint64_t commands_per_run = 50'000;

enum class Tracing : std::uint8_t { off, on };

// Returns a load of 16 clients. Each puts a value of about 16 bytes, waits for the answer, and
// repeats.
kv::WorkloadSettings puts() {
    kv::WorkloadSettings load;
    load.key = Key(1).with("benchmark");
    for (std::uint32_t client = 1; client <= in_flight; ++client) load.clients.push_back(client);
    load.mix = {{kv::OperationKind::put, Ratio::percent(100)}};
    load.keys = 10;
    load.tag = "sixteen-b";
    return load;
}

struct Figures {
    std::uint64_t commands = 0;
    std::uint64_t events = 0;
    std::uint64_t traced_bytes = 0;
};

// Runs a cluster from its first boot until it has answered all commands, and checks their history.
Figures commit_commands(std::uint32_t nodes, std::uint32_t window, Tracing tracing) {
    sim::BinaryRecording recording;
    kv::ClusterSettings settings;
    settings.nodes = nodes;
    settings.clients = in_flight;
    settings.raft.inflight = window;
    settings.trace = tracing == Tracing::on ? &recording : nullptr;
    kv::Cluster cluster(settings);
    kv::Workload load(cluster, puts());
    while (cluster.operations().answered() < commands_per_run) cluster.step();
    load.stop();
    while (!load.is_done()) cluster.step();

    const linearizability::Verdict verdict = linearizability::check(
        cluster.operations().history(), cluster.operations().commit_order(), {});
    CHECK(verdict.judgement == linearizability::Judgement::ok);
    CHECK(cluster.safety().findings().all().empty());
    Figures figures{cluster.operations().answered(), cluster.world().recorder().last(), 0};
    if (tracing == Tracing::on) {
        sim::Trace about;
        about.schema = kv::trace_schema();
        figures.traced_bytes = recording.file(about).size();
    }
    return figures;
}

void committed_commands(benchmark::State& state, Tracing tracing) {
    const auto nodes = static_cast<std::uint32_t>(state.range(0));
    const auto window = static_cast<std::uint32_t>(state.range(1));
    workers::keep_memory_between_runs();  // as a worker of `whitewater run` does
    Figures sum;
    for ([[maybe_unused]] auto _ : state) {
        const Figures run = commit_commands(nodes, window, tracing);
        sum.commands += run.commands;
        sum.events += run.events;
        sum.traced_bytes += run.traced_bytes;
    }
    using benchmark::Counter;
    const auto rate = [](std::uint64_t n) {
        return Counter(static_cast<double>(n), Counter::kIsRate);
    };
    state.counters["commands/s"] = rate(sum.commands);
    state.counters["events/s"] = rate(sum.events);
    if (sum.traced_bytes > 0)
        state.counters["bytes/event"] =
            static_cast<double>(sum.traced_bytes) / static_cast<double>(sum.events);
}

// `window` is the number of messages that a leader may have in flight to one follower. With 256
// (the default), it sends each command at once. With 1, commands that arrive meanwhile share a
// message.
void sizes(benchmark::internal::Benchmark* bench) {
    bench->ArgNames({"nodes", "window"})->Unit(benchmark::kMillisecond)->UseRealTime();
    for (const std::int64_t window : {256, 1})
        for (const std::int64_t nodes : {3, 5, 7}) bench->Args({nodes, window});
}

BENCHMARK_CAPTURE(committed_commands, untraced, Tracing::off)->Apply(sizes);
BENCHMARK_CAPTURE(committed_commands, traced, Tracing::on)->Apply(sizes);

}  // namespace
}  // namespace whitewater
