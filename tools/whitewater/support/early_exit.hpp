// Ends a command as soon as its input proves wrong.
//
// Libraries return the user's mistakes in a Result. A command has nothing to add to them, so it
// passes that to or_refuse(). Code whose caller may go on after an error must not end early.
#pragma once

#include <exception>
#include <optional>
#include <utility>
#include <vector>

#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

// Ends a command, either with mistakes that call_command() prints, or with a code once the command
// has printed why it ends.
struct EarlyExit : std::exception {
    explicit EarlyExit(int exit_code) : code(exit_code) {}
    explicit EarlyExit(std::vector<Diagnostic> mistakes) : errors(std::move(mistakes)) {}
    int code = 0;
    std::vector<Diagnostic> errors;
};

// Runs a command, and returns its exit code, even if it ends early.
inline int call_command(int (*command)(const Words&), const Words& words) {
    try {
        return command(words);
    } catch (const EarlyExit& early) {
        return early.errors.empty() ? early.code : report_errors(early.errors);
    }
}

// These end the command with a mistake in an option or a file, and the exit code for bad input.
[[noreturn]] inline void refuse(Diagnostic mistake) {
    throw EarlyExit(std::vector{std::move(mistake)});
}
[[noreturn]] inline void refuse(const std::string& place, std::string message) {
    refuse(about(place, std::move(message)));
}

// These do the same if there are any errors.
inline void refuse_any(const std::vector<Diagnostic>& errors) {
    if (!errors.empty()) throw EarlyExit(errors);
}
inline void refuse_any(const std::optional<Diagnostic>& error) {
    if (error) refuse(*error);
}

// Returns the value of the result, or ends the command with its errors.
template <class T>
T or_refuse(Result<T> result) {
    if (!result) throw EarlyExit(result.errors());
    return *std::move(result);
}
inline void or_refuse(const Result<void>& result) {
    if (!result) throw EarlyExit(result.errors());
}

}  // namespace whitewater::tools
