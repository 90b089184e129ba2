// Finds the causes of a campaign's failed runs, each with the folder of its example.
#pragma once

#include <functional>
#include <vector>

#include "scenarios/campaign/summarize/digest.hpp"
#include "scenarios/campaign/summarize/summary.hpp"
#include "scenarios/triage/causes/failed_runs.hpp"
#include "scenarios/triage/causes/grouping.hpp"
#include "scenarios/triage/failure_classifier.hpp"

namespace whitewater::campaign {

struct FoundCause : scenarios::CauseGroup {
    FailureFolder folder;  // of the example; it may not exist on disk
};

// Returns the folder of a run that is to be an example, after saving and shrinking it if possible.
using ExampleFolder = std::function<FailureFolder(const scenarios::FailedRun&)>;

// Which run becomes the example of a cause. `saved` prefers one that already has a folder, for
// callers that can't save another, such as `merge`.
enum class ExamplePreference : std::uint8_t { saved, short_runs };

// Groups the summary's failed runs by cause. Each cause's example is its gravest run and, among
// equally grave ones, the shortest. With ExamplePreference::saved, a run that has a folder goes
// first. A failure of the upgrade goes before all those, and a run's first failure before any later
// one.
std::vector<FoundCause> causes_in(Summary& summary, const ExampleFolder& folder_of,
                                  const scenarios::FailureClassifier& classifier,
                                  ExamplePreference prefer);

// Returns the faults and features that the folder's shrunk run had up to `symptom`, the ID with
// which the failure began, or else up to its worst finding. Returns nullopt if the folder has no
// shrunk run with this ID.
std::optional<scenarios::Ingredients> shrunk_ingredients(const FailureFolder& folder,
                                                         const std::optional<std::string>& symptom);

// Returns one entry of the printed summary for each cause.
std::vector<ListedFailure> listed_causes(const std::vector<FoundCause>& causes,
                                         const Summary& summary);
// Sets the entry's `other_ids` to `ids`, except the entry's own ID.
void add_other_ids(std::set<std::string> ids, ListedFailure& entry);

// Tells each entry what came later in its runs, and in how many runs it came later itself.
// REQUIRES: `groups[i]` has the failures of `entries[i]`.
void add_later_failures(const std::vector<scenarios::RunList>& groups,
                        std::vector<ListedFailure>& entries);

}  // namespace whitewater::campaign
