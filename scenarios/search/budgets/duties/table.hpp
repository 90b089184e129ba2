// The limits on how often a server may neglect each kind of task. Their names are in IDs and saved
// results, so they never change.
#pragma once

#include <array>
#include <cstddef>

#include "scenarios/search/budgets/budgets.hpp"

namespace whitewater::scenarios::duties {

inline constexpr std::array table = {
    // Elections
    Budget{"needless_votes", 0,
           "elections began although the server had just heard from its leader"},
    Budget{"late_elections", 0, "elections hadn't begun after the longest election timeout"},
    Budget{"same_timeouts", 30, "repeated elections waited exactly as long as the one before"},
    Budget{"non_voter_elections", 0,
           "elections were begun by a server that knew that it is no voter"},
    Budget{"unanswered_votes", 0,
           "vote requests got no answer from a server that was free to vote"},
    Budget{"refused_votes", 0,
           "votes were refused although the voter hadn't voted and the log was up to date"},
    Budget{"ignored_votes", 0, "candidates didn't go on after a majority had granted their votes"},
    Budget{"ignored_terms", 0,
           "messages with a newer term changed neither the term nor the role of their receiver"},
    Budget{"untold_terms", 0, "messages of a deposed leader got no answer with the newer term"},
    // PreVote and CheckQuorum
    Budget{"ignored_pre_vote", 0, "elections didn't follow the setting 'pre-vote'"},
    Budget{"lax_pre_votes", 0,
           "pre-votes were granted despite a live leader, a worse log, or an old term"},
    Budget{"binding_pre_votes", 0, "requests for a pre-vote raised the term of their receiver"},
    Budget{"hasty_step_downs", 0,
           "leaders stepped down although a quorum had just answered, or 'check-quorum' was off"},
    Budget{"late_step_downs", 0,
           "leaders with CheckQuorum stayed although no quorum of their members answered"},
    // Replication
    Budget{"silent_leaders", 0, "new leaders didn't contact all members at once"},
    Budget{"late_heartbeats", 0,
           "heartbeats were late: a leader sent a member nothing for two heartbeat intervals"},
    Budget{"unanswered_appends", 0, "appends and snapshots of the current leader got no answer"},
    Budget{"refused_appends", 0,
           "appends weren't acknowledged although they matched the follower's log"},
    Budget{"late_commits", 0,
           "commits were delayed although the server already knew that they were safe"},
    Budget{"stale_commits", 10, "appends carried an outdated commit index"},
    Budget{"late_entries", 0,
           "chances to send entries were missed although the follower's window had room"},
    Budget{"late_repairs", 0, "rejections didn't make the leader try an earlier entry at once"},
    Budget{"slow_repairs", 0,
           "retries after a rejection didn't skip the follower's gap or conflicting term"},
    Budget{"long_repairs", 0,
           "retries after a rejection went back to entries that the follower had"},
    Budget{"needless_resends", 0,
           "retransmissions came too soon, or repeated entries that were already acknowledged"},
    Budget{"ignored_batch", 0, "appends from a long backlog had more entries than 'batch' allows"},
    Budget{"small_batches", 20,
           "appends from a long backlog had one entry although 'batch' allows more"},
    Budget{"ignored_inflight", 0,
           "appends were sent although the limit 'inflight' was already reached"},
    Budget{"unsynced_writes", 0, "writes to a disk weren't followed by a sync"},
    // Snapshots
    Budget{"late_snapshots", 0, "snapshots were still unsaved 100 entries after 'snapshot-every'"},
    Budget{"early_snapshots", 0,
           "snapshots were duplicates, or came after less than half of 'snapshot-every' entries"},
    Budget{"ignored_keep", 0,
           "snapshots were sent in place of entries that 'keep' tells the leader to retain"},
    Budget{"uncompacted_logs", 0,
           "followers got entries that the leader should have compacted, according to 'keep'"},
    Budget{"snapshot_loops", 0,
           "snapshots went to a follower that was still catching up with the one before"},
    Budget{"ignored_chunk", 0, "messages had more of a snapshot than 'chunk' allows"},
    Budget{"late_chunks", 0, "answers to a chunk didn't make the leader send the next one at once"},
    Budget{"repeated_chunks", 0, "chunks were sent again without waiting for an answer"},
    Budget{"dropped_chunks", 0,
           "chunks weren't accepted or installed although the follower had all earlier ones"},
    Budget{"forgotten_chunks", 0, "restarts lost the chunks that the follower had synced"},
    // Clients, reads, and leases
    Budget{"ignored_requests", 0, "requests to a follower were neither answered nor forwarded"},
    Budget{"wrong_redirects", 0, "refusals didn't name the leader that the server had just heard"},
    Budget{"refused_requests", 0, "requests were refused by a leader that had no reason"},
    Budget{"ignored_overload", 0, "commands were appended although 'uncommitted' was reached"},
    Budget{"late_reads", 0,
           "reads waited although the leader could have asked a quorum, or had its answers"},
    Budget{"unused_follower_reads", 0,
           "reads weren't served by a follower despite 'follower-reads' and no fault"},
    Budget{"abandoned_reads", 0, "reads got no answer when their leader stepped down or was lost"},
    Budget{"unused_leases", 0,
           "reads waited although the leader had a lease, or enough replies to claim one"},
    // Transfers and members
    Budget{"late_transfers", 0, "transfers waited although the successor had the whole log"},
    Budget{"wrong_transfers", 0,
           "TimeoutNow messages went to a server that was behind, or long after the request"},
    Budget{"busy_transfers", 0,
           "requests were appended during a transfer, so the successor fell behind again"},
    Budget{"missed_handovers", 0, "removed leaders stepped down without calling a successor"},
    Budget{"ignored_changes", 0,
           "requests to change the members were ignored although nothing was in the way"},
    Budget{"wrong_changes", 0,
           "membership changes ignored the requested members, or a request for joint consensus"},
    Budget{"early_promotions", 0, "new voters were silent or far behind when they got their vote"},
    Budget{"unfinished_changes", 0,
           "leaders stayed in a joint configuration, or in office after their removal"},
    // The Raft's reports, on which the checks and explanations rely
    Budget{"wrong_labels", 0,
           "messages were described with a term, index, or answer that doesn't fit the sender"},
    Budget{"wrong_status", 0,
           "changes of a server's role, leader, lease, or match index were missing in its status"},
};

// A kind of expected behavior, named by its row in the table above. A wrong name doesn't compile.
struct Duty {
    consteval Duty(const char* name) {
        while (table.at(row).name != name) ++row;
    }
    std::size_t row = 0;
};

}  // namespace whitewater::scenarios::duties
