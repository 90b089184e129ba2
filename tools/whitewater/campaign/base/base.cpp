// Finds and opens the base, the version that a changed Raft is compared with, by the value of
// --base.
#include "tools/whitewater/campaign/base/base.hpp"

#include <fmt/format.h>
#include <link.h>

#include <cctype>

#include "tools/whitewater/adapters/libraries/build_cache.hpp"
#include "tools/whitewater/campaign/base/base_files.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/shell.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;
using scenarios::Project;
using scenarios::RaftSource;

namespace {

using OpenedRaft = Result<std::shared_ptr<Guest>>;

bool looks_like_version(std::string_view name) {
    name.remove_prefix(name.starts_with('v') ? 1 : 0);
    return !name.empty() && std::isdigit(static_cast<unsigned char>(name[0])) != 0 &&
           name.find('.') != std::string_view::npos && !name.ends_with("...");
}

// Returns a shared library from `folder`, other than the adapter, that this process has loaded; or
// else an empty string. A process loads each library only once. So if the change's adapter links
// libraft.so, the base's adapter would silently run the change's libraft.so, too.
std::string shared_library_in(const fs::path& folder, const fs::path& adapter) {
    Words loaded;
    ::dl_iterate_phdr(
        [](dl_phdr_info* object, std::size_t, void* names) {
            static_cast<Words*>(names)->emplace_back(object->dlpi_name);
            return 0;
        },
        &loaded);
    std::error_code none;
    for (const std::string& file : loaded)
        if (fs::is_regular_file(file, none) && !fs::equivalent(file, adapter, none) &&
            !fs::proximate(file, folder, none).string().starts_with("../"))
            return file;
    return {};
}

class BaseOpener {
  public:
    BaseOpener(const std::string& name, const Project& project, Guest::Terms terms)
        : name_(name), project_(project), terms_(terms) {}

    Result<Base> open() const {
        std::error_code none;
        if (const auto commit = commit_named(name_, folder_)) {
            warn_of_later_commits(*commit);
            const Result<BaseFiles> files = files_of_commit(*commit, folder_);
            if (!files) return files.errors();
            return base_from(open_in(files.value()), fmt::format("{} ({:.7})", name_, *commit));
        }
        if (fs::equivalent(name_, folder_, none) || fs::equivalent(name_, change_.file, none))
            return about("--base", fmt::format("{} is the change itself", name_));
        if (fs::is_directory(name_, none)) return base_from(open_in(files_of_folder()), name_);
        if (fs::is_regular_file(name_, none)) return base_from(Guest::open(name_, terms_), name_);
        if (is_library_ && looks_like_version(name_))
            return base_from(Guest::build(change_.file, {.version = name_}, terms_), name_);
        return about("--base", why_unknown());
    }

  private:
    Result<Base> base_from(const OpenedRaft& raft, const std::string& title) const {
        if (raft) return Base{raft.value(), title};
        const Diagnostic& error = raft.errors().front();
        if (error.place.file == "--base" || error.place.line != 0) return raft.errors();
        const bool is_option = error.place.file.starts_with("--");
        return about(
            "--base",
            fmt::format("the base {} doesn't work: {}{}; name another one, or test without "
                        "one: --base none",
                        name_, is_option ? "" : error.place.file + ": ", error.message));
    }

    // Returns the files for a --base that is a folder. If the project is in repo/raft, and --base
    // names another clone of repo, the base is that clone's raft/.
    BaseFiles files_of_folder() const {
        const fs::path top = fs::absolute(name_);
        const fs::path below = git_output(folder_, "rev-parse --show-prefix").value_or("");
        return {top, fs::is_directory(top / below) ? below : fs::path()};
    }

    std::string why_unknown() const {
        const std::optional<std::string> shallow =
            git_output(folder_, "rev-parse --is-shallow-repository");
        const char* remedy = "check the name, or get it with 'git fetch'";
        if (name_.ends_with("...")) remedy = "it must exist, and share a commit with HEAD";
        if (!shallow) remedy = "git is missing, or can't read a repository here";
        if (shallow == "true")
            remedy =
                "this clone is shallow, so get it with 'git fetch --unshallow origin "
                "+refs/heads/*:refs/remotes/origin/*', or on GitHub with 'fetch-depth: 0'";
        return fmt::format("'{}' is no revision{}; {}", name_,
                           is_library_ ? ", folder, or version" : " or folder", remedy);
    }

    void warn_of_later_commits(const std::string& commit) const {
        if (git_output(folder_, fmt::format("merge-base --is-ancestor {} HEAD", commit))) return;
        print_err(
            "note: {0} may have commits that HEAD lacks, and a bug that they fix counts as new"
            "\n  to compare with the last commit that both have, write --base {0}...\n",
            name_);
    }

