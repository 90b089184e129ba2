// Parses what a crashing program prints, with one reader for each language or runtime.
#include "scenarios/verdict/findings/crash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t widest_quote = 200;  // in bytes

// The lines from some point to the end of the text. A parser tries to match at the first one.
using RemainingLines = std::span<const std::string_view>;

// These return the text before or after the first `mark`, or the whole text if it has no `mark`.
std::string_view before(std::string_view text, std::string_view mark) {
    return text.substr(0, text.find(mark));
}
std::string_view after(std::string_view text, std::string_view mark) {
    return text.contains(mark) ? text.substr(text.find(mark) + mark.size()) : text;
}

bool is_indented(std::string_view line) {
    return line.starts_with(' ') || line.starts_with('\t');
}

// Returns the number of lines up to the last one that contains one of `marks`, or 1.
std::size_t lines_through(RemainingLines lines, std::initializer_list<std::string_view> marks) {
    std::size_t count = lines.size();
    while (count > 1 && !has_any(lines[count - 1], marks)) --count;
    return count;
}

// Returns a report for a place such as "src/log.rs:10:5". It names only the file, so the crash
// keeps its ID if a line is inserted above that place.
CrashReport crash_in_file(std::string reason, std::string_view place) {
    const std::string_view folder = place.substr(0, place.rfind('/'));
    place.remove_prefix(place.rfind('/') + 1);
    const std::string file(before(place, ":"));
    // Each folder of a Rust crate may have a mod.rs.
    const std::string name =
        file == "mod.rs" ? fmt::format("{}/{}", folder.substr(folder.rfind('/') + 1), file) : file;
    return {
        std::move(reason), {name}, {fmt::format("{}:{}", file, before(after(place, ":"), ":"))}};
}

// Returns the frames of the goroutine whose heading is the first line. Go prints a frame as
// "raft.(*raftLog).commitTo(0xc0, 0x5)", and below it, after a tab, "/src/log.go:324 +0x105".
std::vector<std::string> go_frames(RemainingLines lines) {
    std::vector<std::string> frames;
    for (std::size_t i = 1; i < lines.size() && !lines[i].empty(); ++i) {
        // The frames above only re-raise the panic.
        if (lines[i].starts_with("panic(")) frames.clear();
        if (!is_indented(lines[i]))
            frames.emplace_back(lines[i].substr(0, lines[i].rfind('(')));
        else if (lines[i].starts_with('\t') && !frames.empty())
            frames.back() += before(lines[i], " +0x");
    }
    return frames;
}

// Returns the function by which earlier versions identified a Go panic, so that old IDs still
// match.
std::string old_go_place(const std::vector<std::string>& frames) {
    for (const std::string_view call : frames) {
        if (starts_with_any(call, {"runtime", "log."}) ||
            has_any(call, {"panic", "Panic", "Fatal", "assert", "/zap"}))
            continue;
        const std::string_view named = before(call, ".func");
        if (!named.ends_with('.')) return std::string(named.substr(named.rfind('.') + 1));
    }
    return {};
}

// Parses a Go panic. Its message extends to the first goroutine, and each function in the stack is
// followed by a line with its file.
std::optional<CrashReport> go_panic(RemainingLines lines) {
    if (!starts_with_any(lines[0], {"panic: ", "fatal error: "})) return std::nullopt;
    std::size_t i = 0;
    while (i < lines.size() && !lines[i].starts_with("goroutine ")) ++i;
    const std::vector<std::string> frames = go_frames(lines.subspan(i));
    const std::vector<std::string> names = functions_in(frames);
    CrashReport crash{std::string(lines[0]), first_own_function(names), {old_go_place(names)}};
    crash.frames = frames;
    // The report ends before the first line that belongs to no goroutine's stack.
    for (; i < lines.size(); ++i) {
        const bool is_function = i + 1 < lines.size() && lines[i + 1].starts_with('\t');
        if (!is_function && !lines[i].empty() &&
            !starts_with_any(lines[i], {"\t", "goroutine ", "..."}))
            break;
        crash.length = i + 1;
    }
    return crash;
}

