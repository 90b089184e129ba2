// Lets the project's file supply the Raft and the options that the command line leaves out.
#include "tools/whitewater/options/raft_choice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "scenarios/campaign/versions/old_version.hpp"
#include "scenarios/campaign/versions/project_build.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/input.hpp"
#include "scenarios/host/outputs.hpp"
#include "scenarios/host/shell.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/triage/project/kept_failure.hpp"
#include "sim/base/hash.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/file.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::Project;
using scenarios::ProjectValue;

namespace {

void supply_option(Parsed& parsed, const char* option, const std::string& value) {
    if (!value.empty()) parsed.options.try_emplace(option, value, false);
}

// Moves an error about the Raft to the line of whitewater.toml that names that Raft.
Diagnostic in_file(const Project& project, const Diagnostic& error) {
    const ProjectValue* origin = project.raft ? &project.raft : &project.command;
    if (error.place.file == "--raft-source") origin = &project.source;
    if (error.place.file == "--raft-version") origin = &project.version;
    return *origin && error.place.line == 0 ? origin->mistake(error.message) : error;
}

// Opens the Raft that the command line names, if any. A program starts in `directory`.
Result<void> open_named_raft(const Parsed& parsed, CommandOptions& options,
                             const std::string& directory = ".") {
    using rafts::Guest;
    const Guest::Terms terms = options.simulation.terms;
    const std::string name = text_of(parsed, "raft");
    Result<std::shared_ptr<Guest>> guest;
    if (rafts::names_library(name))
        guest = Guest::build(name, build_request_of(parsed), terms, console());
    else if (auto refused = refuse_options_of_library(parsed); !refused)
        return refused;
    else if (parsed.has("raft"))
        guest = Guest::open(name, terms);
    else if (parsed.has("raft-command"))
        guest = Guest::start(text_of(parsed, "raft-command"), terms, console(), directory);
    else if (terms.saves_first)
        return about("--saves-first", "needs --raft or --raft-command");
    if (!guest) return guest.errors();
    options.simulation.guest = *guest;
    return {};
}

// Returns true if the command line spells out the very Raft that the project builds, as the printed
// commands do. Without a build, they would test what the last one has left.
bool spells_out_raft_of(const Project& project, const Parsed& parsed) {
    const auto is_same = [](const std::string& first, const std::string& second) {
        std::error_code ignored;
        return first == second || std::filesystem::equivalent(first, second, ignored);
    };
    const scenarios::RaftSource built = raft_of(project);
    return is_same(built.file, text_of(parsed, "raft")) &&
           is_same(built.checkout, text_of(parsed, "raft-source")) &&
           built.command == text_of(parsed, "raft-command");
}

bool plants_bug(const Parsed& parsed) {
    return std::ranges::any_of(texts_of(parsed, "set"), [](const std::string& setting) {
        return setting.starts_with("mutation");
    });
}

// Returns true if the command repeats a failure or continues a search. The project's options may
// have changed since, and then a failure would seem to be gone.
bool names_saved_run(const Parsed& parsed) {
    if (parsed.files.empty()) return parsed.has("resume") && !parsed.has("swarm");
    const std::string& file = parsed.files.front();
    if (parsed.files.size() > 1) return false;
    if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored))
        return scenarios::FailureFolder(file).is_complete();
    const Result<Bytes> bytes = host::read_input(file);
    return bytes && is_trace(*bytes);
}

// Returns the mistakes if an output would replace the project's file or its Raft.
std::vector<Diagnostic> errors_in_outputs_beside(const Project& project, const Parsed& parsed) {
    const std::vector<std::string> inputs{project.file, raft_of(project).file};
    for (const host::OutputFile& output :
         outputs_given(parsed, {"output", "html", "trace", "junit", "markdown"}))
        if (auto errors = host::output_errors(inputs, {output}, host::Dash::is_standard_output);
            !errors.empty())
            return errors;
    return {};
}

// A project's scenario is meant for the project's Raft, even if the command starts outside.
std::optional<Diagnostic> scenario_of_other_project(const Parsed& parsed) {
    for (const std::filesystem::path file : parsed.files) {
        if (std::error_code ignored; !std::filesystem::exists(file, ignored)) continue;
        const auto found = scenarios::find_project(
            std::filesystem::is_directory(file) ? file
                                                : std::filesystem::absolute(file).parent_path());
        if (!found) continue;
        const Result<Project> project = scenarios::read_project(*found);
        if (project && !raft_of(*project).is_empty())
            return about(file, fmt::format("this belongs to {}; run the command in that folder, or "
                                           "pass --no-project to test Whitewater's own Raft",
                                           *found));
    }
    return std::nullopt;
}

