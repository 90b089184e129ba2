// Words the loss of a read's log entry, so that users don't mistake it for a lost write.
#pragma once

#include <string_view>

#include "raft/safety/names.hpp"

namespace whitewater::raft {

// The phrase that marks a violation as being about a read. libraft appends "get x" to its log, and
// answers when it applies that entry. If a later leader lacks the entry, no data is gone. But the
// violation has the ID of a lost write, because released IDs never change.
inline constexpr std::string_view logged_read = "logged read";

// Returns true if a violation is about the log entry of a read. It looks at the sentence, because a
// campaign's saved results have no field for that.
inline bool tells_of_logged_read(std::string_view sentence) {
    return sentence.find(logged_read) != std::string_view::npos;
}

// Returns the headline of a violation. Two checks speak of a write, but they also fail if libraft
// loses the entry of "get x", in a run in which nobody writes.
inline std::string_view headline_of(Check check, std::string_view sentence) {
    if (tells_of_logged_read(sentence)) {
        if (check == Check::durability) return "The entry of an answered read is lost";
        if (check == Check::acknowledged_before_durable)
            return "A read is answered before its entry is safe";
    }
    return check_row(check).title;
}

}  // namespace whitewater::raft