// Parses a Rust panic. The message is in quotes before Rust 1.73, and on the next line since then.
// A panic that can't unwind causes a second one in panicking.rs, which is skipped. The backtrace is
// ignored, or the ID would depend on RUST_BACKTRACE.
std::optional<CrashReport> rust_panic(RemainingLines lines) {
    if (!lines[0].starts_with("thread '")) return std::nullopt;
    if (lines[0].contains("has overflowed its stack")) return CrashReport{"stack overflow"};
    if (!lines[0].contains(" panicked at ") || lines[0].contains("/panicking.rs"))
        return std::nullopt;
    // `rest` is "'message', src/log.rs:10:5" in the old form, and "src/log.rs:10:5:" in the new
    // one.
    const std::string_view rest = after(lines[0], " panicked at ");
    const bool is_quoted = rest.starts_with('\'');
    const std::string_view next_line = lines.size() > 1 ? lines[1] : "";
    const std::string_view message = is_quoted ? rest.substr(1, rest.rfind("', ") - 1) : next_line;
    CrashReport crash{fmt::format("panic: {}", message)};
    // A quoted message may span several lines, and the file follows its closing quote.
    const auto end_of_quote = std::ranges::find_if(
        lines, [](std::string_view line) { return line.contains("', ") && line.contains(".rs:"); });
    if (!is_quoted)
        crash = crash_in_file(crash.reason, rest);
    else if (end_of_quote != lines.end())
        crash = crash_in_file(crash.reason, end_of_quote->substr(end_of_quote->rfind("', ") + 3));
    crash.length = lines_through(
        lines, {"RUST_BACKTRACE", "stack backtrace:", "cannot unwind", ". aborting."});
    if (!is_quoted && crash.length == 1) crash.length = 2;  // the message has a line of its own
    return crash;
}

// Parses a Python traceback. Its frames are indented, and the first line that isn't has the
// exception. The crash's place is the innermost frame that is no helper, such as an assertion
// function. `old_place` is the innermost of all frames, from which earlier versions made the ID.
std::optional<CrashReport> python_traceback(RemainingLines lines) {
    if (!lines[0].ends_with("Traceback (most recent call last):")) return std::nullopt;
    CrashReport crash{};
    for (std::size_t i = 1; i < lines.size(); ++i) {
        if (!is_indented(lines[i])) {
            crash.reason = lines[i];
            // The top frame comes last, so a report quotes the lines just before the exception.
            constexpr std::size_t lines_of_frames = 9;
            crash.line = i - std::min(i, lines_of_frames);
            crash.length = i + 1;
            return crash;
        }
        // A frame is '  File "raft.py", line 7, in step', and then its code, if Python has the
        // source. Each frame overwrites the place, so the innermost one stays.
        if (!lines[i].starts_with("  File ") || i + 1 == lines.size()) continue;
        crash.old_place.name = after(lines[i], ", in ");
        crash.old_place.code = lines[i + 1].starts_with("    ") ? trimmed(lines[i + 1]) : "";
        if (!is_helper(crash.old_place.name)) crash.place = crash.old_place;
    }
    return std::nullopt;
}

// Parses an exception of Java or JavaScript, whose frames begin with "at ". The last "Caused by" is
// the root cause.
std::optional<CrashReport> thrown_error(RemainingLines lines) {
    const auto is_frame = [](std::string_view line) {
        return is_indented(line) && trimmed(line).starts_with("at ");
    };
    if (is_indented(lines[0]) || lines.size() < 2 || !is_frame(lines[1])) return std::nullopt;
    std::string_view reason = after(lines[0], "Caused by: ");
    if (reason.starts_with("Exception in thread ")) reason = after(reason, "\" ");
    reason.remove_prefix(before(reason, ":").rfind('.') + 1);  // drops the package name
    CrashReport crash{std::string(reason)};
    std::vector<std::string> frames;
    for (std::size_t i = 1; i < lines.size() && is_frame(lines[i]); ++i) {
        // Frames of the Java or Node.js runtime don't tell one bug from another.
        if (has_any(lines[i], {"at java.", "at jdk.", "at sun.", "node:"})) continue;
        const std::string_view call = trimmed(before(after(lines[i], "at "), "("));
        if (crash.old_place.name.empty()) crash.old_place.name = call.substr(call.rfind('.') + 1);
        if (lines[i].contains("("))
            frames.emplace_back(call);  // "at /raft.js:7:1" names no function
    }
    crash.place = first_own_function(frames);
    return crash;
}

