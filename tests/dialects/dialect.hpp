// Dialects: our own Raft with the habits of other correct ones.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::dialects {

// A habit is in the adapter, unless woven/ has a change of the core for it.
enum class Habit : std::uint8_t {
    blocking_saves,  // otherwise, saves have IDs, and messages wait for them

    // The algorithm
    idle_leader,      // each disk has a first entry, and a new leader appends nothing
    retires_at_once,  // commits and then steps down, or leaves a joint configuration, in one call
    last_heartbeat,   // a leader that hears of a later term still sends one of its own
    resets_match,
    leads_alone,  // without a vote or a new term
    switches_when_saved,
    switches_when_applied,
    switches_slowly,  // with switches_when_applied: as long after the commit as applying takes
    adds_learners_early,
    repeats_members,  // each term begins with an unchanged configuration
    small_commits,    // half of an even number of voters commit, and confirm a read
    backs_off,
    more_heartbeats,
    always_pre_vote,
    never_pre_vote,
    always_check_quorum,
    never_check_quorum,
    leaves,  // a removed server shuts down for good
    follower_reads,
    first_entries,  // each new member writes one per member, and commits them by itself
    term_zero,      // its first entries are of term 0, and there is at least one
    resumes_term,
    paired_terms,
    priorities,
    only_voters_stand,
    demotes_first,
    pulls,  // a follower asks for entries, and that acknowledges those before them
    votes_for_leader,
    forwards_writes,  // to the leader; a server that no longer leads drops them

    // The disk
    two_terms,  // in one call
    vote_apart,
    compacts_apart,
    saves_commit,
    more_syncs,
    truncates_apart,
    entries_first,  // it saves a new leader's entries, and then its term
    wraps_commands,
    batches,  // handles several messages, saves once, and then sends and applies

    // The calls of the harness
    applies_first,  // before it saves
    applies_late,   // in the next call, which may then save a snapshot
    state_at_once,
    commit_zero,      // after a restart from a snapshot
    two_events,       // keeps a message, and handles it together with the next event
    receipts,         // plain messages
    reports,          // its status between actions, and members_index
    commits_early,    // in its status, a leader counts its own copy before that is saved
    waits_for_reads,  // until it has applied their index, and then passes 0
    term_first,  // its status has a new term while it still has the old role and the old counts
    declares_nothing,

    // These are bugs, so no dialect draws them. Each breaks the condition of a habit.
    changes_members_anyway,  // leads_alone, small_commits
    first_entries_differ,
    first_entries_hold_command,
    sends_unsaved_entries,  // resumes_term
    reads_on_resuming,
    compares_only_rounds,  // paired_terms
    priority_beats_log,
    promoted_never_stands,  // only_voters_stand
    fetches_before_save,    // pulls
    appends_after_vote,     // batches
    learner_obeys_transfer,
    stands_before_applying,  // switches_slowly
    proposes_before_applying,
    sends_early_commit,  // commits_early
};
using enum Habit;

class Dialect {
  public:
    Dialect() = default;
    Dialect(std::initializer_list<Habit> habits) {
        for (const Habit habit : habits) add(habit);
    }

    bool has(Habit habit) const { return (bits_ & bit(habit)) != 0; }
    bool has_all(Dialect other) const { return (bits_ & other.bits_) == other.bits_; }
    void add(Habit habit) { bits_ |= bit(habit); }

  private:
    static std::uint64_t bit(Habit habit) { return std::uint64_t{1} << static_cast<int>(habit); }

    std::uint64_t bits_ = 0;
};

// Returns "blocking_saves+idle_leader", or "plain".
std::string name_of(Dialect dialect);
std::optional<Dialect> dialect_named(std::string_view name);

// Returns the habits that a correct Raft may have, except for blocking_saves.
std::vector<Habit> all_habits();
// Returns the plain dialect and one for each habit or group, all with both kinds of saves.
std::vector<Dialect> all_dialects();
// Returns habits that fit together.
Dialect random_mixture(std::uint64_t seed);

}  // namespace whitewater::dialects