// The search for a project ends at a submodule, in which the user hardly means our own Raft.
std::optional<Diagnostic> project_around_repository() {
    std::error_code ignored;
    for (auto folder = std::filesystem::current_path(); folder.has_relative_path();
         folder = folder.parent_path())
        if (std::filesystem::exists(folder / scenarios::project_file, ignored))
            return about(folder,
                         "run the command in this project, or pass --no-project to test "
                         "Whitewater's own Raft");
    return std::nullopt;
}

// Returns the project whose file applies to the command, or null. Fails if the user probably means
// a project, but has started the command outside of it.
Result<std::shared_ptr<const Project>> project_to_test(const Parsed& parsed) {
    const bool insists = parsed.has("project");
    if (insists && parsed.has("no-project"))
        return about("--project", "cannot be combined with --no-project");
    if (!insists && (parsed.has("no-project") || names_raft(parsed))) return nullptr;
    if (!insists && !scenarios::find_project()) {
        if (plants_bug(parsed) || names_saved_run(parsed)) return nullptr;
        if (const auto error = scenario_of_other_project(parsed)) return *error;
        if (const auto error = project_around_repository()) return *error;
        return nullptr;
    }
    const Result<Project> project = campaign::project_here();
    if (!project) return project.errors();
    if (!insists && plants_bug(parsed) && !raft_of(*project).is_empty()) return nullptr;
    if (auto errors = errors_in_outputs_beside(*project, parsed); !errors.empty()) return errors;
    return std::make_shared<const Project>(*project);
}

}  // namespace

void add_project_options(po::options_description& options) {
    auto add = options.add_options();
    add("project",
        "test the project's Raft, which is the default inside a project, even for a failure of "
        "another Raft");
    add("no-project", "ignore whitewater.toml");
}

void prefer_project(Parsed& parsed) {
    if (names_raft(parsed) && !parsed.has("no-project") && scenarios::find_project())
        parsed.options.try_emplace("project");
}

std::vector<Diagnostic> read_options_and_project(const Parsed& parsed, CommandOptions& options) {
    const Result<std::shared_ptr<const Project>> project = project_to_test(parsed);
    if (!project) return project.errors();
    options.project = *project;
    if (!options.project || names_saved_run(parsed))
        return read_simulation_options(parsed, options);
    // The project's `set` is meant for random scenarios. It comes first, so the command line wins.
    for (const ProjectValue& setting : options.project->settings)
        if (parsed.files.empty()) options.simulation.saved.settings.push_back(setting.text);
    return read_options_over_project(*options.project, parsed, options);
}

std::vector<Diagnostic> read_options_over_project(const Project& project, Parsed parsed,
                                                  CommandOptions& options) {
    if (plants_bug(parsed) && !raft_of(project).is_empty())
        return {about("--set",
                      "only Whitewater's own Raft has mutations, and this tests the project's")};
    supply_option(parsed, "fail-on", project.fail_on.text);
    for (const auto& [name, value] : project.options)
        options.simulation.saved.settings.push_back(fmt::format("option {}={}", name, value.text));
    std::vector<Diagnostic> errors = read_simulation_options(parsed, options);
    for (const Project::Known& known : project.known)
        if (known.id) options.simulation.saved.known.insert(known.id.text);
    return errors;
}

bool uses_raft_of_project(const Parsed& parsed) {
    return !names_raft(parsed) && !parsed.has("raft-source") && !parsed.has("raft-version");
}

// Runs the project's `build`, and opens its Raft, as if the command line named it. Another Raft on
// the command line replaces the project's, and skips the build. --raft-source and --raft-version
// replace only the library's version. If the file has chosen all of it, an error names its line.
Result<void> open_raft_of(const Project& project, Parsed parsed, CommandOptions& options) {
    if (!names_raft(parsed) || spells_out_raft_of(project, parsed))
        if (const auto done = campaign::build_project(project, console()); !done) return done;
    if (names_raft(parsed)) return open_named_raft(parsed, options);
    if (const auto error = lack_of_raft_in(project); error && !plants_bug(parsed)) return *error;
    const bool is_chosen_by_file = uses_raft_of_project(parsed);
    const scenarios::RaftSource source = raft_of(project);
    // `parsed` is a copy, so the caller can still tell what the user has typed.
    supply_option(parsed, "raft", source.file);
    supply_option(parsed, "raft-command", source.command);
    if (is_chosen_by_file) {
        supply_option(parsed, "raft-source", source.checkout);
        supply_option(parsed, "raft-version", source.version);
    }
    Result<void> opened = open_named_raft(parsed, options, project.path_of("."));
    if (opened || !is_chosen_by_file) return opened;
    return in_file(project, opened.errors().front());
}

