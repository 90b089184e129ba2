// Walks folders, and knows the names of litter.
#include "tools/whitewater/support/folders.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <system_error>

#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

std::optional<Diagnostic> add_files_below(const std::string& folder, std::string_view extension,
                                          Words& files) {
    const Result<Words> entries = entries_of(folder);
    if (!entries) return entries.errors().front();
    for (const std::string& path : entries.value()) {
        std::error_code none;
        const bool is_folder = fs::is_directory(path, none);
        if (!is_folder && fs::path(path).extension() != extension) continue;
        if (is_litter(path))
            print_err("skipped {}: the system or an editor made it\n", path);
        else if (!is_folder)
            files.push_back(path);
        else if (fs::is_symlink(path, none))  // it may lead in a circle
            print_err("skipped {}: it is a link to a folder; name it to read it\n", path);
        else if (auto error = add_files_below(path, extension, files))
            return error;
    }
    return std::nullopt;
}

}  // namespace

bool is_litter(const std::string& path) {
    const std::string name = fs::path(path).filename();
    for (const char* known : {"lost+found", "__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini",
                              "$RECYCLE.BIN", "System Volume Information", ".snapshot", ".zfs"})
        if (name == known) return true;
    // These come from macOS, from Emacs, and from desktops.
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
    Words files;
    if (const auto error = add_files_below(folder, extension, files)) return *error;
    std::sort(files.begin(), files.end());
    return files;
}

}  // namespace whitewater::tools
