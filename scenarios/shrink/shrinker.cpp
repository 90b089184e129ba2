// The order in which a scenario is simplified, and the search for the first simpler one that fails.
#include "scenarios/shrink/shrinker.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/runner/missing_features.hpp"
#include "scenarios/shrink/simpler.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::scenarios {

namespace {

// How many other seeds are tried for a simpler scenario. Big steps are worth more tries, and so is
// everything once the scenario is short.
constexpr std::uint64_t few_seeds = 8;
constexpr std::uint64_t many_seeds = 40;

// The search for an earlier failure runs about this many events.
constexpr std::uint64_t events_for_earlier_failure = 4'000'000;
constexpr std::uint64_t most_earlier_seeds = 200;

// The number of candidates that are prepared at a time.
constexpr std::size_t batch = 64;

// Returns the scenario as its own text describes it, or nullopt if it isn't valid.
std::optional<Scenario> checked(const Draft& draft) {
    Result<Scenario> parsed = parse(print(scenario_of(draft)), "the shrunk scenario");
    if (!parsed || !missing_features(parsed.value()).empty()) return std::nullopt;
    return std::move(parsed.value());
}

Scenario with_seed(Scenario scenario, std::uint64_t seed) {
    scenario.setup.seed = seed;
    return scenario;
}

}  // namespace

std::optional<Shrunk> Shrinker::shrink(const Scenario& failing) {
    best_ = {};
    tried_.clear();
    Scenario start = failing;
    start.setup.must.reset();
    bool has_failed = false;
    executor_.run({start}, {}, [&](const RunResult& result) {
        has_failed = !result.findings.empty();
        if (has_failed) adopt(start, result);
        return false;
    });
    if (!has_failed) return std::nullopt;
    find_earlier_failure();
    most_events_ = 2 * best_.events + 2'000;
    // First, only the faults become single steps, because that leaves the run as it is.
    write_plainly(Loads::kept);
    while (simplify(few_seeds)) {
    }
    write_plainly(Loads::written_out);
    while (simplify(few_seeds)) {
    }
    make_readable();
    while (simplify(many_seeds)) {
    }
    prefer_small_seed();
    return best_;
}

bool Shrinker::is_same_failure(const RunResult& result) const {
    return !result.findings.empty() && result.verdict == best_.finding.verdict &&
           result.findings.front().id == best_.finding.id;
}

void Shrinker::adopt(const Scenario& scenario, const RunResult& result) {
    best_.scenario = scenario;
    best_.finding = result.findings.front();
    best_.events = result.figures.records;
    if (report_) report_(best_);
}

// Other seeds may fail much earlier, and then there is less to remove.
void Shrinker::find_earlier_failure() {
    if (best_.finding.verdict == Verdict::liveness || best_.finding.verdict == Verdict::vacuous)
        return;
    const Scenario start = best_.scenario;
    const std::uint64_t seeds = std::min(
        most_earlier_seeds, events_for_earlier_failure / std::max<std::uint64_t>(best_.events, 1));
    for (std::uint64_t first = 1; first <= seeds && !executor_.is_interrupted(); first += batch) {
        std::vector<Scenario> candidates;
        for (std::uint64_t seed = first; seed <= seeds && seed < first + batch; ++seed)
            candidates.push_back(with_seed(start, seed));
        std::size_t i = 0;
        executor_.run(candidates, {.time = best_.finding.at}, [&](const RunResult& result) {
            ++best_.runs;
            if (is_same_failure(result) && result.findings.front().at < best_.finding.at)
                adopt(candidates[i], result);
            return ++i < candidates.size();
        });
    }
}

void Shrinker::write_plainly(Loads loads) {
    const std::vector<Step>& steps = best_.scenario.steps;
    const bool is_random = std::any_of(steps.begin(), steps.end(), [](const Step& step) {
        return std::holds_alternative<Load>(step.action) ||
               std::holds_alternative<Chaos>(step.action);
    });
    if (loads == Loads::written_out && !is_random) return;
    if (executor_.is_interrupted()) return;
    const sim::Trace trace = executor_.record(best_.scenario);
    if (const auto plain = plain_steps(best_.scenario, trace, best_.finding, loads))
        adopt_first({draft_of(*plain)}, many_seeds);
}

