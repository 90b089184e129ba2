// Recognizes the last words of programs, with one reader for each form.
#include "scenarios/runner/adapters/crash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <span>
#include <vector>

#include "scenarios/runner/adapters/lines.hpp"
#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"

namespace whitewater::scenarios {

namespace {

using Text = std::string_view;
using Lines =
    std::span<const Text>;  // a reader gets the rest of the text, and tries its first line

Text trimmed(Text text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
    return text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
}

bool has(Text text, Text part) {
    return text.find(part) != Text::npos;
}

bool has_any(Text text, std::initializer_list<Text> parts) {
    return std::any_of(parts.begin(), parts.end(), [text](Text part) { return has(text, part); });
}

// These return all of the text if it lacks the mark.
Text before(Text text, Text mark) {
    return text.substr(0, text.find(mark));
}
Text after(Text text, Text mark) {
    return has(text, mark) ? text.substr(text.find(mark) + mark.size()) : text;
}

bool is_indented(Text line) {
    return line.starts_with(' ') || line.starts_with('\t');
}

// Returns "log.rs:10" for "src/log.rs:10:5".
std::string file_and_line(Text place) {
    place.remove_prefix(place.rfind('/') + 1);
    return fmt::format("{}:{}", before(place, ":"), before(after(place, ":"), ":"));
}

// Returns the function that panicked in the first goroutine, and not the logger that did it for it.
std::string go_frame(Lines lines) {
    std::string place;
    auto line = std::find_if(lines.begin(), lines.end(),
                             [](Text each) { return each.starts_with("goroutine "); });
    while (line != lines.end() && ++line != lines.end() && !line->empty()) {
        if (line->starts_with("panic(")) place.clear();  // the frames above it only panic again
        const Text call = line->substr(0, line->rfind('('));
        const bool is_helper = call.starts_with("runtime") || call.starts_with("log.") ||
                               has_any(call, {"panic", "Panic", "Fatal", "assert", "/zap"});
        if (!place.empty() || is_indented(call) || is_helper) continue;
        const Text named = before(call, ".func");
        place = named.substr(named.rfind('.') + 1);
    }
    return place;
}

std::optional<CrashReport> go_panic(Lines lines) {
    if (!lines[0].starts_with("panic: ") && !lines[0].starts_with("fatal error: "))
        return std::nullopt;
    return CrashReport{std::string(lines[0]), go_frame(lines)};
}

// The message is in quotes before Rust 1.73, and on the next line since then. A panic that can't
// leave its function causes a second one in panicking.rs.
std::optional<CrashReport> rust_panic(Lines lines) {
    if (!lines[0].starts_with("thread '")) return std::nullopt;
    if (has(lines[0], "has overflowed its stack")) return CrashReport{"stack overflow"};
    if (!has(lines[0], " panicked at ") || has(lines[0], "/panicking.rs")) return std::nullopt;
    const Text rest = after(lines[0], " panicked at ");
    if (!rest.starts_with('\''))
        return CrashReport{fmt::format("panic: {}", lines.size() > 1 ? lines[1] : ""),
                           file_and_line(rest)};
    CrashReport crash{fmt::format("panic: {}", rest.substr(1, rest.rfind("', ") - 1))};
    const auto end = std::find_if(lines.begin(), lines.end(),
                                  [](Text line) { return has(line, "', ") && has(line, ".rs:"); });
    if (end != lines.end()) crash.place = file_and_line(end->substr(end->rfind("', ") + 3));
    return crash;
}

std::optional<CrashReport> python_traceback(Lines lines) {
    if (!lines[0].ends_with("Traceback (most recent call last):")) return std::nullopt;
    CrashReport crash{};
    for (std::size_t i = 1; i < lines.size(); ++i) {
        if (!is_indented(lines[i])) {
            crash.reason = lines[i];
            crash.line = i - std::min<std::size_t>(i, 9);  // the top frame comes last
            return crash;
        }
        if (!lines[i].starts_with("  File ") || i + 1 == lines.size()) continue;
        crash.place = after(lines[i], ", in ");
        crash.code = lines[i + 1].starts_with("    ") ? trimmed(lines[i + 1]) : "";
    }
    return std::nullopt;
}

// Java and JavaScript list the frames as "at ...". The last "Caused by" is the first cause.
std::optional<CrashReport> thrown_error(Lines lines) {
    const auto is_frame = [](Text line) {
        return is_indented(line) && trimmed(line).starts_with("at ");
    };
    if (is_indented(lines[0]) || lines.size() < 2 || !is_frame(lines[1])) return std::nullopt;
    Text reason = after(lines[0], "Caused by: ");
    if (reason.starts_with("Exception in thread ")) reason = after(reason, "\" ");
    reason.remove_prefix(before(reason, ":").rfind('.') + 1);  // the package
    CrashReport crash{std::string(reason)};
    for (std::size_t i = 1; i < lines.size() && is_frame(lines[i]) && crash.place.empty(); ++i) {
        if (has_any(lines[i], {"at java.", "at jdk.", "at sun.", "node:"})) continue;
        const Text call = trimmed(before(after(lines[i], "at "), "("));
        crash.place = call.substr(call.rfind('.') + 1);
    }
    return crash;
}

// glibc: "a.out: log.c:7: append: Assertion `n > 0' failed."
std::optional<CrashReport> c_assertion(Lines lines) {
    if (!has(lines[0], ": Assertion ") || !has(lines[0], "' failed")) return std::nullopt;
    const Text condition = before(after(lines[0], ": Assertion "), "' failed").substr(1);
    return CrashReport{fmt::format("assertion `{}` failed", condition),
                       function_in(before(lines[0], ": Assertion ")), std::string(condition)};
}

std::optional<CrashReport> cpp_exception(Lines lines) {
    if (has(lines[0], "uncaught exception of type "))  // libc++
        return CrashReport{std::string(after(lines[0], "uncaught exception of type "))};
    if (!lines[0].starts_with("terminate called after throwing")) return std::nullopt;
    CrashReport crash{std::string(before(after(lines[0], "'"), "'"))};
    if (lines.size() > 1 && has(lines[1], "what():"))
        crash.reason += fmt::format(": {}", trimmed(after(lines[1], "what():")));
    return crash;
}

std::optional<CrashReport> sanitizer_report(Lines lines) {
    if (const Text place = before(lines[0], ": runtime error: ");
        place != lines[0] && has(place, ":") && !has(place, " "))
        return CrashReport{std::string(after(lines[0], ": runtime error: ")), file_and_line(place)};
    if (!has(lines[0], "Sanitizer: ") || !has_any(lines[0], {"ERROR: ", "WARNING: "}))
        return std::nullopt;
    CrashReport crash{std::string(before(before(after(lines[0], "Sanitizer: "), " on "), " ("))};
    for (const Text line : lines) {
        if (!trimmed(line).starts_with('#') || !has(line, " in ") ||
            has_any(line, {" in __", " in std::", "sanitizer", "libasan", "libc.so", "/sysdeps/"}))
            continue;
        const Text frame = after(line, " in ");
        crash.place = function_in(frame.substr(0, frame.rfind(' ')));
        break;
    }
    return crash;
}

}  // namespace

std::optional<CrashReport> crash_in(std::string_view text) {
    const std::vector<Text> lines = lines_of(text);
    for (std::size_t i = lines.size(); i-- > 0;)
        for (const auto read : {go_panic, rust_panic, python_traceback, thrown_error, c_assertion,
                                cpp_exception, sanitizer_report})
            if (std::optional<CrashReport> crash = read(Lines(lines).subspan(i))) {
                crash->line += i;
                return crash;
            }
    return std::nullopt;
}

std::string_view last_line_of(std::string_view text) {
    text = trimmed(text);
    return text.substr(text.rfind('\n') + 1);
}

std::string function_in(std::string_view signature) {
    constexpr Text anonymous = "(anonymous namespace)";
    while (before(signature, "(").size() == signature.find(anonymous))
        signature = after(signature, anonymous);
    Text name = before(signature, "(");
    if (name.ends_with('>')) name = before(name, "<");
    return std::string(name.substr(name.find_last_of(": *&") + 1));
}

std::string telling_lines(const Finding& finding, std::string_view standard_error) {
    constexpr std::size_t widest = 200;
    const std::vector<Text> lines = lines_of(standard_error);
    if (lines.empty()) return {};
    const std::initializer_list<Text> endings = {"exit",    "crash",     "assertion", "hang",
                                                 "failure", "exception", "adapter"};
    // Any other finding may be long before the last line.
    const bool has_ended = std::count(endings.begin(), endings.end(), finding.name) > 0;
    const std::optional<CrashReport> crash = has_ended ? crash_in(standard_error) : std::nullopt;
    const std::size_t last_ones = std::min<std::size_t>(has_ended ? 5 : 0, lines.size());
    const std::size_t first = crash ? crash->line : lines.size() - last_ones;
    const std::size_t count = std::min<std::size_t>(12, lines.size() - first);
    std::string text = "  standard error:\n";
    if (count < lines.size())
        text = fmt::format("  standard error has {} line{}, which --json and --trace keep{}\n",
                           lines.size(), lines.size() == 1 ? "" : "s", count > 0 ? ":" : "");
    for (const Text line : Lines(lines).subspan(first, count))
        text += fmt::format("  | {}{}\n", printable_lines(utf8_prefix(line, widest)),
                            line.size() > widest ? "..." : "");
    return text;
}

}  // namespace whitewater::scenarios
