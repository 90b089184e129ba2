// Reads the files that the rules check.
#include <algorithm>
#include <filesystem>

#include "tests/source/source_text.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::source {

namespace {

namespace fs = std::filesystem;

// Skips test data, stored samples, installed npm packages, and build results.
bool is_left_out(const fs::path& folder) {
    const std::string name = folder.filename().string();
    return name == "testdata" || name == "stored" || name == "node_modules" || name == "build" ||
           name == "target";
}

bool is_source(const fs::path& path) {
    return path.extension() == ".cpp" || path.extension() == ".hpp";
}

}  // namespace

std::vector<SourceFile> project_files() {
    std::vector<SourceFile> files;
    const auto add = [&](const std::string& path) {
        files.push_back({path, testing::read_project_file(path)});
    };
    const fs::path root = testing::project_file("");
    for (const char* folder : {"sim", "raft", "kv", "scenarios", "tools", "tests"}) {
        fs::recursive_directory_iterator entry(root / folder);
        for (; entry != fs::recursive_directory_iterator(); ++entry) {
            if (entry->is_directory() && is_left_out(entry->path()))
                entry.disable_recursion_pending();
            else if (entry->is_regular_file() && is_source(entry->path()))
                add(fs::relative(entry->path(), root).generic_string());
        }
    }
    std::ranges::sort(files, {}, &SourceFile::path);
    return files;
}

}  // namespace whitewater::source
