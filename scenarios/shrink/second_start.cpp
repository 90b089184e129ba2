// Gives the shrinker another start if its result still depends on luck.
//
// The shrinker only takes small steps. Suppose that six servers elect a wrong leader because 64 %
// of some appends are dropped. Without any one server, or with another percentage, other messages
// are lost and the failure is gone. Yet the same bug may show with three servers and one lost
// append. No series of small steps leads there, so chains search for it from the beginning.
#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "scenarios/language/features.hpp"
#include "scenarios/shrink/shrinker.hpp"
#include "scenarios/swarm/chain.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::uint32_t small_cluster = 3;
constexpr std::uint64_t most_small_chains = 500;

bool hits_a_share(const Step& step) {
    const auto* on_links = fault_in<OnLinks>(step.action);
    const auto* rule = on_links == nullptr ? nullptr : std::get_if<MessageRule>(&on_links->fault);
    return rule != nullptr && rule->share != Range<Ratio>(Ratio::percent(100));
}

bool is_large_and_lucky(const Scenario& scenario) {
    return scenario.setup.machines() > small_cluster &&
           std::ranges::any_of(scenario.steps, hits_a_share);
}

// Returns a chain for three voters, with the other settings of `model`. It uses no feature that the
// model lacks, because the Raft may not have it.
Scenario small_chain_like(const Scenario& model, std::uint64_t seed) {
    Swarm swarm;
    for (const SettingRow& row : setting_rows()) swarm.fixed.insert(row.setting);
    Setup& setup = swarm.base.setup;
    setup = model.setup;
    setup.nodes = small_cluster;
    setup.learners = 0;
    setup.spares = 0;
    setup.logs.clear();
    // This setting names servers, which the smaller cluster may lack.
    setup.raft.own_election_of = Setup().raft.own_election_of;
    setup.raft.own_election = Setup().raft.own_election;
    swarm.fixed.erase(Setting::clients);

    swarm.missing = {Feature::membership, Feature::learners};
    const std::set<Feature> used = features_of(model);
    for (const Feature feature : {Feature::snapshots, Feature::transfers})
        if (!used.contains(feature)) swarm.missing.insert(feature);
    return random_chain(Draws(Key(seed).with("second start")), swarm, seed);
}

}  // namespace

// Replaces a large result that depends on randomly lost messages: searches chains of three servers
// for the same failure, and shrinks the first one that has it. Keeps the first result if no chain
// fails in the same way, or if the second result is longer and too long to read.
void Shrinker::start_again_with_three_servers() {
    if (!is_large_and_lucky(best_.scenario)) return;
    Shrunk first_result = best_;
    // A chain only has to fail in the same way. No client needs to see a wrong answer, too.
    needs_wrong_answer_ = false;
    std::optional<Scenario> failing_chain;
    std::uint64_t events = 0;
    for (std::uint64_t seed = 1; seed <= most_small_chains && !failing_chain; ++seed) {
        if (events > executor_.events_for_other_seeds() || executor_.is_interrupted()) return;
        const Scenario chain = small_chain_like(first_result.scenario, seed);
        if (!executor_.is_applicable(chain)) continue;
        executor_.run({chain}, {}, [&](const RunResult& result) {
            ++best_.runs;
            events += result.figures.records;
            if (is_same_failure(result)) failing_chain = chain;
            return false;
        });
    }
    // Lift the limit from the first result, because an unshrunk chain may have far more events.
    most_events_ = default_max_events;
    // The user sees no step backwards while the chain shrinks.
    const Report report = std::exchange(report_, {});
    if (failing_chain && adopt_first({*failing_chain})) shrink_best();
    report_ = report;
    // Whichever result stays, it reports the runs of both attempts.
    first_result.runs = best_.runs;
    if (best_.scenario.steps.size() > std::max(first_result.scenario.steps.size(), readable_steps))
        best_ = std::move(first_result);
}

}  // namespace whitewater::scenarios
