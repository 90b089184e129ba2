// Walks folders, and knows the names of the files that systems and editors leave behind.
#include "scenarios/host/folders.hpp"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <optional>
#include <ranges>
#include <set>
#include <system_error>

namespace whitewater::host {

namespace fs = std::filesystem;

namespace {

// Returns the one history to read if Jepsen wrote this folder, or else nullopt. A history.edn alone
// doesn't show that, because somebody may have collected it with other histories.
std::optional<fs::path> history_of_jepsen(const fs::path& folder) {
    std::vector<fs::path> histories;
    std::error_code ignored;
    for (const std::string name : {"history.edn", "history.txt", "jepsen.log"})
        for (const std::string& file : {name, name + ".gz"})
            if (fs::is_regular_file(folder / file, ignored) &&
                !fs::is_empty(folder / file, ignored))
                histories.push_back(folder / file);
    const bool is_of_jepsen =
        histories.size() > 1 || (!histories.empty() && fs::exists(folder / "results.edn", ignored));
    return is_of_jepsen ? std::optional(histories.front()) : std::nullopt;
}

// Returns the path with each number padded with zeros, so that "log9" sorts before "log10".
std::string key_for_sorting(const std::string& path) {
    constexpr std::size_t width = 20;
    constexpr const char* digits = "0123456789";
    std::string key = path;
    for (std::size_t start = key.find_first_of(digits); start != std::string::npos;) {
        const std::size_t size = std::min(key.find_first_not_of(digits, start), key.size()) - start;
        key.insert(start, width - std::min(size, width), '0');
        start = key.find_first_of(digits, start + std::max(size, width));
    }
    return key;
}

}  // namespace

fs::path installed_folder(const char* name) {
    std::error_code ignored;
    const fs::path program = fs::read_symlink("/proc/self/exe", ignored);
    const fs::path beside = program.parent_path().parent_path() / "share/whitewater" / name;
    return fs::is_directory(beside, ignored) ? beside : fs::path(WHITEWATER_INSTALLED_DATA) / name;
}

bool is_system_junk(const std::string& path) {
    const std::string name = fs::path(path).filename();
    for (const char* known : {"lost+found", "__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini",
                              "$RECYCLE.BIN", "System Volume Information", ".snapshot", ".zfs"})
        if (name == known) return true;
    // Files with these names come from macOS, from Emacs, and from desktops.
    return name.starts_with("._") || name.starts_with(".#") || name.starts_with(".Trash");
}

Result<std::vector<std::string>> entries_of(const std::string& folder) {
    std::vector<std::string> paths;
    std::error_code error;
    for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error))
        paths.push_back(entry->path());
    if (error) return about(folder, "cannot read this folder: " + error.message());
    std::ranges::sort(paths);
    return paths;
}

// Returns the sorted files with this extension in the folder and below it. It says what it skips,
// and fails at a folder that it can't read, so that no file is left out unnoticed.
Result<std::vector<std::string>> files_below(const std::string& folder, std::string_view extension,
                                             Notifier& notifier) {
    const auto entries = entries_of(folder);
    if (!entries) return entries.errors();
    std::vector<std::string> files;
    for (const std::string& path : *entries) {
        std::error_code ignored;
        const bool is_folder = fs::is_directory(path, ignored);
        if (!is_folder && fs::path(path).extension() != extension) continue;
        if (is_system_junk(path))
            notifier.note("skipped {}: the system or an editor made it", path);
        else if (!is_folder)
            files.push_back(path);
        else if (fs::is_symlink(path, ignored))  // it may lead in a circle
            notifier.note("skipped {}: it is a link to a folder; name it to read it", path);
        else if (const auto below = files_below(path, extension, notifier))
            files.append_range(*below);
        else
            return below.errors();
    }
    std::ranges::sort(files);
    return files;
}

// Returns the files in the folder and below it, sorted with 9 before 10. It follows links, but
// visits each real path only once. A folder of Jepsen has one history in several forms, so it gives
// only one file.
Result<std::vector<std::string>> files_in_folder(const std::string& folder) {
    std::set<std::pair<std::string, std::string>> files;  // the key for sorting, and the path
    std::set<fs::path> seen;
    std::deque<std::string> waiting{folder};  // links come last, so a file keeps its own name
    while (!waiting.empty()) {
        const std::string path = std::move(waiting.front());
        waiting.pop_front();
        std::error_code ignored;
        if (!seen.insert(fs::canonical(path, ignored)).second) continue;
        if (fs::is_regular_file(path, ignored)) files.emplace(key_for_sorting(path), path);
        if (!fs::is_directory(path, ignored)) continue;
        const std::optional<fs::path> history = history_of_jepsen(path);
        const Result<std::vector<std::string>> entries =
            history ? std::vector<std::string>{*history} : entries_of(path);
        if (!entries) return entries.errors();
        for (const std::string& entry : *entries)
            if (!is_system_junk(entry) && fs::path(entry).filename() != ".git")
                waiting.insert(fs::is_symlink(entry, ignored) ? waiting.end() : waiting.begin(),
                               entry);
    }
    return std::vector<std::string>(std::from_range, std::views::values(files));
}

void remove_at_once(const std::filesystem::path& folder) {
    const auto hidden = folder.parent_path() / ("." + folder.filename().string() + ".removed");
    std::error_code ignored;
    std::filesystem::remove_all(hidden, ignored);
    std::filesystem::rename(folder, hidden, ignored);
    std::filesystem::remove_all(hidden, ignored);
}

}  // namespace whitewater::host
