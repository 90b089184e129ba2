// The table that says which findings are harmless in which circumstances. table.cpp has the rows.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <utility>

#include "raft/invariants/judge/fact_set.hpp"
#include "raft/invariants/judge/traits.hpp"

namespace whitewater::raft {

// A circumstance of a finding. The checker only states it, and the table decides whether it makes
// the finding harmless.
enum class FindingFact : std::uint8_t {
    // Elections
    never_restarted,     // the leader has run ever since it first won this term
    kept_its_term,       // the leader's disk has the term, its vote, and all entries that it sent
    leader_was_unheard,  // the leader's own vote may not be saved, but no server has heard from it
    vote_was_unused,     // the earlier vote was never sent, and didn't elect the server itself
    vote_is_for_winner,  // the new vote is for the server that has already won the term
    term_was_unsaved,    // the server's term went back, but not below the term on its disk
    whole_log_is_saved,  // the candidate's log was on disk when it asked for votes
    deposes_nobody,      // no other server leads with a majority that is still in its term
    led_that_term,       // the server was elected in the term that it leaves
    // Acknowledgements
    confirms_old_entries,      // the acknowledged entries are on disk, and from earlier terms
    saved_with_later_term,     // one write saved both the entries and the later term
    replaced_by_later_leader,  // a later leader replaced the entries before they were saved
    no_vote_for_worse_log,     // the server has voted for no later candidate without the entries
    follower_has_entries,      // the follower's disk has the log up to the leader's match index
    // Commits and logs
    committed,          // no server that lacks the entry can become leader
    part_of_commit,     // the server's commit index is higher, but nothing relies on the rest
    first_entries,      // the entry is one of those that each new server writes by itself
    made_the_entry,     // the server created the entry, as the leader of its term
    declared_quorum,    // the entry has as many copies as the Raft declares that a commit needs
    members_in_flux,    // the server doesn't use the latest configuration in its log, or need not
    unverifiable,       // the checkers can't see the disks, the members, or the commits
    only_copy,          // no other server has the entry, and it isn't committed
    term_is_over,       // the leader has entered a later term, and the entry isn't committed
    only_in_memory,     // the server has removed entries, but not yet from its disk
    never_promised,     // a restart lost only entries that the server had promised to nobody
    restored_snapshot,  // an older snapshot took the server's state machine back
    no_commit_between,  // the later of two leaders has committed nothing
    // Members
    majorities_overlap,  // any two majorities of the configurations in use share a server
    no_rival_change,     // no other log has a change of members with a disjoint majority
    same_voters,         // the two configurations differ only in their learners
    uses_saved_members,  // the server uses the configuration that is on its disk
    config_only_lags,    // the server uses an older configuration of its log, but counts no votes
    snapshot_not_restored,  // the server has a snapshot that its state machine hasn't loaded
    // Recovery
    majority_lost_disks,
    voters_in_use_lost_disks,
    no_voter_can_win,        // the best log is at a server that believes it is no voter
    round_outlasts_timeout,  // the setup makes an election round slower than its timeout
    many_elections,          // the final check of recovery saw ten or more elections, won or not
    members_changed,
    leader_changed,
    needs_vote_of_leader,  // the candidate needs the vote of a leader that doesn't step down
    // Files
    after_disk_error,  // the server's disk has returned an error since the server started
    after_posix_loss,  // a power loss did something that neither ext4 nor XFS does

    // Steps and runs
    quality,            // the scenario's step begins with `ideally`, so it is no safety requirement
    lenient,            // the scenario has `lenient on`
    setting_missed,     // the Raft didn't get a setting that the scenario has
    request_refused,    // a step's change of members is one that this Raft doesn't allow
    kinds_unknown,      // a step selects a kind of message that the adapter never names
    write_interrupted,  // a fault left a write's outcome unknown, and its client can't retry
    members_unknown,    // the adapter doesn't report the members
    expected,           // `must violate` demands this finding
    alternative,        // `must violate` allows this finding
    vacuous_in_search,  // the run tested nothing, but is only one of a campaign
    not_strict,         // the run doesn't have --strict
    known,              // --known names the finding
    follows_from_known,     // the finding is a consequence of one that --known names
    transfer_outvoted,      // a transfer of the leadership began an election that its target lost
    is_sole_voter,          // the server is the only voter of the committed configuration
    refused_a_candidate,    // the server has refused a vote, and followed no later term's leader
    elected_while_forming,  // the step denies an election that ended before the first step
    never_stalled,          // a crash waits for a stall of a Raft that declares no threads, in vain
    had_the_votes,          // a majority has voted for the sender, and no status showed a winner
    replies_left_earlier,   // a quorum's messages arrived after the read, but were sent before it
    chosen_as_learner,      // its leader has handed over to it, and knew that it is a learner
    after_damage,           // a fault has damaged the server's own files
    undetectable,           // after such a fault, the store's contents look like earlier ones
};
static_assert(std::to_underlying(FindingFact::undetectable) < 128, "Facts has a bit for each");

// The table's decision about a finding.
enum class Ruling : std::uint8_t {
    lawful,          // the behavior is correct, so nothing is reported
    advice,          // the finding fails a run only with --fail-on advice, and shows the reason
    waste,           // the finding fails a run only with --fail-on advice, and shows no reason
    warning,         // the finding is reported, but fails no run
    exempt,          // the finding doesn't count, and the result says so
    not_applicable,  // the finding doesn't count, but neither does the run count as passed
    blameless,       // the finding fails the run, but says nothing against the Raft
};

// One exception: a finding gets `ruling` if it fits `about`, `facts`, and `trait`.
struct JudgeRow {
    std::string_view about;  // a check's name or a finding's ID; empty: any finding
    Facts facts;             // all of these must be true
    Ruling ruling{};
    // Why the ruling applies. For a violation, the output puts "That is harmless" before these
    // words, and for other findings "because".
    std::string_view reason;
    std::string_view test;  // the test that shows why the row is needed
    // The ID under which a result lists a finding that this row sets aside.
    std::string_view exemption{};
    bool Traits::* trait = nullptr;  // the Raft must have declared this; null: any Raft
};

std::span<const JudgeRow> judge_table();

// Returns the first row that applies to a finding, or null if the finding stands as it is.
const JudgeRow* row_for(std::string_view id, Facts facts, const Traits& traits = {});

}  // namespace whitewater::raft
