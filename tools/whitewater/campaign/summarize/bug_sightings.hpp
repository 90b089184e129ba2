// Names the known bugs that a search has met, in one line each.
#pragma once

#include <string>
#include <vector>

#include "scenarios/triage/bug_list.hpp"
#include "tools/whitewater/campaign/summarize/summary.hpp"

namespace whitewater::tools {

// Returns an entry with the status `known` for each sighting of a list that has excused its runs.
std::vector<ListedFailure> listed_sightings(const scenarios::BugList& list, const Summary& summary);
// Returns a line with the rate of each listed bug in this search, for --verbose.
std::string rate_lines(const scenarios::BugList& list);

// Returns a note for each bug of a bundled library that alone fits some of these failures. It
// excuses nothing. `raft` is the name that the adapter declares.
std::vector<std::string> notes_on_upstream_bugs(const std::string& raft,
                                                const scenarios::RunList& failures);

}  // namespace whitewater::tools
