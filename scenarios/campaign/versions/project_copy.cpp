// Chooses a project's files, copies them, and notes when their build has ended.
#include "scenarios/campaign/versions/project_copy.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/campaign/plan/source_hash.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/shell.hpp"
#include "scenarios/rafts/build/builder.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::campaign {

namespace fs = std::filesystem;

namespace {

constexpr const char* mark_of_whole_copy = "built";

void add_all_files(const fs::path& folder, const fs::path& prefix, CopyPlan& plan) {
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder))
        if (entry.is_symlink() || entry.is_regular_file())
            plan.emplace(prefix / entry.path().lexically_relative(folder), entry.path());
}

// Removes the folders of earlier builds, even if git doesn't ignore them. CMake marks them with
// CMakeCache.txt, and Cargo with CACHEDIR.TAG.
void remove_build_folders(CopyPlan& plan) {
    std::vector<std::string> folders;
    for (const auto& [name, file] : plan)
        if (name.has_parent_path() &&
            (name.filename() == "CMakeCache.txt" || name.filename() == "CACHEDIR.TAG"))
            folders.push_back(name.parent_path() / "");
    for (const std::string& folder : folders)
        std::erase_if(plan,
                      [&](const auto& entry) { return entry.first.native().starts_with(folder); });
}

// Returns the folder's files, without those that git ignores. Results of an earlier build may have
// absolute paths, which would lead the copy back to the original.
CopyPlan sources_in(const fs::path& folder) {
    CopyPlan plan;
    const std::vector<std::string> listed =
        host::git_list(folder, "ls-files -z --cached --others --exclude-standard");
    // The list is empty outside a repository, and if git ignores the whole folder.
    if (listed.empty()) add_all_files(folder, "", plan);
    for (const std::string& name : listed) {
        const fs::file_status status = fs::symlink_status(folder / name);
        if (fs::is_directory(status))  // a submodule
            add_all_files(folder / name, name, plan);
        else if (fs::exists(status))  // git still lists a tracked file that was deleted
            plan.emplace(name, folder / name);
    }
    remove_build_folders(plan);
    return plan;
}

// Returns shell code that gives the older version's build its own Maven repository. Otherwise, `mvn
// install` would replace the changed library in ~/.m2.
std::string preamble_of_build(const fs::path& top) {
    std::string variables =
        fmt::format("{}; export WHITEWATER_COPY={}", host::unset_git_variables, shell_word(top));
    for (const char* name : {"MAVEN_OPTS", "GRADLE_OPTS", "SBT_OPTS"})
        variables += fmt::format(R"( {0}="${0} "{1})", name,
                                 shell_word("-Dmaven.repo.local=" + (top / ".m2").string()));
    return variables + "\n";
}

// Makes the copy writable, because Go's module cache is read-only.
void copy_writable(const fs::path& original, const fs::path& copy) {
    fs::create_directories(copy.parent_path());
    fs::copy(original, copy, fs::copy_options::copy_symlinks);
    if (!fs::is_symlink(copy)) fs::permissions(copy, fs::perms::owner_write, fs::perm_options::add);
}

}  // namespace

CopyPlan files_of(const BaseFiles& version) {
    if (version.commit.empty()) return sources_in(version.top);
    CopyPlan plan;
    add_all_files(version.top, "", plan);
    return plan;
}

std::string content_of(const fs::path& file) {
    if (fs::is_symlink(file)) return fs::read_symlink(file);
    return host::read_text(file).value_or("");  // copying reports the error
}

bool shares_a_source(const fs::path& project, const fs::path& prefix, const CopyPlan& plan) {
    const CopyPlan files = sources_in(project);
    return std::ranges::any_of(files, [&](const auto& entry) {
        const std::string extension = entry.first.extension();
        const bool is_prose = extension.empty() || extension == ".md" || extension == ".txt";
        return !is_prose && plan.contains(prefix / entry.first);
    });
}

// Takes only paths that look like an adapter's, because any other file may be part of the changed
// Raft. Skips binary files, which the build would mistake for up-to-date results.
void add_missing_adapter(const fs::path& donor, const fs::path& prefix, CopyPlan& plan) {
    for (const auto& [name, file] : sources_in(donor)) {
        const bool is_adapter_file = has_any(name.string(), {"whitewater", "adapter", "Adapter"});
        if (!is_adapter_file || plan.contains(prefix / name)) continue;
        if (!content_of(file).contains('\0')) plan.emplace(prefix / name, file);
    }
}

// Locks the cache's entry for these files, and copies them there. An entry whose build has ended is
// reused. One that a killed build has left is replaced, because its results can't be trusted.
ProjectCopy::ProjectCopy(const CopyPlan& plan, const Recipe& recipe, host::Notifier& notifier)
    : below_(recipe.below), script_(recipe.script), notifier_(notifier) {
    const std::string name = name_for(plan, recipe.purpose);
    cache_.lock(name);
    entry_ = rafts::BuildCache::folder() / name;
    if (cache_.find(name) && is_whole()) {
        // A base's name depends on its files' contents. A name for coverage depends only on their
        // paths, so that copy may be out of date.
        if (recipe.purpose == Purpose::coverage) follow_edits(plan);
        return;
    }
    host::remove_at_once(entry_);
    const fs::path files = cache_.begin_entry() / "files";
    fs::create_directories(files / below_);
    for (const auto& [path, original] : plan) {
        copy_writable(original, files / path);
        // Keep its time, so that `make` sees what is out of date.
        if (!fs::is_symlink(original))
            fs::last_write_time(files / path, fs::last_write_time(original));
    }
    cache_.end_entry(name);
}

std::string ProjectCopy::name_for(const CopyPlan& plan, Purpose purpose) const {
    std::uint64_t hash = hash_text(fmt::format("{} {} {} {}", script_, below_.string(),
                                               rafts::build_environment(), hash_of_sources()));
    for (const auto& [path, original] : plan) {
        hash = hash_text(path.string(), hash);
        if (purpose == Purpose::base) hash = hash_text(content_of(original), hash);
    }
    return fmt::format("{}-{:016x}", purpose == Purpose::base ? "base" : "coverage", hash);
}

void ProjectCopy::follow_edits(const CopyPlan& plan) const {
    for (const auto& [path, original] : plan) {
        if (content_of(original) == content_of(top() / path)) continue;
        fs::remove(entry_ / mark_of_whole_copy);
        fs::remove(top() / path);
        copy_writable(original, top() / path);
    }
}

bool ProjectCopy::is_whole() const {
    return fs::exists(entry_ / mark_of_whole_copy);
}

rafts::BuildOutcome ProjectCopy::build(const std::string& preamble) const {
    return rafts::run_build(preamble + preamble_of_build(entry_) + script_, folder(), notifier_);
}

void ProjectCopy::mark_whole() const {
    if (is_whole()) return;
    host::write_or_notify(entry_ / mark_of_whole_copy, "", notifier_);
    cache_.remove_unused();
}

}  // namespace whitewater::campaign
