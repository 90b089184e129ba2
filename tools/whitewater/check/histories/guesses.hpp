// Finds the guesses on which the verdict of a history depends.
//
// A reader has to guess whether 7 equals "7", whether a space belongs to a value, or what a field
// means. A guess decides nothing: if another reading would change the verdict, the result is
// undecided, and the user chooses.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/whitewater/check/histories/history.hpp"
#include "tools/whitewater/check/histories/judge_log.hpp"

namespace whitewater::tools {

// Judges the other readings of the log, and adds a doubt to its omissions for each that has another
// verdict. `exact` is the log with its spellings kept apart, if it has any.
void try_other_readings(linearizability::Log& log, const std::optional<linearizability::Log>& exact,
                        const LogVerdict& verdict, const CheckHistoryOptions& options);

// Returns a command for each reading of each doubt. The last one ignores them all.
std::vector<std::string> commands_to_settle(const std::vector<linearizability::Omission>& doubts,
                                            const CheckHistoryOptions& options);

// Makes 7, "7", 7.0, and 07 one value of the log or, with `options.is_exact`, different values.
//
// If it has merged any spellings, returns a copy of the log in which they still differ. The caller
// judges that, too. The copy has one more entry in its list of ignored input, to report if the two
// verdicts differ.
std::optional<linearizability::Log> unify_value_spellings(linearizability::Log& log,
                                                          const CheckHistoryOptions& options);

}  // namespace whitewater::tools