// Parses a failed assert() of glibc: "a.out: log.c:7: append: Assertion `n > 0' failed."
std::optional<CrashReport> c_assertion(RemainingLines lines) {
    if (!lines[0].contains(": Assertion ") || !lines[0].contains("' failed")) return std::nullopt;
    const std::string_view condition =
        before(after(lines[0], ": Assertion "), "' failed").substr(1);
    return CrashReport{fmt::format("assertion `{}` failed", condition),
                       {function_in(before(lines[0], ": Assertion ")), std::string(condition)}};
}

std::optional<CrashReport> cpp_exception(RemainingLines lines) {
    if (lines[0].contains("uncaught exception of type "))  // libc++
        return CrashReport{std::string(after(lines[0], "uncaught exception of type "))};
    if (!lines[0].starts_with("terminate called after throwing")) return std::nullopt;
    CrashReport crash{std::string(before(after(lines[0], "'"), "'"))};
    if (lines.size() > 1 && lines[1].contains("what():"))
        crash.reason += fmt::format(": {}", trimmed(after(lines[1], "what():")));
    crash.length = lines.size();  // nothing survives terminate(), so the rest is its message
    return crash;
}

// Parses the report of a sanitizer. UBSan prints one line with a file. The others print a heading
// and a stack, whose first frame outside the runtime and the standard library is the crash's place.
std::optional<CrashReport> sanitizer_report(RemainingLines lines) {
    // UBSan prints "log.cpp:7:3: runtime error: ...". Go's "panic: runtime error: ..." has no such
    // place. before() returns the whole line if the mark is missing.
    if (const std::string_view place = before(lines[0], ": runtime error: ");
        place != lines[0] && place.contains(":") && !place.contains(" "))
        return crash_in_file(std::string(after(lines[0], ": runtime error: ")), place);
    if (!lines[0].contains("Sanitizer: ") || !has_any(lines[0], {"ERROR: ", "WARNING: "}))
        return std::nullopt;
    // Keep the kind of error, such as "heap-use-after-free", without the address or process ID.
    CrashReport crash{std::string(before(before(after(lines[0], "Sanitizer: "), " on "), " ("))};
    crash.length = lines_through(lines, {"Sanitizer", "==ABORTING"});
    for (const std::string_view line : lines) {
        if (!trimmed(line).starts_with('#') || !line.contains(" in ") ||
            has_any(line, {" in __", " in std::", "sanitizer", "libasan", "libc.so", "/sysdeps/"}))
            continue;
        // A frame is "#1 0x4f2 in Log::at(int) log.cpp:7". Its last word is the file.
        const std::string_view frame = after(line, " in ");
        const std::string function = function_in(frame.substr(0, frame.rfind(' ')));
        if (crash.old_place.name.empty()) crash.old_place.name = function;
        if (crash.place.name.empty() && !is_helper(function)) crash.place.name = function;
    }
    return crash;
}

// Returns the last crash report in `lines`, and drops all lines up to its end.
std::optional<CrashReport> take_last_crash(RemainingLines& lines) {
    for (std::size_t i = lines.size(); i-- > 0;)
        for (const auto read : {go_panic, rust_panic, python_traceback, thrown_error, c_assertion,
                                cpp_exception, sanitizer_report})
            if (std::optional<CrashReport> crash = read(lines.subspan(i))) {
                crash->line += i;
                lines = lines.subspan(std::min(i + crash->length, lines.size()));
                return crash;
            }
    return std::nullopt;
}

// Returns true for a frame, and for what a runtime or a launcher adds once the program has failed.
bool may_follow_crash(std::string_view line) {
    return trimmed(line).empty() || is_indented(line) || line == "}" ||
           has_any(line, {" Aborted  ", ": note: ", "==ABORTING"}) ||
           starts_with_any(line, {"exit status ", "signal: ", "Aborted", "Illegal instruction",
                                  "make: ***", "error: process didn't exit", "fatal runtime error",
                                  "Node.js v", "SUMMARY: ", "====="});
}

}  // namespace

std::optional<CrashReport> crash_in(std::string_view text) {
    const std::vector<std::string_view> lines = lines_of(text);
    RemainingLines rest = lines;
    return take_last_crash(rest);
}

std::optional<CrashReport> crash_at_end_of(std::string_view text) {
    const std::vector<std::string_view> lines = lines_of(text);
    RemainingLines rest = lines;
    std::optional<CrashReport> crash = take_last_crash(rest);
    // An exception that escaped from Java's main() is the crash, whatever shutdown hooks print
    // after it.
    if (text.contains("Exception in thread \"main\"")) return crash;
    return std::ranges::all_of(rest, may_follow_crash) ? crash : std::nullopt;
}

