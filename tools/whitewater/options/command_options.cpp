// Declares the common options of the commands, and reads their values.
#include "tools/whitewater/options/command_options.hpp"

#include <fmt/format.h>

#include "scenarios/host/interrupt.hpp"
#include "scenarios/language/quantity.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

// Appends the values of --set and --raft-option to `settings`.
void read_settings(const Parsed& parsed, Words& settings, std::vector<Diagnostic>& errors) {
    const Words given = texts_of(parsed, "set");
    settings.append_range(given);
    if (const auto checked = campaign::check_inert_faults(given); !checked)
        errors.append_range(checked.errors());
    for (const std::string& option : texts_of(parsed, "raft-option")) {
        const std::size_t equals = option.find('=');
        const bool has_one_equals = equals != std::string::npos && equals == option.rfind('=');
        const bool has_name_and_value = equals != 0 && equals + 1 != option.size();
        if (has_one_equals && has_name_and_value && !option.contains(' ')) {
            settings.push_back(std::string(scenarios::raft_option_prefix) + option);
            continue;
        }
        const char* const flaw = equals == std::string::npos ? "has no '='" : "is not NAME=VALUE";
        errors.push_back(
            about("--raft-option",
                  fmt::format("'{}' {}; write, for example, storage=async", option, flaw)));
    }
}

// Reads --jobs and --max-events.
void read_limits(const Parsed& parsed, campaign::SimulationOptions& options,
                 std::vector<Diagnostic>& errors) {
    constexpr std::uint64_t max_jobs = 1'000;
    options.jobs = workers::available_cores();
    if (const auto jobs = count_of(parsed, "jobs", errors)) {
        if (*jobs == 0 || *jobs > max_jobs)
            errors.push_back(about("--jobs", fmt::format("must be 1 to {}", max_jobs)));
        options.jobs = static_cast<unsigned>(*jobs);
        rafts::jobs_of_builds = options.jobs;  // without --jobs, each build tool chooses for itself
    }
    options.saved.max_events = count_of(parsed, "max-events", errors);
    if (options.saved.max_events == 0)
        errors.push_back(about("--max-events", "must be at least 1"));
}

// Returns the mistakes in the options that name the Raft and its old version.
std::vector<Diagnostic> errors_in_raft_names(const Parsed& parsed) {
    std::vector<Diagnostic> errors;
    if (parsed.has("raft") && parsed.has("raft-command"))
        errors.push_back(about("--raft", "cannot be combined with --raft-command"));
    // A BuildRequest takes an empty value for none, so the default version would be tested.
    for (const char* name : {"raft-version", "raft-source", "upgrade-from"})
        if (parsed.has(name) && text_of(parsed, name).empty())
            errors.push_back(about(fmt::format("--{}", name), "its value is empty"));
    if (parsed.has("upgrade-from") && parsed.has("coverage"))
        errors.push_back(about("--coverage", "cannot be combined with --upgrade-from"));
    return errors;
}

}  // namespace

void add_simulation_options(po::options_description& options) {
    auto add = options.add_options();
    add("jobs,j", text_value("N"), "run up to N seeds in parallel (default: the number of cores)");
    add("set", text_values("SETTING"),
        "override a scenario setting, as in nodes=7 or 'network loss=5%'; inert=FAULT disables one "
        "kind of fault");
    add("max-events", text_value("N"),
        "stop a run as undecided after N events (default: 100000000, which takes a few minutes)");
    add("raft", text_value("RAFT"),
        "test this Raft instead of Whitewater's own; name a bundled adapter such as @etcd (see "
        "'whitewater list --rafts'), an adapter's folder, or a shared object that implements "
        "whitewater.h");
    add("raft-version", text_value("VERSION"),
        "test this version of the library, fetched from its package registry");
    add("raft-source", text_value("DIR"), "test the library's source code in this folder");
    add("raft-command", text_value("CMD"),
        "test the Raft in this program, which must speak the pipe protocol (tools/docs/formats.md) "
        "on standard input and output");
    add("raft-option", text_values("NAME=VALUE"), "set an option of the adapter");
    add("upgrade-from", text_value("OLD"),
        "test a rolling upgrade from this version: a git revision, a folder, a built adapter, or a "
        "release of the library");
    add("saves-first",
        "apply each call's saves before its other actions; this hides bugs, so use it only if the "
        "adapter reports them out of order");
    add("beyond-needs",
        "also inject faults outside this Raft's fault model, such as reordered messages");
    add("known", text_values("ID"),
        "suppress failures with this ID or from this check, along with their consequences");
    add("strict", "also fail if the store violated real-time order without any client noticing");
    add("fail-idle",
        "fail a run as vacuous if a fault, such as a partition or a pause, had no effect");
    add_fail_on_option(options);
}

