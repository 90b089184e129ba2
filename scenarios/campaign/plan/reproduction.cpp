// Spells out a run as a command, with all options that can change it.
#include "scenarios/campaign/plan/reproduction.hpp"

#include <fmt/format.h>

#include "scenarios/triage/causes/failed_runs.hpp"
#include "sim/base/text.hpp"

namespace whitewater::campaign {

std::string command_to_run(const SimulationOptions& options, const std::string& file,
                           const Seeds& seeds) {
    const std::string range = seeds.first == seeds.last
                                  ? fmt::format("--seed {}", seeds.first)
                                  : fmt::format("--seeds {}..{}", seeds.first, seeds.last);
    return fmt::format("whitewater {} {}{}{}{}",
                       file == random_scenario_name ? "replay" : "run " + shell_word(file), range,
                       option_words(options.saved), options.twice ? " --twice" : "",
                       options.raft_option);
}

std::string command_to_replay(const SimulationOptions& options, const std::string& trace) {
    return fmt::format("whitewater replay {}{}{}", shell_word(trace), option_words(options.saved),
                       options.raft_option);
}

// `replay --seed` draws the same scenario as the search, unless it would add a project's options
// that the search didn't have. It can neither vary a file, nor run the planned failure, so those
// runs need `explore`.
std::string command_to_repeat(const Plan& plan, const RunId& run,
                              const std::set<std::string>& known) {
    const bool is_planned = plan.is_planned_failure(run);
    const ScenarioText& file = plan.scenarios[is_planned ? 0 : run.scenario];
    const std::string name = file.text.empty() ? "" : " " + shell_word(file.name);
    const bool is_drawn = plan.is_swarm || file.text.empty();
    std::string start = fmt::format("run{} --seed {}", name, run.seed);
    if (plan.is_all_drawn(run.scenario) && !plan.ignores_project)
        start = fmt::format("replay --seed {}", run.seed);
    else if (is_drawn || is_planned)
        start = fmt::format("explore{} --seed {}{}{}", name, run.seed, is_drawn ? " --swarm" : "",
                            is_planned ? " --planned-failure" : "");
    return "whitewater " + start + option_words(with_known_ids(plan.options, known)) +
           plan.raft_option;
}

std::string next_step(std::string_view purpose, const std::string& command) {
    return fmt::format("next, {}\n  {}\n", purpose, printable(command));
}

}  // namespace whitewater::campaign
