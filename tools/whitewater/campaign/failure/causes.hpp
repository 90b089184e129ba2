// Finds the causes of a campaign's failed runs, each with the folder of its example.
#pragma once

#include <functional>
#include <vector>

#include "scenarios/failure/cause/grouping.hpp"
#include "tools/whitewater/campaign/summary.hpp"

namespace whitewater::tools {

struct FoundCause : scenarios::CauseGroup {
    FailureFolder folder;  // may be missing
};

// Returns the folder of a run that is to be an example, after saving and shrinking it if possible.
using ExampleFolder = std::function<FailureFolder(const scenarios::FailedRun&)>;

// A run that has a folder goes first if others can't get one, as for `merge`.
enum class Prefer : std::uint8_t { saved, short_runs };

// Takes the gravest runs as examples, and of those the shortest.
std::vector<FoundCause> causes_in(Summary& summary, const ExampleFolder& folder_of, Prefer prefer);

// Saves the cause in its folder, from where `keep` takes it.
void save_cause(const FoundCause& found);

// Returns the entries for a digest.
std::vector<ListedFailure> listed_causes(const std::vector<FoundCause>& causes,
                                         const Summary& summary);
// Adds these IDs to an entry, except for its own, and the names of these scenarios.
void add_others(std::set<std::string> ids, const std::set<std::size_t>& scenarios, const Plan& plan,
                ListedFailure& entry);

}  // namespace whitewater::tools
