// Generates random scenarios: random values, and one method for each part of a scenario.
#pragma once

#include <rapidcheck.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios::random {

// Ignores RapidCheck's size, which grows slowly. Otherwise, half of the scenarios would be trivial.
inline std::uint64_t below(std::uint64_t count) {
    return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::uint64_t>(0, count));
}
inline bool maybe() {
    return below(2) == 1;
}
inline std::uint64_t between(std::uint64_t min, std::uint64_t max) {
    return min + below(max - min + 1);
}

template <class E>
E any_word() {
    const auto words = words_for<E>();
    return *value_for<E>(words[below(words.size())]);
}

// Returns microseconds, milliseconds, and seconds with equal probability.
inline Duration duration() {
    const std::int64_t units[] = {1, 1'000, 1'000'000};
    return Duration{static_cast<std::int64_t>(below(1'000'000)) * units[below(3)]};
}
inline Duration signed_duration() {
    const Duration magnitude = duration();
    return maybe() ? magnitude : Duration{-magnitude.us};
}
inline Ratio ratio(std::int64_t most_ppm) {
    const auto ppm = static_cast<std::int64_t>(below(static_cast<std::uint64_t>(most_ppm) + 1));
    return maybe() ? Ratio{ppm} : Ratio{ppm / 10'000 * 10'000};
}
inline Ratio drift() {
    const Ratio magnitude = ratio(500'000);
    return maybe() ? magnitude : Ratio{-magnitude.ppm};
}
template <class T>
Range<T> ordered(T a, T b) {
    return {std::min(a, b), std::max(a, b)};
}
inline Range<Duration> durations() {
    const Duration first = duration();
    return ordered(first, duration());
}
inline Range<std::uint32_t> few(std::uint32_t most) {
    const auto first = static_cast<std::uint32_t>(between(1, most));
    return ordered(first, static_cast<std::uint32_t>(between(1, most)));
}
inline std::optional<Duration> maybe_for() {
    return maybe() ? std::optional(duration()) : std::nullopt;
}

// Returns a value that is a reserved word, needs quotes, or is ordinary.
inline std::string text() {
    static const std::vector<std::string> odd = {
        "",   "ok",     "none",   "via",      "->",  "#",       "# x",     "a b",      "\"",
        "\\", "\n\t\r", "über €", "n1",       "5ms", "leader",  "x=1",     "\x01\x7F", "within",
        "|",  "or",     "on",     "50%..60%", "a#b", "refused", "timeout", "-",        "a->b"};
    if (maybe()) return odd[below(odd.size())];
    return "v" + std::to_string(below(100));
}

// Follows the rules that the parser enforces: names are defined before use, nodes and clients
// exist, operations write the values of conditions, and shares add up to 100%.
class Generator {
  public:
    Scenario scenario();

  private:
    Setup setup();
    std::vector<std::uint64_t> log_terms();
    std::map<NodeId, std::vector<std::uint64_t>> logs(std::uint32_t machines);
    std::string comment();
    Layout layout();
    NodeId any_node();
    NodeId any_client();
    enum class Naming { nodes, nodes_and_clients };
    Range<NodeId> clients();
    SelectorItem one_node();
    SelectorItem range(Naming naming);

    // Never returns "leader among" or "one of", because the following items would become part of
    // them.
    SelectorItem item(Naming naming);
    std::vector<SelectorItem> items(Naming naming);
    Selector selector(Naming naming = Naming::nodes);
    std::optional<Selector> maybe_selector();
    Links links();
    Condition condition();
    MessageRule message_rule();
    Crash crash();
    MachineFault machine_fault();
    OnLinks on_links();
    Partition partition();
    FaultStep fault();
    FaultStep endless_fault();
    Selector voters();
    Administration administration();
    Outcome outcome(OperationKind kind, const std::string& key);
    // Returns `value`, and adds an operation that writes it to `key` at the end of the scenario.
    std::string written(const std::string& value, const std::string& key);
    // Returns outcomes that `operation` can have.
    std::vector<Outcome> outcomes(const ClientOperation& operation, std::uint64_t count);
    ClientOperation operation();
    Load load();
    Victims victims();
    MachineFault drawn_machine_fault();
    ChaosOnLinks chaos_on_links();
    ChaosPartition chaos_partition();
    ChaosAction chaos_action();
    Chaos chaos();
    std::string new_name();
    Action await();
    Action let();
    At at();
    Action any_action();
    // Appends `count` steps that are in `depth` repeat blocks, and perhaps deeper ones.
    void add_steps(std::vector<Step>& steps, std::uint64_t count, std::uint32_t depth);
    Setup setup_;
    std::vector<std::string> names_;  // of nodes
    std::vector<std::string> times_;
    std::vector<std::string> terms_;
    std::vector<ClientOperation> operations_;  // with a name
    std::vector<ClientOperation> writes_;
};

}  // namespace whitewater::scenarios::random
