// Walks through folders.
#include "tools/whitewater/inputs/folders.hpp"

#include <filesystem>
#include <optional>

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
            if (fs::is_regular_file(folder / file, none)) found.push_back(folder / file);
    const bool is_of_jepsen =
        found.size() > 1 || (!found.empty() && fs::exists(folder / "results.edn", none));
    return is_of_jepsen ? std::optional(found.front()) : std::nullopt;
}

std::optional<Diagnostic> add_files(const fs::path& folder, std::vector<std::string>& files) {
    if (const std::optional<fs::path> history = history_of_jepsen(folder)) {
        files.push_back(*history);
        return std::nullopt;
    }
    const Result<Words> entries = entries_of(folder);
    if (!entries) return entries.errors().front();
    for (const std::string& path : entries.value()) {
        std::error_code none;
        if (is_litter(path) || fs::path(path).filename() == ".git") continue;
        if (fs::is_regular_file(path, none)) files.push_back(path);
        if (!fs::is_directory(path, none) || fs::is_symlink(path, none)) continue;
        if (std::optional<Diagnostic> problem = add_files(path, files)) return problem;
    }
    return std::nullopt;
}

}  // namespace

Result<std::vector<std::string>> files_in_folder(const std::string& folder) {
    std::vector<std::string> files;
    if (const std::optional<Diagnostic> problem = add_files(folder, files)) return *problem;
    return files;
}

}  // namespace whitewater::tools
