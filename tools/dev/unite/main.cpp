// Writes the units in which the build compiles a group of sources (tools/cmake/units.cmake).
//
// usage: unite STEM COUNT SOURCE..., in the project's root folder
//
// Writes STEM.1.cpp to STEM.COUNT.cpp, of which the last are usually empty. A file that is up to
// date keeps its time. STEM.d tells the build which files were read.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>

#include "tools/dev/unite/units.hpp"

namespace {

using whitewater::source::Unit;

std::string contents_of(const std::string& path) {
    std::ostringstream text;
    text << std::ifstream(path).rdbuf();
    return text.str();
}

bool update(const std::string& path, const std::string& text) {
    if (contents_of(path) == text || std::ofstream(path) << text << std::flush) return true;
    std::cerr << "unite: cannot write " << path << "\n";
    return false;
}

// Returns the absolute path as a word of a makefile.
std::string make_word(const std::string& path) {
    std::string word;
    for (const char c : std::filesystem::absolute(path).string()) {
        if (c == ' ' || c == '#') word += '\\';
        word += c;
    }
    return word;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc < 4) {
        std::cerr << "usage: unite STEM COUNT SOURCE...\n";
        return 2;
    }
    const std::string stem = argv[1];
    const std::size_t count = std::strtoul(argv[2], nullptr, 10);
    std::string rule = make_word(stem + ".1.cpp") + ":";
    whitewater::source::Uniter uniter([&rule](const std::string& path) {
        std::string text = contents_of(path);
        if (!text.empty()) rule += " " + make_word(path);
        return text;
    });
    std::vector<Unit> units = uniter.unite({argv + 3, argv + argc});
    if (units.size() > count) {
        std::cerr << "unite: these sources need more than " << count << " units. Rename one:\n";
        for (const std::string& reason : units.back().reasons) std::cerr << "  " << reason << "\n";
        return 1;
    }
    units.resize(count);
    for (std::size_t i = 0; i < count; ++i)
        if (!update(stem + "." + std::to_string(i + 1) + ".cpp", text_of(units[i]))) return 1;
    return update(stem + ".d", rule + "\n") ? 0 : 1;
}
