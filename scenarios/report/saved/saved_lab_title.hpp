// Recognizes a solution of MIT's lab that was built or searched with version 0.4.
#pragma once

#include <cstdint>
#include <string_view>

namespace whitewater::scenarios {

// Returns the number of finished parts that the title of a Raft implies, or 0 if it is no lab.
// The kit of that version declared them only there: "6.5840 lab to part C" has three, and the
// title of a complete solution names no part.
inline std::uint64_t lab_parts_in_old_title(std::string_view title) {
    constexpr std::string_view unfinished = "6.5840 lab to part ";
    constexpr std::string_view letters = "ABCD";
    if (!title.starts_with("6.5840 lab")) return 0;
    if (!title.starts_with(unfinished) || title == unfinished) return letters.size();
    const std::size_t index = letters.find(title[unfinished.size()]);
    return index == std::string_view::npos ? letters.size() : index + 1;
}

}  // namespace whitewater::scenarios
