// Finds the folder of the scenario library and the scenarios in it.
#include "scenarios/host/library.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <ranges>
#include <string_view>
#include <system_error>

#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "sim/base/text.hpp"

namespace whitewater::host {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view extension = ".scenario";

fs::path library_folder() {
    const char* const chosen = std::getenv("WHITEWATER_SCENARIOS");
    return chosen != nullptr && *chosen != '\0' ? chosen : installed_folder("scenarios");
}

// Returns the sorted names of all scenarios in the library: "election/a_leader_emerges".
Result<Words> names_in(const fs::path& library, Notifier& notifier) {
    Result<Words> names = files_below(library, extension, notifier);
    if (!names) return names;
    for (std::string& name : *names)
        name = fs::path(name).lexically_relative(library).replace_extension().generic_string();
    std::ranges::sort(*names);
    return names;
}

std::string_view last_part(std::string_view name) {
    return name.substr(name.rfind('/') + 1);
}

// Returns "; did you mean '@election/a_leader_emerges'?" or another hint. Compares only the last
// parts of the names, so that it also helps if the folder is wrong or missing.
std::string hint_for(std::string_view name, const Words& names) {
    std::map<std::string_view, std::string_view> by_last_part = {{"all", "all"},
                                                                 {"standard", "standard"}};
    for (const std::string& known : names) {
        const std::string_view folder = std::string_view(known).substr(0, known.find('/'));
        by_last_part.emplace(folder, folder);
        by_last_part.emplace(last_part(known), known);
    }
    const std::vector<std::string_view> candidates(std::from_range, std::views::keys(by_last_part));
    const std::string_view found = scenarios::closest(last_part(name), candidates);
    if (found.empty()) return "; 'whitewater list' prints all names";
    return fmt::format("; did you mean '@{}'?", by_last_part[found]);
}

// Other Rafts can run the scenarios of our planted bugs, too. But if one of them fails there, its
// name suggests a bug that this Raft may not have.
bool is_standard(std::string_view name) {
    return !name.starts_with("bugs/") && !name.starts_with("bug_");
}

// Returns the scenarios of the library that `word` stands for.
Result<std::vector<ScenarioFile>> find_in_library(const std::string& word, Notifier& notifier) {
    // Two folders are no part of @all, which projects run. The scenarios of @upstream fail on
    // purpose, and the recipes are too plain to allow for every design of Raft.
    const std::string top(word.substr(1, word.find('/') - 1));
    const bool is_apart = top == upstream_folder || top == "recipes";
    const fs::path library =
        is_apart ? installed_folder(top.c_str()).parent_path() : library_folder();
    const Result<Words> found = names_in(is_apart ? library / top : library, notifier);
    Words names = found ? *found : Words();
    for (std::string& name : names)
        if (is_apart) name = fmt::format("{}/{}", top, name);
    if (names.empty())
        return about(
            word,
            fmt::format("there are no scenarios in {}; set WHITEWATER_SCENARIOS to their folder",
                        library.string()));
    std::string_view chosen = std::string_view(word).substr(1);
    if (chosen.ends_with(extension)) chosen.remove_suffix(extension.size());
    if (chosen.ends_with('/')) chosen.remove_suffix(1);
    const std::string folder = fmt::format("{}/", chosen);
    std::vector<ScenarioFile> files;
    for (const std::string& name : names)
        if (name == chosen || name.starts_with(folder) || chosen == "all" ||
            (chosen == "standard" && is_standard(name)))
            files.push_back({"@" + name, (library / name).string().append(extension)});
    if (files.empty()) return about(word, "there is no such scenario" + hint_for(chosen, names));
    return files;
}

// Does the same for a path.
Result<std::vector<ScenarioFile>> find_at_path(const std::string& path, Notifier& notifier) {
    std::error_code none;
    if (!fs::exists(path, none)) {
        const std::string file = path + std::string(extension);
        const bool is_file = fs::exists(file, none);
        if (is_file || find_in_library("@" + path, notifier))
            return about(path, fmt::format("there is no such file; did you mean '{}'?",
                                           is_file ? file : "@" + path));
    }
    if (!fs::is_directory(path, none)) return std::vector<ScenarioFile>{{path, path}};
    const Result<Words> names = names_in(path, notifier);
    if (!names)
        return about(path, fmt::format("{}: {}", names.errors().front().place.file,
                                       names.errors().front().message));
    if (names->empty()) return about(path, "no file in this folder ends in .scenario");
    std::vector<ScenarioFile> files;
    for (const std::string& name : *names) {
        const std::string file = (fs::path(path) / name).string().append(extension);
        files.push_back({file, file});
    }
    return files;
}

}  // namespace

Result<std::vector<ScenarioFile>> find_scenarios(const Words& words, Notifier& notifier) {
    std::vector<ScenarioFile> files;
    std::vector<Diagnostic> errors;
    for (const std::string& word : words) {
        const Result<std::vector<ScenarioFile>> found =
            word.starts_with('@') ? find_in_library(word, notifier) : find_at_path(word, notifier);
        if (found)
            files.append_range(*found);
        else
            errors.append_range(found.errors());
    }
    if (!errors.empty()) return errors;
    return files;
}

Result<std::string> read_scenario_text(const ScenarioFile& file) {
    Result<std::string> text = read_text(file.path, scenarios::max_scenario_bytes);
    if (!text || text->size() <= scenarios::max_scenario_bytes) return text;
    return scenarios::oversized_scenario(*text, file.path);
}

std::string field_of_comment(std::string_view scenario, std::string_view name) {
    const std::string opening = fmt::format("# {}:", name);
    std::string value;
    for (const std::string_view line : lines_of(scenario)) {
        const bool goes_on = !value.empty() && line.starts_with("#   ");
        if (!goes_on && (!value.empty() || !line.starts_with('#'))) break;
        if (goes_on) value += line.substr(3);
        if (line.starts_with(opening)) value = line.substr(opening.size());
    }
    return value.substr(value.empty() ? 0 : 1);
}

Words paths_of(const std::vector<ScenarioFile>& files) {
    Words paths;
    for (const ScenarioFile& file : files) paths.push_back(file.path);
    return paths;
}

}  // namespace whitewater::host
