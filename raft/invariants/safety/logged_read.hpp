// Words the loss of a read's log entry, so that users don't mistake it for a lost write.
#pragma once

#include <string_view>

namespace whitewater::raft {

// The phrase that marks a violation as being about a read. libraft appends "get x" to its log, and
// answers when it applies that entry. If a later leader lacks the entry, no data is gone. But the
// violation has the ID of a lost write, because released IDs never change.
inline constexpr std::string_view logged_read = "logged read";

}  // namespace whitewater::raft
