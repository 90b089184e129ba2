// Result<T>: a value, or the mistakes in the user's input.
#pragma once

#include <fmt/format.h>  // callers format Diagnostic::message

#include <expected>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/check_failure.hpp"

namespace whitewater {

// A position in a file. Lines and columns start at 1; 0 means the file as a whole. Columns and
// lengths count code points, so that carets line up in UTF-8 text.
struct Place {
    std::string file;
    int line = 0;
    int column = 0;
    int length = 1;  // number of characters to underline
};

// One mistake in the user's input.
struct Diagnostic {
    Place place;
    std::string message;      // says what is wrong and, if possible, how to fix it
    std::string source_line;  // the line to show, or empty
    // Lines that say what to write instead.
    std::vector<std::string> hints{};
};

// Returns "file:line:column: message" and a newline, then the source line and a line with carets,
// if there is a source line, and then the hints.
std::string to_text(const Diagnostic& diagnostic);

// A value of T, or at least one diagnostic. Unlike its base, it converts from the diagnostics, so
// that a function can return them without naming its own type or std::unexpected.
template <class T>
class [[nodiscard]] Result : public std::expected<T, std::vector<Diagnostic>> {
  public:
    using std::expected<T, std::vector<Diagnostic>>::expected;
    Result(Diagnostic error) : Result(std::vector<Diagnostic>{std::move(error)}) {}
    Result(std::vector<Diagnostic> errors) : Result(std::unexpect, std::move(errors)) {
        if (this->error().empty()) check_failed("an error Result needs a diagnostic");
    }

    // Returns the mistakes in the order of the input. REQUIRES: !has_value().
    const std::vector<Diagnostic>& errors() const { return this->error(); }
};

// Returns a mistake in an option, or in a file as a whole.
inline Diagnostic about(const std::string& place, std::string message) {
    return {{place, 0, 0, 1}, std::move(message), ""};
}

}  // namespace whitewater
