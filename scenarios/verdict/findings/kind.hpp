// The kind of a finding, which is all that code may ask about its ID.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>

#include "raft/invariants/safety/names.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// What has failed: the part of an ID before its dot. Each has a row in kind.cpp.
enum class Family : std::uint8_t {
    unknown,       // a stored file or a user's list has an ID that this release doesn't know
    safety_check,  // see FindingKind::check
    audit,
    unobserved_violation,
    recovery,
    calm,
    determinism,
    // Steps of a scenario, and assertions of a test
    await,
    assertion_step,  // `expect` or `always`
    never,
    outcome,
    selector,
    stop,
    other_step,
    property,
    application,
    // The code under test has stopped, or has done what no Raft may do
    crash,  // a signal or a failed assert()
    exit,
    failure,
    exception,
    hang,
    start,
    storage,
    downgrade,
    adapter,
    impossible_output,
    failed_check,  // a CHECK of our own code
    // The run has no verdict on the Raft
    runaway,  // events without end: a storm, a flood, or time that stands still
    event_limit,
    too_much,
    other_limit,
    ended_by_known,
    not_applicable,
    // Too little was tested, or it cost too much
    vacuity,
    budget,
    campaign,
    kept,
    must,
};

// The cases that code tells apart within a family. Each has rows in kind.cpp.
enum class Variant : std::uint8_t {
    other,
    different_states,
    different_observations,
    different_contents,
    too_few_votes,
    lost_term_or_vote,
    no_convergence,
    open_request,
    no_success,
    keeps_state,
    property_failed,
    property_undecided,
    wrong_receiver,
    misused_simulator,
    unnamed_crash,   // its reason and its place have yet to give it an ID of its own
    sums_up_others,  // a problem of a whole test that consists of failures which are listed, too
};

// What several families have in common.
enum class Trait : std::uint8_t {
    judged_at_end = 1,    // the run goes on after it, or was over before it
    ends_program = 2,     // the code under test has ended the run, and may have printed why
    named_by_place = 4,   // its ID names the reason and the function of a crash
    may_be_in_files = 8,  // a server's files may have caused it
    never_forgiven = 16,  // `lenient on` doesn't skip the step
};

struct FindingKind {
    Family family{};
    std::optional<raft::Check> check{};  // has a value if the family is safety_check
    Variant variant{};

    bool is(Family wanted) const { return family == wanted; }
    bool is(raft::Check wanted) const { return check == wanted; }
    bool is(Variant wanted) const { return variant == wanted; }
    bool has(Trait trait) const;
    raft::Precedence precedence() const {
        return check ? check_row(*check).precedence : raft::Precedence::usual;
    }
    bool is_early_warning() const { return precedence() != raft::Precedence::usual; }
};

// Returns true if one of the patterns is the ID, or ends with '*' after a prefix of it.
template <class Patterns>
bool has_id_like(const Patterns& patterns, std::string_view id) {
    return std::ranges::any_of(patterns, [id](std::string_view pattern) {
        return pattern.ends_with('*') ? id.starts_with(pattern.substr(0, pattern.size() - 1))
                                      : id == pattern;
    });
}

// Returns the kind that an ID stands for, whether it is new, stored, or from a user's list. A
// stored `name` decides on the family, because a kit's panic keeps the name of the crash that it
// caused. The default `name` is the part of the ID before its dot.
FindingKind finding_kind(std::string_view id, std::string_view name = {});

inline FindingKind finding_kind(const sim::TraceFinding& stored) {
    return finding_kind(stored.id, stored.name);
}

}  // namespace whitewater::scenarios
