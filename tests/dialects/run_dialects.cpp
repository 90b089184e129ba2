// Runs many seeds in dialects, and prints each alarm.
//
// usage: run_dialects FIRST LAST [DIALECT [SCENARIO-FILE [BUG]]]
//
// Each seed draws its own mixture of habits and its own scenario, unless they are given. A dialect
// is `plain`, or habits joined by `+`. If the only seed fails, its scenario is shrunk and saved
// with its trace. The file `swarm` stands for drawn scenarios. With a bug, they end with the first
// alarm or advice, unless the bug can't occur in the dialect.
#include <fmt/format.h>

#include <charconv>
#include <cstdio>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <string>
#include <vector>

#include "scenarios/testing/scenario_test.hpp"
#include "tests/dialects/exceptions.hpp"
#include "tests/dialects/runs.hpp"
#include "tests/dialects/spoken.hpp"

namespace whitewater::dialects {
namespace {

std::uint64_t seed_in(const std::string& word) {
    std::uint64_t seed = 0;
    const auto read = std::from_chars(word.data(), word.data() + word.size(), seed);
    if (read.ec != std::errc{} || *read.ptr != '\0') throw std::runtime_error(word + " is no seed");
    return seed;
}

scenarios::Scenario prepare(std::uint64_t seed, const std::vector<std::string>& words) {
    const auto dialect = words.size() > 2 ? dialect_named(words[2]) : random_mixture(seed);
    if (!dialect) throw std::runtime_error(words[2] + " is no dialect");
    speak(*dialect);
    if (words.size() < 4) return swarm_scenario(seed);
    if (words[3] == "swarm") {
        scenarios::Scenario drawn = swarm_scenario(seed);
        if (words.size() > 4) drawn.setup.mutation = words[4];
        return drawn;
    }
    std::ifstream file(words[3]);
    if (!file) throw std::runtime_error("cannot read " + words[3]);
    auto scenario = adapted({std::istreambuf_iterator<char>(file), {}}, words[3]);
    if (!scenario) throw std::runtime_error("this dialect can't run that scenario");
    scenario->setup.seed = seed;
    if (words.size() > 4) scenario->setup.mutation = words[4];
    return *scenario;
}

int search_bug(std::uint64_t first, std::uint64_t last, const std::vector<std::string>& words) {
    prepare(first, words);
    const Exception* exception = exception_for(words[4], spoken);
    if (exception != nullptr && exception->seen == Seen::nothing) {
        fmt::print("can't occur: {}\n", exception->reason);
        return 0;
    }
    DutySums duties;
    for (std::uint64_t seed = first; seed <= last; ++seed) {
        const scenarios::RunResult result = duties.run(prepare(seed, words));
        std::vector<std::string> alarms = duties.alarms();
        for (const scenarios::Finding& advice : result.advice()) alarms.push_back(advice.id);
        if (result.verdict != scenarios::Verdict::passed) alarms = {result.findings.front().id};
        if (alarms.empty()) continue;
        fmt::print("{} runs: {}\n", seed - first + 1, alarms.front());
        return 1;
    }
    return 0;
}

int run_seeds(const std::vector<std::string>& words) {
    if (words.size() < 2 || words.size() > 5)
        throw std::runtime_error("usage: run_dialects FIRST LAST [DIALECT [SCENARIO-FILE [BUG]]]");
    const std::uint64_t first = seed_in(words[0]);
    const std::uint64_t last = seed_in(words[1]);
    if (words.size() == 5 && words[3] == "swarm") return search_bug(first, last, words);
    std::uint64_t alarms = 0;
    DutySums duties;
    for (std::uint64_t seed = first; seed <= last; ++seed) {
        const scenarios::Scenario scenario = prepare(seed, words);
        const std::string alarm = alarm_of(scenario, duties.run(scenario));
        alarms += alarm.empty() ? 0 : 1;
        fmt::print("{}", alarm);
        std::fflush(stdout);
        if (!alarm.empty() && first == last)
            fmt::print("{}", testing::test_scenario(scenario, {seed}, {{}, "dialect"}).message);
        if (seed % 1000 == 0 || seed == last)
            fmt::print("seeds {}..{}: {} alarms\n", first, seed, alarms);
        std::fflush(stdout);
    }
    for (const std::string& alarm : duties.alarms()) fmt::print("{}", alarm);
    return alarms == 0 && duties.alarms().empty() ? 0 : 1;
}

}  // namespace
}  // namespace whitewater::dialects

int main(int count, char** arguments) {
    try {
        return whitewater::dialects::run_seeds({arguments + 1, arguments + count});
    } catch (const std::exception& error) {
        fmt::print(stderr, "{}\n", error.what());
        return 2;
    }
}
