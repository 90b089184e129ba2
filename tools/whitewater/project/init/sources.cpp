// Lists and reads the project's own files.
#include "tools/whitewater/project/init/sources.hpp"

#include "scenarios/host/files.hpp"

namespace whitewater::tools::init {

namespace fs = std::filesystem;

namespace {

// Returns true for a folder such as vendor/, whose files must not decide the language. A Raft of
// five files in C may come with a hundred C++ files of GoogleTest. The files that an
// interrupted `init` has left in whitewater/ must not decide it either.
bool is_vendored_folder(const std::string& folder) {
    for (const char* known : {"build", "deps", "external", "node_modules", "site-packages",
                              "target", "third_party", "third-party", "vendor", "whitewater"})
        if (folder == known) return true;
    return folder.starts_with('.');
}

}  // namespace

std::vector<fs::path> paths_in_project() {
    constexpr int deepest = 6;
    std::vector<fs::path> paths;
    std::error_code error;
    fs::recursive_directory_iterator entry(".", fs::directory_options::skip_permission_denied,
                                           error);
    for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
        paths.push_back(entry->path());
        if (entry.depth() == deepest || is_vendored_folder(paths.back().filename()))
            entry.disable_recursion_pending();
    }
    return paths;
}

std::string source_text(const fs::path& file) {
    std::error_code none;
    return fs::is_regular_file(file, none) ? host::read_text(file, 1 << 20).value_or("") : "";
}

}  // namespace whitewater::tools::init
