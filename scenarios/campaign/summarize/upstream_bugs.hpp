// The known bugs of the libraries whose adapters we ship, as the comments of their scenarios
// describe them.
#pragma once

#include <string>
#include <vector>

#include "scenarios/campaign/summarize/digest.hpp"
#include "scenarios/campaign/summarize/summary.hpp"
#include "scenarios/triage/bug_list.hpp"
#include "scenarios/triage/project/known_bug.hpp"

namespace whitewater::campaign {

// Returns the bugs that these scenarios describe. `scenarios` is a word such as "@upstream/etcd", a
// file, or a folder.
Result<std::vector<scenarios::KnownBug>> known_bugs_in(const std::string& scenarios,
                                                       host::Notifier& notifier);
// Returns the name in @upstream for the name that an adapter declares, such as "@upstream/etcd".
// REQUIRES: that isn't empty.
std::string upstream_of(const std::string& raft);

// Returns the bugs of @upstream if the plan tests the very release that they describe, through our
// adapter, and on its terms. With any other Raft, a new bug could look like one of them.
scenarios::BugList bugs_of_unchanged_release(const Plan& plan);

// If more known bugs match, as for a stalled cluster, the match says too little to name any.
inline constexpr std::size_t most_similar_bugs = 2;

// Returns the known bugs that have the failure's ID, and whose needs agree with the shrunk run in
// its folder. Returns none if there is no such run, if the failure is new against a base, or if the
// user has kept it. `raft` is the name that the adapter declares.
std::vector<SimilarBug> similar_upstream_bugs(const std::string& raft,
                                              const ListedFailure& failure);

// Returns true if a shrunk run has what the cause needs, and no major feature beyond that. A cause
// that needs nothing agrees with no run.
bool agrees_with_needs(const scenarios::Ingredients& run, const scenarios::FailureCause& cause);

// Returns an entry with the status `known` for each sighting of a list that has excused its runs.
std::vector<ListedFailure> listed_sightings(const scenarios::BugList& list, const Summary& summary);
// Returns a line with the rate of each listed bug in this search, for --verbose.
std::string rate_lines(const scenarios::BugList& list);

// Returns a note for each bug of a bundled library that alone fits some of these failures. It
// excuses nothing. `raft` is the name that the adapter declares.
std::vector<std::string> notes_on_upstream_bugs(const std::string& raft,
                                                const scenarios::RunList& failures);

}  // namespace whitewater::campaign
