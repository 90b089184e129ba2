// Compares the files that two versions load, and limits git's search for a repository.
#include "tools/whitewater/campaign/versions/isolation.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>

#include "tools/whitewater/adapters/build/build_cache.hpp"
#include "tools/whitewater/support/output/words.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

const std::chrono::system_clock::time_point start_of_command = std::chrono::system_clock::now();

std::vector<std::string> libraries_of_both(const Guest& change, const Guest& base) {
    if (change.deferred_object() == nullptr || base.deferred_object() == nullptr) return {};
    std::vector<std::string> shared;
    std::error_code ignored;
    for (const std::string& file : change.deferred_object()->libraries())
        for (const std::string& other : base.deferred_object()->libraries())
            if (fs::equivalent(file, other, ignored)) shared.push_back(file);
    return shared;
}

bool is_within(const fs::path& path, const fs::path& folder) {
    return (path / "").native().starts_with((fs::weakly_canonical(folder) / "").native());
}

// Goes by the time of the inode, because an installation may preserve that of the content.
bool has_changed_since_start(const std::string& file) {
    struct stat status {};
    if (::stat(file.c_str(), &status) != 0) return false;
    const auto changed = std::chrono::seconds(status.st_ctim.tv_sec) +
                         std::chrono::nanoseconds(status.st_ctim.tv_nsec);
    return changed > start_of_command.time_since_epoch();
}

}  // namespace

void hide_repository_from_cache() {
    constexpr const char* variable = "GIT_CEILING_DIRECTORIES";
    const std::string cache = fs::weakly_canonical(BuildCache::folder());
    const char* const others = std::getenv(variable);
    if (others != nullptr && std::string_view(others).starts_with(cache)) return;
    ::setenv(variable, (others == nullptr ? cache : cache + ":" + others).c_str(), 1);
}

void announce_change(const fs::path& folder) {
    ::setenv("WHITEWATER_CHANGE", fs::weakly_canonical(folder).c_str(), 1);
    ::setenv("WHITEWATER_COPIES", fs::weakly_canonical(BuildCache::folder()).c_str(), 1);
}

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
        if (!below.empty() && is_within(in_copy, copy.top()) && fs::exists(in_copy, ignored))
            code += fmt::format("export {}\n",
                                shell_word(fmt::format("{}={}", name, in_copy.string())));
    }
    return code;
}

std::string link_into(const fs::path& folder, const CopyPlan& files) {
    for (const auto& [name, file] : files)
        if (fs::is_symlink(file) && fs::read_symlink(file).is_absolute() &&
            is_within(fs::weakly_canonical(file), folder))
            return name;
    return {};
}

std::string shared_library_in(const fs::path& folder, const Guest& change, const Guest& base) {
    std::error_code ignored;
    for (const std::string& file : libraries_of_both(change, base))
        if (is_within(fs::weakly_canonical(file, ignored), folder)) return file;
    return {};
}

std::string rebuilt_file_of_both(const Guest& change, const Guest& base) {
    // The cache has one file for two builds that give the same bytes.
    const fs::path cache = fs::absolute(BuildCache::folder()) / "";
    for (const std::string& file : libraries_of_both(change, base))
        if (!file.starts_with(cache.native()) && has_changed_since_start(file)) return file;
    return {};
}

}  // namespace whitewater::tools