std::vector<Diagnostic> read_simulation_options(const Parsed& parsed, CommandOptions& options) {
    campaign::SimulationOptions& simulation = options.simulation;
    scenarios::SavedOptions& saved = simulation.saved;
    std::vector<Diagnostic> errors;
    read_settings(parsed, saved.settings, errors);
    read_limits(parsed, simulation, errors);
    errors.append_range(errors_in_raft_names(parsed));
    saved.fail_on = fail_on_given(parsed, errors);
    saved.known.insert_range(texts_of(parsed, "known"));
    saved.strict = parsed.has("strict");
    saved.fail_idle = parsed.has("fail-idle");
    simulation.terms = {.is_beyond_needs = parsed.has("beyond-needs"),
                        .saves_first = parsed.has("saves-first")};
    simulation.is_interrupted = host::is_interrupted;
    options.digest = digest_options_in(parsed);
    options.upgrade_from = text_of(parsed, "upgrade-from");
    if (parsed.has("upgrade-from")) rafts::Guest::keep_versions_apart();
    return errors;
}

void add_seed_options(po::options_description& options) {
    auto add = options.add_options();
    add("seed", text_value("N"), "run with this seed (default: the scenario's)");
    add("seeds", text_value("A..B"), "run every seed in this range, such as 1..1000");
}

std::optional<campaign::Seeds> seeds_given(const Parsed& parsed, std::vector<Diagnostic>& errors) {
    const bool is_range = parsed.has("seeds");
    if (!is_range && !parsed.has("seed")) return std::nullopt;
    if (is_range && parsed.has("seed")) {
        errors.push_back(about("--seed", "cannot be combined with --seeds"));
        return std::nullopt;
    }
    const char* const name = is_range ? "seeds" : "seed";
    const std::string text = text_of(parsed, name);
    const Result<campaign::Seeds> seeds = campaign::parse_seeds(fmt::format("--{}", name), text);
    if (!seeds) {
        errors.append_range(seeds.errors());
        return std::nullopt;
    }
    // People write --seeds 100 and expect a hundred seeds.
    if (is_range && seeds->last > 1 && scenarios::read_count(text).value)
        print_err("--seeds {0} runs only seed {0}; for {0} seeds, write --seeds 1..{0}\n",
                  seeds->last);
    return *seeds;
}

std::vector<host::OutputFile> outputs_given(const Parsed& parsed, const Words& options) {
    using host::FileKind;
    std::vector<host::OutputFile> outputs;
    for (const std::string& option : options) {
        if (!parsed.options.contains(option)) continue;
        const std::string name = text_of(parsed, option.c_str());
        const FileKind kind = option == "output" ? FileKind::scenario : FileKind::other;
        outputs.push_back({"--" + option, name, kind});
        if (option == "trace" && host::has_foreign_standard_error(name))
            outputs.push_back(
                {"--trace", host::standard_error_file(name), kind, host::NameSource::derived});
    }
    return outputs;
}

bool names_raft(const Parsed& parsed) {
    return parsed.has("raft") || parsed.has("raft-command");
}

rafts::BuildRequest build_request_of(const Parsed& parsed) {
    return {.version = text_of(parsed, "raft-version"),
            .checkout = text_of(parsed, "raft-source"),
            .has_coverage = parsed.has("coverage")};
}

Result<void> refuse_options_of_library(const Parsed& parsed) {
    for (const char* name : {"raft-version", "raft-source"})
        if (parsed.has(name))
            return about(fmt::format("--{}", name),
                         "needs a library that Whitewater builds, such as --raft @etcd; see "
                         "'whitewater list --rafts'");
    return {};
}

}  // namespace whitewater::tools
