// Turns the exceptions of the JSON library into errors with line and column.
#include "scenarios/report/saved/saved_json.hpp"

#include <algorithm>
#include <stdexcept>

#include "scenarios/report/saved/files.hpp"

namespace whitewater::scenarios {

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
        place.line += static_cast<int>(std::count(before.begin(), before.end(), '\n'));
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
