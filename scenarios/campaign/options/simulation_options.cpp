// Reads the options of a simulation from the command line.
#include "scenarios/campaign/options/simulation_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/language/applicability.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/rafts/build/builder.hpp"
#include "scenarios/report/markdown/course_lab.hpp"
#include "scenarios/report/saved/saved_defaults.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/verdict/tally.hpp"
#include "scenarios/workers/pool.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::campaign {

namespace po = boost::program_options;

namespace {

constexpr std::uint64_t max_jobs = 1'000;

// Adds each value of --raft-option to the settings, or an error if it isn't NAME=VALUE.
void read_raft_options(const std::vector<std::string>& given, SimulationOptions& options,
                       std::vector<Diagnostic>& errors) {
    for (const std::string& option : given) {
        const std::size_t equals = option.find('=');
        const bool has_one_equals = equals != std::string::npos && equals == option.rfind('=');
        const bool has_name_and_value = equals != 0 && equals + 1 != option.size();
        if (has_one_equals && has_name_and_value && !option.contains(' '))
            options.add_settings({std::string(scenarios::raft_option_prefix) + option});
        else
            errors.push_back(about(
                "--raft-option",
                fmt::format("'{}' {}; write, for example, storage=async", option,
                            equals == std::string::npos ? "has no '='" : "is not NAME=VALUE")));
    }
}

// Returns the mistakes in --raft-option or, without any, those in the `option` lines.
std::vector<Diagnostic> option_errors(const SimulationOptions& options,
                                      const std::vector<scenarios::Scenario>& files) {
    const auto* adapter = options.guest == nullptr ? nullptr : &options.guest->raft().adapter();
    std::vector<Diagnostic> errors;
    for (const std::string& setting : options.setup) {
        const std::optional<std::string> option = raft_option_in(setting);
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

// Reads the options whose values are counts.
void read_counts(const tools::Parsed& parsed, SimulationOptions& options,
                 std::vector<Diagnostic>& errors) {
    options.jobs = workers::available_cores();
    if (parsed.has("jobs"))
        if (const auto jobs = tools::count_of(parsed, "jobs", errors)) {
            if (*jobs == 0 || *jobs > max_jobs)
                errors.push_back(about("--jobs", fmt::format("must be 1 to {}", max_jobs)));
            options.jobs = static_cast<unsigned>(*jobs);
            rafts::jobs_of_builds =
                options.jobs;  // without --jobs, each build tool chooses for itself
        }
    if (parsed.has("max-events")) {
        options.max_events = tools::count_of(parsed, "max-events", errors);
        if (options.max_events == 0) errors.push_back(about("--max-events", "must be at least 1"));
    }
}

}  // namespace

// Appends values of --set. All go to `settings`, which is saved with results. `inert=FAULT` also
// turns off that kind of fault, and any other value overrides a line of the scenario's setup.
std::optional<Diagnostic> VerdictOptions::add_settings(const std::vector<std::string>& more) {
    constexpr std::string_view prefix = "inert=";
    std::optional<Diagnostic> error;
    for (const std::string& setting : more) {
        settings.push_back(setting);
        if (!setting.starts_with(prefix)) {
            setup.push_back(setting);
            continue;
        }
        const std::string name = setting.substr(prefix.size());
        if (const auto kind = scenarios::value_for<scenarios::FaultKind>(name))
            inert.insert(*kind);
        else
            error = about("--set",
                          fmt::format("there is no fault called '{}'{}", name,
                                      scenarios::did_you_mean(
                                          name, scenarios::words_for<scenarios::FaultKind>())));
    }
    return error;
}

// Declares the options that `run`, `explore`, and the other commands that simulate have in common.
void add_simulation_options(po::options_description& options) {
    options.add_options()("jobs,j", tools::text_value("N"),
                          "run up to N seeds in parallel (default: the number of cores)")(
        "set", po::value<std::vector<std::string>>()->composing()->value_name("SETTING"),
        "override a scenario setting, as in nodes=7 or 'network loss=5%'; inert=FAULT disables one "
        "kind of fault")(
        "max-events", tools::text_value("N"),
        "stop a run as undecided after N events (default: 100000000, which takes a few minutes)")(
        "raft", tools::text_value("RAFT"),
        "test this Raft instead of Whitewater's own; name a bundled adapter such as @etcd (see "
        "'whitewater list --rafts'), an adapter's folder, or a shared object that implements "
        "whitewater.h")("raft-version", tools::text_value("VERSION"),
                        "test this version of the library, fetched from its package registry")(
        "raft-source", tools::text_value("DIR"), "test the library's source code in this folder")(
        "raft-command", tools::text_value("CMD"),
        "test the Raft in this program, which must speak the pipe protocol (tools/docs/formats.md) "
        "on standard input and output")(
        "raft-option", po::value<std::vector<std::string>>()->composing()->value_name("NAME=VALUE"),
        "set an option of the adapter")(
        "upgrade-from", tools::text_value("OLD"),
        "test a rolling upgrade from this version: a git revision, a folder, a built adapter, or a "
        "release of the library")("saves-first",
                                  "apply each call's saves before its other actions; this hides "
                                  "bugs, so use it only if the adapter reports them out of order")(
        "beyond-needs",
        "also inject faults outside this Raft's fault model, such as reordered messages")(
        "known", po::value<std::vector<std::string>>()->composing()->value_name("ID"),
        "suppress failures with this ID or from this check, along with their consequences")(
        "strict", "also fail if the store violated real-time order without any client noticing")(
        "fail-idle",
        "fail a run as vacuous if a fault, such as a partition or a pause, had no effect");
    tools::add_fail_on_option(options);
}

SimulationOptions with_known_ids(SimulationOptions options, const std::set<std::string>& ids) {
    for (const std::string& id : ids)
        if (options.known.insert(id).second) options.undeclared.insert(id);
    return options;
}

std::set<std::string> known_option_values(const tools::Parsed& parsed) {
    const std::vector<std::string> known =
        parsed.has("known") ? parsed.options["known"].as<std::vector<std::string>>()
                            : std::vector<std::string>();
    return {known.begin(), known.end()};
}

// Reads the options that add_simulation_options() declares, and returns all mistakes at once. It
// doesn't open the Raft to test, because that may take a build.
std::vector<Diagnostic> read_simulation_options(const tools::Parsed& parsed,
                                                SimulationOptions& options) {
    std::vector<Diagnostic> errors;
    if (parsed.has("set"))
        if (const auto error =
                options.add_settings(parsed.options["set"].as<std::vector<std::string>>()))
            errors.push_back(*error);
    if (parsed.has("raft-option"))
        read_raft_options(parsed.options["raft-option"].as<std::vector<std::string>>(), options,
                          errors);
    read_counts(parsed, options, errors);
    // This assigns only the base class, which has the options for the summary.
    static_cast<tools::DigestOptions&>(options) = tools::digest_options_in(parsed);
    options.known = known_option_values(parsed);
    if (parsed.has("raft") && parsed.has("raft-command"))
        errors.push_back(about("--raft", "cannot be combined with --raft-command"));
    // A BuildRequest takes an empty value for none, so the default version would be tested.
    for (const std::string name : {"raft-version", "raft-source", "upgrade-from"})
        if (parsed.has(name.c_str()) && tools::text_of(parsed, name.c_str()).empty())
            errors.push_back(about("--" + name, "its value is empty"));
    options.upgrade_from = tools::text_of(parsed, "upgrade-from");
    if (parsed.has("upgrade-from")) rafts::Guest::keep_versions_apart();
    if (parsed.has("upgrade-from") && parsed.has("coverage"))
        errors.push_back(about("--coverage", "cannot be combined with --upgrade-from"));
    options.terms = {.is_beyond_needs = parsed.has("beyond-needs"),
                     .saves_first = parsed.has("saves-first")};
    options.strict = parsed.has("strict");
    options.fail_idle = parsed.has("fail-idle");
    options.fail_on = tools::fail_on_given(parsed, errors);
    options.is_interrupted = host::is_interrupted;
    return errors;
}

bool names_raft(const tools::Parsed& parsed) {
    return parsed.has("raft") || parsed.has("raft-command");
}

rafts::BuildRequest build_request_of(const tools::Parsed& parsed) {
    return {.version = tools::text_of(parsed, "raft-version"),
            .checkout = tools::text_of(parsed, "raft-source"),
            .has_coverage = parsed.has("coverage")};
}

std::optional<Diagnostic> option_without_library(const tools::Parsed& parsed) {
    for (const std::string name : {"raft-version", "raft-source"})
        if (parsed.options.contains(name))
            return about("--" + name,
                         "needs a library that Whitewater builds, such as --raft @etcd; see "
                         "'whitewater list --rafts'");
    return std::nullopt;
}

// Checks that the Raft has the options which the scenarios set, and moves the scenarios that it
// can't run to `options.left_out`. A saved failure keeps the adapter's defaults of its time. A Raft
// that is a program gets persistent workers, because it is slow to start.
std::optional<int> fit_to_raft(SimulationOptions& options,
                               std::vector<scenarios::Scenario>& scenarios) {
    for (const scenarios::Scenario& scenario : scenarios)
        warn_of_other_raft(scenario, options.raft());
    if (const auto errors = option_errors(options, scenarios); !errors.empty())
        return host::report_errors(errors);
    for (scenarios::Scenario& scenario : scenarios) {
        const SavedVerdict saved = verdict_beside(scenario.source.file);
        scenario.source.has_storm_limit |= saved.has_storm_limit;
        if (options.guest == nullptr) continue;
        keep_defaults(scenario, saved.defaults, &options.guest->raft());
        // A trace has no verdict beside it.
        keep_switches(scenario, saved.saved_by.empty() ? options.failure_saved_by : saved.saved_by,
                      &options.guest->raft());
    }
    if (options.guest == nullptr) {
        options.left_out = keep_runnable_by_our_raft(scenarios);
        return std::nullopt;
    }
    options.left_out = options.guest->keep_runnable(scenarios);
    if (options.guest->is_program())
        options.persistent_workers = std::make_shared<workers::PersistentWorkers>();
    return std::nullopt;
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
    run.inert = options.inert;
    // A student who hasn't reached part C would lose all state in a crash.
    if (options.guest &&
        scenarios::last_finished_part(options.guest->raft()) < scenarios::LabPart::persistence)
        run.inert.insert({scenarios::FaultKind::crash, scenarios::FaultKind::restart});
    run.max_events = options.max_events.value_or(scenarios::default_max_events);
    run.strict = options.strict;
    run.fail_idle = options.fail_idle;
    run.known = options.known;
    run.fail_on = options.fail_on;
    if (options.guest != nullptr) {
        run.consensus = options.guest->factory();
        run.raft = options.guest->title_and_hash();
        run.guest = &options.guest->raft();
        run.raft_flags = options.terms.flags();
    }
    return run;
}

}  // namespace whitewater::campaign
