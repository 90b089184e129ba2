// Reads the table of languages and their templates, and tells a project's language from its files.
#include "tools/whitewater/project/init/languages.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <tuple>

#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/library.hpp"
#include "scenarios/report/saved/files.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/project/init/sources.hpp"
#include "tools/whitewater/support/early_exit.hpp"

namespace whitewater::tools::init {

namespace fs = std::filesystem;

namespace {

TextPairs pairs_in(const nlohmann::ordered_json& row, const char* key) {
    TextPairs pairs;
    if (row.contains(key))
        for (const auto& item : row.at(key).items())
            pairs.emplace_back(item.key(), item.value().get<std::string>());
    return pairs;
}

// Returns the languages of languages.json, in its order. For SkeletonKind::steps, the values under
// a row's key "steps" replace the others.
std::vector<Language> read_languages(SkeletonKind kind) {
    const std::string file = host::installed_folder("guests") / "skeletons/languages.json";
    try {
        const auto table = scenarios::parse_json(or_refuse(host::read_text(file)));
        std::vector<Language> languages;
        for (const auto& item : table.items()) {
            nlohmann::ordered_json row = item.value();
            if (kind == SkeletonKind::steps && row.contains("steps"))
                row.update(item.value().at("steps"));
            languages.push_back({.name = item.key(),
                                 .markers = row.value("markers", std::vector<std::string>{}),
                                 .endings = row.value("endings", std::vector<std::string>{}),
                                 .folder = row.value("folder", ""),
                                 .files_to_copy = pairs_in(row, "files"),
                                 .links = pairs_in(row, "links"),
                                 .opening = row.value("opening", ""),
                                 .changes = pairs_in(row, "changes"),
                                 .built = row.value("built", std::vector<std::string>{}),
                                 .tests = row.value("tests", ""),
                                 .advice = row.value("advice", ""),
                                 .guide = row.value("guide", "")});
        }
        return languages;
    } catch (const nlohmann::json::exception& error) {
        refuse(file, error.what());
    }
}

// Returns the project's language, or null. A marker such as go.mod counts most, and then the number
// of source files.
const Language* language_of_project(const std::vector<Language>& languages) {
    const std::vector<fs::path> paths = paths_in_project();
    const Language* best = nullptr;
    std::pair<bool, std::ptrdiff_t> highest{false, 0};
    for (const Language& language : languages) {
        std::error_code none;
        const bool has_marker = std::ranges::any_of(
            language.markers, [&](const auto& file) { return fs::exists(file, none); });
        std::ptrdiff_t sources = 0;
        for (const std::string& ending : language.endings)
            sources += std::ranges::count_if(
                paths, [&](const auto& path) { return path.native().ends_with(ending); });
        const std::pair score{has_marker, sources};
        if (score <= highest) continue;  // the earlier language wins a tie
        highest = score;
        best = &language;
    }
    return best;
}

}  // namespace

std::string folder_of_lab() {
    // A student may keep an old attempt or the skeleton of another year. So prefer the course's
    // names for the folder, and then the longest source.
    std::tuple<bool, std::size_t, fs::path> best;
    for (const fs::path& path : paths_in_project()) {
        if (path.filename() != "raft.go") continue;
        const std::string source = source_text(path);
        // Many Rafts have a raft.go, but only the lab's imports the course's package labrpc.
        if (!source.contains("labrpc\"")) continue;
        const fs::path name = path.parent_path().filename();
        const bool has_name_of_course = name == "raft" || name == "raft1";
        best = std::max(best, {has_name_of_course, source.size(), path.parent_path()});
    }
    return std::get<fs::path>(best).lexically_normal();
}

Language choose_language(const std::string& name, SkeletonKind kind) {
    const std::vector<Language> languages = read_languages(kind);
    std::vector<std::string> choices;
    for (const Language& language : languages) {
        if (language.name == name) return language;
        choices.push_back(language.name);
    }
    if (!name.empty())
        refuse("--language", fmt::format("{} is none of {}", name, fmt::join(choices, ", ")));
    if (const Language* found = language_of_project(languages)) return *found;
    refuse("whitewater init",
           fmt::format("this folder has no sources in a language with a skeleton. Go to the "
                       "top of your project, or pass --language with one of {}. For any "
                       "other language, translate the skeleton in Python.",
                       fmt::join(choices, ", ")));
}

// Fills in the templates of guests/skeletons.

std::string changed_copy(const fs::path& source, const TextPairs& changes) {
    std::string text = or_refuse(host::read_text(host::installed_folder("guests") / source));
    for (const auto& [old, with] : changes) text = replace_all(text, old, with);
    return text;
}

TextPairs changed_copies(const TextPairs& templates, const TextPairs& changes) {
    TextPairs files;
    for (const auto& [name, source] : templates)
        files.emplace_back(name, changed_copy(source, changes));
    return files;
}

NewProject with_settings(NewProject project, const std::string& kind, TextPairs values) {
    const std::string raft = changed_copy("skeletons/" + kind + ".toml.in", values);
    values.emplace_back("{raft}", raft);
    const std::string text = changed_copy("skeletons/whitewater.toml.in", values);
    project.files.emplace_back("whitewater.toml", text);
    return project;
}

std::string known_bugs_of(const std::string& adapter) {
    return fmt::format("@{}/{}", host::upstream_folder, adapter.substr(1));
}

bool fits_in_settings(const std::string& path) {
    return path.find_first_of("'\"$`\\") == std::string::npos && printable(path) == path;
}

}  // namespace whitewater::tools::init