Result<void> open_chosen_raft(const Parsed& parsed, CommandOptions& options) {
    if (std::exchange(options.has_opened_raft, true)) return {};
    if (options.project != nullptr) {
        if (auto opened = open_raft_of(*options.project, parsed, options); !opened) return opened;
        const std::vector<Diagnostic> mistakes =
            mistakes_in(*options.project, /*kept=*/{}, options.simulation.raft());
        return mistakes.empty() ? Result<void>() : mistakes;
    }
    if (names_raft(parsed) && !parsed.has("no-project"))
        if (const Result<Project> project = campaign::project_here())
            return open_raft_of(*project, parsed, options);
    return open_named_raft(parsed, options);
}

Result<void> add_old_version(CommandOptions& options, const std::string& directory) {
    campaign::SimulationOptions& simulation = options.simulation;
    if (options.upgrade_from.empty() || simulation.raft().has_old_version()) return {};
    const auto guest =
        campaign::guest_upgraded_from(options.upgrade_from, simulation, console(), directory);
    if (!guest) return guest.errors();
    simulation.guest = *guest;
    simulation.upgrade_notes = campaign::notes_on_untested_changes(**guest);
    return {};
}

Result<void> choose_raft(const Parsed& parsed, CommandOptions& options,
                         std::vector<scenarios::Scenario>& scenarios) {
    if (auto opened = open_chosen_raft(parsed, options); !opened) return opened;
    if (auto added = add_old_version(options); !added) return added;
    note_chosen_raft(parsed, options);
    // A pass must not be mistaken for one of the project's Raft, or the other way around.
    if (const Result<Project> project = campaign::project_here();
        project && !raft_of(*project).is_empty()) {
        options.digest.ending = "; tested " + options.simulation.raft().title();
        if (!campaign::is_raft_of(*project, options.simulation.source()))
            options.digest.ending += ", NOT the project's";
    }
    return fit_to_raft(options.simulation, scenarios, options.failure_saved_by, console());
}

// The project's Raft needs no name, which also keeps a command right in another clone. Inside a
// project, our own Raft needs one.
void note_chosen_raft(const Parsed& parsed, CommandOptions& options) {
    const Result<Project> project = campaign::project_here();
    const bool is_by_project = options.project != nullptr && uses_raft_of_project(parsed);
    campaign::SimulationOptions& simulation = options.simulation;
    simulation.ignores_project = options.project == nullptr && scenarios::find_project();
    if (simulation.guest == nullptr) {
        if (project && !is_by_project) simulation.raft_option = " --no-project";
        return;
    }
    const scenarios::RaftSource& source = simulation.guest->source();
    // `cargo test` names a copy of the project's Raft, which may not last. is_raft_of() lets any
    // version pass for a missing one, but a seed needs the very version.
    const bool is_copy = options.project != nullptr &&
                         campaign::is_raft_of(*options.project, source) &&
                         raft_of(*options.project).version == source.version;
    if (is_by_project)
        simulation.raft_option = upgrade_words(source);
    else if (is_copy)
        simulation.raft_option = " --project" + upgrade_words(source);
    else
        simulation.raft_option = " " + raft_words(source);
    for (const std::string& flag : simulation.terms.flags()) simulation.raft_option += " " + flag;
}

// Skips untracked files, which include our own output, unless they are Python sources.
std::string hash_of_tracked_files(const std::filesystem::path& folder) {
    std::uint64_t hash = 0;
    for (const char* files : {"ls-files -z", "ls-files -z --others --exclude-standard '*.py'"})
        for (const std::string& name : host::git_list(folder, files))
            if (const Result<Bytes> content = host::read_file(folder / name))
                hash ^= hash_text(as_text(*content), hash_text(name));
    return hash == 0 ? "" : fmt::format("-{:08x}", hash >> 32);
}

// The adapter's hash covers neither the modules nor the shared libraries that it loads.
void note_sources(const Parsed& parsed, CommandOptions& options) {
    if (options.simulation.guest && options.project && uses_raft_of_project(parsed))
        options.simulation.sources_of_program =
            hash_of_tracked_files(options.project->path_of("."));
}

// names_library() rules out a shared object whose file name only begins with '@'.
bool is_bundled_release(const scenarios::RaftSource& raft) {
    return raft.file.starts_with('@') && raft.checkout.empty() && rafts::names_library(raft.file);
}

bool is_trace(const Bytes& bytes) {
    return sim::is_binary_trace(bytes) || sim::is_text_trace(bytes) ||
           as_text(bytes).starts_with(R"({"format":)");
}

}  // namespace whitewater::tools
