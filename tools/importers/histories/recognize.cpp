// Detects the format of a file from how it begins.
#include <algorithm>
#include <array>
#include <utility>

#include "tools/importers/histories/formats.hpp"
#include "tools/importers/histories/jepsen_log_line.hpp"

namespace whitewater::linearizability {
namespace {

constexpr std::array<std::pair<std::string_view, Format>, 6> formats = {{
    {"jsonl", Format::json_lines},
    {"edn", Format::jepsen_edn},
    {"json", Format::jepsen_json},
    {"porcupine", Format::porcupine},
    {"etcd", Format::etcd},
    {"etcd-report", Format::etcd_report},
}};

// Returns true if the text begins like an array of JSON objects: [{"key": ... In EDN, no colon
// follows a key, unless it belongs to a keyword.
bool is_json_array(std::string_view text) {
    const auto skip = [&](char expected) {
        const std::size_t at = text.find_first_not_of(" \t\r\n");
        if (at == std::string_view::npos || text[at] != expected) return false;
        text.remove_prefix(at + 1);
        return true;
    };
    if (!skip('[') || !skip('{') || !skip('"')) return false;
    text.remove_prefix(std::min(text.find('"'), text.size()));
    if (!skip('"') || !skip(':') || text.empty()) return false;
    return std::string_view(" \t\r\n\"{[-0123456789").find(text[0]) != std::string_view::npos;
}

// Tells the formats apart by the fields of the first object or, if that is malformed, by its text.
Format format_of_json(std::string_view text) {
    DataStore store;
    DataParser parser(text, Syntax::json, store);
    Datum first;
    const bool is_whole = parser.next_event(first);
    const auto has = [&](const std::string& field) {
        if (is_whole) return first.field(field) != nullptr;
        return text.substr(0, text.find('}')).find('"' + field + '"') != std::string_view::npos;
    };
    if (has("e")) return Format::json_lines;
    // etcd's reports are Porcupine's operations, too, but their inputs have no key of their own.
    const Datum* input = is_whole ? first.find("Input") : nullptr;
    if ((is_whole ? first.find("ClientId") != nullptr : has("ClientId")) &&
        (input == nullptr || (input->find("Type") != nullptr && input->find("Key") == nullptr)))
        return Format::etcd_report;
    if (!has("type") || has("p")) return Format::json_lines;
    const bool is_jepsen = !is_whole || (has("process") && has("f")) ||
                           (event_type(first.field("type")->text) && !has("client") && !has("op") &&
                            !has("operation"));
    return is_jepsen && !(has("start") && has("end")) ? Format::jepsen_json : Format::json_lines;
}

bool begins_with_map(std::string_view text) {
    DataStore store;
    Datum first;
    return DataParser(text, Syntax::edn, store).next_event(first) && first.kind == Datum::Kind::map;
}

}  // namespace

std::string_view without_byte_order_mark(std::string_view text) {
    constexpr std::string_view mark = "\xEF\xBB\xBF";
    if (text.starts_with(mark)) text.remove_prefix(mark.size());
    return text;
}

std::string_view name_of(Format format) {
    for (const auto& [name, known] : formats)
        if (known == format) return name;
    return "";
}

std::optional<Format> format_named(std::string_view name) {
    for (const auto& [known, format] : formats)
        if (is_same_word(known, name)) return format;
    return std::nullopt;
}

std::optional<Format> detect_format(std::string_view text) {
    text = without_byte_order_mark(text);
    const std::size_t start = text.find_first_not_of(" \t\r\n");
    if (start == std::string_view::npos) return std::nullopt;
    text.remove_prefix(start);
    const std::string_view line = text.substr(0, text.find('\n'));
    if (line.starts_with("INFO") || is_history_txt(line)) return Format::etcd;
    const std::size_t next = text.find_first_not_of(" \t\r\n", 1);
    const bool is_json_object =
        text[0] == '{' && next != std::string_view::npos && text[next] == '"';
    if (is_json_object || is_json_array(text)) return format_of_json(text);
    const bool may_be_edn = std::string_view("{[(#;").find(text[0]) != std::string_view::npos;
    if (!(may_be_edn && begins_with_map(text)) && has_logged_call(text)) return Format::etcd;
    if (!may_be_edn) return std::nullopt;
    const bool has_key =
        text[0] == '{' && in_lower_case(line).find(":key ") != std::string_view::npos;
    return has_key ? Format::porcupine : Format::jepsen_edn;
}

}  // namespace whitewater::linearizability
