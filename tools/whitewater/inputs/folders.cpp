// Walks through folders.
#include "tools/whitewater/inputs/folders.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <filesystem>
#include <optional>
#include <set>

#include "tools/whitewater/support/folders.hpp"

namespace whitewater::tools {

namespace {

namespace fs = std::filesystem;

// A history.edn alone may be one of several histories that somebody collected.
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
            if (!is_litter(entry) && fs::path(entry).filename() != ".git")
                waiting.insert(fs::is_symlink(entry, none) ? waiting.end() : waiting.begin(),
                               entry);
    }
    Words sorted;
    for (const auto& file : files) sorted.push_back(file.second);
    return sorted;
}

bool is_named_like_a_recording(const std::string& file) {
    constexpr std::array<std::string_view, 8> endings = {".edn", ".json", ".jsonl", ".ndjson",
                                                         ".log", ".txt",  ".out",   ".trace"};
    const std::string name = fs::path(file).filename().string() + '.';
    if (name == "results.edn.") return false;
    return name.find('.') + 1 == name.size() ||
           std::any_of(endings.begin(), endings.end(), [&name](std::string_view ending) {
               return name.find(std::string(ending) + '.') != std::string::npos;
           });
}

}  // namespace whitewater::tools
