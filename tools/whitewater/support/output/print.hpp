// Prints to standard output and standard error. Every command prints only with these functions.
//
// They escape everything that could control a terminal, because names and values come from files.
// If the output is closed or full, they neither throw nor end the program, but final_exit_code()
// tells the user. A closed pipe also sets is_interrupted().
#pragma once

#include <fmt/format.h>

#include <string_view>
#include <type_traits>

#include "sim/base/text.hpp"

namespace whitewater::tools {

// Print text that has several lines to standard output or standard error. Newlines and tabs stay.
void print_lines(std::string_view text);
void print_err_lines(std::string_view text);
// Do the same, but on a terminal they wrap long lines at spaces.
void print_wrapped(std::string_view text);
void print_err_wrapped(std::string_view text);

// Returns text without control characters, and anything else unchanged.
template <class T>
decltype(auto) escaped(const T& argument) {
    if constexpr (std::is_convertible_v<const T&, std::string_view>)
        return printable(argument);
    else
        return argument;
}

// Returns a format for arguments of other types. fmt 9 has no get(), and fmt 12 deprecates the
// conversion.
template <class Format>
auto unchecked(const Format& format) {
    if constexpr (requires { format.get(); })
        return fmt::runtime(format.get());
    else
        return fmt::runtime(format);
}

// Print a formatted message to standard output or standard error, wrapped like print_wrapped().
// Newlines in the arguments are escaped, too, so that no name can look like another message.
template <class... Args>
void print_out(fmt::format_string<const Args&...> format, const Args&... args) {
    print_wrapped(fmt::format(unchecked(format), escaped(args)...));
}
template <class... Args>
void print_err(fmt::format_string<const Args&...> format, const Args&... args) {
    print_err_wrapped(fmt::format(unchecked(format), escaped(args)...));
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

// Prepares for closed output and full disks. Call it before anything else opens a file.
void prepare_output();
// Returns the exit code of a program whose command returned `code`. A failure stays that failure,
// but a success becomes output_failed if any output was lost. Then it also says so on the stream
// that still works, and forgets what was lost.
int final_exit_code(int code);

}  // namespace whitewater::tools
