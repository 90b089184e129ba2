// Makes text from outside safe to print on a terminal.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace whitewater {

// Returns `text` with everything escaped that could control a terminal. Newlines, tabs, and
// carriage returns become \n, \t, and \r. Other control characters (ASCII and U+0080 to U+009F)
// and those that change the writing direction become \xNN. So do all bytes above 0x7E if `text`
// isn't UTF-8.
std::string printable(std::string_view text);

// Does the same, but keeps newlines and tabs. Use it for text that has several lines on purpose.
std::string printable_lines(std::string_view text);

// Returns whether `character` could control a terminal or change the writing direction. REQUIRES:
// it is one UTF-8 character, or one byte.
bool controls_terminal(std::string_view character);

// Returns the name of an enum's value. `names` has the order of the enum, which ends with `last`.
// Returns "?" for any other number, which a damaged trace may contain.
template <auto last, std::size_t count>
constexpr const char* name_in(const std::array<const char*, count>& names, decltype(last) value) {
    static_assert(count == static_cast<std::size_t>(last) + 1, "each value needs one name");
    return value <= last ? names[static_cast<std::size_t>(value)] : "?";
}

}  // namespace whitewater
