// Finds the wrong decisions that no safety check reports: those behind stalls and panics.
//
// These rules never make a run fail. They only explain one that has failed. Each needs strong
// evidence, because blaming nobody is better than blaming a correct server.
#pragma once

#include <optional>

#include "kv/explanation/builder/decisions/trace_queries.hpp"

namespace whitewater::kv::decisions {

// A statement about a server's wrong decision; nullopt if no server can be blamed.
using WrongDecision = std::optional<Statement>;

// Returns the first message before the event `before` that contradicts its server's own state, such
// as a rejection of an append that fits the log. If `involving` names a server, only its messages
// count, sent or received.
WrongDecision wrong_message(const TraceQueries& run, Seq before, NodeId involving = nobody);

// Blames the leader if a follower has failed on `arrival`, a heartbeat with a commit index beyond
// its log. If the follower had acknowledged that index, this blames nobody.
WrongDecision commit_beyond_log(const TraceQueries& run, const Record& arrival);

// Returns the decision that made a follower commit or apply, in `event`, an entry that differs from
// its leader's.
WrongDecision commit_of_other_entry(const TraceQueries& run, const Record& event);

// Returns something that a server should have done but never did, such as answering a vote request.
// Finds one only if the run failed because the cluster didn't recover.
WrongDecision missing_action(const TraceQueries& run);

// Returns the input on which a server panicked or exited, if that ended the run. It blames the
// message's sender only if that broke a rule, because a panic may come long after the mistake.
WrongDecision cause_of_server_exit(const TraceQueries& run);

}  // namespace whitewater::kv::decisions
