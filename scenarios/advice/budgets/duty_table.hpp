// The limits on how often a server may neglect each kind of task. Their names are in IDs and saved
// results, so they never change.
#pragma once

#include <array>
#include <cstddef>

#include "scenarios/advice/budgets/counts.hpp"

namespace whitewater::scenarios::duties {

inline constexpr std::array table = {
    // Elections
    Budget{"needless_votes", 0,
           "elections started although the server had just heard from its leader"},
    Budget{"late_elections", 0,
           "elections hadn't started by the end of the maximum election timeout"},
    Budget{"same_timeouts", 30, "consecutive elections used exactly the same timeout"},
    Budget{"non_voter_elections", 0,
           "elections were started by a server that knew it wasn't a voter"},
    Budget{"unanswered_votes", 0, "vote requests got no reply from a server that was free to vote"},
    Budget{"refused_votes", 0,
           "votes were denied although the voter hadn't voted and the candidate was up to date"},
    Budget{"ignored_votes", 0,
           "candidates didn't proceed after a majority had granted their votes"},
    Budget{"ignored_terms", 0,
           "messages with a higher term changed neither the receiver's term nor its role"},
    Budget{"untold_terms", 0, "messages from a deposed leader got no reply with the higher term"},
    // PreVote and CheckQuorum
    Budget{"ignored_pre_vote", 0, "pre-votes were held although the setting is off"},
    Budget{"lax_pre_votes", 0,
           "pre-votes were granted despite a live leader, an outdated log, or a stale term"},
    Budget{"binding_pre_votes", 0, "pre-vote requests increased the receiver's term"},
    Budget{"hasty_step_downs", 0,
           "leaders stepped down although a quorum had just replied, or 'check-quorum' was off"},
    Budget{"late_step_downs", 0,
           "leaders with CheckQuorum kept leading without replies from a quorum"},
    // Replication
    Budget{"silent_leaders", 0, "new leaders didn't contact all members promptly"},
    Budget{"late_heartbeats", 0,
           "heartbeats were late, leaving a member without messages for two intervals"},
    Budget{"unanswered_appends", 0, "appends and snapshots from the current leader got no reply"},
    Budget{"refused_appends", 0,
           "appends weren't acknowledged although they matched the follower's log"},
    Budget{"late_commits", 0,
           "commits were delayed although the server already knew they were safe"},
    Budget{"stale_commits", 10, "appends carried an outdated commit index"},
    Budget{"late_entries", 0,
           "opportunities to send entries were missed although the follower's window had room"},
    Budget{"late_repairs", 0, "rejected appends weren't promptly retried from an earlier entry"},
    Budget{"slow_repairs", 0,
           "retries after a rejection didn't skip the follower's gap or conflicting term"},
    Budget{"long_repairs", 0,
           "retries after a rejection went back to entries that the follower already had"},
    Budget{"needless_resends", 0,
           "retransmissions came too soon, or resent entries that were already acknowledged"},
    Budget{"ignored_batch", 0, "appends from a long backlog had more entries than 'batch' allows"},
    Budget{"small_batches", 20,
           "appends from a long backlog had one entry although 'batch' allows more"},
    Budget{"ignored_inflight", 0,
           "appends were sent although the 'inflight' limit had been reached"},
    Budget{"unsynced_writes", 0, "disk writes weren't followed by a sync"},
    // Snapshots
    Budget{"late_snapshots", 0,
           "snapshots still weren't persisted 100 entries after 'snapshot-every' was reached"},
    Budget{"early_snapshots", 0,
           "snapshots were duplicates, or came after less than half of 'snapshot-every' entries"},
    Budget{"ignored_keep", 0,
           "snapshots were sent instead of entries that 'keep' tells the leader to retain"},
    Budget{"uncompacted_logs", 0,
           "followers received entries that the leader should have compacted, given 'keep'"},
    Budget{"snapshot_loops", 0,
           "snapshots were sent to a follower that was still catching up from the previous one"},
    Budget{"ignored_chunk", 0, "messages carried more snapshot data than 'chunk' allows"},
    Budget{"late_chunks", 0, "replies to a chunk weren't promptly followed by the next chunk"},
    Budget{"repeated_chunks", 0, "chunks were resent without waiting for a reply"},
    Budget{"dropped_chunks", 0,
           "chunks weren't accepted or installed although the follower had all earlier ones"},
    Budget{"forgotten_chunks", 0, "restarts lost chunks that the follower had persisted"},
    // Clients, reads, and leases
    Budget{"ignored_requests", 0, "requests to a follower were neither answered nor forwarded"},
    Budget{"wrong_redirects", 0,
           "refusals didn't name the leader that the server had just heard from"},
    Budget{"refused_requests", 0, "requests were refused by a leader for no apparent reason"},
    Budget{"ignored_overload", 0,
           "commands were appended although the 'uncommitted' limit had been reached"},
    Budget{"late_reads", 0,
           "reads were delayed although the leader could have asked a quorum, or had its replies"},
    Budget{"unused_follower_reads", 0,
           "reads weren't served by a follower, with 'follower-reads' on and no fault"},
    Budget{"abandoned_reads", 0,
           "reads got no response when their leader stepped down or was lost"},
    Budget{"unused_leases", 0,
           "reads were delayed although the leader had a lease, or enough replies to claim one"},
    // Transfers and members
    Budget{"late_transfers", 0,
           "leadership transfers were delayed although the target had the entire log"},
    Budget{"wrong_transfers", 0,
           "TimeoutNow messages went to a server that was behind, or long after the request"},
    Budget{"busy_transfers", 0,
           "requests were appended during a leadership transfer, so the target fell behind again"},
    Budget{"missed_handovers", 0, "removed leaders stepped down without transferring leadership"},
    Budget{"ignored_changes", 0,
           "membership change requests were ignored although nothing blocked them"},
    Budget{"wrong_changes", 0,
           "membership changes ignored the requested members, or a request for joint consensus"},
    Budget{"early_promotions", 0,
           "new voters were unresponsive or far behind when they were promoted"},
    Budget{"unfinished_changes", 0,
           "leaders stayed in a joint configuration, or kept leading after their removal"},
    // The Raft's reports, on which the checks and explanations rely
    Budget{"wrong_labels", 0,
           "messages were labeled with a term, index, or result that doesn't match the sender"},
    Budget{
        "wrong_status", 0,
        "changes to a server's role, leader, lease, or match index were missing from its status"},
};

// A kind of expected behavior, named by its row in the table above. A wrong name doesn't compile.
struct Duty {
    consteval Duty(const char* name) {
        while (table.at(row).name != name) ++row;
    }
    std::size_t row = 0;
};

}  // namespace whitewater::scenarios::duties
