// Finds and opens the base, the version that a changed Raft is compared with, by the value of
// --base.
#include "scenarios/campaign/versions/base.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <string>

#include "scenarios/campaign/versions/altered_files.hpp"
#include "scenarios/campaign/versions/project_build.hpp"
#include "scenarios/campaign/versions/project_copy.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/host/shell.hpp"
#include "scenarios/rafts/build/build_cache.hpp"
#include "scenarios/rafts/guest.hpp"

namespace whitewater::campaign {

namespace fs = std::filesystem;
using adapters::FileWatch;
using scenarios::Project;
using scenarios::RaftSource;

namespace {

const std::chrono::system_clock::time_point start_of_command = std::chrono::system_clock::now();

// Goes by the time of the inode, because an installation may preserve that of the content.
bool has_changed_since_start(const std::string& file) {
    struct stat status{};
    if (::stat(file.c_str(), &status) != 0) return false;
    const auto changed = std::chrono::seconds(status.st_ctim.tv_sec) +
                         std::chrono::nanoseconds(status.st_ctim.tv_nsec);
    return changed > start_of_command.time_since_epoch();
}

// Keeps git from finding the user's repository if it runs in the cache, which may lie inside that
// repository. A build that asks git for the root would compile the change's files.
void hide_repository_from_cache() {
    constexpr const char* variable = "GIT_CEILING_DIRECTORIES";
    const std::string cache = fs::weakly_canonical(rafts::BuildCache::folder());
    const char* const others = std::getenv(variable);
    if (others != nullptr && std::string_view(others).starts_with(cache)) return;
    ::setenv(variable, (others == nullptr ? cache : cache + ":" + others).c_str(), 1);
}

// Returns shell code that points each variable that names a path of the change, as CI_PROJECT_DIR
// does, at that path in the copy, if the copy has it.
std::string variables_for_copy(const fs::path& folder, const ProjectCopy& copy) {
    std::string code;
    std::error_code ignored;
    for (char** variable = environ; *variable != nullptr; ++variable) {
        const std::string_view pair = *variable;
        const std::string_view name = pair.substr(0, pair.find('='));
        const fs::path value = pair.substr(std::min(name.size() + 1, pair.size()));
        if (!value.is_absolute() || name == "HOME" || name == "PWD") continue;
        const fs::path below = fs::relative(value, folder, ignored);
        const fs::path in_copy = fs::weakly_canonical(copy.folder() / below, ignored);
        if (!below.empty() && host::is_within(in_copy, fs::weakly_canonical(copy.top())) &&
            fs::exists(in_copy, ignored))
            code += fmt::format("export {}\n",
                                shell_word(fmt::format("{}={}", name, in_copy.string())));
    }
    return code;
}

// Returns a shared library that both versions would load, and that has changed since this command
// began, or else an empty string. That happens if both builds install to one place.
std::string rebuilt_file_of_both(const rafts::Guest& change, const rafts::Guest& base) {
    if (change.deferred_object() == nullptr || base.deferred_object() == nullptr) return {};
    // The cache has one file for two builds that give the same bytes.
    const fs::path cache = fs::absolute(rafts::BuildCache::folder());
    std::error_code ignored;
    for (const std::string& file : change.deferred_object()->libraries())
        for (const std::string& other : base.deferred_object()->libraries())
            if (fs::equivalent(file, other, ignored) && !host::is_within(file, cache) &&
                has_changed_since_start(file))
                return file;
    return {};
}

using OpenedRaft = Result<std::shared_ptr<rafts::Guest>>;

bool looks_like_version(std::string_view name) {
    name.remove_prefix(name.starts_with('v') ? 1 : 0);
    return !name.empty() && std::isdigit(static_cast<unsigned char>(name[0])) != 0 &&
           name.contains('.') && !name.contains("...");
}

// Returns the name of the shipped adapter of which this one is a copy, or an empty string.
std::string shipped_original_of(const std::string& adapter) {
    const Result<rafts::LibraryManifest> copy = rafts::manifest_of(adapter);
    if (!copy || copy->is_shipped()) return {};
    for (const std::string& name : rafts::shipped_libraries().value_or(Words()))
        if (const auto shipped = rafts::manifest_of(name);
            shipped && shipped->library == copy->library)
            return name;
    return {};
}

std::string title_of_commit(const std::string& name, const std::string& commit) {
    return fmt::format("{} ({:.7})", name, commit);
}

// The older version that a user has named, and the words for its use.
struct NamedVersion {
    std::string name;
    std::string option;
    std::string_view noun;
    std::string_view way_out{};  // ends the message about a version that doesn't work
    bool is_compared = false;
};

class BaseOpener {
  public:
    BaseOpener(const NamedVersion& older, const Project& project, const SimulationOptions& options,
               host::Notifier& notifier)
        : older_(older),
          project_(project),
          changed_(options.guest),
          terms_(options.terms),
          notifier_(notifier) {}

