// Exports commits, and keeps the copies in which builds have run.
#include "tools/whitewater/campaign/base/base_files.hpp"

#include <fmt/format.h>

#include <map>

#include "sim/base/hash.hpp"
#include "sim/base/lines.hpp"
#include "tools/whitewater/adapters/libraries/build_cache.hpp"
#include "tools/whitewater/adapters/libraries/builder.hpp"
#include "tools/whitewater/campaign/source_hash.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/shell.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

// Returns the items that git lists for these arguments, which include -z; none if it fails.
Words git_list(const fs::path& folder, const std::string& arguments) {
    return split_at_each(git_output(folder, arguments).value_or(""), '\0');
}

// Writes the files of a commit and its submodules to `target`, through a temporary index. `git
// archive` would leave out what is marked export-ignore, and `git worktree` writes to .git.
std::optional<Diagnostic> export_commit(const fs::path& repository, const std::string& commit,
                                        const fs::path& target) {
    const fs::path index = target / ".whitewater-index";
    const std::string git = fmt::format(
        "{} && GIT_INDEX_FILE={} git -c core.splitIndex=false -c core.sparseCheckout=false "
        "-c core.fsmonitor=false -c core.hooksPath=/dev/null",
        unset_git_variables, shell_word(index));
    fs::create_directories(target);
    if (!command_output_in(
            repository, fmt::format("{0} read-tree {1} && {0} checkout-index -a --prefix={2}", git,
                                    commit, shell_word(target / ""))))
        return about("--base", fmt::format("cannot read the commit {} of {}; fetch it there",
                                           commit, repository.string()));
    fs::remove(index);
    // A submodule is "160000 commit HASH", a tab, and its path.
    for (const std::string& entry : git_list(repository, "ls-tree -r -z " + commit)) {
        const std::size_t tab = entry.find('\t');
        const std::size_t hash = entry.rfind(' ', tab) + 1;
        const fs::path path = entry.substr(tab + 1);
        // Skip a submodule that isn't checked out. The working tree builds without it, so this
        // commit probably does, too.
        if (!entry.starts_with("160000") || !fs::exists(repository / path / ".git")) continue;
        if (auto error =
                export_commit(repository / path, entry.substr(hash, tab - hash), target / path))
            return error;
    }
    return std::nullopt;
}

// The files to copy: each path in the copy, and the file that it comes from.
using CopyPlan = std::map<fs::path, fs::path>;

void add_all_files(const fs::path& folder, const fs::path& prefix, CopyPlan& plan) {
    for (const fs::directory_entry& each : fs::recursive_directory_iterator(folder))
        if (each.is_symlink() || each.is_regular_file())
            plan.emplace(prefix / each.path().lexically_relative(folder), each.path());
}

// Removes the folders of earlier builds, even if git doesn't ignore them. CMake marks them with
// CMakeCache.txt, and Cargo with CACHEDIR.TAG.
void remove_build_folders(CopyPlan& plan) {
    Words folders;
    for (const auto& [name, file] : plan)
        if (name.has_parent_path() &&
            (name.filename() == "CMakeCache.txt" || name.filename() == "CACHEDIR.TAG"))
            folders.push_back(name.parent_path() / "");
    for (const std::string& folder : folders)
        std::erase_if(plan,
                      [&](const auto& each) { return each.first.native().starts_with(folder); });
}

// Returns the folder's files, without those that git ignores. Results of an earlier build may have
// absolute paths, which would lead the copy back to the original.
CopyPlan sources_in(const fs::path& folder) {
    CopyPlan plan;
    const Words listed = git_list(folder, "ls-files -z --cached --others --exclude-standard");
    if (listed.empty()) add_all_files(folder, "", plan);
    for (const std::string& name : listed) {
        const fs::file_status status = fs::symlink_status(folder / name);
        if (fs::is_directory(status))  // a submodule
            add_all_files(folder / name, name, plan);
        else if (fs::exists(status))
            plan.emplace(name, folder / name);
    }
    remove_build_folders(plan);
    return plan;
}

std::string content_of(const fs::path& file) {
    if (fs::is_symlink(file)) return fs::read_symlink(file);
    const Result<Bytes> bytes = read_file(file);
    return std::string(bytes ? as_text(bytes.value()) : "");  // copying reports the error
}

