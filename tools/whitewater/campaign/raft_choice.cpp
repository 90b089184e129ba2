// Lets the project's file supply the options that the command line leaves out.
#include "tools/whitewater/campaign/raft_choice.hpp"

#include <fmt/format.h>

#include "scenarios/failure/project/kept_failure.hpp"
#include "tools/whitewater/adapters/libraries/builder.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/outputs.hpp"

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

}  // namespace

std::vector<Diagnostic> read_options_over_project(const Project& project, Parsed parsed,
                                                  SimulationOptions& options) {
    supply_option(parsed, "fail-on", project.fail_on.text);
    for (const auto& [name, value] : project.options)
        options.add_settings({fmt::format("option {}={}", name, value.text)});
    std::vector<Diagnostic> errors = read_simulation_options(parsed, options);
    for (const Project::Known& known : project.known)
        if (known.id) options.known.insert(known.id.text);
    return errors;
}

bool uses_raft_of_project(const Parsed& parsed) {
    return !names_raft(parsed) && !parsed.has("raft-source") && !parsed.has("raft-version");
}

// Runs the project's `build`, and opens its Raft, as if the command line named it. --raft and
// --raft-command replace the project's Raft, and skip the build. --raft-source and --raft-version
// replace only the library's version. If the file has chosen all of it, an error names its line.
std::vector<Diagnostic> open_raft_of(const Project& project, Parsed parsed,
                                     SimulationOptions& options) {
    if (names_raft(parsed)) return open_named_raft(parsed, options);
    const std::string folder = project.path_of(".");
    if (project.build) {
        print_err_lines(project.build.text + "\n");
        if (const BuildOutcome build = run_build(project.build.text, folder); !build)
            return {project.build.mistake("this command failed" + build.places_text())};
    }
    const bool is_chosen_by_file = uses_raft_of_project(parsed);
    const scenarios::RaftSource source = raft_of(project);
    // `parsed` is a copy, so the caller can still tell what the user has typed.
    supply_option(parsed, "raft", source.file);
    supply_option(parsed, "raft-command", source.command);
    if (is_chosen_by_file) {
        supply_option(parsed, "raft-source", source.checkout);
        supply_option(parsed, "raft-version", source.version);
    }
    std::vector<Diagnostic> errors = open_named_raft(parsed, options, folder);
    if (errors.empty() || !is_chosen_by_file) return errors;
    return {in_file(project, errors[0])};
}

void add_project_option(boost::program_options::options_description& options) {
    options.add_options()("project",
                          "build and test the project's Raft, with the options in whitewater.toml");
}

void add_no_project_option(boost::program_options::options_description& options) {
    options.add_options()("no-project", "ignore whitewater.toml and run Whitewater's own Raft");
}

void prefer_project(Parsed& parsed) {
    if (!parsed.has("no-project") && scenarios::find_project())
        parsed.options.try_emplace("project");
}

// Reads the options of a simulation. With --project, whitewater.toml supplies those that the
// command line leaves out, and its Raft is built and opened. An output file that would replace the
// project's file or its Raft is refused first.
std::vector<Diagnostic> read_options_and_project(const Parsed& parsed, SimulationOptions& options) {
    if (!parsed.has("project")) return read_simulation_options(parsed, options);
    const Result<Project> project = project_here();
    if (!project) return project.errors();
    const std::vector<std::string> inputs{project.value().file, raft_of(project.value()).file};
    for (const OutputFile& output :
         outputs_given(parsed, {"output", "html", "trace", "junit", "markdown"}))
        if (auto errors = output_errors(inputs, {output}, Dash::is_standard_output);
            !errors.empty())
            return errors;
    // The project's settings come first, so that those of the command line win.
    for (const ProjectValue& setting : project.value().settings)
        if (parsed.files.empty()) options.add_settings({setting.text});
    if (auto errors = read_options_over_project(project.value(), parsed, options); !errors.empty())
        return errors;
    if (auto errors = open_raft_of(project.value(), parsed, options); !errors.empty())
        return errors;
    options.is_raft_of_project = uses_raft_of_project(parsed);
    return mistakes_in(project.value(), /*kept=*/{}, run_options(options).guest);
}

}  // namespace whitewater::tools