    // Opens the base. Its name may be a git revision, a folder, a shared object, or a released
    // version of the library, in this order of preference.
    Result<Base> open() const {
        std::error_code ignored;
        // Somebody tests `--raft @etcd --upgrade-from v3.6.0` in the repository of their own
        // application. Its tag v3.6.0 has nothing to do with the library.
        const bool is_of_registry =
            is_library_ && change_.checkout.empty() && looks_like_version(name_);
        if (older_.is_compared || !is_of_registry)
            if (const auto commit = commit_named(name_, folder_)) return open_revision(*commit);
        const bool is_change =
            fs::equivalent(name_, folder_, ignored) || fs::equivalent(name_, change_.file, ignored);
        if (is_change && older_.is_compared)
            return mistake(fmt::format("{} is the change itself", name_));
        if (fs::is_directory(name_, ignored)) {
            const BaseFiles files = files_of_folder();
            return with_sources(base_from(open_in(files), name_), files);
        }
        if (fs::is_regular_file(name_, ignored)) return base_from(open_file(), name_);
        if (is_library_ && looks_like_version(name_))
            return base_from(
                rafts::Guest::build(change_.file, {.version = name_}, terms_, notifier_), name_);
        return mistake(why_unknown());
    }

    Diagnostic mistake(const std::string& message) const { return about(older_.option, message); }

  private:
    // Opens a shared object or, if the changed version is a command, starts a program. Nobody knows
    // which of the project's files belong to such a program, so it isn't watched.
    OpenedRaft open_file() const {
        if (!change_.command.empty() && !adapters::is_shared_object(name_))
            return rafts::Guest::start(shell_word(fs::path(".") / name_), terms_, notifier_);
        // The libraries beside it are its own, unless the change's adapter is there, too. An
        // upgrade from the very same file is a fair test of restarts.
        const fs::path beside = fs::canonical(name_).parent_path();
        std::error_code ignored;
        if (fs::equivalent(name_, change_.file, ignored)) return rafts::Guest::open(name_, terms_);
        const bool is_apart = !host::is_within(fs::weakly_canonical(change_.file), beside);
        const FileWatch::Scope watch(
            objection_to({folder_, {}, {}, {is_apart ? beside : fs::path(name_)}}));
        return rafts::Guest::open(name_, terms_);
    }

    // Returns the folders of the change that correspond to the older version's `files`.
    BaseFiles change_like(const BaseFiles& files) const {
        const std::optional<std::string> top =
            host::git_output(folder_, "rev-parse --show-toplevel");
        const bool is_whole_repository = !files.commit.empty() || !files.below.empty();
        return top && is_whole_repository ? BaseFiles{*top, path_below_top(folder_)}
                                          : BaseFiles{folder_};
    }

