// Finds and reads the files of a failure.
#include "scenarios/report/saved/files.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/base/hash.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::scenarios {

std::string FailureFolder::file(std::string_view name) const {
    return std::filesystem::path(path_) / name;
}

bool FailureFolder::has(std::string_view name) const {
    std::error_code ignored_error;
    return std::filesystem::exists(file(name), ignored_error);
}

std::string FailureFolder::text_of(std::string_view name) const {
    std::ostringstream text;
    text << std::ifstream(file(name), std::ios::binary).rdbuf();
    return text.str();
}

std::vector<std::string> FailureFolder::originals() const {
    using namespace failure_files;
    return {path_, file(scenario), file(trace), file(verdict)};
}

std::string FailureFolder::harm_note() const {
    const std::string text = text_of(failure_files::harm_note);
    return printable(text.substr(0, text.find_first_of("\r\n")));
}

bool FailureFolder::is_complete() const {
    return !path_.empty() && has(failure_files::verdict) && has(failure_files::scenario);
}

std::string FailureFolder::lack() const {
    using namespace failure_files;
    const bool looks_like_failure = has(verdict) || has(reproduce);
    if (path_.empty() || !looks_like_failure || is_complete()) return "";
    std::string text = fmt::format("this failure folder lacks {}; copy the whole folder",
                                   has(verdict) ? scenario : verdict);
    for (const char* name : {shrunk_trace, trace, shrunk, scenario})
        if (has(name)) return fmt::format("{}, or name its {}", text, name);
    return text;
}

// Names the folder with the first word of the ID and a hash of the whole ID: "durability-3fa91c".
FailureFolder failure_in(const std::string& directory, const std::string& id) {
    constexpr int dropped_bits = 40;  // leaves six hexadecimal digits
    const std::string word = id.substr(0, id.find_first_not_of("abcdefghijklmnopqrstuvwxyz_"));
    return FailureFolder(std::filesystem::path(directory) / "failures" /
                         fmt::format("{}-{:06x}", word, hash_text(id) >> dropped_bits));
}

}  // namespace whitewater::scenarios
