// Looks up revisions, and exports a commit with its submodules.
#include "scenarios/campaign/versions/base_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "scenarios/host/shell.hpp"
#include "scenarios/rafts/build/build_cache.hpp"
#include "scenarios/triage/project/project.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::campaign {

namespace fs = std::filesystem;

namespace {

// A commit of the repository, or of one of its submodules.
struct GitTree {
    fs::path git_folder;
    std::string commit;
    fs::path place{};  // below the top of the repository

    // The work tree that a submodule's settings name may be gone.
    std::string git_options() const { return "--work-tree=. --git-dir=" + shell_word(git_folder); }
};

// Returns the git folder of the submodule at `path` in the commit `parent`, or an empty path if
// this clone lacks it. A change may have moved or removed the submodule, but git still has it under
// its name. So this looks that name up in the commit's .gitmodules, before it tries the checkout.
fs::path git_folder_of_submodule(const fs::path& top, const GitTree& parent,
                                 const std::string& path) {
    // With -z, git prints a setting as "submodule.NAME.path", a line break, and the value.
    constexpr std::string_view opening = "submodule.";
    const std::string ending = ".path\n" + path;
    const std::string arguments = fmt::format("{} config -z --list --blob {}:.gitmodules",
                                              parent.git_options(), parent.commit);
    for (std::string setting : host::git_list(top, arguments)) {
        if (!setting.starts_with(opening) || !setting.ends_with(ending)) continue;
        setting.resize(setting.size() - ending.size());
        fs::path folder = parent.git_folder / "modules" / setting.substr(opening.size());
        if (fs::exists(folder)) return folder;
    }
    const fs::path checkout = top / parent.place / path;
    if (!fs::exists(checkout / ".git")) return {};
    return host::git_output(checkout, "rev-parse --absolute-git-dir").value_or("");
}

// Returns `root` and the commits of all its submodules, at any depth, with parents first.
std::vector<GitTree> with_submodules(const fs::path& top, const GitTree& root) {
    std::vector trees{root};
    for (std::size_t i = 0; i < trees.size(); ++i) {
        const GitTree parent = trees[i];  // a copy, because `trees` grows below
        const std::string arguments = parent.git_options() + " ls-tree -r -z " + parent.commit;
        // A submodule is "160000 commit HASH", a tab, and its path.
        for (const std::string& entry : host::git_list(top, arguments)) {
            if (!entry.starts_with("160000")) continue;
            const std::size_t tab = entry.find('\t');
            const std::size_t hash_start = entry.rfind(' ', tab) + 1;
            const std::string path = entry.substr(tab + 1);
            const fs::path folder = git_folder_of_submodule(top, parent, path);
            // The working tree builds without this submodule, so the commit probably does, too.
            if (folder.empty()) continue;
            trees.push_back(
                {folder, entry.substr(hash_start, tab - hash_start), parent.place / path});
        }
    }
    return trees;
}

// Writes the files of a commit to `target`, through a temporary index. `git archive` would leave
// out what is marked export-ignore, and `git worktree` writes to .git.
bool export_tree(const GitTree& tree, const fs::path& target) {
    const fs::path index = target / ".whitewater-index";
    const std::string git = fmt::format(
        "{} && GIT_INDEX_FILE={} git {} -c core.splitIndex=false -c core.sparseCheckout=false "
        "-c core.fsmonitor=false -c core.hooksPath=/dev/null",
        host::unset_git_variables, shell_word(index), tree.git_options());
    fs::create_directories(target);
    const std::string command =
        fmt::format("{0} read-tree {1} && {0} checkout-index -a", git, tree.commit);
    if (!host::command_output_in(target, command)) return false;
    fs::remove(index);
    return true;
}

std::optional<std::string> commit_or_head(const std::string& name, const fs::path& folder) {
    const auto resolve = [&folder](const std::string& revision) {
        return host::git_output(
            folder, "rev-parse --verify --quiet --end-of-options " + shell_word(revision));
    };
    // This takes two steps, because ":/first^{commit}" would search the messages for all of that.
    const std::optional<std::string> object = resolve(name.empty() ? "HEAD" : name);
    return object ? resolve(*object + "^{commit}") : std::nullopt;
}

// Returns the project's folder in the commit, relative to the top. The change may have moved the
// project to `below`. It then has removed exactly one project file elsewhere. A file that a sparse
// checkout only hides isn't removed, and has the tag S in the index.
fs::path folder_before_move(const fs::path& top, const std::string& commit, const fs::path& below) {
    const std::vector<std::string> index = host::git_list(
        top, "ls-files -z -t -- " + shell_word(std::string("*") + scenarios::project_file));
    std::vector<fs::path> removed;
    for (const fs::path file : host::git_list(top, "ls-tree -r -z --name-only " + commit)) {
        if (file == below / scenarios::project_file) return below;
        if (file.filename() == scenarios::project_file && !fs::exists(top / file) &&
            !std::ranges::contains(index, "S " + file.string()))
            removed.push_back(file.parent_path());
    }
    const bool is_project = fs::exists(top / below / scenarios::project_file);
    return is_project && removed.size() == 1 ? removed.front() : below;
}

}  // namespace

