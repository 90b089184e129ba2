// Turns the exceptions of the JSON library into errors with line and column.
#include "tools/whitewater/campaign/saved/json_input.hpp"

#include <algorithm>
#include <stdexcept>

#include "tools/whitewater/support/files.hpp"

namespace whitewater::tools {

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
        return {{place, "the file is damaged: this is not JSON", ""}};
    } catch (const std::exception& error) {
        std::string_view what = error.what();
        if (what.starts_with("[json")) what.remove_prefix(what.find(' ') + 1);
        return {{place, fmt::format("the file is damaged: {}", what), ""}};
    }
}

std::uint64_t count_in(const Json& json) {
    if (!json.is_number_unsigned()) throw std::invalid_argument("expected a whole number");
    return json.get<std::uint64_t>();
}

VerdictOptions verdict_options_in(const Json& json) {
    VerdictOptions options;
    if (const auto error = options.add_settings(json.at("set").get<Words>()))
        throw std::invalid_argument(error->message);
    json.at("known").get_to(options.known);
    json.at("strict").get_to(options.strict);
    if (json.contains("fail_on")) {
        options.fail_on = raft::gravity_named(json.at("fail_on").get<std::string>());
        if (options.fail_on <= raft::Gravity::harm)
            throw std::invalid_argument("fail_on is neither advice nor hazard");
    }
    if (json.contains("max_events")) options.max_events = count_in(json.at("max_events"));
    return options;
}

Guest::Terms terms_in(const Json& json) {
    Guest::Terms terms;
    terms.add(json.value("raft_flags", Words()));
    return terms;
}

std::vector<Diagnostic> read_json_file(const std::string& name,
                                       const std::function<void(const Json&)>& read) {
    const Result<Bytes> bytes = read_file(name);
    return bytes ? read_json(as_text(bytes.value()), {name, 1, 1}, read) : bytes.errors();
}

}  // namespace whitewater::tools
