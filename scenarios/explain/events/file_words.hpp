// Describes in words a server's file calls, and what a power loss did to them.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "sim/base/file_change.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// Returns true if the event begins or ends a sync. REQUIRES: it is one of the file_* events.
inline bool is_file_sync(const sim::Record& event) {
    const FileChange::Kind kind{event.label};
    return kind == FileChange::Kind::sync || kind == FileChange::Kind::sync_data;
}

// Returns the old and the new path of a rename, or the same path twice for any other call. `text`
// is the event's text.
std::pair<std::string_view, std::string_view> paths_in(const sim::Record& call,
                                                       std::string_view text);

// Returns a phrase such as "rename of" for a file call. The caller appends the path.
const char* file_call_noun(const sim::Record& event);

// Returns "wrote 14 bytes to 'log' at offset 0", for a file_call or the file_error in its place.
std::string file_call_words(const sim::Record& call, std::string_view path);

// Returns a word such as "lost" or "torn" for a file_lost event.
const char* file_fate_word(const sim::Record& loss);

// Returns sentences about a file_lost event: which change was lost, why it wasn't durable, and what
// is left of it. REQUIRES: `loss.a` is an earlier event.
std::string file_loss_sentence(const sim::Trace& trace, const sim::Record& loss);

}  // namespace whitewater::explain
