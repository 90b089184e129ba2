// Picks a handwritten scenario to begin a run with, and varies its settings, steps, and end.
#include "scenarios/swarm/openings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/language/applicability.hpp"
#include "scenarios/language/print/lines.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/swarm/opponent.hpp"
#include "scenarios/swarm/shares.hpp"

namespace whitewater::scenarios {

namespace {

// A cap on the waits and loads of an opening, because many short runs find more than a few long
// ones.
constexpr Duration longest_step = seconds(2);
constexpr Duration shortest_think_time = milliseconds(20);

// Returns a random handwritten scenario, by rendezvous hashing. Adding a scenario to the library
// therefore changes the choice of very few seeds.
Opening choose_opening(const Draws& draws) {
    const auto lot = [&](const Opening& opening) {
        return draws[opening.name].between(0, 1U << 30U);
    };
    return *std::ranges::max_element(openings(), {}, lot);
}

// Returns true if a correct Raft passes any variation of the opening. That excludes expected
// failures, planted bugs, chaos, permanent faults, restored disks, and clock faults with leases.
bool is_safe_to_vary(const Scenario& opening) {
    const Setup& setup = opening.setup;
    if (setup.must || setup.mutation || setup.raft.reads == ReadMethod::local) return false;
    return std::ranges::none_of(opening.steps, [&](const Step& step) {
        const auto* on_machines = fault_in<OnMachines>(step.action);
        if (on_machines == nullptr) return std::holds_alternative<Chaos>(step.action);
        return is_permanent(on_machines->fault) || row_of(on_machines->fault).verb == "restore" ||
               (setup.raft.reads == ReadMethod::lease &&
                row_of(on_machines->fault).verb == "clock");
    });
}

// Returns true if the slower saves of real files fit the opening's election timeout.
bool suits_slow_saves(const Scenario& opening) {
    return round_trip(with_slow_saves(opening.setup)) * 2 <= opening.setup.raft.election.min;
}

// Returns true if the Raft can meet each fault of the opening.
bool has_only_usable_faults(const Scenario& opening, const Swarm& swarm) {
    const std::set<Feature> lacking = lacking_features(swarm);
    for (const RowUse& use : needs_of_lines(opening)) {
        const bool is_fault =
            use.step != nullptr && std::holds_alternative<FaultStep>(use.step->action);
        if (is_fault && !can_meet(*use.row, lacking)) return false;
    }
    return true;
}

// Returns a swarm that keeps the opening's machines and times, for which its steps were written.
// Returns nullopt if they conflict with the user's settings or the Raft's features.
std::optional<Swarm> swarm_for_opening(const Scenario& opening, Swarm swarm) {
    using enum Setting;
    const RaftSettings& raft = opening.setup.raft;
    if (raft.election.min < swarm.min_election || raft.heartbeat < swarm.min_heartbeat)
        return std::nullopt;
    if (swarm.has_files && !suits_slow_saves(opening)) return std::nullopt;
    if (!has_only_usable_faults(opening, swarm)) return std::nullopt;
    Setup users_setup = std::exchange(swarm.base, opening).setup;
    swarm.base.setup.requirements.reset();  // only its assertions needed them, and we drop those
    for (const Feature feature : features_of(swarm.base))
        if (swarm.missing.contains(feature)) return std::nullopt;
    // Copy the user's settings to the opening. Only these may change it, because its steps don't
    // depend on them.
    const std::set<Setting> harmless{mutation, option, raft_audit};
    // Both lists have the same order, and each row points into its setup.
    const SettingRows users_rows = setting_rows(users_setup);
    const SettingRows opening_rows = setting_rows(swarm.base.setup);
    for (std::size_t i = 0; i < users_rows.size(); ++i) {
        if (!harmless.contains(users_rows[i].setting) &&
            !swarm.fixed.contains(users_rows[i].setting))
            continue;
        // Any other setting that the user has fixed must already have that value in the opening.
        const Setup before = swarm.base.setup;
        copy_value(users_rows[i], opening_rows[i]);
        if (!harmless.contains(users_rows[i].setting) && swarm.base.setup != before)
            return std::nullopt;
    }
    if (!swarm.fixed.contains(clients))
        swarm.base.setup.clients = std::max(opening.setup.clients, clients_of_opponent);
    // The swarm draws only the settings that the opening's text doesn't mention, and `liveness`.
    for (const SetupLine& line : opening.source.setup)
        for (const Setting setting : line.settings)
            if (setting != liveness && !harmless.contains(setting)) swarm.fixed.insert(setting);
    swarm.fixed.insert({nodes, learners, spares, clients, raft_election});
    return swarm;
}

// Lets a step wait for its operation without judging the outcome. If `c1 put x 1 -> ok` times out
// in a variant, a correct Raft may fail `c1 get x -> 1`. The linearizability check judges that
// read.
void allow_any(std::vector<Outcome>& outcomes) {
    if (!outcomes.empty()) outcomes = {{Outcome::Kind::any_outcome, ""}};
}

// Returns a random variant of a handwritten step, or nullopt to leave it out. Assertions are
// dropped, because they needn't hold in a variant, and so is one of twelve faults and requests.
// Waits, repetitions, and loads get other lengths, and are kept short.
std::optional<Action> varied(Action action, const Draws& draws) {
    // A watch is an assertion that also takes time, so keep only its time.
    if (const auto* watch = std::get_if<Watch>(&action))
        action = Wait{watch->lasting.value_or(Duration{})};
    const bool acts =
        std::holds_alternative<FaultStep>(action) || std::holds_alternative<Administration>(action);
    if (std::holds_alternative<Expect>(action) || (acts && draws["left out"].one_in(12)))
        return std::nullopt;
    if (auto* wait = std::get_if<Wait>(&action))
        wait->lasting =
            two_digits(std::min(wait->lasting, longest_step) * draws.any_of({1, 4, 4, 4, 8}) / 4);
    if (auto* operation = std::get_if<ClientOperation>(&action)) allow_any(operation->outcomes);
    if (auto* await = std::get_if<Await>(&action)) {
        await->within = std::min(await->within, longest_step);
        if (auto* test = std::get_if<HasOutcome>(&await->condition.test)) allow_any(test->outcomes);
    }
    if (auto* repeat = std::get_if<Repeat>(&action)) repeat->times = draws.between(1, 3);
    if (auto* load = std::get_if<Load>(&action)) {
        load->every.max = std::max(load->every.max, shortest_think_time * 2);
        if (!load->operations)
            load->lasting = std::min(load->lasting.value_or(longest_step), longest_step);
    }
    return action;
}

std::vector<Step> steps_after_opening(const Draws& draws, const Setup& setup, const Swarm& swarm) {
    if (draws["nothing"].one_in(3)) return {};
    if (draws["chaos"].one_in(3)) return random_steps(draws, setup, swarm);
    Script script(draws, setup, unused_features(draws, swarm));
    if (draws["repairs"].one_in(2)) script.repair();
    play_terms(script, draws["terms"].between(1, 3));
    return script.take_paragraph();
}

// Returns true if there is no step, or a `repeat` block has lost all of its own.
bool has_empty_block(const std::vector<Step>& steps) {
    for (std::size_t i = 0; i < steps.size(); ++i)
        if (std::holds_alternative<Repeat>(steps[i].action) &&
            (i + 1 == steps.size() || steps[i + 1].depth <= steps[i].depth))
            return true;
    return steps.empty();
}

}  // namespace

// Draws a scenario that begins like a handwritten one, which reaches a state that random faults
// seldom do. It varies the settings, keeps at least half of the steps, and may add random ones.
// Returns nullopt if the chosen opening doesn't suit this Raft or the user's settings.
std::optional<Scenario> varied_opening(const Draws& draws, const Swarm& swarm, std::uint64_t seed) {
    const Opening chosen = choose_opening(draws["opening"]);
    const Result<Scenario> opening = parse(chosen.text, std::string(chosen.name));
    if (!opening || !is_safe_to_vary(*opening)) return std::nullopt;
    const std::optional<Swarm> fitted_swarm = swarm_for_opening(*opening, swarm);
    if (!fitted_swarm) return std::nullopt;

    Scenario variant;
    variant.setup = random_setup(draws, *fitted_swarm);
    variant.setup.seed = seed;
    // With other settings and missing steps, a step may time out or match no server.
    variant.setup.is_lenient = true;
    const std::vector<Step>& steps = opening->steps;
    const auto step_count = static_cast<std::uint32_t>(steps.size());
    const std::uint32_t kept_steps =
        draws["whole"].one_in(2) ? step_count : draws.between(step_count / 2, step_count);
    for (std::uint32_t i = 0; i < kept_steps; ++i) {
        std::optional<Action> action = varied(steps[i].action, draws[std::to_string(i)]);
        if (!action) continue;
        variant.steps.emplace_back().action = std::move(*action);
        variant.steps.back().depth = steps[i].depth;
    }
    for (Step& step : steps_after_opening(draws, variant.setup, *fitted_swarm))
        variant.steps.push_back(std::move(step));
    if (has_empty_block(variant.steps)) return std::nullopt;
    variant.steps.front().layout.above = {""};
    variant.source.setup = lines_for(variant.setup);
    variant.source.setup.front().layout.above = {fmt::format("# It begins like @{}.", chosen.name),
                                                 ""};
    for (const Feature feature : features_of(variant))
        if (swarm.missing.contains(feature)) return std::nullopt;
    return variant;
}

}  // namespace whitewater::scenarios
