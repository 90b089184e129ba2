// Something that didn't count in a run, and why.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "raft/invariants/safety/names.hpp"

namespace whitewater::scenarios {

struct Exemption {
    std::string id;        // a stable ID, such as "void.lost_disks", by which summaries count runs
    std::string what;      // a check, a finding's ID, or a part of a demand: "the recovery of n3"
    std::string reason;    // for people; it may follow the word "because"
    std::string remedy{};  // what a guest can report to be checked, in the words of whitewater.h
    std::string under{};   // the ID of another entry of the list that led to this one, if any
    friend bool operator==(const Exemption&, const Exemption&) = default;
};

// These add an entry to `list` for each check that was skipped for lack of evidence, or for each
// known finding that was ignored. They leave out what the list already has.
void exempt_skipped(const std::vector<raft::SkippedCheck>& skipped, std::vector<Exemption>& list);
void exempt_known(const std::set<std::string>& known, std::vector<Exemption>& list);

// These note what didn't count because of the known finding `word`: a finding that follows from it,
// or the part of the run that it cut off.
void exempt_consequence(const std::string& id, const std::string& word,
                        std::vector<Exemption>& list);
void exempt_rest_of_run(const std::string& word, std::vector<Exemption>& list);
inline constexpr const char* rest_of_run = "ended.run";

// Returns indented lines such as "exempt: the recovery of n3, because its disk is lost". Exemptions
// with the same reason share a line.
std::string exemption_lines(const std::vector<Exemption>& list);

}  // namespace whitewater::scenarios
