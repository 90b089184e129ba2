// Benchmarks of the linearizability checker: recorded and generated histories, witnesses, and
// explanations.
#include <benchmark/benchmark.h>

#include "kv/cluster/observers/real_time_order_checker.hpp"
#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/store_history.hpp"
#include "sim/base/check.hpp"
#include "tests/kv/linearizability/long_history.hpp"
#include "tests/tools/importers/known_logs.hpp"

namespace whitewater::linearizability {
namespace {

using benchmark::Counter;

Counter rate(std::uint64_t operations, const benchmark::State& state) {
    const auto times = static_cast<std::uint64_t>(state.iterations());
    return Counter(static_cast<double>(operations * times), Counter::kIsRate);
}

void judge_logs(benchmark::State& state, const std::vector<KnownLog>& logs) {
    std::vector<History> histories;
    std::uint64_t operations = 0;
    for (const KnownLog& log : logs) {
        histories.push_back(history_of(log));
        operations += histories.back().size();
    }
    for ([[maybe_unused]] auto _ : state)
        for (const History& history : histories) {
            const Verdict verdict = judge(history);
            CHECK(verdict.judgement != Judgement::undecided);
        }
    state.counters["operations/s"] = rate(operations, state);
}

// Registers a benchmark for each log, and one for all of them.
void register_logs(const std::string& group, const std::vector<KnownLog>& logs) {
    const auto add = [&](const std::string& name, const std::vector<KnownLog>& some) {
        benchmark::RegisterBenchmark((group + "/" + name).c_str(), judge_logs, some)
            ->Unit(benchmark::kMicrosecond);
    };
    for (const KnownLog& log : logs) add(log.name, {log});
    if (!logs.empty()) add("all", logs);
}

// The recorded logs are those in the folder that WHITEWATER_HISTORIES names.
const bool logs_are_registered = [] {
    register_logs("generated_register", generated_register_logs());
    register_logs("generated_store", generated_store_logs());
    const Result<std::vector<KnownLog>> recorded = recorded_logs();
    CHECK(recorded.has_value(), "{}", to_text(recorded.errors().front()));
    register_logs("recorded", recorded.value());
    return true;
}();

void judge_long(benchmark::State& state, const History& history, Judgement expected) {
    for ([[maybe_unused]] auto _ : state) {
        const Verdict verdict = judge(history);
        CHECK(verdict.judgement == expected, "a wrong verdict");
    }
    state.counters["operations/s"] = rate(history.size(), state);
}

// 100,000 operations on one key, either linearizable or with one wrong answer.
enum class Answers : std::uint8_t { correct, stale_read, inversion };
void long_histories(benchmark::State& state, Form form, Answers answers) {
    const History good =
        long_history({.form = form,
                      .clients = static_cast<std::uint32_t>(state.range(0)),
                      .unknown = Ratio::percent(static_cast<std::uint32_t>(state.range(1)))});
    if (answers == Answers::correct) return judge_long(state, good, Judgement::ok);
    const auto bad =
        with_lie(good, answers == Answers::stale_read ? Lie::stale_read : Lie::inversion);
    CHECK(bad.has_value(), "no answer could be changed");
    judge_long(state, *bad, Judgement::not_linearizable);
}
void sizes(benchmark::internal::Benchmark* bench) {
    bench->ArgNames({"clients", "unknown%"})->Unit(benchmark::kMillisecond);
    bench->ArgsProduct({{5, 10, 30, 100}, {0, 1, 5}});
}
BENCHMARK_CAPTURE(long_histories, busy, Form::busy, Answers::correct)->Apply(sizes);
BENCHMARK_CAPTURE(long_histories, busy_stale, Form::busy, Answers::stale_read)->Apply(sizes);
BENCHMARK_CAPTURE(long_histories, busy_inversion, Form::busy, Answers::inversion)->Apply(sizes);
BENCHMARK_CAPTURE(long_histories, swapping, Form::swapping, Answers::correct)->Apply(sizes);
BENCHMARK_CAPTURE(long_histories, swapping_stale, Form::swapping, Answers::stale_read)
    ->Apply(sizes);
BENCHMARK_CAPTURE(long_histories, few_values, Form::few_values, Answers::correct)
    ->ArgNames({"clients", "unknown%"})
    ->Args({5, 0})
    ->Args({5, 1})
    ->Unit(benchmark::kMillisecond);

// Histories that are hard to search: with many overlapping operations, or many that never return.
enum class Hard : std::uint8_t { crowded, pending };
void hard_histories(benchmark::State& state, Hard hard, Answers answers) {
    const History good = hard == Hard::crowded ? crowded_history(100'000, 20)
                                               : history_after_pending_writes(100'000, 1'000);
    if (answers == Answers::correct) return judge_long(state, good, Judgement::ok);
    judge_long(state, with_lie(good, Lie::stale_read).value(), Judgement::not_linearizable);
}
BENCHMARK_CAPTURE(hard_histories, crowded, Hard::crowded, Answers::correct)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(hard_histories, crowded_stale, Hard::crowded, Answers::stale_read)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(hard_histories, pending, Hard::pending, Answers::correct)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(hard_histories, pending_stale, Hard::pending, Answers::stale_read)
    ->Unit(benchmark::kMillisecond);

// Writes a call, or an answer, as a line of the format.
std::string line_of(const Operation& operation, bool is_call, Format format) {
    const RequestView& request = operation.request;
    const bool reads = request.kind == Kind::get;
    const std::uint32_t process = operation.client.value - client(0).value;
    const auto answer = operation.response.value;
    const bool is_json = format == Format::json_lines;
    const std::string value = reads && !answer
                                  ? (is_json ? "null" : "nil")
                                  : fmt::format("\"{}\"", reads ? *answer : request.argument);
    const Time at = is_call ? operation.call_time : operation.return_time;
    const char* type = is_call ? "invoke" : "ok";
    if (is_json && is_call)
        return fmt::format(R"({{"t":{},"p":{},"e":"invoke","id":{},"f":"{}","k":"{}"{}}})", at.us,
                           process, operation.id.value, reads ? "get" : "put", request.key,
                           reads ? "" : ",\"v\":" + value);
    if (is_json)
        return fmt::format(R"({{"t":{},"p":{},"e":"ok","id":{}{}}})", at.us, process,
                           operation.id.value, reads ? ",\"v\":" + value : "");
    const std::string shown = is_call && reads ? "nil" : value;
    const char* f = reads ? "read" : "write";
    if (format == Format::etcd)
        return fmt::format("INFO  jepsen.util - {} :{} :{} {}", process, type, f, shown);
    return fmt::format("{{:type :{}, :f :{}, :value [{} {}], :time {}, :process {}}}", type, f,
                       request.key, shown, at.us * 1'000, process);
}

std::string written_as(Format format, const History& history) {
    std::vector<std::pair<const Operation*, bool>> events(2 * history.size());
    for (const Operation& operation : history.operations()) {
        events[operation.call_position] = {&operation, true};
        events[operation.return_position] = {&operation, false};
    }
    std::string text;
    for (const auto& [operation, is_call] : events)
        text += line_of(*operation, is_call, format) + '\n';
    return text;
}

// A million operations, from the text of their file to the verdict.
void read_and_judged(benchmark::State& state, Format format) {
    const std::uint32_t keys = format == Format::etcd ? 1 : 100;
    const std::string text =
        written_as(format, long_history({.operations = 1'000'000, .keys = keys}));
    for ([[maybe_unused]] auto _ : state) {
        const Log log = read_logs({{text, "h"}}, format).value();
        const History history = store_history(log, *suggested_store_model(log)).value();
        CHECK(judge(history).judgement == Judgement::ok, "a wrong verdict");
    }
    state.counters["operations/s"] = rate(1'000'000, state);
}
BENCHMARK_CAPTURE(read_and_judged, jsonl, Format::json_lines)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(read_and_judged, edn, Format::jepsen_edn)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(read_and_judged, etcd, Format::etcd)->Unit(benchmark::kMillisecond);

// Measures the verdict with its explanation. Compare with long_histories, which measures only the
// verdict.
void explained(benchmark::State& state) {
    const History good = long_history({.clients = static_cast<std::uint32_t>(state.range(0))});
    const History bad = with_lie(good, Lie::stale_read).value();
    for ([[maybe_unused]] auto _ : state) {
        const Verdict verdict = check(bad);
        CHECK(verdict.violation.has_value() && verdict.violation->core.size() <= 6);
    }
}
BENCHMARK(explained)->ArgName("clients")->Arg(5)->Arg(100)->Unit(benchmark::kMillisecond);

// A history together with its commit order, which a simulator knows.
struct Run {
    History history;
    std::vector<OperationId> order;
};

// Returns a run in which clients write and read one register in turn. As in the simulator,
// operation IDs are spread over 64 bits.
Run write_and_read(std::uint64_t operations) {
    Run run;
    std::string held;
    for (std::uint64_t i = 1; i <= operations; ++i) {
        const OperationId id{i * 0x9E3779B97F4A7C15U};
        const bool writes = i % 2 == 1;
        const NodeId who = client(static_cast<std::uint32_t>(1 + i % 16));
        if (writes) held = std::to_string(i);
        run.history.invoke(id, who, writes ? Request::put("x", held) : Request::get("x"));
        run.history.complete(id, writes ? Response::done() : Response::read(held));
        run.order.push_back(id);
    }
    return run;
}

void witness(benchmark::State& state) {
    const Run run = write_and_read(static_cast<std::uint64_t>(state.range(0)));
    for ([[maybe_unused]] auto _ : state) {
        const Verdict verdict = check(run.history, run.order, {});
        CHECK(verdict.path == Path::witness);
    }
    state.counters["operations/s"] = rate(run.order.size(), state);
}
BENCHMARK(witness)->ArgName("operations")->Arg(1'000)->Arg(10'000)->Arg(100'000);

// Measures the check of real-time order that each operation of a simulated run goes through.
void real_time_order(benchmark::State& state) {
    const Run run = write_and_read(50'000);
    for ([[maybe_unused]] auto _ : state) {
        kv::RealTimeOrderChecker checker(run.history);
        for (std::size_t i = 0; i < run.order.size(); ++i) {
            checker.called();
            const bool reads = run.history.operations()[i].request.kind == Kind::get;
            if (!reads) checker.took_effect(i, i, {});
            reads ? checker.answered_without_log_entry(i, i, {})
                  : checker.answered_from_log(i, i, {});
        }
        CHECK(checker.count() == 0);
    }
    state.counters["operations/s"] = rate(run.order.size(), state);
}
BENCHMARK(real_time_order);

}  // namespace
}  // namespace whitewater::linearizability
