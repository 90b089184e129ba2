// Result<T>: a value, or the mistakes in the user's input.
#pragma once

#include <fmt/format.h>  // callers format Diagnostic::message

#include <string>
#include <utility>
#include <variant>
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

// A value of T, or at least one diagnostic.
template <class T>
class [[nodiscard]] Result {
  public:
    Result(T value) : state_(std::move(value)) {}
    Result(Diagnostic error) : state_(std::vector<Diagnostic>{std::move(error)}) {}
    Result(std::vector<Diagnostic> errors) : state_(std::move(errors)) {
        if (std::get<1>(state_).empty())
            check_failed(__FILE__, __LINE__, "an error Result needs a diagnostic");
    }

    bool is_ok() const { return state_.index() == 0; }
    explicit operator bool() const { return is_ok(); }

    // REQUIRES: is_ok().
    T& value() { return std::get<0>(state_); }
    const T& value() const { return std::get<0>(state_); }

    // Returns the mistakes in the order of the input. REQUIRES: !is_ok().
    const std::vector<Diagnostic>& errors() const { return std::get<1>(state_); }

  private:
    std::variant<T, std::vector<Diagnostic>> state_;
};

// Returns a mistake in an option, or in a file as a whole.
inline Diagnostic about(const std::string& place, std::string message) {
    return {{place, 0, 0, 1}, std::move(message), ""};
}

}  // namespace whitewater
