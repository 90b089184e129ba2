// Lists the options that can change a run.
#include "tools/whitewater/campaign/plan/reproduction.hpp"

#include <fmt/format.h>

#include "scenarios/triage/causes/failed_runs.hpp"
#include "sim/base/text.hpp"

namespace whitewater::tools {

namespace {

// Returns the option that names the Raft, and a shell comment with its title. Because of that
// comment, it must be the last part of a command.
std::string raft_option_text(const Plan& plan) {
    if (plan.raft.empty()) return plan.replay_option;
    return fmt::format(" {}   # {}", plan.raft_option, printable(plan.raft));
}

std::string raft_option_text(const SimulationOptions& options) {
    if (!options.is_raft_of_project) return raft_option_text(plan_of(options, {}));
    return options.guest ? upgrade_words(options.guest->source()) : "";
}

}  // namespace

std::string command_to_run(const SimulationOptions& options, const std::string& file,
                           const Seeds& seeds) {
    const std::string range = seeds.first == seeds.last
                                  ? fmt::format("--seed {}", seeds.first)
                                  : fmt::format("--seeds {}..{}", seeds.first, seeds.last);
    return fmt::format("whitewater {} {}{}{}{}",
                       file == random_scenario_name ? "replay" : "run " + shell_word(file), range,
                       option_words(options), options.twice ? " --twice" : "",
                       raft_option_text(options));
}

std::string command_to_replay(const SimulationOptions& options, const std::string& trace) {
    return fmt::format("whitewater replay {}{}{}", shell_word(trace), option_words(options),
                       raft_option_text(options));
}

// Returns the command for one run of a search. It needs `explore` if the scenario is drawn from the
// seed or is the planned failure, and `run` otherwise.
std::string command_to_repeat(const Plan& plan, const RunId& run,
                              const std::set<std::string>& known) {
    const bool is_planned = plan.is_planned_failure(run);
    const ScenarioText& file = plan.scenarios[is_planned ? 0 : run.scenario];
    const bool is_drawn = plan.is_swarm || file.text.empty();
    return fmt::format("whitewater {}{} --seed {}{}{}{}{}",
                       is_drawn || is_planned ? "explore" : "run",
                       file.text.empty() ? "" : " " + shell_word(file.name), run.seed,
                       is_drawn ? " --swarm" : "", is_planned ? " --planned-failure" : "",
                       option_words(with_known_ids(plan.options, known)), raft_option_text(plan));
}

std::string without_comment(const Plan& plan, std::string command) {
    const std::string comment = "   # " + printable(plan.raft);
    if (command.ends_with(comment)) command.resize(command.size() - comment.size());
    return command;
}

std::string next_step(std::string_view purpose, const std::string& command) {
    return fmt::format("next, {}\n  {}\n", purpose, printable(command));
}

}  // namespace whitewater::tools
