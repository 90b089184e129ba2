// Phrases that the sentences of several statements share.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/interface/configuration.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/interface/types.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::kv {

// Returns what a client wrote, without its middle if it is long. Doesn't cut UTF-8 characters.
std::string shortened(std::string_view text);

// Returns the first sentence of the text, with its period.
std::string first_sentence_of(std::string_view text);

// Returns a request in quotes, such as "put x 1", but Whitewater's final write without them.
std::string quoted_request(std::string_view request);
// Returns `c1's "put x 1"`, or "Whitewater's final write by c1".
std::string operation_text(NodeId client, std::string_view request);

// Returns "entry 2 (term 1)".
std::string name(raft::EntryId entry);

// Returns a name of the trace in words: "append entries" for "append_entries", and "pre-vote" for
// "pre_vote".
std::string spaced(std::string_view name);

// Returns "3.2 ms".
std::string span_text(Duration span);
// Returns "3.2 ms earlier", or "at that instant".
std::string earlier(Duration span);
// Returns "a, b and c".
std::string joined(const std::vector<std::string>& parts);
// Returns what the file holds: "log".
const char* file_phrase(raft::FileId file);
// Returns "vote", or its plural "votes" unless `count` is 1.
std::string plural(std::string_view noun, std::uint64_t count);

// Returns "(1 of 3 voters; a majority is 2)".
std::string share_of(NodeSet nodes, const raft::Configuration& members);

// Describes the numbers in another Raft's rejection of an append, after a space: " at 4 (hint: go
// on at 1, term 1)". The arguments are the fields of ww_message, and 0 if they weren't reported.
std::string rejection_phrase(std::uint64_t index, std::uint64_t prev_index, raft::Term prev_term);

}  // namespace whitewater::kv
