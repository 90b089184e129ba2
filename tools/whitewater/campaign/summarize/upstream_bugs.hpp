// The known bugs of the libraries whose adapters we ship, as the comments of their scenarios
// describe them.
#pragma once

#include <string>
#include <vector>

#include "scenarios/failure/cause/ingredients.hpp"
#include "tools/whitewater/report/digest.hpp"

namespace whitewater::tools {

// Returns the known bugs that have the failure's ID, and whose needs agree with the shrunk run in
// its folder. Returns none if there is no such run, if the failure is new against a base, or if the
// user has kept it. `raft` is the name that the adapter declares.
std::vector<SimilarBug> similar_upstream_bugs(const std::string& raft,
                                              const ListedFailure& failure);

// Returns true if a shrunk run agrees with a field such as "Needs: members, restart or disk_error".
// Its words are the names of ingredients. An empty field agrees with no run.
bool agrees_with_needs(const scenarios::Ingredients& run, const std::string& needs);

}  // namespace whitewater::tools
