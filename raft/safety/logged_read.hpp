// The words for a read that went through the log, which nobody may take for a write.
#pragma once

#include <string_view>

namespace whitewater::raft {

// libraft appends "get x" to its log, and answers when it applies that entry. If a later leader
// lacks the entry, the ID is that of a lost write, because IDs never change. But no data is gone.
inline constexpr std::string_view logged_read = "logged read";

// Returns true if a violation's sentence is about such a read. A campaign saves nothing else that
// could tell.
inline bool tells_of_logged_read(std::string_view sentence) {
    return sentence.find(logged_read) != std::string_view::npos;
}

}  // namespace whitewater::raft
