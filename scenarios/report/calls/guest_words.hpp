// Describes the structs of whitewater.h in words, each on one line.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "raft/guest/whitewater.h"

namespace whitewater::scenarios {

// Returns the C string, or "" for null.
inline const char* or_empty(const char* text) {
    return text == nullptr ? "" : text;
}

// Describes how a server starts: its members, and the term, vote, and entries on its disk.
std::string start_words(const ww_start& from);
// Describes an input, such as "tick". For a message, it returns only "receives from n2: ", and the
// caller appends the content.
std::string event_words(const ww_event& event);
// Returns "request_vote term 2, last entry 4 (term 1)".
std::string sent_words(const ww_message& message);
std::string save_words(const ww_save& save);
// Returns "intend change 3, entry 4 (term 2) [no-op]".
std::string store_words(const char* action, const ww_save& save);
// Describes a file operation, such as "write 14 bytes to file 3 at 0". For a failed one, it appends
// `found_as` (the file's path when the server started) if that is known, and `failed_call_ending`.
std::string file_words(const ww_file_change& change, std::string_view found_as);
inline constexpr std::string_view failed_call_ending = ", which fails";
// Returns "answer request 4: done, value 1".
std::string own_answer_words(const ww_answer& answer);
// Returns "observe position 3 of 'revision': put x 1".
std::string observation_words(const ww_observation& seen);
// Returns "crash: panic: the log has a gap".
std::string crash_words(const ww_crash& crash);
// Describes a status, such as "leader, term 2, commit 5". It lists the members only if they differ
// from `first_members`, which are those of ww_start.
std::string status_words(const ww_status& status, const std::vector<ww_member>& first_members);
// Returns "put x 1 by c1".
std::string command_words(const ww_bytes& command);

}  // namespace whitewater::scenarios