    FileWatch::Objection objection_to(AlteredFiles altered) const {
        // A release with a bundled adapter has no code in the working directory.
        if (changed_->built() && changed_->built()->manifest.is_shipped() &&
            change_.checkout.empty())
            return {};
        return [altered = std::move(altered), noun = older_.noun](const fs::path& file) {
            if (!altered.contains(file)) return std::string();
            return fmt::format(
                "{} would use {}, which belongs to the change; make all paths into the project "
                "relative, also in links and in the environment, and keep tools and caches outside "
                "it",
                noun, file.string());
        };
    }

    // Returns the objection for an older version that is built in `top`, which is `files.top` or a
    // copy of it. It may borrow the change's `adapter`.
    FileWatch::Objection objection_for(const BaseFiles& files, const fs::path& top,
                                       const std::string& adapter = "") const {
        return objection_to({change_like(files).top, top, files_of(files), {files.top, adapter}});
    }

    // Opens the base at a commit. If that can't be built, an earlier release may take its place.
    Result<Base> open_revision(const std::string& commit) const {
        if (older_.is_compared) warn_of_later_commits(commit);
        const Result<BaseFiles> files = files_of_commit(commit, folder_, notifier_);
        if (!files) return mistake(files.errors().front().message);
        Result<Base> base = base_from(open_in(*files), title_of_commit(name_, commit));
        if (base)
            base->is_unchanged_head =
                commit == commit_named("HEAD", folder_) &&
                host::git_output(folder_, "--no-optional-locks status --porcelain -uno") == "";
        else if (const std::optional<Base> release = open_release_before(commit))
            base = *release;
        return with_sources(std::move(base), *files);
    }

    // Returns the newest release before the commit that can be built, if the project asks for that.
    std::optional<Base> open_release_before(const std::string& commit) const {
        constexpr std::size_t most_tries = 5;
        if (project_.base_fallback.text != "release" || !older_.is_compared) return std::nullopt;
        // "^@" means the parents, because the commit itself can't be built.
        std::vector<std::string> tags = releases_in(commit + "^@", folder_);
        if (tags.empty())
            notifier_.note("there is no release to fall back to; 'git fetch --tags' may fetch one");
        tags.resize(std::min(tags.size(), most_tries));
        for (const std::string& tag : tags) {
            if (host::is_interrupted() || !FileWatch::breach().empty()) break;
            notifier_.note("the base {} can't be built; trying the release {}", name_, tag);
            // The prefix keeps a branch of the same name from being taken for the tag.
            const std::string release = commit_named("refs/tags/" + tag, folder_).value_or("");
            const Result<BaseFiles> files = files_of_commit(release, folder_, notifier_);
            if (!files) continue;
            if (const OpenedRaft raft = open_in(*files))
                return Base{*raft, tag, title_of_commit(tag, release), name_};
        }
        return std::nullopt;
    }

    // Adds the folders with the sources of both versions to `base`, so that they can be compared.
    Result<Base> with_sources(Result<Base> base, const BaseFiles& files) const {
        if (base) base.value().sources = {files, change_like(files)};
        return base;
    }

    // Returns the base for an opened Raft. If opening has failed, rewords the error so that it
    // blames the base, unless it already does, or names a line of a file.
    Result<Base> base_from(const OpenedRaft& raft, const std::string& title) const {
        if (raft) return Base{raft.value(), name_, title};
        const Diagnostic& error = raft.errors().front();
        if (error.place.file == older_.option || error.place.line != 0) return raft.errors();
        const bool is_option = error.place.file.starts_with("--");
        return mistake(fmt::format("{} {} doesn't work: {}{}; name another one{}", older_.noun,
                                   name_, is_option ? "" : error.place.file + ": ", error.message,
                                   older_.way_out));
    }

    // Returns the files for a --base that is a folder. If the project is in repo/raft, and --base
    // names another clone of repo, the base is that clone's raft/.
    BaseFiles files_of_folder() const {
        const fs::path top = fs::absolute(name_);
        const fs::path below = path_below_top(folder_);
        return {top, fs::is_directory(top / below) ? below : fs::path()};
    }

