// The table of checks: what each is called, what it means, and what evidence it needs.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/interface/observation.hpp"

namespace whitewater::raft {

// A set of the values of an enumeration. REQUIRES: `Bits` has a bit for each.
template <class Enum, class Bits = std::uint32_t>
class EnumSet {
  public:
    constexpr EnumSet() = default;
    constexpr EnumSet(std::initializer_list<Enum> members) {
        for (const Enum member : members) insert(member);
    }
    constexpr void insert(Enum member) { bits_ |= Bits{1} << std::to_underlying(member); }
    constexpr bool contains(Enum member) const { return !(*this & EnumSet{member}).is_empty(); }
    constexpr bool is_empty() const { return bits_ == 0; }

    friend constexpr EnumSet operator&(EnumSet a, EnumSet b) {
        a.bits_ &= b.bits_;
        return a;
    }
    friend constexpr EnumSet operator|(EnumSet a, EnumSet b) {
        a.bits_ |= b.bits_;
        return a;
    }
    friend constexpr bool operator==(EnumSet, EnumSet) = default;

  private:
    Bits bits_ = 0;
};

// The things that a Raft reports to the checkers, such as its roles or its commits.
using EvidenceSet = EnumSet<Evidence>;
using ObservationKinds = EnumSet<ObservationKind>;

// The evidence that the checkers need to know which entries are committed.
inline constexpr EvidenceSet committed_log{Evidence::roles, Evidence::log, Evidence::commits};

// Users rely on a property. A rule is how Raft keeps its properties.
enum class CheckKind : std::uint8_t { property, rule };

// Harm: a property is broken, or the cluster stops. Hazard: a rule is broken, and some continuation
// of the run leads to harm. Advice: unusual or wasteful, but harmless.
enum class Gravity : std::uint8_t { harm, hazard, advice };

// The position of a row. A check needs no enumerator, because check_named() works at compile time.
enum class Check : std::uint8_t {
    election_safety,
    leader_append_only,
    log_matching,
    leader_completeness,
    state_machine_safety,
    durability,
    exactly_once,
    linearizability,
    persisted_before_sent,
    quorum_recount,
    counts_votes_sent,
    match_is_acknowledged,
    commits_own_term_only,
    leader_commits_first,
    commit_within_log,
    apply_within_commit,
    acknowledged_before_durable,
    contiguous_log,
    removes_only_conflicts,
    keeps_committed,
    durable_state_recovered,
    monotonic_term,
    monotonic_commit,
    monotonic_match,
    vote_once_per_term,
    overlapping_quorums,
    one_change_at_a_time,
    latest_configuration,
    exclusive_lease,
    read_covers_writes,
    keeps_saved_vote,
    members_as_requested,
    agreed_observations,
    committed_configuration,
    entries_from_winner,
    read_is_confirmed,
    snapshot_members,
    pre_vote_first,
};

// A set of harms: properties that break, and a cluster that stops.
class Harms : public EnumSet<Check, std::uint64_t> {
  public:
    using EnumSet::EnumSet;
    constexpr Harms() = default;
    constexpr Harms(EnumSet harms) : EnumSet(harms) {}

    static constexpr Harms liveness() { return {liveness_bit}; }
    constexpr bool has_liveness() const { return contains(liveness_bit); }

