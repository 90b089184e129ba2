// Messages and observations as text, for transcripts.
#pragma once

#include <string>

#include "raft/core/message.hpp"
#include "raft/interface/observation.hpp"

namespace whitewater::raft {

std::string to_text(EntryId entry);  // "3^2": index 3, term 2
std::string to_text(const Message& message);
// Returns what the server did: "votes for n2 in term 3".
std::string to_text(const Observation& observation);

}  // namespace whitewater::raft
