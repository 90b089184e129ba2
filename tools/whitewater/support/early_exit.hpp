// Ends a command as soon as its input proves wrong.
//
// Libraries return the user's mistakes in a Result. A command has nothing to add to them, so it
// passes that to or_refuse(). Code whose caller may go on after an error must not end early.
#pragma once

#include <exception>
#include <optional>
#include <utility>

#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

// Thrown once the command has printed why it ends.
struct EarlyExit : std::exception {
    explicit EarlyExit(int exit_code) : code(exit_code) {}
    int code;
};

// Runs a command, and returns its exit code, even if it ends early.
inline int call_command(int (*command)(const Words&), const Words& words) {
    try {
        return command(words);
    } catch (const EarlyExit& early) {
        return early.code;
    }
}

// Prints a mistake in an option or a file, and ends the command with the exit code for bad input.
[[noreturn]] inline void refuse(const std::string& place, std::string message) {
    throw EarlyExit(report_errors({about(place, std::move(message))}));
}

// These do the same if there are any errors.
inline void refuse_any(const std::vector<Diagnostic>& errors) {
    if (!errors.empty()) throw EarlyExit(report_errors(errors));
}
inline void refuse_any(const std::optional<Diagnostic>& error) {
    if (error) throw EarlyExit(report_errors({*error}));
}

// Returns the value of the result, or ends the command with its errors.
template <class T>
T or_refuse(Result<T> result) {
    if (!result) throw EarlyExit(report_errors(result.errors()));
    return *std::move(result);
}
inline void or_refuse(const Result<void>& result) {
    if (!result) throw EarlyExit(report_errors(result.errors()));
}

}  // namespace whitewater::tools