fs::path path_below_top(const fs::path& folder) {
    return host::git_output(folder, "rev-parse --show-prefix").value_or("");
}

std::optional<std::string> commit_named(const std::string& revision, const fs::path& folder) {
    constexpr std::string_view dots = "...";
    const std::size_t middle = revision.find(dots);
    if (revision.empty() || revision == dots) return std::nullopt;
    if (middle == std::string::npos) return commit_or_head(revision, folder);
    const auto left = commit_or_head(revision.substr(0, middle), folder);
    const auto right = commit_or_head(revision.substr(middle + dots.size()), folder);
    if (!left || !right) return std::nullopt;
    return host::git_output(folder, fmt::format("merge-base {} {}", *left, *right));
}

// Exports the commit and its submodules to the cache, unless they are there already. Another
// process may be exporting the same commit, so this looks again once it has the lock.
Result<BaseFiles> files_of_commit(const std::string& commit, const fs::path& folder,
                                  host::Notifier& notifier) {
    const fs::path top = host::git_output(folder, "rev-parse --show-toplevel").value_or("");
    const fs::path git_folder =
        host::git_output(folder, "rev-parse --absolute-git-dir").value_or("");
    const std::vector<GitTree> trees = with_submodules(top, {git_folder, commit});
    // A clone without its submodules must not leave an entry that a whole clone would use.
    std::uint64_t hash = 0;
    for (const GitTree& tree : trees) hash = hash_text(tree.place.string(), hash);
    const std::string name = fmt::format("commit-{}-{:08x}", commit, hash >> 32U);
    rafts::BuildCache cache(notifier);
    if (!cache.find(name)) cache.lock(name);
    if (!cache.find(name)) {
        const fs::path target = cache.begin_entry() / "files";  // so that no entry is empty
        for (const GitTree& tree : trees)
            if (!export_tree(tree, target / tree.place))
                return about("--base",
                             fmt::format("cannot read the commit {} of {}; fetch it there",
                                         tree.commit, (top / tree.place).string()));
        cache.end_entry(name);
    }
    // The entry exists now, because end_entry() throws otherwise.
    const fs::path below = path_below_top(folder);
    return BaseFiles{*cache.find(name) / "files", folder_before_move(top, commit, below), commit};
}

std::vector<std::string> releases_in(const std::string& revision, const fs::path& folder) {
    const std::string arguments =
        "log --date-order --no-show-signature --decorate=short --format=%D "
        "--decorate-refs='refs/tags/v[0-9]*' --decorate-refs='refs/tags/[0-9]*.*' " +
        shell_word(revision);
    // Each commit has a line, such as "tag: v2.0.0, tag: v2.0.0-rc.2".
    constexpr std::string_view opening = "tag: ";
    std::vector<std::string> tags;
    for (const std::string& line :
         split_at_each(host::git_output(folder, arguments).value_or(""), '\n')) {
        for (const std::string& part : split_at_each(line, ','))
            if (const std::size_t start = part.find(opening); start != std::string::npos)
                tags.push_back(part.substr(start + opening.size()));
    }
    return tags;
}

}  // namespace whitewater::campaign