    OpenedRaft open_in(const BaseFiles& files) const {
        const fs::path own_file = files.folder() / scenarios::project_file;
        const bool has_project = fs::exists(own_file);
        const bool is_release_or_checkout =
            is_library_ && change_.checkout.empty() && files.commit.empty() && !has_project;
        if (is_checkout_ || is_release_or_checkout) return open_checkout(files.folder());

        Result<Project> base = has_project ? scenarios::read_project(own_file) : project_;
        if (!base) return base.errors();
        if (const auto mistake = absolute_path_in(base.value())) return *mistake;
        // If the version to compare with has no whitewater.toml, it is older than the adapter. It
        // then borrows the adapter of the changed version.
        const auto copy =
            built_copy(files, base.value().build.text, has_project ? fs::path() : folder_);
        if (!copy) return copy.errors();
        // Build the changed version again. If both builds install to one place, the older version
        // has just overwritten it, and the test would never run the change.
        if (copy.value().is_fresh && project_.build && !run_build(project_.build.text, folder_))
            return project_.build.mistake("this command has failed");
        base.value().file = copy.value().folder / scenarios::project_file;
        const RaftSource raft = raft_of(base.value());
        if (raft.is_empty()) return about(own_file, "it names no Raft");
        if (is_library_ && names_library(raft.file) && !(raft.checkout + raft.version).empty())
            return open_library(raft);
        if (const auto mistake = shares_code_with(raft)) return *mistake;
        return open_raft_of(base.value(), terms_);
    }

    OpenedRaft open_checkout(const fs::path& checkout) const {
        const bool is_shipped = change_.file.starts_with('@');
        const fs::path adapter = checkout / fs::proximate(change_.file, folder_);
        return open_library(
            {.file = is_shipped ? change_.file : adapter.string(), .checkout = checkout});
    }

    // Builds the older version of the library with the changed version's adapter, if they fit. A
    // newer adapter may report more, so with two different adapters, an old bug could look new.
    OpenedRaft open_library(const RaftSource& raft) const {
        const BuildRequest request{raft.version, raft.checkout};
        OpenedRaft guest = Guest::build(change_.file, request, terms_);
        if (guest || raft.file == change_.file || !names_library(raft.file)) return guest;
        print_err("the change's adapter doesn't fit the base, so that gets its own\n");
        return Guest::build(raft.file, request, terms_);
    }

    // Returns an error if the settings of `base`, the version to compare with, have an absolute
    // path into the changed version's folder. It would then build or run the changed files.
    std::optional<Diagnostic> absolute_path_in(const Project& base) const {
        const std::string here = (fs::weakly_canonical(folder_) / "").string();
        for (const scenarios::ProjectValue& each : {base.build, base.command, base.raft})
            if (each.text.find(here) != std::string::npos && !names_library(each.text))
                return about(here, "the base names this folder of the change; use relative paths");
        return std::nullopt;
    }

    std::optional<Diagnostic> shares_code_with(const RaftSource& raft) const {
        std::error_code none;
        if (is_library_ || change_.file.empty()) return std::nullopt;
        if (fs::equivalent(raft.file, change_.file, none))
            return about(change_.file,
                         "the base would load this file, too; give it a relative path");
        if (!project_.build && !fs::exists(raft.file, none))
            return about(change_.file,
                         "nothing builds this for the base; whitewater.toml needs a 'build'");
        if (const std::string shared = shared_library_in(folder_, change_.file); !shared.empty())
            return about(shared, "the base would run this library, too; link it statically");
        return std::nullopt;
    }

    const std::string& name_;
    const Project& project_;
    Guest::Terms terms_;
    const RaftSource change_ = raft_of(project_);
    const bool is_library_ = !change_.file.empty() && names_library(change_.file);
    // True if the changed Raft is a library's checkout without a `build` script. The version to
    // compare with is then another checkout of that library.
    const bool is_checkout_ = is_library_ && !change_.checkout.empty() && !project_.build;
    // The changed Raft's sources: the library's checkout, or else the project's folder.
    const fs::path folder_ = fs::absolute(is_checkout_ ? change_.checkout : project_.path_of("."));
};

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

Result<std::shared_ptr<Guest>> open_raft_of(const Project& project, Guest::Terms terms) {
    const RaftSource raft = raft_of(project);
    if (raft.file.empty())
        return Guest::start(raft.command, terms, fs::proximate(project.path_of(".")));
    if (!names_library(raft.file)) return Guest::open(raft.file, terms);
    return Guest::build(raft.file, {raft.version, raft.checkout}, terms);
}

Result<Base> open_base(const std::string& name, const Project& project, Guest::Terms terms) {
    if (raft_of(project).is_empty())
        return about("--base",
                     "Whitewater's own Raft has no other version; name yours with --raft");
    try {
        return BaseOpener(name, project, terms).open();
    } catch (const std::system_error& error) {
        return about("--base", fmt::format("cannot copy the base to {}: {}; XDG_CACHE_HOME chooses "
                                           "another folder",
                                           BuildCache::folder().string(), error.what()));
    }
}

}  // namespace whitewater::tools
