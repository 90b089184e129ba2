// Prints to standard output and standard error. Every command prints only with these functions.
//
// They escape everything that could control a terminal, because names and values come from files.
// If the output is closed or full, they neither throw nor end the program, but final_exit_code()
// tells the user. A closed pipe also sets is_interrupted().
#pragma once

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/host/notifier.hpp"

namespace whitewater::tools {

// Print text that has several lines to standard output or standard error. Newlines and tabs stay.
void print_lines(std::string_view text);
void print_err_lines(std::string_view text);
// Do the same, but on a terminal they wrap long lines at spaces.
void print_wrapped(std::string_view text);
void print_err_wrapped(std::string_view text);

// Print a formatted message to standard output or standard error, wrapped like print_wrapped().
// Newlines in the arguments are escaped, too, so that no name can look like another message.
template <class... Args>
void print_out(fmt::format_string<const Args&...> format, const Args&... args) {
    print_wrapped(host::format_escaped<Args...>(format, args...));
}
template <class... Args>
void print_err(fmt::format_string<const Args&...> format, const Args&... args) {
    print_err_wrapped(host::format_escaped<Args...>(format, args...));
}

// Prints complete lines of JSON to standard output. The escapes keep them valid.
void print_json_lines(std::string_view lines);
// Print bytes without any escapes, for another program or to move the cursor of a terminal.
void print_bytes(std::string_view bytes);
void print_err_bytes(std::string_view bytes);

// Passes on what was printed to standard output so far. Call it before print_err() if the order
// matters.
void flush_output();

// Says on standard error why a file could not be written. The exit code will not be 0.
void print_unwritten(std::string_view problem);
// Replaces a whole file. If that fails, it calls print_unwritten(), and returns false.
bool write_output(const std::string& name, std::string_view contents);

// Prints a mistake or a warning to standard error, with the source line that it is about.
void print_diagnostic(const Diagnostic& diagnostic);
// Prints the errors to standard error, and returns the exit code for bad input (2).
int report_errors(const std::vector<Diagnostic>& diagnostics);

// Returns the notifier that commands pass to the libraries. It prints to standard error.
host::Notifier& console();

// Prepares for closed output and full disks. Call it before anything else opens a file.
void prepare_output();
// Returns the exit code of a program whose command returned `code`. A failure stays that failure,
// but a success becomes output_failed if any output was lost. Then it also says so on the stream
// that still works, and forgets what was lost.
int final_exit_code(int code);

}  // namespace whitewater::tools
