// Interprets the settings of a campaign, and fits its scenarios to the Raft.
#include "scenarios/campaign/options/simulation_options.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <ranges>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/language/applicability.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/rafts/build/builder.hpp"
#include "scenarios/report/markdown/course_lab.hpp"
#include "scenarios/report/saved/saved_defaults.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/verdict/tally.hpp"
#include "scenarios/workers/pool.hpp"

namespace whitewater::campaign {

namespace {

// Returns FAULT for the setting `inert=FAULT`, and nullopt for any other.
std::optional<std::string> inert_fault_in(const std::string& setting) {
    constexpr std::string_view prefix = "inert=";
    if (!setting.starts_with(prefix)) return std::nullopt;
    return setting.substr(prefix.size());
}

// Returns the mistakes in --raft-option or, without any, those in the `option` lines.
std::vector<Diagnostic> option_errors(const SimulationOptions& options,
                                      const std::vector<scenarios::Scenario>& files) {
    const auto* adapter = options.raft().adapter();
    std::vector<Diagnostic> errors;
    for (const std::string& setting : options.saved.settings) {
        const std::optional<std::string> option = scenarios::raft_option_in(setting);
        if (!option) continue;
        const std::size_t equals = option->find('=');  // raft_option_in() has seen one
        const std::string mistake = scenarios::option_mistake(adapter, option->substr(0, equals),
                                                              option->substr(equals + 1));
        if (!mistake.empty()) errors.push_back(about("--raft-option", mistake));
    }
    for (const scenarios::Scenario& scenario : files)
        if (errors.empty()) errors = option_mistakes(adapter, scenario);
    return errors;
}

// Returns the class that a command for Java starts, or else the whole command. `mvn test` starts
// the project's adapter with another class path.
std::string main_class_or_command(const std::string& command) {
    const std::string last = command.substr(command.rfind(' ') + 1);
    const bool is_class = command.contains("java") && last.contains('.') && !last.starts_with('-');
    return is_class ? last : command;
}

// Removes the scenarios that need threads or files, and returns an exemption for each.
std::vector<scenarios::Exemption> keep_runnable_by_our_raft(
    std::vector<scenarios::Scenario>& files) {
    std::vector<scenarios::Exemption> left_out;
    std::erase_if(files, [&left_out](const scenarios::Scenario& scenario) {
        const std::string reason = obstacle_for_our_raft(scenario);
        if (reason.empty()) return false;
        left_out.push_back(
            {id_of(scenarios::ExemptionKind::inapplicable_scenario), scenario.source.file, reason});
        return true;
    });
    return left_out;
}

}  // namespace

Words setup_overrides(const scenarios::SavedOptions& options) {
    Words overrides = options.settings;
    std::erase_if(overrides,
                  [](const std::string& setting) { return inert_fault_in(setting).has_value(); });
    return overrides;
}

scenarios::SavedOptions without_setup_overrides(scenarios::SavedOptions options) {
    std::erase_if(options.settings,
                  [](const std::string& setting) { return !inert_fault_in(setting); });
    return options;
}

Result<void> check_inert_faults(const Words& settings) {
    using scenarios::FaultKind;
    for (const std::string& setting : std::views::reverse(settings)) {
        const std::optional<std::string> name = inert_fault_in(setting);
        if (!name || scenarios::value_for<FaultKind>(*name)) continue;
        const std::string hint = scenarios::did_you_mean(*name, scenarios::words_for<FaultKind>());
        return about("--set", fmt::format("there is no fault called '{}'{}", *name, hint));
    }
    return {};
}

SimulationOptions with_known_ids(SimulationOptions options, const std::set<std::string>& ids) {
    for (const std::string& id : ids)
        if (options.saved.known.insert(id).second) options.undeclared.insert(id);
    return options;
}

// A saved failure keeps the adapter's defaults of its time. A Raft that is a program gets
// persistent workers, because it is slow to start.
Result<void> fit_to_raft(SimulationOptions& options, std::vector<scenarios::Scenario>& scenarios,
                         const std::string& saved_by, host::Notifier& notifier) {
    const scenarios::RaftUnderTest raft = options.raft();
    for (const scenarios::Scenario& scenario : scenarios)
        warn_of_other_raft(scenario, raft.name, notifier);
    if (auto errors = option_errors(options, scenarios); !errors.empty()) return errors;
    for (scenarios::Scenario& scenario : scenarios) {
        const SavedVerdict saved = verdict_beside(scenario.source.file);
        scenario.source.has_storm_limit |= saved.has_storm_limit;
        // A trace has no verdict beside it.
        keep_defaults(scenario, saved.defaults, saved.saved_by.empty() ? saved_by : saved.saved_by,
                      raft);
    }
    options.left_out = options.guest ? options.guest->keep_runnable(scenarios, notifier)
                                     : keep_runnable_by_our_raft(scenarios);
    if (raft.is_program)
        options.persistent_workers = std::make_shared<workers::PersistentWorkers>();
    return {};
}

Result<scenarios::Project> project_here() {
    if (const auto file = scenarios::find_project()) return scenarios::read_project(*file);
    return about(scenarios::project_file,
                 "there is no such file here or in a folder above; 'whitewater init' writes one");
}

// Returns true if `used` is the Raft that the project names, even if it was reached in another way,
// as by a unit test or from a failure's folder. Its file, command, checkout, and version must all
// agree.
bool is_raft_of(const scenarios::Project& project, const scenarios::RaftSource& used) {
    const scenarios::RaftSource named = raft_of(project);
    const auto is_same = [](const std::string& a, const std::string& b) {
        std::error_code ignored;
        return a == b || std::filesystem::equivalent(a, b, ignored);
    };
    // `cargo test` runs a copy of the project's adapter.
    const auto is_copy = [&] {
        const Result<Bytes> original = host::read_file(named.file);
        const Result<Bytes> copy = host::read_file(used.file);
        return original && copy && *original == *copy;
    };
    // An empty version agrees with any other.
    const bool has_version = named.version.empty() || used.version.empty() ||
                             rafts::without_v(named.version) == rafts::without_v(used.version);
    // A replay from a failure's folder puts a `cd` in front of the project's command.
    const std::string from_here =
        fmt::format("cd {} && {}", shell_word("./" + project.path_of(".")), named.command);
    if (!is_same(named.file, used.file) && !is_copy()) return false;
    const bool has_command =
        used.command == from_here ||
        is_same(main_class_or_command(named.command), main_class_or_command(used.command));
    return has_command && is_same(named.checkout, used.checkout) && has_version;
}

Diagnostic unnamed_raft_error(const std::string& file, const std::string& raft) {
    return about(file, fmt::format("this tested {}: name it with --raft or --raft-command", raft));
}

// Returns the part of the command's options that the simulator needs for each run, with the factory
// for the Raft to test. The caller adds the seed and the trace.
scenarios::RunOptions run_options(const SimulationOptions& options) {
    scenarios::RunOptions run;
    run.raft = options.raft();
    if (options.guest) run.consensus = options.guest->factory();
    for (const std::string& setting : options.saved.settings)
        if (const auto kind =
                inert_fault_in(setting).and_then(scenarios::value_for<scenarios::FaultKind>))
            run.inert.insert(*kind);
    // A student who hasn't reached part C would lose all state in a crash.
    if (last_finished_part(run.raft) < scenarios::LabPart::persistence)
        run.inert.insert({scenarios::FaultKind::crash, scenarios::FaultKind::restart});
    run.max_events = options.saved.max_events.value_or(scenarios::default_max_events);
    run.strict = options.saved.strict;
    run.fail_idle = options.saved.fail_idle;
    run.known = options.saved.known;
    run.fail_on = options.saved.fail_on;
    return run;
}

}  // namespace whitewater::campaign
