// Converts operations and their results to the text of a trace and back, and recognizes fetches.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kv/client/client.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// How an operation ended. This is the label of a `result` event, whose text is the value if there
// is one.
enum class ResultWord : std::uint8_t {
    ok,
    value,                // the answer to a get or a call
    none,                 // a get found no value
    failed,               // a cas did not match
    failed_seeing_value,  // a cas did not match, and returned the value it found
    failed_seeing_none,   // a cas did not match, because there was no value
    refused,
    timeout,
};

// The text of a `refused` that is certain, because no copy of the request can arrive later.
inline constexpr std::string_view never_happened = "never happened";

// Returns "put x 1". Quotes keys and values that would not read as one word.
std::string words_of(const Request& request);
void append_words(const Request& request, std::string& to);
// Returns a key or a value as one word: `1`, `""`, `"a \"quoted\" word"`.
std::string word_of(std::string_view text);
// The inverse of words_of(). Returns nullopt if the text isn't an operation.
std::optional<Request> parse_request(std::string_view words);

// Returns the words for the request of an `invoke` event that people should see. That is its text
// or, after the event `liveness_phase`, a label such as "Whitewater's final write".
std::string shown_request(const sim::Trace& trace, sim::Seq invoke, sim::Seq liveness_phase);
// Returns true if shown_request() has returned a label, and not a request as a user writes it.
bool is_final_label(std::string_view shown);
// Returns "Whitewater's final write #2 by c1" for the value "closing1.2"; otherwise nullopt.
std::optional<std::string> final_write_of(std::string_view value);

ResultWord word_for(OperationKind kind, const OperationResult& result);
// Returns the response that the client received; nullopt if the outcome is unknown. `text` is the
// text of the `result` event.
std::optional<Response> response_of(ResultWord word, std::string_view text);

// Returns the ID of the entry that a `proposed`, `appended`, `applied` or `result` event names.
inline raft::EntryId entry_of(const sim::Record& event) {
    return {raft::Term{event.term}, raft::Index{event.a}};
}

// Returns the term of the sender's last entry if the message is a fetch, and nullopt otherwise.
//
// In KRaft, followers pull entries. A fetch does the work of an AppendEntries reply, so it has that
// kind, and the same faults hit it. But it says neither yes nor no. It names the sender's last
// entry, and acknowledges that entry only if the leader has it, too.
inline std::optional<std::uint64_t> last_term_of_fetch(const sim::Record& message,
                                                       sim::Details details) {
    if (raft::MessageKind{message.label} != raft::MessageKind::append_entries_reply)
        return std::nullopt;
    return details.find(TraceDetail::last_term);
}

}  // namespace whitewater::kv
