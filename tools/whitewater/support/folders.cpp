// Walks folders, and knows the names of the files that systems and editors leave behind.
#include "tools/whitewater/support/folders.hpp"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <optional>
#include <set>
#include <system_error>

#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

// Returns the one history to read if Jepsen wrote this folder, or else nullopt. A history.edn alone
// doesn't show that, because somebody may have collected it with other histories.
std::optional<fs::path> history_of_jepsen(const fs::path& folder) {
    std::vector<fs::path> found;
    std::error_code none;
    for (const std::string name : {"history.edn", "history.txt", "jepsen.log"})
        for (const std::string& file : {name, name + ".gz"})
            if (fs::is_regular_file(folder / file, none) && !fs::is_empty(folder / file, none))
                found.push_back(folder / file);
    const bool is_of_jepsen =
        found.size() > 1 || (!found.empty() && fs::exists(folder / "results.edn", none));
    return is_of_jepsen ? std::optional(found.front()) : std::nullopt;
}

// Pads each number with zeros, so that texts are ordered by its value.
std::string key_for_sorting(const std::string& path) {
    constexpr std::size_t width = 20;
    constexpr const char* digits = "0123456789";
    std::string key = path;
    for (std::size_t at = key.find_first_of(digits); at != std::string::npos;) {
        const std::size_t size = std::min(key.find_first_not_of(digits, at), key.size()) - at;
        key.insert(at, width - std::min(size, width), '0');
        at = key.find_first_of(digits, at + std::max(size, width));
    }
    return key;
}

}  // namespace

fs::path installed_folder(const char* name) {
    std::error_code none;
    const fs::path program = fs::read_symlink("/proc/self/exe", none);
    const fs::path beside = program.parent_path().parent_path() / "share/whitewater" / name;
    return fs::is_directory(beside, none) ? beside : fs::path(WHITEWATER_INSTALLED_DATA) / name;
}

bool is_system_junk(const std::string& path) {
    const std::string name = fs::path(path).filename();
    for (const char* known : {"lost+found", "__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini",
                              "$RECYCLE.BIN", "System Volume Information", ".snapshot", ".zfs"})
        if (name == known) return true;
    // Files with these names come from macOS, from Emacs, and from desktops.
    return name.starts_with("._") || name.starts_with(".#") || name.starts_with(".Trash");
}

Result<Words> entries_of(const std::string& folder) {
    Words paths;
    std::error_code error;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
        paths.push_back(at->path());
    if (error) return about(folder, "cannot read this folder: " + error.message());
    std::sort(paths.begin(), paths.end());
    return paths;
}

Result<Words> files_below(const std::string& folder, std::string_view extension) {
    const Result<Words> entries = entries_of(folder);
    if (!entries) return entries.errors();
    Words files;
    for (const std::string& path : entries.value()) {
        std::error_code none;
        const bool is_folder = fs::is_directory(path, none);
        if (!is_folder && fs::path(path).extension() != extension) continue;
        if (is_system_junk(path))
            print_err("skipped {}: the system or an editor made it\n", path);
        else if (!is_folder)
            files.push_back(path);
        else if (fs::is_symlink(path, none))  // it may lead in a circle
            print_err("skipped {}: it is a link to a folder; name it to read it\n", path);
        else if (const Result<Words> below = files_below(path, extension))
            files.insert(files.end(), below.value().begin(), below.value().end());
        else
            return below.errors();
    }
    std::sort(files.begin(), files.end());
    return files;
}

Result<Words> files_in_folder(const std::string& folder) {
    std::set<std::pair<std::string, std::string>> files;
    std::set<fs::path> seen;
    std::deque<std::string> waiting{folder};  // links come last, so a file keeps its own name
    while (!waiting.empty()) {
        const std::string path = std::move(waiting.front());
        waiting.pop_front();
        std::error_code none;
        if (!seen.insert(fs::canonical(path, none)).second) continue;
        if (fs::is_regular_file(path, none)) files.emplace(key_for_sorting(path), path);
        if (!fs::is_directory(path, none)) continue;
        const std::optional<fs::path> history = history_of_jepsen(path);
        const Result<Words> entries = history ? Words{*history} : entries_of(path);
        if (!entries) return entries.errors();
        for (const std::string& entry : entries.value())
            if (!is_system_junk(entry) && fs::path(entry).filename() != ".git")
                waiting.insert(fs::is_symlink(entry, none) ? waiting.end() : waiting.begin(),
                               entry);
    }
    Words sorted;
    for (const auto& file : files) sorted.push_back(file.second);
    return sorted;
}

void remove_at_once(const std::filesystem::path& folder) {
    const auto hidden = folder.parent_path() / ("." + folder.filename().string() + ".removed");
    std::error_code stays;
    std::filesystem::remove_all(hidden, stays);
    std::filesystem::rename(folder, hidden, stays);
    std::filesystem::remove_all(hidden, stays);
}

}  // namespace whitewater::tools
