// The sentences of the glossary that no other table has.
#pragma once

#include <string_view>

namespace whitewater::tools::glossary_texts {

struct Row {
    std::string_view words;  // separated by spaces; a final * stands for any ending
    std::string_view text;
};

// The meanings of the IDs that neither old_signatures.cpp nor the manual's tables describe.
inline constexpr Row findings[] = {
    {"linearizability.no_order", "no order of the operations explains the answers"},
    {"contiguous_log.falling_term", "an entry has a lower term than the one before it"},
    {"quorum_recount.disjoint_quorums",
     "a server was elected with fewer votes than its Raft declares"},
    {"one_change_at_a_time.before_own_term",
     "a leader began a change before it had committed an entry of its own term"},
    {"read_covers_writes.stale_index", "a read got an index below that of an acknowledged write"},
    {"keeps_saved_vote.erased", "a server saved its term again, but without its vote"},
    {"keeps_saved_vote.changed", "a server saved another vote in the same term"},
    {"members_as_requested.voter", "a server became a voter, although nobody asked for that"},
    {"members_as_requested.learner", "a server became a learner, although nobody asked for that"},
    {"members_as_requested.removed", "a server was removed, although nobody asked for that"},
    {"committed_configuration.no_vote", "a learner or a removed server began an election"},
    {"committed_configuration.early_election",
     "a server began an election before it had applied a committed change of members"},
    {"committed_configuration.early_change",
     "a leader proposed a change of members before it had applied the previous one"},
    {"agreed_observations.differs", "two observations at one position of a sequence differ"},
    {"agreed_observations.gap", "a subscriber missed a position between two others"},
    {"agreed_observations.missed_first",
     "a subscriber missed the first position that it had asked for"},
    {"agreed_observations.out_of_order", "a subscriber got a position again, or an earlier one"},
    {"agreed_observations.early_progress",
     "a subscriber was told that it had positions which it had not got"},
    {"unobserved_violation.real_time_order",
     "the store broke real-time order, but no client noticed; this fails only with --strict"},

    {"recovery.no_leader", "all faults were healed, but no leader was elected and stayed"},
    {"recovery.no_leader_in_change",
     "a majority of the old and of the new voters was running, but elected nobody"},
    {"recovery.no_service", "all faults were healed, and there is a leader, but a write hangs"},
    {"recovery.no_reads", "all faults were healed, and writes succeed, but a read hangs"},
    {"recovery.open_request",
     "all faults were healed, but a request such as a change of members never took effect"},
    {"recovery.no_convergence", "the cluster serves again, but a server never caught up"},
    {"recovery.refused_files", "a member with an intact disk refused to start, or has left"},
    {"recovery.outage_cut_off", "a healthy majority didn't serve while the others were cut off"},
    {"recovery.outage_bad_links recovery.needs_check_quorum recovery.needs_pre_vote",
     "a healthy majority didn't serve while the others had one-way, partial, or flapping links"},
    {"recovery.outage_stalled_disk",
     "a healthy majority didn't serve while the disks of the others finished no sync"},
    {"recovery.cannot_lead", "a voter of a healthy cluster could not be elected"},
    {"recovery.cannot_serve", "a voter of a healthy cluster was elected, but didn't serve"},

    {"exit.*", "the process of the Raft ended, as after a panic; the ID names the reason"},
    {"crash.*", "a signal ended the process of the Raft; the ID names the reason"},
    {"assertion.* invariant.*", "an assertion in the code under test failed"},
    {"failure.*", "the adapter reported a panic or a fatal error; the ID names the reason"},
    {"exception.*", "an exception wasn't caught"},
    {"hang.*", "a call into the Raft never returned, so its process was killed"},
    {"start.returned_null", "the adapter could not start a server"},
    {"stop.endless_shutdown", "a server was asked to shut down, and didn't finish in time"},
    {"storage.lost_entry storage.lost_term storage.lost_vote storage.lost_key "
     "storage.lost_snapshot",
     "after a restart, a store lacks something that it had promised to keep"},
    {"storage.wrong_entry", "after a restart, a store has an entry that it wasn't asked to keep"},
    {"storage.returned_entry", "after a restart, a store has an entry that it had removed"},
    {"storage.wrong_read", "a running store returned something else than it had promised"},
    {"storage.cannot_open*", "a store refused its own files, although its disk works"},
    {"storage.cannot_read*", "a store can't read a promised entry, although its disk works"},
    {"storage.halts*", "a server halted without an error of its disk"},
    {"storage.refuses_writes*", "a store's appends keep failing, although its disk works"},
    {"storage.stuck_after_error*", "a store's appends keep failing after its disk has recovered"},
    {"impossible_state.out_of_order", "a server applied another command than the next one"},
    {"impossible_state.beyond_log", "a server applied an index beyond the end of its log"},
    {"impossible_state.not_restored", "a server applied a command without restoring its snapshot"},
    {"impossible_state.other_command",
     "a server applied other bytes than it had saved there, or bytes that no client sent"},
    {"impossible_snapshot.wrong_state", "a snapshot doesn't hold the state at its index"},
    {"impossible_log.gap impossible_log.term impossible_log.snapshot "
     "impossible_log.before_snapshot",
     "a server saved a malformed log. Only earlier versions report this ID, but --known takes it "
     "for the rules that fail now"},

    {"adapter.bad_argument", "the adapter called the host with an impossible argument"},
    {"adapter.kit_panic", "the kit has panicked, most likely at something that the adapter did"},
    {"adapter.members", "the adapter reported an impossible member"},
    {"adapter.message_kind", "send() got a kind of message that doesn't exist"},
    {"adapter.receiver", "send() got an impossible receiver"},
    {"adapter.retransmission", "send() got a retransmission of a message that was never sent"},
    {"adapter.no_snapshots", "take_snapshot() was called without WW_SUPPORTS_SNAPSHOTS"},
    {"adapter.not_a_read", "serve_read() got the ID of something else than a read"},
    {"adapter.outside_of_call", "the adapter called the host outside of start() and step()"},
    {"adapter.paired_terms", "the adapter declares WW_PAIRED_TERMS, but reported a plain term"},
    {"adapter.protocol", "the adapter's program wrote something that the protocol doesn't allow"},
    {"adapter.save_id", "the IDs that save() got didn't increase"},
    {"adapter.unknown_save", "a message waits for an unknown save"},
    {"adapter.unobservable_call", "the library or its adapter made a call that isn't simulated"},
    {"adapter.unobserved_change", "a server's folder differs from the changes that were reported"},

    {"audit_changes_members.earlier_life",
     "a leader would count what a member had answered before it was added"},
    {"audit_forwards_reads.answers", "a follower didn't answer its reads as its leader allowed"},
    {"audit_forwards_reads.delayed", "a follower let a read wait for a heartbeat"},
    {"audit_forwards_reads.request",
     "a follower didn't ask its leader exactly when it may serve a read"},

    {"await.* elect.*", "this step ran out of time; the ID ends with a hash of its text"},
    {"expect.* always.* never.*",
     "the condition of this step was violated; the ID ends with a hash of its text"},
    {"outcome.*", "an operation ended otherwise than the scenario says after '->'"},
    {"selector.*", "a step names a server, such as 'leader', but no suitable one existed then"},
    {"at.*", "the time of an 'at' step had already passed"},
    {"limit.not_formed", "a first member never said that the cluster has formed, so no step began"},
    {"limit.reached", "the steps didn't finish within the scenario's 'limit'"},
    {"must.not_violated", "no seed showed the violation that 'must violate' demands"},
    {"property.failed", "a property of your own test doesn't hold for this run"},

    {"determinism.runs_differ", "two runs with the same seed had different events"},
    {"determinism.keeps_state", "a seed ends otherwise alone than after other seeds"},
    {"vacuity_check.*", "a fault, a load, or a condition of the scenario had no effect"},
    {"unused_feature.*", "the adapter declares this feature, but it worked in no run"},
    {"campaign.always_vacuous", "no run of a scenario tested what it asks for"},
    {"campaign.ended_by_known", "no run passed, because known findings ended them"},
    {"campaign.nothing_answered", "no operation of any run got an answer"},
    {"campaign.nothing_applicable", "no run passed, because this Raft lacks what they need"},
    {"campaign.never_ran", "the campaign ended before a scenario had its turn"},
    {"campaign.unattributed",
     "it is open whether the base has a failure, and you asked to fail then"},
    {"campaign.unfinished", "runs or shards are missing, so the campaign can't pass"},
    {"members.unknown", "the members changed, but the adapter doesn't report them"},
    {"interrupted.by_user", "Ctrl-C or SIGTERM ended the run"},
    {"linearizability.undecided", "the search for an order of the operations gave up"},
    {"events.too_many", "the run reached its limit of events"},
    {"flood.messages", "the run reached its limit of messages in flight"},
    {"time.stands_still", "events followed each other without any time passing"},
    {"too_much.*", "a run or a call needs more memory, actions, or bytes than it may have"},
    {"lost.killed", "the process of a seed was killed, perhaps because memory ran out"},
    {"check.*", "an assertion of Whitewater itself failed"},
};

inline constexpr Row gravities[] = {
    {"harm", "a promise to the users is broken, or the cluster stops"},
    {"hazard", "a rule of Raft is broken, and some continuation of the run leads to harm"},
    {"advice",
     "something is unusual or wasteful, but breaks no promise of Raft. It fails another Raft than "
     "ours only with --fail-on advice"},
};

inline constexpr Row terms[] = {
    {"exempt exemption", "Whitewater demanded less than usual in a run; --verbose says why"},
    {"checked",
     "this many checks have compared something. The others lacked evidence or an occasion, and "
     "--verbose names them"},
    {"not_applicable",
     "a scenario or a run needs a feature that this Raft lacks, so it neither passes nor fails"},
    {"new", "'whitewater test' found a failure that whitewater.toml doesn't list as known"},
    {"known", "whitewater.toml or --known excuses this failure, and what follows from it"},
    {"gone", "a failure that was kept no longer happens"},
    {"fingerprint", "a hash of all events of a run, which is the same whenever it is repeated"},
    {"signature", "the name that a finding had before there were IDs; --known still takes it"},
};

// Why a finding matters, by the part before its dot, unless its check or the judge says it.
inline constexpr Row importances[] = {
    {"recovery",
     "Raft promises progress while a majority is healthy. A real cluster might stay in this state "
     "until somebody steps in."},
    {"storage", "Raft is only safe if a store keeps its promises, and only live if it works."},
    {"exit crash assertion invariant failure exception hang start stop",
     "A real server would be out of service, and the same input may stop it again after a "
     "restart."},
    {"impossible_state impossible_snapshot impossible_log unobserved_violation",
     "Clients may get wrong answers from that server."},
    {"await elect limit expect always never outcome must property",
     "Either the Raft or the test is wrong."},
    {"determinism",
     "A failure can only be repeated and shrunk if a seed always gives the same run."},
    {"vacuity_check unused_feature campaign interrupted linearizability events flood time too_much "
     "lost check members",
     "No bug of the Raft is proven, but passing would claim more than was tested."},
};

// The next steps, by ID, by the part before its dot, or by exit code.
inline constexpr Row remedies[] = {
    {"election_safety vote_once_per_term keeps_saved_vote",
     "Follow the votes of that term. Does a voter forget its vote when it restarts or steps down, "
     "or do the servers count with different members?"},
    {"counts_votes_sent quorum_recount.votes quorum_recount.disjoint_quorums",
     "Check that a candidate counts each voter once, and ignores learners, pre-votes, and replies "
     "of other terms. Each vote must be on disk first, also its own."},
    {"durability leader_completeness",
     "Either the entry was committed before a majority had it on disk, or a server dropped it "
     "later, or a voter accepted a worse log. The first rule that the run broke says which."},
    {"log_matching contiguous_log leader_append_only removes_only_conflicts keeps_committed "
     "impossible_log",
     "Look at where the log is truncated and extended. A server must compare the previous entry's "
     "term, and remove only from the first conflict on, even for a late append or snapshot."},
    {"state_machine_safety impossible_state impossible_snapshot apply_within_commit",
     "Check that each committed entry is applied once and in order, and that a snapshot has the "
     "whole state at its index. Restarts and installed snapshots are the usual places."},
    {"exactly_once", "Keep the clients' sessions in the state machine and in its snapshots."},
    {"linearizability read_covers_writes unobserved_violation 3",
     "If no write was lost, look at reads. A leader must have committed an entry of its term, hear "
     "from a majority after the read arrived, and apply up to that index before it answers."},
    {"persisted_before_sent acknowledged_before_durable",
     "Hold the message until all that it promises is on disk. If the Raft does, check that "
     "its adapter reports saves and messages in their real order."},
    {"persisted_before_sent.other_entries",
     "Acknowledge only up to the last entry of the leader's message, not the end of the own log."},
    {"quorum_recount match_is_acknowledged monotonic_match",
     "Check that match indexes start at 0 in each term, rise only with replies of that term, and "
     "count only for voters. The leader's own copy counts once it is on disk."},
    {"commits_own_term_only",
     "Advance the commit index only to an entry of the leader's term. Earlier ones commit with "
     "it."},
    {"leader_commits_first commit_within_log monotonic_commit",
     "Let a follower only raise its commit index, and no further than the leader's, or than the "
     "last entry that the message has shown to match."},
    {"durable_state_recovered monotonic_term",
     "Compare what the server saves with what it loads, and check that it adopts only higher "
     "terms."},
    {"overlapping_quorums one_change_at_a_time members_as_requested",
     "Derive each configuration from the latest one. Change one voter at a time or use joint "
     "consensus, and wait until the last change and an entry of the leader's term are committed."},
    {"committed_configuration",
     "Before each election, also after TimeoutNow, check that the server is a voter. If the Raft "
     "switches when it applies, refuse to stand or to propose a change while an earlier one "
     "waits."},
    {"agreed_observations",
     "Let the state depend on nothing but the log, put all of it into each snapshot, and save it "
     "together with its applied index. Check what a restore and a compaction do to open "
     "subscriptions."},
    {"latest_configuration",
     "Update the members after each append, truncation, snapshot, and restart. If the Raft "
     "switches "
     "when it applies a change, its adapter must declare that."},
    {"exclusive_lease",
     "Count a lease from when the heartbeat was sent, allow for drift, and end it before a "
     "transfer. Followers must refuse to vote while it lasts."},
    {"recovery await elect limit 4",
     "Find the first request that got no answer, and ask why nothing repeats it. 'whitewater "
     "replay FOLDER --explain --verbose' tells the story, and lists waiting threads."},
    {"exit crash assertion invariant failure exception hang start",
     "Read REPORT.md and stderr.txt in the failure's folder. The mistake is often that of the "
     "server that sent the last message. 'whitewater replay FOLDER --debug' stops for a debugger."},
    {"storage",
     "Read \"The files\" in the failure's REPORT.md. If the server has restarted, open a copy of "
     "its folder in files/ with your store. The manual's files.md says what a disk may lose."},
    {"stop", "Repeat the run with --verbose, and look at what the server's threads wait for."},
    {"adapter.kit_panic",
     "Correct the adapter's call of the kit. If its data came from your library, suspect that."},
    {"adapter.unobservable_call",
     "Correct the line that the message names. The guide for your language lists the limits."},
    {"adapter.unobserved_change",
     "Let the store use only the calls that the manual's files.md allows."},
    {"adapter", "Correct the adapter, with whitewater.h and the manual's adapters.md at hand."},
    {"expect always never outcome selector at must property 5",
     "Repeat the run with --explain, and decide whether the scenario demands more than Raft "
     "promises, such as a certain leader or timing."},
    {"determinism 6",
     "Look for global variables, real clocks, threads, unseeded random numbers, and the order of "
     "maps. 'whitewater run --twice' shows the first difference."},
    {"vacuity_check campaign.always_vacuous",
     "Move the step to where it has an effect, or end its line with 'just in case'."},
    {"unused_feature campaign.nothing_answered campaign.nothing_applicable not_applicable setting "
     "just_with needs",
     "Check that the adapter declares what the Raft supports, and passes requests and answers on."},
    {"campaign.ended_by_known", "Mend a known bug, or avoid it with --set, so that runs can end."},
    {"campaign.unattributed base.unattributed",
     "Go on with 'replay FOLDER --base BASE', which gives that failure more seeds."},
    {"campaign interrupted 130", "Go on with 'explore --resume', or give it more time or seeds."},
    {"events flood time too_much lost linearizability.undecided 8",
     "Look for an endless loop or exchange of messages. If there is none, shorten the run or "
     "lighten its load. --max-events raises the limit of events."},
    {"check 70", "Unless your adapter or the machine caused it, report it with its command."},
    {"budget", "Repeat the worst run, which --verbose names, and look at that server and time."},
    {"not_checked members", "If --verbose names fields that the adapter can fill in, do that."},
    {"audit harm hazard 1",
     "Read REPORT.md in the failure's folder, or repeat the run with --explain."},
    {"7", "The finding's ID says what went untested. Look it up with 'whitewater explain ID'."},
    {"recovery.needs_check_quorum recovery.needs_pre_vote recovery.outage_stalled_disk",
     "Turn that feature on or add it, or accept that this fault needs an operator."},
    {"2", "Correct the file or the option that the message names."},
    {"74", "Check the space on the disk, and the permissions."},
};

}  // namespace whitewater::tools::glossary_texts
