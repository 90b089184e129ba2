// The ingredients of a failed run: what had happened in it, and how it was set up.
//
// They say what Raft went through, and not which fault did it. A follower falls behind through a
// partition, a pause, or a crash, so none of these is needed. But each time it gets a snapshot.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/runner/run.hpp"

namespace whitewater::scenarios {

// Names such as "snapshot" or "option votes atomic". People store them, so a name never changes
// its meaning.
using Ingredients = std::set<std::string>;

// Returns what the recorded run had up to its finding `first`.
Ingredients ingredients_of(const sim::Trace& trace, const Finding& first);
// Returns those of the settings. Without `guest`, it leaves out the options with their defaults.
Ingredients ingredients_of(const Setup& setup, const GuestRaft* guest);

enum class IngredientKind : std::uint8_t {
    feature,         // a part of Raft with code of its own, which most runs never reach
    option,          // a switch that doesn't have its default
    default_option,  // a switch that has; shrinking can't tell whether that matters
    circumstance,    // anything else; many runs have it by chance
};
IngredientKind kind_of_ingredient(std::string_view name);
std::ptrdiff_t count_of_kind(const Ingredients& ingredients, IngredientKind kind);

// Returns "a crash during a save".
std::string ingredient_words(std::string_view name);
// Returns the words of the few that tell a reader most.
std::vector<std::string> telling_words(const Ingredients& ingredients);

}  // namespace whitewater::scenarios