std::string_view last_own_line_in(std::string_view text) {
    const std::string_view last = last_line_of(text);
    if (!starts_with_any(last, {"exit status ", "Aborted"})) return last;
    const std::string_view own = last_line_of(text.substr(0, text.rfind(last)));
    return own.empty() ? last : own;
}

std::string_view last_line_of(std::string_view text) {
    text = trimmed(text);
    return text.substr(text.rfind('\n') + 1);
}

std::string function_in(std::string_view signature) {
    constexpr std::string_view anonymous = "(anonymous namespace)";
    // The first parenthesis opens the parameters, unless it belongs to such a namespace.
    while (before(signature, "(").size() == signature.find(anonymous))
        signature = after(signature, anonymous);
    std::string_view name = before(signature, "(");
    if (name.ends_with('>')) name = before(name, "<");
    name = before(name, "[abi:");
    return std::string(name.substr(name.find_last_of(": *&") + 1));
}

std::vector<std::string> functions_in(std::vector<std::string> frames) {
    for (std::string& frame : frames) frame.resize(before(frame, "\t").size());
    return frames;
}

// Keeps the top frames that belong neither to a kit nor to error handling, and below those the
// first frame of each other folder. If a library hands bad data to its adapter, which fails six
// calls deep in a codec, the library's frame is then still there.
std::vector<std::string> abridged_stack(const std::vector<std::string>& frames) {
    constexpr std::size_t top_frames = 5;
    constexpr std::size_t most_frames = 8;
    std::vector<std::string> stack;
    std::set<std::string_view> folders;
    for (const std::string_view frame : frames) {
        const std::string_view function = before(frame, "\t");
        if (is_helper(function) ||
            starts_with_any(function, {"whitewater/", "whitewater.", "reflect.", "created by "}))
            continue;
        const std::string_view place = trimmed(frame.substr(function.size()));
        const std::size_t file = place.rfind('/') + 1;
        const bool is_in_new_folder = folders.insert(place.substr(0, file)).second;
        if (stack.size() < (is_in_new_folder ? most_frames : top_frames))
            stack.push_back(fmt::format("{}{}{}", function.substr(function.rfind('/') + 1),
                                        place.empty() ? "" : " ", place.substr(file)));
    }
    return stack;
}

std::string crash_stack_lines(const Finding& finding) {
    std::string text = finding.crash.stack.empty() ? "" : "  the stack, abridged:\n";
    for (const std::string& frame : finding.crash.stack)
        text += fmt::format("    {}\n", printable(utf8_prefix(frame, widest_quote)));
    return text;
}

bool has_line_numbers(const Finding& finding) {
    return !finding.crash.stack.empty() && finding.crash.stack.front().contains(' ');
}

// Returns the part of a program's standard error that a report quotes: the beginning of its crash
// report, or else its last lines. If the finding didn't end the program, it only says how many
// lines there are.
std::string relevant_stderr_lines(const Finding& finding, std::string_view standard_error) {
    constexpr std::size_t most_without_crash = 5;
    constexpr std::size_t most_quoted = 12;
    const std::vector<std::string_view> lines = lines_of(standard_error);
    if (lines.empty()) return {};
    // Quote the last lines only if the program ended the run. Other findings may lie long before
    // them.
    const bool has_ended = finding.kind.has(Trait::ends_program);
    const std::optional<CrashReport> crash =
        has_ended ? crash_at_end_of(standard_error) : std::nullopt;
    const std::size_t tail_length =
        std::min<std::size_t>(has_ended ? most_without_crash : 0, lines.size());
    const std::size_t first = crash ? crash->line : lines.size() - tail_length;
    const std::size_t count = std::min<std::size_t>(most_quoted, lines.size() - first);
    std::string text = "  standard error:\n";
    if (count < lines.size())
        text = fmt::format("  standard error has {}, which --json and --trace keep{}\n",
                           counted(lines.size(), "line"), count > 0 ? ":" : "");
    for (const std::string_view line : RemainingLines(lines).subspan(first, count))
        text += fmt::format("  | {}{}\n", printable_lines(utf8_prefix(line, widest_quote)),
                            line.size() > widest_quote ? "..." : "");
    return text;
}

}  // namespace whitewater::scenarios
