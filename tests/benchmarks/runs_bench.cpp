// Benchmarks of simulated time: idle clusters, and whole runs with chaos.
#include <benchmark/benchmark.h>

#include <fstream>
#include <sstream>
#include <string>

#include "scenarios/language/scenario.hpp"
#include "scenarios/run/run.hpp"
#include "sim/base/check.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater {
namespace {

using benchmark::Counter;

std::string library_file(const char* name) {
    std::ifstream file(testing::project_file("scenarios/library/" + std::string(name)));
    std::stringstream text;
    text << file.rdbuf();
    return text.str();
}

scenarios::Scenario parsed(const std::string& text, const std::string& name) {
    const Result<scenarios::Scenario> scenario = scenarios::parse(text, name);
    CHECK(scenario.has_value(), "{} does not parse", name);
    return scenario.value();
}

// Measures how many seconds of an idle cluster are simulated per second.
void idle_seconds(benchmark::State& state) {
    kv::ClusterSettings settings;
    settings.nodes = static_cast<std::uint32_t>(state.range(0));
    kv::Cluster cluster(settings);
    const Time begin = cluster.world().now();
    Time next = begin;
    for ([[maybe_unused]] auto _ : state) {
        next = next + seconds(100);
        while (cluster.world().next_event() <= next) cluster.step();
    }
    const double simulated = static_cast<double>((next - begin).us) / 1e6;
    state.counters["simulated_s/s"] = Counter(simulated, Counter::kIsRate);
}
BENCHMARK(idle_seconds)->ArgName("nodes")->Arg(3)->Arg(5)->Arg(7)->Unit(benchmark::kMillisecond);

// Measures complete runs of a scenario. Each has another seed.
void runs_of(const scenarios::Scenario& scenario, benchmark::State& state) {
    scenarios::RunOptions options;
    std::uint64_t events = 0;
    for ([[maybe_unused]] auto _ : state) {
        const scenarios::RunResult result = scenarios::run(scenario, options);
        CHECK(result.verdict == scenarios::Verdict::passed, "seed {} failed", options.seed);
        events += result.figures.records;
        ++options.seed;
    }
    state.counters["runs/s"] = Counter(static_cast<double>(state.iterations()), Counter::kIsRate);
    state.counters["events/s"] = Counter(static_cast<double>(events), Counter::kIsRate);
}

// A simulated minute of chaos.
void rough_weather(benchmark::State& state) {
    runs_of(parsed(library_file("chaos/rough_weather.scenario"), "rough_weather.scenario"), state);
}
BENCHMARK(rough_weather)->Unit(benchmark::kMillisecond);

// Thousands of messages are held, and then arrive within half a millisecond.
void released_messages(benchmark::State& state) {
    runs_of(parsed("clients    5\n"
                   "raft       batch 1 inflight 256\n"
                   "network    latency 0us..500us exponential duplicate 50% reorder 1%\n"
                   "load       c1 c2 c3 c4 c5 put 50% get 50% on 1 keys every 1ms..5ms for 3s\n"
                   "hold       any from n1 to all for 2s\n",
                   "released_messages.scenario"),
            state);
}
BENCHMARK(released_messages)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace whitewater
