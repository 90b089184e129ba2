// The judge's table, and the facts that it asks about. table.cpp has the rows.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "raft/judge/fact_set.hpp"
#include "raft/judge/traits.hpp"

namespace whitewater::raft {

// An observer says whether these hold, and never what follows from them.
enum class Fact : std::uint8_t {
    // Elections
    never_restarted,     // since it was first elected in this term
    kept_its_term,       // its disk has the term, its own vote, and every entry that it has sent
    unheard,             // only its own vote is in doubt, and no server has heard from it as leader
    vote_was_unused,     // the earlier vote was never sent, and didn't elect the server itself
    vote_is_for_winner,  // the new vote is for the server that has already won the term
    term_was_unsaved,    // it goes back no further than to the term on its disk
    whole_log_is_saved,
    // Acknowledgements
    confirms_old_entries,      // they are on its disk, and none is of the leader's term
    saved_with_later_term,     // the write that left the term had the entries
    replaced_by_later_leader,  // before they reached the disk
    no_vote_for_worse_log,     // in a later term
    follower_has_entries,
    // Commits and logs
    committed,        // in fact: no server that lacks the entry can become leader
    part_of_commit,   // the server's commit index is higher, but nothing relies on the rest
    first_entries,    // that each new server writes by itself
    made_the_entry,   // as the leader of its term
    declared_quorum,  // the copies are as many as the Raft says that it needs
    members_in_flux,  // the server doesn't use the latest configuration in its log, or need not
    unverifiable,     // the disks, the members, or the commits are unknown
    only_copy,        // no other server has the entry, and it isn't committed
    term_is_over,     // the leader has entered a later term, and the entry isn't committed
    only_in_memory,
    never_promised,
    restored_snapshot,
    no_commit_between,  // the later of two leaders has committed nothing
    // Members
    majorities_overlap,  // of all configurations that are in use
    no_rival_change,
    same_voters,
    uses_saved_members,
    only_lags,  // its log still has the configuration that it uses, and it counts no votes now
    snapshot_not_restored,
    // Recovery
    majority_lost_disks,
    voters_in_use_lost_disks,
    no_voter_can_win,        // and the best log is at a server that takes itself for no voter
    round_outlasts_timeout,  // by the setup, which no repair changes
    terms_come_and_go,       // the phase had ten or more elections, won or not
    members_changed,
    leader_changed,
    needs_vote_of_leader,  // it has asked for votes, and there is no check-quorum
    // Files
    after_disk_error,  // since the server started
    after_posix_loss,  // a power loss did something that neither ext4 nor XFS does

    // Steps and runs
    quality,  // the step has `ideally`
    lenient,  // the scenario has `lenient on`
    setting_missed,
    request_refused,
    kinds_unknown,
    write_interrupted,  // a fault left its outcome unknown, and its client may not repeat it
    members_unknown,
    expected,     // by `must violate`
    alternative,  // of `must violate`
    vacuous_in_search,
    not_strict,
    known,
    follows_from_known,
    transfer_outvoted,    // a transfer of the leadership began an election that its target lost
    decides_alone,        // it is the only voter of the committed configuration
    refused_a_candidate,  // in the term in which it last followed a leader, or in a later one
};
static_assert(static_cast<int>(Fact::refused_a_candidate) < 64, "Facts has a bit for each");

// Says what becomes of a finding.
enum class Ruling : std::uint8_t {
    lawful,          // it is none
    advice,          // it fails only with --fail-on advice, and its sentence gets the reason
    waste,           // the same, but its sentence says enough
    warning,         // it fails no run
    exempt,          // it doesn't count, and the result says so
    not_applicable,  // the same, but the run doesn't pass either
    blameless,       // it fails the run, but says nothing against the Raft
};

struct JudgeRow {
    std::string_view about;  // a check, or an ID; empty: any finding
    Facts facts;             // that must all hold
    Ruling ruling{};
    // For a violation, it continues "That is harmless". Otherwise, it follows "because".
    std::string_view reason;
    std::string_view test;          // that has the run which made the row necessary
    std::string_view exemption{};   // the ID under which a result lists it
    bool Traits::*trait = nullptr;  // that the Raft must have declared
};

std::span<const JudgeRow> judge_table();

// Returns the first row that applies to a finding, or null if the finding stands as it is.
const JudgeRow* row_for(std::string_view id, Facts facts, const Traits& traits = {});

}  // namespace whitewater::raft
