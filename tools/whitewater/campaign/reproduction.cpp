// Lists the options that can change a run.
#include "tools/whitewater/campaign/reproduction.hpp"

#include <fmt/format.h>

#include "sim/base/printable.hpp"

namespace whitewater::tools {

std::string command_to_run(const RunCommandOptions& options, const std::string& file,
                           const Seeds& seeds) {
    std::string command = fmt::format("whitewater run {} --seed", shell_word(file));
    command += seeds.first == seeds.last ? fmt::format(" {}", seeds.first)
                                         : fmt::format("s {}..{}", seeds.first, seeds.last);
    for (const std::string& setting : options.settings)
        command += fmt::format(" --set {}", shell_word(setting));
    for (const std::string& signature : options.known)
        command += fmt::format(" --known {}", shell_word(signature));
    if (options.max_events) command += fmt::format(" --max-events {}", *options.max_events);
    if (options.twice) command += " --twice";
    if (options.strict) command += " --strict";
    if (options.guest != nullptr)
        command += fmt::format(" {}   # {}", options.guest->option(),
                               printable(options.guest->title_and_hash()));
    return command;
}

std::string command_to_run_saved(const SimulationOptions& options, const std::string& file,
                                 std::uint64_t seed) {
    RunCommandOptions run;
    static_cast<SimulationOptions&>(run) = without_setup(options);
    return command_to_run(run, file, {seed, seed});
}

}  // namespace whitewater::tools
