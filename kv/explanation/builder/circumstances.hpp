// Finds out what a server knew when it acted.
#pragma once

#include <optional>
#include <vector>

#include "kv/explanation/builder/trace_index.hpp"

namespace whitewater::kv {

// Returns what the server of the event was responding to, and what it knew. Returns nothing if the
// event is not the action of a running server.
std::vector<Claim> circumstances_of(TraceIndex& trace, sim::Seq action);

// Returns the message from a server that caused the action, and its contents; nothing if there was
// no such message.
std::vector<Claim> trigger_of(TraceIndex& trace, sim::Seq action);

// Returns the state of the server of `action` after the event `at`.
KnowledgeClaim knowledge_of(TraceIndex& trace, sim::Seq action, sim::Seq at);

// Returns the contents of the message that the event `sent` sends, as a claim about the event
// `seq`.
MessageClaim message_of(const TraceIndex& trace, sim::Seq sent, sim::Seq seq,
                        MessageClaim::Use use);

// Returns the acceptances that the server of the event had received. Returns nullopt if it is no
// leader, if it has no peers, or if its Raft doesn't say which replies accept.
std::optional<RepliesClaim> replies_to(TraceIndex& trace, sim::Seq seq, RepliesClaim::Topic topic);

// Returns the votes that other servers gave the leader of this election.
std::vector<VoteClaim> votes_for(TraceIndex& trace, sim::Seq election);
// Adds to the vote when the voter had last heard from another leader.
void add_last_contact(const TraceIndex& trace, VoteClaim& vote);

}  // namespace whitewater::kv
