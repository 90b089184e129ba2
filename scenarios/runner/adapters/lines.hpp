// Splits what another Raft has written into lines. Streams would add 30 KB to the page's simulator.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

namespace whitewater::scenarios {

// Returns views of `text`, without the line breaks.
inline std::vector<std::string_view> lines_of(std::string_view text) {
    std::vector<std::string_view> lines;
    while (!text.empty()) {
        lines.push_back(text.substr(0, text.find('\n')));
        text.remove_prefix(std::min(lines.back().size() + 1, text.size()));
    }
    return lines;
}

}  // namespace whitewater::scenarios
