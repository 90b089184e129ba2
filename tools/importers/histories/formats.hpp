// Reads the events of each format.
#pragma once

#include <algorithm>
#include <optional>
#include <string_view>
#include <vector>

#include "tools/importers/histories/log_builder.hpp"
#include "tools/importers/histories/parse_data.hpp"

namespace whitewater::linearizability {

// Each function returns nullopt, or the first error.
std::optional<Diagnostic> read_json_lines(std::string_view text, LogBuilder& builder);
std::optional<Diagnostic> read_edn(std::string_view text, LogBuilder& builder);
std::optional<Diagnostic> read_etcd_log(std::string_view text, LogBuilder& builder);
std::optional<Diagnostic> read_etcd_report(const std::vector<NamedText>& files,
                                           LogBuilder& builder);

// Returns true for a line of Jepsen's history.txt: a process, a type, and an operation.
bool is_history_txt(std::string_view line);

// Returns the parser's error, or leaves the last event out if the text ends within it.
inline std::optional<Diagnostic> error_unless_cut_off(const DataParser& parser,
                                                      LogBuilder& builder) {
    const std::optional<Diagnostic> error = parser.error(builder.log().file);
    return error && parser.is_cut_off() ? builder.cut_off(*error) : error;
}

// Returns true if nothing follows this line of `text`, not even the end of a line.
inline bool is_unfinished_line(std::string_view line, std::string_view text) {
    return line.data() + line.size() == text.data() + text.size();
}

// Calls take(line, number) for each line that is not blank, until it returns an error.
template <class Take>
std::optional<Diagnostic> for_each_line(std::string_view text, Take take) {
    int number = 0;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        std::string_view line = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        ++number;
        while (!line.empty() && line.back() == '\r') line.remove_suffix(1);
        if (line.starts_with('\xEF')) line = without_byte_order_mark(line);  // of joined files
        const bool may_be_blank = line.empty() || line[0] == ' ' || line[0] == '\t';
        if (may_be_blank && line.find_first_not_of(" \t") == std::string_view::npos) continue;
        if (std::optional<Diagnostic> problem = take(line, number)) return problem;
    }
    return std::nullopt;
}

// Returns true for "t", "p", and the other fields that an event may have.
bool is_field_of_events(std::string_view name);

// Reads a line such as {"t":12,"p":3,"e":"invoke","id":7,"f":"put","k":"x","v":"1"} without
// building a map. Returns false for every line that is unusual: one with escapes, nested
// values, or a mistake. The general parser has to read it.
//
// This takes a tenth of the time, and nearly all lines of long histories are of this form.
bool read_plain_event(std::string_view line, int number, DataStore& store, LoggedEvent& event);

}  // namespace whitewater::linearizability