  private:
    static constexpr Check liveness_bit{63};  // no check has this position
};

// An early warning often notices a bug before the check that names it in users' scenarios, scripts,
// and failure folders. For example, read_covers_writes sees a stale index before a client sees the
// stale value. It never takes the place of that check, so the failure keeps its ID. In the same
// way, read_is_confirmed often comes before read_covers_writes, and doesn't take its place.
enum class Precedence : std::uint8_t { usual, early_warning, earliest_warning };

struct CheckRow {
    std::string_view name;   // in verdicts, IDs, and `must violate`
    std::string_view title;  // of a violation, as a headline
    CheckKind kind{};
    std::string_view section;  // of the dissertation; may be empty
    std::string_view meaning;  // what must hold
    // The evidence that it needs to compare anything and to never blame a correct server
    EvidenceSet needs{};
    EvidenceSet or_needs{};  // if not empty, this is enough, too
    Gravity gravity{};       // of its worst violation; a variant or a situation may be lighter
    Harms leads_to{};        // directly; see harms_of()
    Precedence precedence{};
    // The observations that a standalone check gets (checks/checker.hpp); empty for any other
    ObservationKinds watches{};
};

namespace check_table {

using enum Check;
using enum CheckKind;
using enum Evidence;
using enum Gravity;
using enum Precedence;

// Add new rows at the end, because the position of a row is part of the fingerprint.
inline constexpr std::array rows = {
    CheckRow{"election_safety", "Two leaders in one term", property, "§3.4",
             "each term has at most one leader", EvidenceSet{roles}, EvidenceSet{}, harm,
             Harms{leader_append_only, log_matching, leader_completeness}},
    CheckRow{"leader_append_only", "A leader removes its own entries", property, "§3.5",
             "a leader never overwrites or removes entries in its own log", EvidenceSet{roles, log},
             EvidenceSet{}, harm, Harms{log_matching, leader_completeness}},
    CheckRow{"log_matching", "Two logs contradict each other", property, "§3.5",
             "if two logs have an entry with the same index and term, they are identical up to "
             "that entry",
             EvidenceSet{log}, EvidenceSet{}, harm,
             Harms{state_machine_safety, leader_completeness}},
    CheckRow{"leader_completeness", "A leader lacks a committed entry", property, "§3.6",
             "a leader's log has every entry that was committed in an earlier term", committed_log,
             EvidenceSet{}, harm, Harms{state_machine_safety, durability}},
    CheckRow{"state_machine_safety", "The servers disagree about entries or data", property,
             "§3.6.3",
             "all servers apply the same commands in the same order, and reach the same state",
             EvidenceSet{states}, committed_log, harm,
             Harms{durability, exactly_once} | Harms::liveness()},
    CheckRow{"durability", "An acknowledged write is lost", property, "",
             "a write that was acknowledged to a client is never lost", committed_log,
             EvidenceSet{}, harm, Harms{state_machine_safety, linearizability}},
    CheckRow{"exactly_once", "A write takes effect twice", property, "§6.3",
             "a command takes effect only once, even if its client retries it", EvidenceSet{states},
             EvidenceSet{}, harm, Harms{linearizability}},
    CheckRow{"linearizability", "A client gets a wrong answer", property, "§6.3",
             "each operation appears to take effect atomically between its invocation and its "
             "response",
             EvidenceSet{}, EvidenceSet{}, harm},
    CheckRow{"persisted_before_sent", "A message is sent before its state is durable", rule, "§3.8",
             "a server persists its term, vote, and entries before it sends a message that "
             "depends on them",
             EvidenceSet{log, disk, votes_sent, acks_sent}, EvidenceSet{}, hazard,
             Harms{election_safety, leader_completeness}},
    CheckRow{"quorum_recount", "A leader is elected or commits without a quorum", rule,
             "§3.4, §3.5",
             "a quorum voted for each new leader, and each entry that it commits is durable on at "
             "least one server in every quorum",
             EvidenceSet{roles, log, commits, disk, votes_sent, acks_sent, members}, EvidenceSet{},
             hazard, Harms{election_safety, leader_completeness}},
    CheckRow{"counts_votes_sent", "A candidate counts a vote that it didn't receive", rule, "§3.4",
             "a candidate counts only votes that were sent to it in its current term, and never "
             "pre-votes",
             EvidenceSet{roles, votes_sent, votes_received}, EvidenceSet{}, hazard,
             Harms{election_safety}},
    CheckRow{"match_is_acknowledged", "A leader counts an unacknowledged replica", rule, "§3.5",
             "a leader's match index for a follower never exceeds what that follower acknowledged "
             "in the current term",
             EvidenceSet{roles, acks_sent, matches}, EvidenceSet{}, hazard,
             Harms{leader_completeness}},
    CheckRow{"commits_own_term_only", "An entry from an earlier term is committed too early", rule,
             "§3.6.2",
             "a leader commits entries by counting replicas only if they are from its own term",
             committed_log, EvidenceSet{}, hazard, Harms{leader_completeness}},
    CheckRow{"leader_commits_first", "A follower commits before any leader", rule, "§3.5",
             "a follower advances its commit index only over entries that are actually committed",
             committed_log, EvidenceSet{}, hazard, Harms{state_machine_safety}},
    CheckRow{"commit_within_log", "A server commits an entry that it lacks", rule, "§3.5",
             "a server commits only entries that are in its log", EvidenceSet{log, commits},
             EvidenceSet{}, advice},
    CheckRow{"apply_within_commit", "An entry is applied before it is committed", rule,
             "Figure 3.1", "a server applies entries only up to its commit index",
             EvidenceSet{commits, states}, EvidenceSet{}, advice},
    CheckRow{"acknowledged_before_durable", "A write is acknowledged before it is durable", rule,
             "§3.8", "a write is durable on a quorum before it is acknowledged to the client",
             EvidenceSet{log, disk, members}, EvidenceSet{}, hazard, Harms{durability}},
    CheckRow{"contiguous_log", "A log has a gap, or a term that falls", rule, "§3.5",
             "a log has no gaps, and the terms of its entries never decrease", EvidenceSet{log},
             EvidenceSet{}, hazard, Harms{log_matching}},
    CheckRow{"removes_only_conflicts", "A follower removes entries that it should keep", rule,
             "§3.5", "a follower removes only entries that conflict with the leader's log",
             EvidenceSet{roles, log}, EvidenceSet{}, hazard, Harms{leader_completeness}},
    CheckRow{"keeps_committed", "A server removes committed entries", rule, "§3.6",
             "a server never removes an entry that it knows to be committed",
             EvidenceSet{log, commits}, EvidenceSet{}, hazard, Harms{leader_completeness}},
    CheckRow{"durable_state_recovered", "A server loses persisted state in a restart", rule, "§3.8",
             "a restarted server recovers the vote and the entries that it had persisted",
             EvidenceSet{log, disk, recovery}, EvidenceSet{}, hazard,
             Harms{election_safety, leader_completeness}},
    CheckRow{"monotonic_term", "A server goes back to an earlier term", rule, "§3.3",
             "a server's term never decreases, and after a restart it is at least the persisted "
             "term",
             EvidenceSet{}, EvidenceSet{}, hazard, Harms{election_safety}},
    CheckRow{"monotonic_commit", "A commit index decreases", rule, "Figure 3.1",
             "a server's commit index never decreases while it is running", EvidenceSet{commits},
             EvidenceSet{}, advice, Harms{}, usual,
             ObservationKinds{ObservationKind::commit_advanced, ObservationKind::snapshot_loaded}},
    CheckRow{"monotonic_match", "A match index decreases", rule, "Figure 3.1",
             "a leader's match index for a follower never decreases within a term",
             EvidenceSet{roles, matches}, EvidenceSet{}, advice, Harms{}, usual,
             ObservationKinds{ObservationKind::match_advanced}},
    CheckRow{"vote_once_per_term", "A server votes twice in one term", rule, "§3.4",
             "a server votes for at most one candidate per term", EvidenceSet{votes}, EvidenceSet{},
             hazard, Harms{election_safety}},
    CheckRow{"overlapping_quorums", "Too many voters change in one step", rule, "§4.1",
             "every majority of a configuration overlaps every majority of the next one",
             EvidenceSet{log, changes, members}, EvidenceSet{}, hazard, Harms{election_safety}},
    CheckRow{"one_change_at_a_time", "A membership change starts too early", rule, "§4.1",
             "a change to the voters starts only after all earlier ones are committed or can no "
             "longer commit",
             committed_log | EvidenceSet{changes, members}, EvidenceSet{}, hazard,
             Harms{election_safety}},
    CheckRow{"latest_configuration", "A server uses the wrong configuration", rule, "§4.1",
             "a server uses the latest configuration in its log",
             EvidenceSet{log, configurations, changes, members}, EvidenceSet{}, hazard,
             Harms{election_safety, leader_completeness}},
    CheckRow{"exclusive_lease", "A server leads while another holds a lease", rule, "§6.4.1",
             "while one server holds a lease, no other server holds one or commits an entry",
             EvidenceSet{roles}, EvidenceSet{}, hazard, Harms{linearizability}},
    CheckRow{"read_covers_writes", "A read may miss an acknowledged write", rule, "§6.4",
             "a read's index covers every write that was acknowledged before the read arrived",
             EvidenceSet{}, EvidenceSet{}, hazard, Harms{linearizability}, early_warning},
    CheckRow{"keeps_saved_vote", "A server retracts its persisted vote", rule, "§3.8",
             "a persisted vote is never erased or changed within its term",
             EvidenceSet{roles, votes, disk}, EvidenceSet{}, hazard, Harms{election_safety},
             early_warning},
    CheckRow{"members_as_requested", "A membership change differs from what was requested", rule,
             "§4.1", "each committed configuration is one that was requested, or a step toward one",
             EvidenceSet{members}, EvidenceSet{}, hazard, Harms::liveness(), early_warning},
    CheckRow{"agreed_observations", "An application sees wrong data", property, "",
             "all servers observe the same value at each position of a sequence, and a subscriber "
             "receives each position once and in order",
             EvidenceSet{}, EvidenceSet{}, harm, Harms{linearizability}, early_warning},
    CheckRow{"committed_configuration", "A server ignores a committed membership change", rule,
             "§4.1, §4.2.2",
             "a server doesn't campaign after committing a configuration in which it isn't a "
             "voter, and doesn't campaign or propose a change until it has applied all committed "
             "ones",
             committed_log | EvidenceSet{members}, EvidenceSet{}, hazard,
             Harms{election_safety, leader_completeness} | Harms::liveness(), early_warning},
    CheckRow{"entries_from_winner", "A server acts as leader of a term that it didn't win", rule,
             "§3.5", "only the server that won a term sends entries and heartbeats in that term",
             EvidenceSet{roles, votes_sent, members}, EvidenceSet{}, hazard,
             Harms{log_matching, leader_completeness}, early_warning},
    CheckRow{"read_is_confirmed", "A read is served without asking a quorum", rule, "§6.4",
             "a leader without a lease serves a read only if it has heard from a quorum since the "
             "read arrived",
             EvidenceSet{roles, members}, EvidenceSet{}, hazard, Harms{linearizability},
             earliest_warning},
    CheckRow{"snapshot_members", "A snapshot has the wrong configuration", rule, "§5.1",
             "a snapshot has the last configuration at or below its index",
             EvidenceSet{log, members, members_of_snapshots}, EvidenceSet{}, hazard,
             Harms{election_safety, leader_completeness}, early_warning},
    CheckRow{"pre_vote_first", "A server raises its term without winning a pre-vote", rule, "§9.6",
             "a server with pre-vote begins a new term only after a quorum has granted its "
             "pre-vote, or for a leadership transfer",
             EvidenceSet{roles, votes_sent, members}, EvidenceSet{}, hazard, Harms::liveness(),
             early_warning},
};

}  // namespace check_table

inline constexpr std::size_t check_count = check_table::rows.size();

constexpr const CheckRow& check_row(Check check) {
    return check_table::rows[std::to_underlying(check)];
}
constexpr std::string_view name_of(Check check) {
    return check_row(check).name;
}
constexpr bool is_property(Check check) {
    return check_row(check).kind == CheckKind::property;
}

// Returns every harm that can follow from a violation of this check, also through other harms.
constexpr Harms harms_of(Check check) {
    Harms harms = check_row(check).leads_to;
    for (Harms before; harms != before;) {
        before = harms;
        for (std::size_t i = 0; i < check_count; ++i)
            if (harms.contains(static_cast<Check>(i)))
                harms = harms | check_table::rows[i].leads_to;
    }
    return harms;
}

// Returns "harm", "hazard", or "advice".
constexpr std::string_view name_of(Gravity gravity) {
    constexpr std::array<std::string_view, 3> names = {"harm", "hazard", "advice"};
    return names[std::to_underlying(gravity)];
}

// Returns nullopt if no gravity has that name.
constexpr std::optional<Gravity> gravity_named(std::string_view name) {
    for (const Gravity each : {Gravity::harm, Gravity::hazard, Gravity::advice})
        if (name_of(each) == name) return each;
    return std::nullopt;
}

// Returns the lightest kind of finding that fails a run, if nobody chooses one. `raft` names the
// Raft under test, and is empty for ours.
constexpr Gravity default_fail_on(std::string_view raft) {
    return raft.empty() ? Gravity::advice : Gravity::hazard;
}

// Returns nullopt if no check has that name.
constexpr std::optional<Check> check_named(std::string_view name) {
    for (std::size_t i = 0; i < check_count; ++i)
        if (check_table::rows[i].name == name) return static_cast<Check>(i);
    return std::nullopt;
}

// Returns all names, in the order of the table.
std::span<const std::string_view> check_names();

// Returns the evidence without which `check` can't be done, if `missing` is missing. The result is
// empty if the check can still be done.
EvidenceSet lacked_by(Check check, EvidenceSet missing);

// A check that was not done, and why.
struct SkippedCheck {
    Check check{};
    EvidenceSet missing;

    friend bool operator==(const SkippedCheck&, const SkippedCheck&) = default;
};

// Returns the checks that can't be done if `missing` is missing, in the order of Check.
std::vector<SkippedCheck> checks_skipped_without(EvidenceSet missing);

// Returns the reason, such as "sent votes are unknown".
std::string reason_for(const SkippedCheck& skipped);

// Returns "checked: 28 of 29; not checked: counts_votes_sent (counted votes are unknown)".
// REQUIRES: `skipped` isn't empty.
std::string describe(const std::vector<SkippedCheck>& skipped);

}  // namespace whitewater::raft
