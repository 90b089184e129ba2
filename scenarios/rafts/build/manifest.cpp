// Finds the folder of an adapter, and reads its library.json.
#include "scenarios/rafts/build/manifest.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <sstream>

#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/report/saved/files.hpp"

namespace whitewater::rafts {

namespace fs = std::filesystem;

namespace {

constexpr const char* manifest_name = "library.json";
constexpr std::uint64_t manifest_format = 1;
constexpr std::uint64_t largest_manifest = 1 << 16;

// Returns the adapter's folder for a value of --raft: a shipped one for "@NAME", and otherwise that
// path, which must have a library.json.
Result<fs::path> folder_of_adapter(const std::string& raft) {
    std::error_code ignored;
    if (!raft.starts_with('@')) {
        if (fs::exists(fs::path(raft) / manifest_name, ignored))
            return fs::canonical(raft, ignored);
        return about("--raft",
                     fmt::format("the folder {} has no {}, so it is not an adapter; for a checkout "
                                 "of a library, write --raft @NAME --raft-source DIR",
                                 raft, manifest_name));
    }
    const Result<std::vector<std::string>> shipped = shipped_libraries();
    if (!shipped) return shipped.errors();
    const std::vector<std::string>& names = *shipped;
    if (std::ranges::contains(names, raft))
        return fs::canonical(host::installed_folder("guests") / raft.substr(1), ignored);
    return about("--raft",
                 fmt::format("{} is none of {}{}", raft, fmt::join(names, ", "),
                             scenarios::did_you_mean(raft, {names.begin(), names.end()})));
}

// Returns the path of a builder. A name such as "whitewater-go" means the program in the kit for
// Go. Any other name is a file in the adapter's folder.
fs::path builder_named(const std::string& name, const fs::path& folder) {
    constexpr std::string_view prefix = "whitewater-";
    if (!name.starts_with(prefix)) return folder / name;
    return host::installed_folder("guests") / name.substr(prefix.size()) / name;
}

// Parses the file, and calls `read(json, field)`. `field(key)` returns that field and remembers its
// key, so that an error can say which field is missing or has the wrong type.
template <class Read>
Result<void> read_manifest(const std::string& file, const Read& read) {
    const Result<std::string> text = host::read_text(file, largest_manifest);
    if (!text) return text.errors();
    // read_text() stops soon after the limit, but reports no error for that.
    if (text->size() > largest_manifest) return about(file, "it has more than 64 KiB");
    std::string place;  // the field that is being read
    try {
        const auto json = scenarios::parse_json(*text);
        if (json.contains("format") && json["format"] != manifest_format)
            return about(file, fmt::format("\"format\" is {}, but this Whitewater reads only {}",
                                           json["format"].dump(), manifest_format));
        read(json, [&](const std::string& key) -> const auto& {
            place = fmt::format("\"{}\": ", key);
            return json.at(key);
        });
        return {};
    } catch (const nlohmann::json::exception& error) {
        const std::string words = error.what();  // they begin with "[json.exception.…] "
        return about(file, place + words.substr(words.find(' ') + 1));
    }
}

// Returns 1, 7, and 3 for "v1.7.3" and for "1.7.3-rc1". A missing number counts as 0.
std::array<std::uint64_t, 3> numbers_of_version(const std::string& version) {
    std::istringstream text(version.substr(version.starts_with('v') ? 1 : 0));
    std::array<std::uint64_t, 3> numbers{};
    for (std::uint64_t& number : numbers)
        if (!(text >> number) || text.get() != '.') break;
    return numbers;
}

}  // namespace

std::string tried_versions(const LibraryManifest& manifest) {
    if (manifest.tried.empty()) return manifest.version;
    const std::string& oldest = manifest.tried.front();
    const std::string& newest = manifest.tried.back();
    return oldest == newest ? oldest : oldest + " to " + newest;
}

bool is_untried(const LibraryManifest& manifest, const std::string& version) {
    if (version.empty() || manifest.tried.empty()) return false;
    return numbers_of_version(version) < numbers_of_version(manifest.tried.front()) ||
           numbers_of_version(version) > numbers_of_version(manifest.tried.back());
}

bool names_library(const std::string& raft) {
    std::error_code ignored;
    return raft.starts_with('@') ? !fs::is_regular_file(raft, ignored)
                                 : fs::is_directory(raft, ignored);
}

// Reads the library.json of the adapter that a value of --raft names. An error says which field is
// missing or wrong.
Result<LibraryManifest> manifest_of(const std::string& raft) {
    const Result<fs::path> folder = folder_of_adapter(raft);
    if (!folder) return folder.errors();
    LibraryManifest manifest{raft, *folder, {}};
    const auto read = [&manifest](const scenarios::Json& json, const auto& field) {
        manifest.builder = builder_named(field("builder"), manifest.folder);
        field("library").get_to(manifest.library);
        field("version").get_to(manifest.version);
        if (json.contains("toolchain")) field("toolchain").get_to(manifest.version_command);
        if (json.contains("replaced")) field("replaced").get_to(manifest.replaced);
        if (json.contains("unused")) field("unused").get_to(manifest.unused);
        if (json.contains("checkout")) field("checkout").get_to(manifest.checkout);
        if (json.contains("preparation")) field("preparation").get_to(manifest.preparation);
        if (json.contains("tried")) field("tried").get_to(manifest.tried);
    };
    if (const auto done = read_manifest(manifest.folder / manifest_name, read); !done)
        return done.errors();
    const std::vector<std::string>& tried = manifest.tried;
    const bool is_range =
        tried.size() == 2 && numbers_of_version(tried.front()) <= numbers_of_version(tried.back());
    if (!tried.empty() && !is_range)
        return about(manifest.folder / manifest_name,
                     "\"tried\" must list the oldest version, and then the newest");
    return manifest;
}

Result<std::vector<std::string>> field_of_manifest(const std::string& name) {
    std::vector<std::string> texts;
    const auto read = [&](const scenarios::Json& json, const auto& field) {
        if (!json.contains(name)) return;
        (field(name).is_array() ? field(name) : scenarios::Json::array({field(name)}))
            .get_to(texts);
    };
    if (const auto done = read_manifest(manifest_name, read); !done) return done.errors();
    return texts;
}

Result<std::vector<std::string>> shipped_libraries() {
    const auto folders = host::entries_of(host::installed_folder("guests"));
    if (!folders) return folders.errors();
    std::vector<std::string> names;
    std::error_code ignored;
    for (const fs::path folder : *folders)
        if (fs::exists(folder / manifest_name, ignored))
            names.push_back("@" + folder.filename().string());
    return names;
}

}  // namespace whitewater::rafts
