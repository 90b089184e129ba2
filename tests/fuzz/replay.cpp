// Runs a fuzz target with the inputs of its corpus, for compilers without libFuzzer.
//
// usage: replay_TARGET FILE-OR-FOLDER...
#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "tests/fuzz/fuzz.hpp"

namespace {

namespace fs = std::filesystem;

// Returns the named files and those in the named folders, sorted.
std::vector<fs::path> inputs(const std::vector<std::string>& words) {
    std::vector<fs::path> files;
    for (const fs::path path : words) {
        if (!fs::is_directory(path)) {
            files.push_back(path);
            continue;
        }
        for (const fs::directory_entry& entry : fs::directory_iterator(path))
            files.push_back(entry.path());
    }
    std::ranges::sort(files);
    return files;
}

// Runs one input. Prints an error and returns false if it can't be read or breaks a rule.
bool replay(const fs::path& file) {
    std::ifstream in(file, std::ios::binary);
    const std::vector<char> bytes{std::istreambuf_iterator<char>(in), {}};
    if (!in.good()) {
        fmt::print(stderr, "{}: cannot be read\n", file.string());
        return false;
    }
    try {
        LLVMFuzzerTestOneInput(reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size());
    } catch (const std::exception& broken) {
        fmt::print(stderr, "{}: {}\n", file.string(), broken.what());
        return false;
    }
    return true;
}

}  // namespace

int main(int count, char** words) {
    const std::vector<fs::path> files = inputs({words + 1, words + count});
    const auto broken =
        std::ranges::count_if(files, [](const fs::path& file) { return !replay(file); });
    fmt::print("{} inputs, {} of them broke a rule\n", files.size(), broken);
    return files.empty() || broken > 0 ? 1 : 0;
}
