// A cluster that makes no progress, and the duties that its servers may have neglected.
#pragma once

#include <map>

#include "kv/explanation/builder/decisions/decisions.hpp"

namespace whitewater::kv::decisions {

// A duty counts as neglected if it was due at `middle`, and is still open at the end. The statement
// then goes back to the first input on which the server should have acted.
struct Stall {
    // One unanswered message may have been overtaken, or have met a full queue.
    static constexpr std::uint64_t repetitions = 3;

    // Returns true if such events keep happening after `middle`.
    bool repeats(const EventPattern& pattern) const;
    // Returns true if none happens after `middle`.
    bool lacks(const EventPattern& pattern) const;
    // Returns the server's last such event, or its last start if that is later.
    Seq since(const EventPattern& pattern) const;
    // Returns the configuration that the server uses at the end.
    raft::Configuration members_of(NodeId server) const;
    // Keeps the earliest decision, because later ones may be its consequences.
    void blame(const Statement& decision);

    const Inquiry& run;
    Seq calm = 0;    // the last fault, repair, or step
    Seq middle = 0;  // halfway from there to the end
    NodeSet running{};
    std::map<NodeId, ServerView> halfway{};
    std::map<NodeId, ServerView> finally{};
    Decision found{};
};

// Blames the receiver of these requests if it has stopped sending these replies.
void find_silence(Stall& stall, const EventPattern& requests, const EventPattern& replies);

// stalled_elections.cpp. REQUIRES: no server leads from `middle` to the end.
void examine_elections(Stall& stall);

// For these, the winner of `election` must lead from `middle` to the end.
// stalled_replication.cpp: entries must reach each follower, and be committed and applied.
void examine_replication(Stall& stall, const Record& election);
// stalled_requests.cpp: clients and the administrator must be served.
void examine_requests(Stall& stall, const Record& election);

}  // namespace whitewater::kv::decisions