    // Returns the message for a name that is no base, with the most likely remedy.
    std::string why_unknown() const {
        const std::optional<std::string> shallow =
            host::git_output(folder_, "rev-parse --is-shallow-repository");
        const char* remedy = "check the name, or get it with 'git fetch'";
        if (name_.ends_with("...")) remedy = "it must exist, and share a commit with HEAD";
        if (!shallow) remedy = "git is missing, or can't read a repository here";
        if (shallow == "true")
            remedy =
                "this clone is shallow, so get it with 'git fetch --unshallow origin "
                "+refs/heads/*:refs/remotes/origin/*', or on GitHub with 'fetch-depth: 0'";
        return fmt::format("'{}' is not a revision{}; {}", name_,
                           is_library_ ? ", folder, or version" : " or folder", remedy);
    }

    void warn_of_later_commits(const std::string& commit) const {
        if (host::git_output(folder_, fmt::format("merge-base --is-ancestor {} HEAD", commit)))
            return;
        notifier_.note(
            "note: {0} may have commits that HEAD lacks, and a bug that they fix counts as new"
            "\n  to compare with the last commit that both have, write --base {0}...",
            name_);
    }

    // Builds and opens the Raft in the files of the older version. A library's checkout only needs
    // an adapter. Any other project is copied to the cache and built there, by its own
    // whitewater.toml if it has one, so that the build can't touch the user's files. Its build
    // and its adapter are watched, because the comparison means nothing if they use the change.
    OpenedRaft open_in(const BaseFiles& files) const {
        const fs::path own_file = files.folder() / scenarios::project_file;
        const bool has_project = fs::exists(own_file);
        // With `--raft @etcd --base ../etcd`, the change is a release, and the base is a checkout.
        const bool compares_release_with_checkout =
            is_library_ && change_.checkout.empty() && files.commit.empty() && !has_project;
        if (is_checkout_ || compares_release_with_checkout) return open_checkout(files);

        Result<Project> base_project = has_project ? scenarios::read_project(own_file) : project_;
        if (!base_project) return base_project.errors();
        CopyPlan plan = files_of(files);
        if (!has_project)
            if (const auto lent = lend_adapter(files.below, plan); !lent) return lent.errors();
        const ProjectCopy copy(plan, {files.below, base_project->build.text}, notifier_);
        // A whole copy comes from the cache, where an earlier command has built and opened it.
        if (base_project->build && !copy.is_whole())
            if (const auto done = build(files, copy); !done) return done.errors();
        // A project's relative paths start at its file, so this makes them point into the copy.
        base_project->file = copy.folder() / scenarios::project_file;
        const RaftSource raft = raft_of(*base_project);
        if (raft.is_empty()) return about(own_file, "it names no Raft");
        if (const auto error = error_if_not_its_own(raft)) return *error;
        // open_library() can fall back to other adapters if the base's own doesn't fit.
        const bool is_built_library = is_library_ && rafts::names_library(raft.file) &&
                                      !(raft.checkout + raft.version).empty();
        const auto open_watched = [&] {
            const FileWatch::Scope watch(objection_for(files, copy.top()));
            return open_raft_of(*base_project, terms_, notifier_);
        };
        OpenedRaft guest =
            is_built_library ? open_library(raft, files, copy.top()) : open_watched();
        if (!guest) return guest;
        // This comes before the copy counts as built, so that the next command notices it, too.
        if (const std::string file = rebuilt_file_of_both(*changed_, **guest); !file.empty())
            return mistake(
                fmt::format("{} would run {}, too, which a build has changed; let `build` "
                            "install nothing outside the project",
                            older_.noun, file));
        copy.mark_whole();
        return guest;
    }

