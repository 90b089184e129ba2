// Why another Raft crashed or gave up, from what it wrote, and the ID that follows from that.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/runner/verdict.hpp"

namespace whitewater::scenarios {

struct CrashReport {
    std::string reason;    // "panic: index 7 is out of range"
    std::string place{};   // the top frame: a function, or a file and a line; may be empty
    std::string code{};    // what else tells two bugs apart, such as the line that raised an error
    std::size_t line = 0;  // the first one to show, from 0
};

// Returns the last panic, uncaught exception, failed assertion, or sanitizer's report in the text,
// or nullopt. Knows the forms of Go, Rust, Python, Java, JavaScript, C, and C++.
std::optional<CrashReport> crash_in(std::string_view text);

// Returns the last line that isn't blank, or "".
std::string_view last_line_of(std::string_view text);
// Returns "step" for "void raft::Server::step(int)".
std::string function_in(std::string_view signature);

// Gives the finding the ID "name.reason_in_place", and keeps the one that it had as its old ID. The
// reason loses what changes from seed to seed: numbers, addresses, times, and data. The ID ends
// with a hash if its words alone could be those of another bug.
void identify(Finding& finding, const CrashReport& crash);

// Returns the few lines of a run's standard error that tell most about the finding, indented.
std::string telling_lines(const Finding& finding, std::string_view standard_error);

}  // namespace whitewater::scenarios
