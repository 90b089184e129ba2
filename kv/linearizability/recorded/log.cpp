// Answers questions about a parsed history, such as where in its files a line is.
#include "kv/linearizability/recorded/log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace whitewater::linearizability {

bool is_known_operation(std::string_view f) {
    constexpr std::array<std::string_view, 18> known = {
        "read",   "get", "r",       "write",   "put",     "w",       "remove", "delete", "del",
        "append", "cas", "acquire", "release", "enqueue", "dequeue", "push",   "pop",    "txn"};
    return std::ranges::contains(known, f);
}

bool is_put(std::string_view f) {
    return f == "put" || f == "write" || f == "w";
}

bool is_remove(std::string_view f) {
    return f == "delete" || f == "remove" || f == "del";
}

bool is_read_operation(std::string_view f) {
    return f == "read" || f == "get" || f == "r" || f == "dequeue" || f == "pop";
}

std::string name_of_files(const std::vector<NamedText>& files) {
    if (files.size() == 1) return files[0].file;
    return fmt::format("{} and {}", files[0].file, counted(files.size() - 1, "other file"));
}

Place Log::place_of(int line) const {
    const auto after = std::ranges::partition_point(
        parts, [line](const LogPart& part) { return part.lines_before < line; });
    if (after == parts.begin()) return {file, line, 0, 1};
    return {(after - 1)->file, line - (after - 1)->lines_before, 0, 1};
}

std::string Log::line_text(int line) const {
    const Place place = place_of(line);
    return fmt::format("line {}{}", place.line, parts.empty() ? "" : " of " + place.file);
}

Diagnostic Log::located(Diagnostic error) const {
    if (parts.empty() || error.place.file != file) return error;
    const Place place = place_of(error.place.line);
    error.place.file = place.file;
    error.place.line = place.line;
    return error;
}

void Log::ignore(const Ignored& ignored, int line) {
    if (parts.empty()) return omissions.note(ignored, file, line);
    const Place place = place_of(line);
    omissions.note(ignored, place.file, place.line);
}

std::optional<Diagnostic> Log::missing_value_error(const Logged& logged) const {
    const bool is_there = logged.has_result || format == Format::json_lines;
    if (logged.ending != Ending::ok || is_there) return std::nullopt;
    return error_in(
        logged.end_line, logged.end_column,
        fmt::format("this ok of a {} has no value (write nil if nothing was there)", logged.f));
}

std::optional<Diagnostic> Log::nil_argument_error(const Logged& logged) const {
    const Datum& argument = logged.argument;
    if (to_text(argument) != "nil") return std::nullopt;
    const bool is_there = argument.line > 0;
    return error_in(
        is_there ? argument.line : logged.call_line,
        is_there ? argument.column : logged.call_column,
        fmt::format("{} needs a value other than nil, because nil means that there was none",
                    logged.f));
}

std::optional<bool> as_flag(const Datum& value) {
    const bool is_bit = value.kind == Datum::Kind::integer && (value.integer | 1) == 1;
    if (!is_bit && value.kind != Datum::Kind::boolean) return std::nullopt;
    return value.integer != 0;
}

// Counts the ignored lines, operations, and fields by their names.

void Omissions::note(const Ignored& ignored, std::string_view file, int line) {
    Ignored added = ignored;
    const auto is_same = [&added](const Omission& noted) {
        return noted.kind == added.kind && noted.doubt == added.doubt && noted.name == added.name;
    };
    auto known = std::ranges::find_if(all_, is_same);
    if (known == all_.end() && all_.size() >= max_names) {
        added.name = "other";
        known = std::ranges::find_if(all_, is_same);
    }
    if (known == all_.end())
        return all_.push_back({added.kind, std::string(added.name), added.doubt, added.why, 1,
                               std::string(file), line, added.role, added.readings});
    ++known->count;
    // Events may come in order of time, not of line.
    if (line < known->line && file == known->file) known->line = line;
}

}  // namespace whitewater::linearizability