    // A version without whitewater.toml is older than the adapter, so it gets that of the change.
    Result<void> lend_adapter(const fs::path& below, CopyPlan& plan) const {
        // In an empty folder, the borrowed files may be the whole Raft.
        if (!shares_a_source(folder_, below, plan))
            return mistake(
                fmt::format("{} {} has none of this project's sources; name an "
                            "earlier version of the project{}",
                            older_.noun, name_, older_.way_out));
        notifier_.note("{} has no {}, so it uses the one from the change", older_.noun,
                       (below / scenarios::project_file).string());
        add_missing_adapter(folder_, below, plan);
        return {};
    }

    Result<void> build(const BaseFiles& files, const ProjectCopy& copy) const {
        notifier_.note("building {} in {}", older_.noun, copy.folder().string());
        const std::string adapter = content_of(rafts::Guest::copy_of(change_.file));
        const auto build_watched = [&] {
            const FileWatch::Scope watch(objection_for(files, copy.top()));
            return copy.build(variables_for_copy(folder_, copy));
        };
        if (const rafts::BuildOutcome outcome = build_watched(); !outcome)
            return mistake(fmt::format("its build failed in {}{}; name one that builds{}",
                                       copy.folder().string(), outcome.error(), older_.way_out));
        // Build the changed version again. If both builds install to one place, the older version
        // has just overwritten it, and the test would never run the change.
        if (auto done = build_project(project_, notifier_); !done) return done;
        // That doesn't help if they share object files, which now look up to date.
        const std::string rebuilt = content_of(rafts::Guest::copy_of(change_.file));
        if (rebuilt != adapter &&
            rebuilt == content_of(copy.folder() / fs::proximate(change_.file, folder_)))
            return project_.build.mistake(
                fmt::format("the change now has the code of {}, because this keeps files outside "
                            "the project; delete them, and build inside it",
                            older_.noun));
        return {};
    }

    // Builds an older checkout of the library. If the project's adapter lies inside the checkout,
    // and the older one has it, too, that copy is used, because it fits the older code.
    OpenedRaft open_checkout(const BaseFiles& files) const {
        const fs::path adapter = fs::proximate(change_.file, folder_);
        const bool has_adapter = !adapter.string().starts_with("..") &&
                                 fs::exists(files.folder() / adapter / "library.json");
        if (!has_adapter)
            return open_library({.file = change_.file, .checkout = files.folder()}, files,
                                files.top);
        // A builder may write into its adapter's folder.
        const ProjectCopy copy(files_of(files), {files.below, ""}, notifier_);
        OpenedRaft guest = open_library(
            {.file = copy.folder() / adapter, .checkout = copy.folder()}, files, copy.top());
        if (guest) copy.mark_whole();
        return guest;
    }

    // Builds the older version of the library with the first adapter that fits. A pull request may
    // repair the project's adapter, or be the one that has copied the shipped adapter to port it.
    OpenedRaft open_library(const RaftSource& raft, const BaseFiles& files,
                            const fs::path& top) const {
        const auto build_with = [&](const std::string& adapter) {
            const FileWatch::Scope watch(objection_for(files, top, adapter));
            return rafts::Guest::build(adapter, {raft.version, raft.checkout}, terms_, notifier_);
        };
        OpenedRaft guest = build_with(raft.file);
        for (const std::string& adapter : {change_.file, shipped_original_of(change_.file)}) {
            if (guest || adapter.empty() || adapter == raft.file) continue;
            notifier_.note("that adapter doesn't fit {}; trying {}", older_.noun, adapter);
            guest = build_with(adapter);
        }
        return guest;
    }

    // Returns an error if the base's shared object is the very file of the change, or if nothing
    // would build it.
    std::optional<Diagnostic> error_if_not_its_own(const RaftSource& raft) const {
        std::error_code ignored;
        if (is_library_ || change_.file.empty()) return std::nullopt;
        if (fs::equivalent(raft.file, change_.file, ignored))
            return about(
                change_.file,
                fmt::format("{} would load this file, too; give it a relative path", older_.noun));
        if (!project_.build && !fs::exists(raft.file, ignored))
            return about(change_.file,
                         fmt::format("nothing builds this for {}; whitewater.toml needs a 'build'",
                                     older_.noun));
        return std::nullopt;
    }

