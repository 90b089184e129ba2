// Extracts why a guest crashed or gave up from its output, and derives a stable finding ID from
// that.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

struct CrashPlace {
    std::string name{};  // of a function, or else of a file; may be empty
    // Further text that tells bugs apart, such as the line that raised an error.
    std::string code{};
    std::string owner{};  // the class or receiver of the function
};

struct CrashReport {
    std::string reason;  // "panic: index 7 is out of range"
    CrashPlace place{};  // the first frame that isn't a helper
    // The place as earlier versions chose it, from which the old ID is computed. It may be a
    // helper, or have a line number.
    CrashPlace old_place = place;
    std::size_t line = 0;    // the first line of the text to show, counted from 0
    std::size_t length = 1;  // the number of lines, at least up to the last unindented one
    std::vector<std::string> frames{};  // as in ww_crash; only Go's are parsed
};

// Returns the last panic, uncaught exception, failed assertion, or sanitizer's report in the text,
// or nullopt. Knows the forms of Go, Rust, Python, Java, JavaScript, C, and C++.
std::optional<CrashReport> crash_in(std::string_view text);
// Returns the crash report with which the text ends, or nullopt. A server logs a TimeoutError that
// it has handled, and later exits with "FATAL bad checksum". Then the exception isn't the reason.
std::optional<CrashReport> crash_at_end_of(std::string_view text);
// Returns the last line, unless a shell or `go run` added it to say how the program ended.
std::string_view last_own_line_in(std::string_view text);

// Returns the last line that isn't blank, or "".
std::string_view last_line_of(std::string_view text);
// Returns "step" for "void raft::Server::step(int)".
std::string function_in(std::string_view signature);

// Returns true if the function belongs to a runtime, a logger, or a helper for assertions. Many
// bugs end in the same one, such as "demo.Preconditions.checkState".
bool is_helper(std::string_view frame);
// Returns the frames without their places.
std::vector<std::string> functions_in(std::vector<std::string> frames);
// Returns CrashDetails::stack for these frames, which are as in ww_crash.
std::vector<std::string> abridged_stack(const std::vector<std::string>& frames);
// Returns the first function that isn't a helper. It has no name if there is none.
CrashPlace first_own_function(const std::vector<std::string>& frames);
// Returns CrashDetails::exit_path for this stack, whose top frame comes first.
std::string exit_path_in(const std::vector<std::string>& frames);
// Returns "panic: no entry", with the first line of the message. Either part may be empty.
std::string crash_reason(std::string_view kind, std::string_view message);

// Gives the finding the ID "name.reason_in_place". The reason loses what changes from seed to seed:
// numbers, addresses, times, and data. The ID ends with a hash if its words alone could be those of
// another bug. `old` is the crash as earlier versions read it. Its IDs become aliases, so
// that stored IDs still match.
void identify(Finding& finding, const CrashReport& crash, const CrashReport& old);
// Returns true if one of our adapter kits panicked, because of its own bug or of misuse by the
// adapter. `frames` is the stack that the guest reported, if any.
bool is_adapter_kit_panic(const CrashReport& crash, const std::vector<std::string>& frames);

// Returns the few lines of a run's standard error that tell most about the finding, indented.
std::string relevant_stderr_lines(const Finding& finding, std::string_view standard_error);
// Returns the finding's stack with a heading, indented, or "" if it has none.
std::string crash_stack_lines(const Finding& finding);
// Returns true if the finding's stack has line numbers. Standard error then adds little.
bool has_line_numbers(const Finding& finding);

}  // namespace whitewater::scenarios
