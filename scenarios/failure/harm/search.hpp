// Searches the futures of a broken rule for the harm that it leads to.
//
// A maintainer shrugs at a broken rule, and fixes a lost write. Random runs rarely get from the one
// to the other, because Raft repairs most damage within a heartbeat. So the search keeps the run up
// to the finding, and tries other steps from there on. Each further rule that breaks on the way
// is a new start. Not every breach can do harm, so it also looks for other runs with the finding.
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
#include "scenarios/search/shrink/shrinker.hpp"

namespace whitewater::scenarios {

// Returns true if the ID is that of a rule which can lead to harm.
bool may_lead_to_harm(std::string_view id);

// Returns the word for `--known` that names the finding. Advice is a harmless case of its rule, so
// it stands for the whole rule.
std::string hazard_word(const Finding& finding);

struct HarmQuestion {
    std::string word;               // see hazard_word()
    std::vector<Scenario> failing;  // each has the finding with its seed; the longest is last
    std::set<Feature> missing{};    // those that the Raft lacks
    std::uint64_t most_runs = 20'000;
};

struct HarmAnswer {
    std::optional<Shrunk> harm;  // its finding need not be the first of its run
    std::uint64_t runs = 0;
    Cutoff cutoff = Cutoff::none;
};

// Returns the first harm that a client sees. If none follows soon after other harm, returns that.
// REQUIRES for both: the executor's runs have `word` among their known findings.
HarmAnswer search_harm(const HarmQuestion& question, Executor& executor);
// Returns the shortest run in which the same harm, or one that a client sees, follows from `word`.
Shrunk shrink_harm(const Shrunk& harm, const std::string& word, Executor& executor);

}  // namespace whitewater::scenarios