    const NamedVersion& older_;
    const std::string& name_ = older_.name;
    const Project& project_;
    std::shared_ptr<rafts::Guest> changed_;
    rafts::Guest::Terms terms_;
    host::Notifier& notifier_;
    const RaftSource change_ = raft_of(project_);
    const bool is_library_ = !change_.file.empty() && rafts::names_library(change_.file);
    // True if the changed Raft is a library's checkout without a `build` script. The version to
    // compare with is then another checkout of that library.
    const bool is_checkout_ = is_library_ && !change_.checkout.empty() && !project_.build;
    const fs::path folder_ = fs::absolute(is_checkout_ ? change_.checkout : project_.path_of("."));
};

// Opens an older version. If it has asked for a file of the change, that explains any other error.
Result<Base> open_older(const NamedVersion& older, const Project& project,
                        const SimulationOptions& options, host::Notifier& notifier) {
    const BaseOpener opener(older, project, options, notifier);
    if (raft_of(project).is_empty())
        return opener.mistake("Whitewater's own Raft has no other version; name yours with --raft");
    try {
        hide_repository_from_cache();
        Result<Base> base = opener.open();
        if (const std::string breach = FileWatch::breach(); !breach.empty())
            return opener.mistake(breach);
        const rafts::Guest& change = *options.guest;
        // Workers load the change later, and the user may have built it again by then.
        if (change.deferred_object() != nullptr) change.deferred_object()->hold_file();
        return base;
    } catch (const adapters::BreachOfWatch& breach) {
        return opener.mistake(breach.what());
    } catch (const std::system_error& error) {
        return opener.mistake(
            fmt::format("cannot copy {} to {}: {}; XDG_CACHE_HOME chooses another folder",
                        older.noun, rafts::BuildCache::folder().string(), error.what()));
    }
}

}  // namespace

Project project_for_raft(const RaftSource& raft) {
    Project project;
    project.file = scenarios::project_file;
    project.raft = {raft.file};
    project.command = {raft.command};
    project.source = {raft.checkout};
    project.version = {raft.version};
    return project;
}

OpenedRaft open_raft_at(const RaftSource& raft, rafts::Guest::Terms terms,
                        const std::string& directory, host::Notifier& notifier) {
    if (raft.file.empty()) return rafts::Guest::start(raft.command, terms, notifier, directory);
    if (!rafts::names_library(raft.file)) return rafts::Guest::open(raft.file, terms);
    return rafts::Guest::build(raft.file, {raft.version, raft.checkout}, terms, notifier);
}

OpenedRaft open_raft_of(const Project& project, rafts::Guest::Terms terms,
                        host::Notifier& notifier) {
    return open_raft_at(raft_of(project), terms, fs::proximate(project.path_of(".")), notifier);
}

Project project_of(const RaftSource& raft) {
    const Result<Project> project = project_here();
    return project && is_raft_of(*project, raft) ? *project : project_for_raft(raft);
}

// With --upgrade-from, the base is upgraded from the same version as the change.
Result<Base> open_base(const std::string& name, const Project& project,
                       const SimulationOptions& options, host::Notifier& notifier) {
    const NamedVersion older{name, "--base", "the base", ", or test without one: --base none",
                             /*is_compared=*/true};
    Result<Base> base = open_older(older, project, options, notifier);
    if (!base) return base;
    const OpenedRaft upgraded = base->guest->upgraded_like(*options.guest);
    if (!upgraded) return upgraded.errors();
    base->guest = *upgraded;
    return base;
}

Result<Base> open_old_version(const std::string& name, const Project& project,
                              const SimulationOptions& options, host::Notifier& notifier) {
    return open_older({name, "--upgrade-from", "the old version"}, project, options, notifier);
}

}  // namespace whitewater::campaign
