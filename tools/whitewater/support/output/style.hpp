// The colors of a terminal. They only repeat what the words say, so the text is the same without.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace whitewater::tools {

// The styles use the terminal's own palette. Yellow and blue are left out, because yellow is hard
// to read on white, and blue on black.
enum class Style : std::uint8_t { plain, bad, good, warning, strong, faint, command };

// Returns true if the descriptor is a terminal that understands escape codes.
bool supports_escape_codes(int descriptor);
// Returns true if supports_escape_codes() does, and NO_COLOR isn't set.
bool has_colors(int descriptor);

// Returns the text between the codes that begin and end the style.
std::string painted(std::string_view text, Style style);

// Returns a line of output in the colors that its first words call for. A heading also gets an
// empty line before it. The line may have been wrapped. REQUIRES: it has no escape codes.
std::string highlighted(std::string_view line);

}  // namespace whitewater::tools
