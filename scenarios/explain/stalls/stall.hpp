// Describes a cluster that makes no progress, and finds what a server has failed to do.
#pragma once

#include <map>

#include "scenarios/explain/stalls/decisions.hpp"

namespace whitewater::kv::decisions {

// The end of a run in which the cluster makes no progress, from the last fault on. A server is
// blamed if it should have acted by `middle`, and still hasn't at the end. The statement then names
// the first input on which it should have acted.
struct StalledCluster {
    // How often a message must go unanswered before we blame its receiver. A single one may have
    // been overtaken, or have met a full queue.
    static constexpr std::uint64_t repetitions = 3;

    // Returns true if matching events keep happening in the second half of the stall.
    bool repeats(const EventPattern& pattern) const;
    // Returns true if no event in the second half of the stall matches.
    bool lacks(const EventPattern& pattern) const;
    // Returns the last matching event, or the last start of the pattern's server if that is later.
    Seq since(const EventPattern& pattern) const;
    // Returns the configuration that the server uses at the end of the run.
    raft::Configuration members_of(NodeId server) const;
    // Records a wrong decision in `found`, unless that holds an earlier one, which may be its
    // cause.
    void blame(const Statement& decision);

    const TraceQueries& run;
    Seq last_disturbance = 0;  // the last fault, repair, or step
    Seq middle = 0;            // the event halfway in time from `last_disturbance` to the end
    NodeSet running{};         // the servers that are up at `middle` and at the end
    std::map<NodeId, ServerView> middle_states{};  // each server's state at `middle`
    std::map<NodeId, ServerView> final_states{};   // each server's state at the end
    WrongDecision found{};
};

// Blames the receiver of these requests if it has stopped sending these replies.
void find_missing_reply(StalledCluster& stall, const EventPattern& requests,
                        const EventPattern& replies);

// Blames a server that keeps the cluster from electing or keeping a leader.
// REQUIRES: no server leads in the second half of the stall.
void examine_elections(StalledCluster& stall);

// Blames a server that keeps entries from being replicated, committed, or applied.
// REQUIRES: the winner of `election` leads throughout the second half of the stall.
void examine_replication(StalledCluster& stall, const Record& election);
// Blames a server that never serves a client or the administrator.
// REQUIRES: the winner of `election` leads throughout the second half of the stall.
void examine_requests(StalledCluster& stall, const Record& election);

}  // namespace whitewater::kv::decisions
