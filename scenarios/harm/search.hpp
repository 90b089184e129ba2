// Searches for a run in which a broken rule, such as an unsaved vote, leads to real harm.
//
// A maintainer may dismiss a broken rule, but will fix a lost write. Random runs rarely get from
// one to the other, because Raft repairs most damage within a heartbeat. So the search keeps the
// run up to the finding, and tries other steps from there. If another rule breaks on the way, it
// continues from that point, too. Not every breach can do harm, so it also looks for other runs
// with the finding.
//
// Harm counts only if it follows from this rule, in the sense of `--known`. So a second bug of the
// same Raft isn't taken for a consequence.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/language/feature_table.hpp"
#include "scenarios/shrink/shrinker.hpp"

namespace whitewater::scenarios {

// Returns true if the ID is that of a rule which can lead to harm.
bool may_lead_to_harm(std::string_view id);

// Returns the word with which `--known` excuses the finding: its ID or, for advice, the name of its
// check. Advice is a harmless case of a rule, so the search must cover the whole rule.
std::string known_entry_for(const Finding& finding);

struct HarmSearchInput {
    std::string word;               // the broken rule, as known_entry_for() names it
    std::vector<Scenario> failing;  // each has the finding with its seed; the longest is last
    std::set<Feature> missing{};    // the features that the Raft lacks
    std::uint64_t most_runs = 20'000;
};

struct HarmSearchResult {
    std::optional<Shrunk> harm;  // its finding need not be the first of its run
    std::uint64_t runs = 0;
    Cutoff cutoff = Cutoff::none;
    // The harm's run continues one of the failing scenarios. In any other, the violation with the
    // same ID may come from another bug.
    bool continues_failure = true;
};

// Searches for harm that follows from the rule. It prefers harm that a client sees, and returns
// other harm if that doesn't turn up soon. REQUIRES, as does shrink_harm(): the executor's runs
// have `word` among their known findings.
HarmSearchResult search_harm(const HarmSearchInput& input, Executor& executor);
// Returns the shortest run in which the same harm, or one that a client sees, follows from `word`.
Shrunk shrink_harm(const Shrunk& harm, const std::string& word, Executor& executor);

}  // namespace whitewater::scenarios