// Returns whether it has found a simpler scenario.
bool Shrinker::simplify(std::uint64_t other_seeds) {
    bool is_simpler = remove_steps(0);
    if (remove_steps(other_seeds)) is_simpler = true;
    while (adopt_first(with_fewer_machines(draft()), many_seeds)) is_simpler = true;
    while (adopt_first(with_default_settings(draft()), other_seeds)) is_simpler = true;
    if (simplify_steps(other_seeds)) is_simpler = true;
    return is_simpler;
}

// Removes halves, quarters, and so on, down to single steps, from the end to the beginning.
bool Shrinker::remove_steps(std::uint64_t other_seeds) {
    bool is_shorter = false;
    for (std::size_t size = std::max<std::size_t>(best_.scenario.steps.size() / 2, 1); size > 0;
         size /= 2) {
        std::size_t end = draft().steps.size();  // all steps from here on have been tried
        while (end > 0 && !executor_.is_interrupted()) {
            const Draft current = draft();
            std::vector<Draft> shorter;
            std::size_t first = end;
            while (first > 0 && shorter.size() < batch) {
                const std::size_t last = first;
                first -= std::min(size, first);
                shorter.push_back(without_steps(current, first, last));
            }
            const auto found = adopt_first(shorter, other_seeds);
            if (found) is_shorter = true;
            end -= std::min(end, size * (found ? *found + 1 : shorter.size()));
        }
    }
    return is_shorter;
}

bool Shrinker::simplify_steps(std::uint64_t other_seeds) {
    bool is_simpler = false;
    const auto apply = [&](auto variants) {
        while (adopt_first(variants(), other_seeds)) is_simpler = true;
    };
    for (std::size_t i = 0; i < draft().steps.size(); ++i)
        apply([&] { return with_simpler_step(draft(), i); });
    for (std::size_t i = 0; i <= draft().steps.size(); ++i)
        apply([&] { return with_rounder_times(draft(), i); });
    apply([&] { return with_plain_values(draft()); });
    return is_simpler;
}

// Adds what costs time in every run, but makes the scenario look like one that somebody wrote.
void Shrinker::make_readable() {
    adopt_first(with_leader_first(draft()), many_seeds);
    Draft usual = draft();
    usual.setup.liveness = Setup().liveness;
    adopt_first({usual}, 0);
}

void Shrinker::prefer_small_seed() {
    std::vector<Scenario> candidates;
    for (std::uint64_t seed = 1; seed <= many_seeds && seed < best_.scenario.setup.seed; ++seed)
        candidates.push_back(with_seed(best_.scenario, seed));
    adopt_first(candidates);
}

std::optional<std::size_t> Shrinker::adopt_first(const std::vector<Draft>& drafts,
                                                 std::uint64_t other_seeds) {
    std::vector<Scenario> candidates;
    std::vector<std::size_t> origins;  // the index of each candidate's draft
    const auto add = [&](const Scenario& scenario, std::uint64_t hash, std::size_t origin) {
        if (!tried_.insert(combine(hash, scenario.setup.seed)).second) return;
        candidates.push_back(scenario);
        origins.push_back(origin);
    };
    for (std::size_t i = 0; i < drafts.size(); ++i) {
        const std::optional<Scenario> scenario = checked(drafts[i]);
        if (scenario && executor_.is_applicable(*scenario)) {
            const std::uint64_t hash = hash_text(print(with_seed(*scenario, 1)));
            add(*scenario, hash, i);
            for (std::uint64_t seed = 1; seed <= other_seeds; ++seed)
                add(with_seed(*scenario, seed), hash, i);
        }
        if (candidates.size() < batch && i + 1 < drafts.size()) continue;
        if (const auto found = adopt_first(candidates)) return origins[*found];
        candidates.clear();
        origins.clear();
    }
    return std::nullopt;
}

std::optional<std::size_t> Shrinker::adopt_first(const std::vector<Scenario>& candidates) {
    if (candidates.empty() || executor_.is_interrupted()) return std::nullopt;
    std::size_t i = 0;
    std::optional<std::size_t> found;
    const Executor::Bounds bounds{.events = most_events_, .time = {}};
    executor_.run(candidates, bounds, [&](const RunResult& result) {
        ++best_.runs;
        if (is_same_failure(result)) {
            adopt(candidates[i], result);
            found = i;
        }
        return !found && ++i < candidates.size();
    });
    return found;
}

}  // namespace whitewater::scenarios