// Adds the adapter's files from `adapter_source` to the files to copy, unless those have them. It
// takes only paths that look like an adapter's, because any other file may be part of the changed
// Raft. It skips binary files, which the build would mistake for up-to-date results.
void add_missing_adapter(const fs::path& adapter_source, const fs::path& prefix, CopyPlan& plan) {
    for (const auto& [name, file] : sources_in(adapter_source)) {
        const bool is_ours = has_any(name.string(), {"whitewater", "adapter", "Adapter"});
        if (!is_ours || plan.contains(prefix / name)) continue;
        if (content_of(file).find('\0') == std::string::npos) plan.emplace(prefix / name, file);
    }
}

// Returns shell code that gives the older version's build its own Maven repository. Otherwise, `mvn
// install` would replace the changed library in ~/.m2.
std::string preamble_of_build(const fs::path& top) {
    std::string variables = fmt::format("{}; export", unset_git_variables);
    for (const char* name : {"MAVEN_OPTS", "GRADLE_OPTS", "SBT_OPTS"})
        variables += fmt::format(R"( {0}="${0} "{1})", name,
                                 shell_word("-Dmaven.repo.local=" + (top / ".m2").string()));
    return variables + "\n";
}

}  // namespace

std::optional<std::string> commit_named(const std::string& revision, const fs::path& folder) {
    constexpr std::string_view shared = "...";
    const bool is_shared = revision.ends_with(shared);
    const std::string name = revision.substr(0, revision.size() - (is_shared ? shared.size() : 0));
    const auto commit = git_output(
        folder, "rev-parse --verify --quiet --end-of-options " + shell_word(name + "^{commit}"));
    return commit && is_shared ? git_output(folder, "merge-base HEAD " + *commit) : commit;
}

Result<BaseFiles> files_of_commit(const std::string& commit, const fs::path& folder) {
    const std::string name = "commit-" + commit;
    BuildCache cache;
    if (!cache.find(name)) cache.lock(name);
    if (!cache.find(name)) {
        const fs::path repository = git_output(folder, "rev-parse --show-toplevel").value_or("");
        const fs::path target = cache.begin_entry() / "files";  // so that no entry is empty
        if (const auto error = export_commit(repository, commit, target)) return *error;
        cache.end_entry(name);
    }
    return BaseFiles{*cache.find(name) / "files",
                     git_output(folder, "rev-parse --show-prefix").value_or(""), commit};
}

// The build runs only after the cache entry has its final name, because tools such as CMake store
// absolute paths.
Result<BuiltCopy> built_copy(const BaseFiles& base, const std::string& build,
                             const fs::path& adapter_source) {
    CopyPlan plan;
    if (base.commit.empty())
        plan = sources_in(base.top);
    else
        add_all_files(base.top, "", plan);
    if (!adapter_source.empty()) add_missing_adapter(adapter_source, base.below, plan);
    std::uint64_t hash = hash_text(fmt::format("{} {} {} {}", build, base.below.string(),
                                               build_environment(), hash_of_sources()));
    for (const auto& [name, file] : plan)
        hash = hash_text(content_of(file), hash_text(name.string(), hash));

    const std::string name = fmt::format("base-{:016x}", hash);
    BuildCache cache;
    cache.lock(name);
    if (!cache.find(name)) {
        const fs::path top = cache.begin_entry() / "files";
        fs::create_directories(top / base.below);
        for (const auto& [path, file] : plan) {
            fs::create_directories((top / path).parent_path());
            fs::copy(file, top / path, fs::copy_options::copy_symlinks);
            if (fs::is_symlink(file)) continue;
            // Make the copy writable, because Go's module cache is read-only. Keep its time, so
            // that `make` sees what is out of date.
            fs::permissions(top / path, fs::perms::owner_write, fs::perm_options::add);
            fs::last_write_time(top / path, fs::last_write_time(file));
        }
        cache.end_entry(name);
    }
    const fs::path entry = *cache.find(name);
    const fs::path folder = entry / "files" / base.below;
    if (build.empty() || fs::exists(entry / "built")) return BuiltCopy{folder};
    print_err("building the base in {}\n", folder.string());
    if (!run_build(preamble_of_build(entry) + build, folder))
        return about("--base",
                     fmt::format("its build has failed in {}; name a base that builds, or "
                                 "test without one: --base none",
                                 folder.string()));
    write_file(entry / "built", "");
    return BuiltCopy{folder, true};
}

}  // namespace whitewater::tools
