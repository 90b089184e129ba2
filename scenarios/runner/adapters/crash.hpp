// Why another Raft crashed or gave up, from what it wrote, and the ID that follows from that.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/runner/verdict.hpp"

namespace whitewater::scenarios {

struct CrashPlace {
    std::string name{};   // of a function, or else of a file; may be empty
    std::string code{};   // what else tells two bugs apart, such as the line that raised an error
    std::string owner{};  // the class or receiver of the function
};

struct CrashReport {
    std::string reason;  // "panic: index 7 is out of range"
    CrashPlace place{};  // the first frame that isn't a helper
    // The place in the ID that earlier versions gave. It may be a helper, or have a line number.
    CrashPlace old_place = place;
    std::size_t line = 0;    // the first one to show, from 0
    std::size_t length = 1;  // its lines, at least up to the last one that isn't indented
};

// Returns the last panic, uncaught exception, failed assertion, or sanitizer's report in the text,
// or nullopt. Knows the forms of Go, Rust, Python, Java, JavaScript, C, and C++.
std::optional<CrashReport> crash_in(std::string_view text);
// Returns that report only if the text ends with it. A server logs a TimeoutError that it has
// handled, and later exits with "FATAL bad checksum". Then the exception isn't the reason.
std::optional<CrashReport> crash_at_end_of(std::string_view text);
// Returns the last line, unless a shell or `go run` added it to say how the program ended.
std::string_view last_words_in(std::string_view text);

// Returns the last line that isn't blank, or "".
std::string_view last_line_of(std::string_view text);
// Returns "step" for "void raft::Server::step(int)".
std::string function_in(std::string_view signature);

// Returns true if the function belongs to a runtime, a logger, or a helper for assertions. Many
// bugs end in the same one, such as "demo.Preconditions.checkState".
bool is_helper(std::string_view frame);
// Returns the first function that isn't a helper. It has no name if there is none.
CrashPlace first_own_function(const std::vector<std::string>& frames);
// Returns "panic: no entry", with the first line of the message. Either part may be empty.
std::string crash_reason(std::string_view kind, std::string_view message);

// Gives the finding the ID "name.reason_in_place". The reason loses what changes from seed to seed:
// numbers, addresses, times, and data. The ID ends with a hash if its words alone could be those of
// another bug. `old` is what earlier versions took for the crash. Their IDs become the old IDs.
void identify(Finding& finding, const CrashReport& crash, const CrashReport& old);
// Returns true if a kit has caused the crash itself, or has refused what its adapter did. `frames`
// are those that the guest has reported, if any.
bool is_of_kit(const CrashReport& crash, const std::vector<std::string>& frames);

// Returns the few lines of a run's standard error that tell most about the finding, indented.
std::string telling_lines(const Finding& finding, std::string_view standard_error);

}  // namespace whitewater::scenarios
