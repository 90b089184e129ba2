// Finds the files that a folder names, and decides whether they may run.
#include "tools/whitewater/replay/folder_raft.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "scenarios/campaign/versions/base.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/triage/project/kept_failure.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;
using scenarios::Project;
using scenarios::RaftSource;

namespace {

bool trusts_folders() {
    const char* const value = std::getenv("WHITEWATER_TRUST_FOLDERS");
    return value != nullptr && std::string_view(value) == "1";
}

const std::string& path_of_failure(const FailureFile& file) {
    return file.is_trace ? file.trace_file : file.folder;
}

// Returns the saved Raft as seen from here, if its relative paths start in `directory`.
RaftSource seen_from_here(const scenarios::SavedVerdict& saved, const fs::path& directory) {
    RaftSource source = saved.source;
    for (std::string* path : {&source.file, &source.checkout}) {
        const bool is_needed = std::ranges::contains(saved.raft_files, *path);
        if (is_needed && directory != ".") *path = (directory / *path).lexically_normal();
    }
    return source;
}

Diagnostic other_raft_error(const FailureFile& file) {
    return about(
        path_of_failure(file),
        fmt::format("this is a failure of {}, and not of the project's Raft; add --project "
                    "to try it with the project's, or --no-project for the former",
                    scenarios::name_for_people(file.saved.raft)));
}

// Opens the project's Raft, unless the failure is clearly another one's. A pass would then suggest
// that the other Raft is fixed.
Result<void> open_project_for(const FailureFile& file, Parsed parsed, CommandOptions& options) {
    if (parsed.has("project")) return open_chosen_raft(parsed, options);
    // A trace, or the folder of a kit's unit test, has only the name of its Raft.
    const bool has_source = !file.saved.source.is_empty();
    if (has_source ? !names_raft_of(*options.project, file)
                   : file.saved.raft.empty() != raft_of(*options.project).is_empty())
        return other_raft_error(file);
    // A project that names no version of its library gets the default, which may have moved on.
    const RaftSource own = raft_of(*options.project);
    if (is_bundled_release(own) && own.version.empty() && uses_raft_of_project(parsed) &&
        !file.saved.source.version.empty())
        parsed.options.try_emplace("raft-version", file.saved.source.version, false);
    if (auto opened = open_chosen_raft(parsed, options); !opened) return opened;
    if (!has_source && !campaign::has_same_name(file.saved.raft, options.simulation.raft().name))
        return other_raft_error(file);
    return {};
}

// Returns true if the project vouches for these files of an old version: it keeps the failure, or
// one of its profiles upgrades from them.
bool vouches_for(const Project& project, const fs::path& old_version, const FailureFile& file) {
    std::error_code ignored;
    const fs::path place =
        fs::proximate(file.folder, project.path_of(scenarios::kept_failures_folder), ignored);
    if (place.is_relative() && !place.string().starts_with("..")) return true;
    return std::ranges::any_of(project.profiles, [&](const auto& entry) {
        const scenarios::ProjectValue& named = entry.second.upgrade_from;
        return named && fs::equivalent(project.path_of(named.text), old_version, ignored);
    });
}

// Puts the old version that the folder names beside the Raft, unless the command line names one. A
// release, or a revision of the user's own repository, is no stranger's code, but a path may be.
Result<void> add_saved_old_version(const FailureFile& file, const Parsed& parsed,
                                   CommandOptions& options) {
    const std::string& name = file.saved.source.upgrade_from;
    if (name.empty() || !mixes_versions(file.scenario)) return {};
    const fs::path directory = campaign::directory_of(file.saved, file.folder).value_or(".");
    if (options.upgrade_from.empty()) {
        std::error_code ignored;
        const bool is_there = fs::exists(directory / name, ignored);
        options.upgrade_from = is_there ? (directory / name).lexically_normal().string() : name;
        const bool may_run =
            !names_raft(parsed) &&
            (trusts_folders() ||
             (options.project && vouches_for(*options.project, options.upgrade_from, file)));
        if (!may_run && fs::exists(options.upgrade_from, ignored))
            return about(file.folder,
                         "this folder names an old version; to run it, add "
                         "--upgrade-from " +
                             shell_word(options.upgrade_from));
        print_err("using the folder's old version: {}\n", options.upgrade_from);
    }
    if (auto opened = open_chosen_raft(parsed, options); !opened) return opened;
    // The project in `directory` would build the old version with its own command.
    return add_old_version(options, trusts_folders() ? directory : ".");
}

}  // namespace

Result<void> open_raft_for(const FailureFile& file, const Parsed& parsed, CommandOptions& options) {
    if (path_of_failure(file).empty()) return {};  // a scenario names no Raft
    if (mixes_versions(file.scenario)) rafts::Guest::keep_versions_apart();
    if (!names_raft(parsed) && options.project != nullptr) {
        if (auto opened = open_project_for(file, parsed, options); !opened) return opened;
    } else if (!names_raft(parsed) && !file.saved.raft.empty()) {
        if (!rafts::names_library(file.saved.source.file))
            if (auto refused = refuse_options_of_library(parsed); !refused) return refused;
        const auto guest =
            open_saved_raft(file, build_request_of(parsed), options.simulation.terms);
        if (!guest) return guest.errors();
        options.simulation.guest = *guest;
        options.has_opened_raft = true;
    }
    return add_saved_old_version(file, parsed, options);
}

bool names_raft_of(const Project& project, const FailureFile& file) {
    const scenarios::SavedVerdict& saved = file.saved;
    if (campaign::is_raft_of(project, seen_from_here(saved, project.path_of(".")))) return true;
    const Result<std::string> directory = campaign::directory_of(saved, file.folder);
    return directory && campaign::is_raft_of(project, seen_from_here(saved, *directory));
}

Result<std::shared_ptr<rafts::Guest>> open_saved_raft(const FailureFile& file,
                                                      const rafts::BuildRequest& request,
                                                      rafts::Guest::Terms terms) {
    scenarios::SavedVerdict saved = file.saved;
    if (saved.source.is_empty()) {
        Diagnostic error = campaign::unnamed_raft_error(path_of_failure(file), file.saved.raft);
        if (!file.saved.test_command.empty())
            error.message += ", or run " + file.saved.test_command;
        return error;
    }
    const bool is_requested = !request.version.empty() || !request.checkout.empty();
    if (is_requested) std::erase(saved.raft_files, std::exchange(saved.source.checkout, ""));
    const Result<std::string> directory = campaign::directory_of(saved, file.folder);
    if (!directory) return directory.errors();
    RaftSource source = seen_from_here(saved, *directory);
    source.upgrade_from.clear();  // it gets a line of its own
    const bool may_run = trusts_folders() || is_bundled_release(source);
    if (is_requested) source = {source.file, "", request.version, request.checkout};
    const std::string words = raft_words(source);
    const bool starts_elsewhere = source.file.empty() && *directory != ".";
    const std::string place = starts_elsewhere ? " in " + shell_word(*directory) : "";
    if (!may_run)
        return about(file.folder, fmt::format("this folder's Raft is neither bundled nor the "
                                              "project's; to run it{}, add {}",
                                              place, words));
    print_err("using the folder's Raft{}: {}\n", place, words);
    return campaign::open_raft_at(source, terms, *directory, console());
}

}  // namespace whitewater::tools
