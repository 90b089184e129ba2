// Something that didn't count in a run, and why.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/invariants/safety/names.hpp"

namespace whitewater::scenarios {

// The exemptions that some code treats specially. Stored files and the judge's table have only IDs,
// so the kind follows from the ID. Only exemption.cpp knows how.
enum class ExemptionKind : std::uint8_t {
    known,        // its subject is a word of --known
    known_cause,  // a failure has the cause of one that the project keeps
    known_bug,    // a failure fits an entry of known-bugs
    rest_of_run,
    not_checked,  // its subject is what wasn't checked; the next two are of this kind, too
    calm_not_checked,
    forgotten_promises,
    undetectable_loss,
    halt_after_damage,
    lost_disks,
    lost_writes,
    // Only a summary of many runs adds these three.
    expected_violation,
    vacuous_run,
    inapplicable_scenario,
};

// Returns the ID of such an exemption. Only `known` and `not_checked` take a subject.
std::string id_of(ExemptionKind kind, std::string_view subject = {});
bool is_of_kind(std::string_view id, ExemptionKind kind);

struct Exemption {
    std::string id;        // a stable ID, such as "void.lost_disks", by which summaries count runs
    std::string what;      // a check, a finding's ID, or a part of a demand: "the recovery of n3"
    std::string reason;    // for people; it may follow the word "because"
    std::string remedy{};  // what a guest can report to be checked, in the words of whitewater.h
    std::string under{};   // the ID of another entry of the list that led to this one, if any

    bool is(ExemptionKind kind) const { return is_of_kind(id, kind); }
    // Returns true if it stands for a safety check that lacked evidence.
    bool is_skipped_check() const;
    // Returns the word of --known that has led to this exemption, or "".
    std::string known_word() const;

    friend bool operator==(const Exemption&, const Exemption&) = default;
};

// Returns the first exemption of this kind, or null.
const Exemption* find_exemption(const std::vector<Exemption>& list, ExemptionKind kind);

// Returns an exemption for each check that was skipped for lack of evidence.
std::vector<Exemption> exemptions_for(const std::vector<raft::SkippedCheck>& skipped);

// Returns indented lines such as "exempt: the recovery of n3, because its disk is lost". Exemptions
// with the same reason share a line.
std::string exemption_lines(const std::vector<Exemption>& list);

}  // namespace whitewater::scenarios
