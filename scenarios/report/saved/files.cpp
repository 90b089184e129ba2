// Finds and reads the files of a failure, and the JSON in them.
#include "scenarios/report/saved/files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>

#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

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

// Turns the exceptions of the JSON library into errors with line and column.

std::vector<Diagnostic> read_json(std::string_view text, Place place,
                                  const std::function<void(const Json&)>& read) {
    // The library copies values recursively, so deep nesting would overflow the stack.
    const auto limit_depth = [](int depth, Json::parse_event_t, const Json&) {
        if (depth > 16) throw std::invalid_argument("the values are nested too deeply");
        return true;
    };
    try {
        const Json json = Json::parse(text, limit_depth);
        const std::uint64_t format = json.contains("format") ? count_in(json["format"]) : 1;
        if (format == 0 || format > folder_format_version)
            return {{place,
                     fmt::format("this file is in version {} of the format, but this Whitewater "
                                 "reads only versions 1 to {}; use the one that wrote it",
                                 format, folder_format_version),
                     ""}};
        read(json);
        return {};
    } catch (const Json::parse_error& error) {
        const std::string_view before = text.substr(0, error.byte - 1);
        place.line += static_cast<int>(std::ranges::count(before, '\n'));
        place.column = static_cast<int>(before.size() - before.rfind('\n'));
        return {{place, "the file is corrupt: this is not JSON", ""}};
    } catch (const std::exception& error) {
        std::string_view what = error.what();
        if (what.starts_with("[json")) what.remove_prefix(what.find(' ') + 1);
        return {{place, fmt::format("the file is corrupt: {}", what), ""}};
    }
}

Json parse_json(std::string_view text) {
    return Json::parse(text);
}

std::uint64_t count_in(const Json& json) {
    if (!json.is_number_unsigned()) throw std::invalid_argument("expected a whole number");
    return json.get<std::uint64_t>();
}

std::string readable_json(const Json& json) {
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace whitewater::scenarios
