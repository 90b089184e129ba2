// Finds the guesses on which the verdict of a history depends.
//
// A reader has to guess whether 7 equals "7", whether a space belongs to a value, or what a field
// means. A guess decides nothing: if another reading would change the verdict, the result is
// undecided, and the user chooses.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kv/linearizability/recorded/log.hpp"
#include "tools/analysis/histories/judge_history.hpp"

namespace whitewater::analysis {

// A guess or an omission in one line of a log, which could make its verdict wrong.
struct DoubtfulLine {
    linearizability::Ignored doubt;
    int line = 0;
};

// Returns the verdict of another reading if it differs from `verdict`.
std::optional<LogVerdict> other_verdict(const linearizability::Log& reading,
                                        const LogVerdict& verdict, const HistoryOptions& options);

// Judges the other readings of the log, and adds a doubt to its omissions for each that has another
// verdict. `exact` is the log with its spellings kept apart, if it has any.
void try_other_readings(linearizability::Log& log, const std::optional<linearizability::Log>& exact,
                        const LogVerdict& verdict, const HistoryOptions& options);

// Makes 7, "7", 7.0, and 07 one value of the log or, with `options.is_exact`, different values.
//
// If it has merged any spellings, returns a copy of the log in which they still differ. The caller
// judges that, too. The copy has one more entry in its list of ignored input, to report if the two
// verdicts differ.
std::optional<linearizability::Log> unify_value_spellings(linearizability::Log& log,
                                                          const HistoryOptions& options);

// Finds signs that the times of a history were rounded, or come from clocks that differ.

struct TimeDefects {
    // If the times say nothing about the order of the operations, a sentence that says why. Any
    // answers would then pass.
    std::string why_orderless;
    // Rounded times among exact ones, and mixed units or zones. Either verdict may then be wrong.
    std::vector<DoubtfulLine> doubts;
    std::vector<std::string> notes;  // sentences that change no verdict
};

// Examines the times of the log. `ignore` has the values of --ignore.
TimeDefects time_defects_of(const linearizability::Log& log,
                            const std::vector<std::string>& ignore);

// Checks what the replies to writes say about the state, such as whether a delete found its key.

// Changes `verdict`, which is that of the operations alone, unless the replies whose meaning is
// known agree with it. Returns a doubt for each field whose meaning isn't known, unless one reading
// of it fits the whole history.
std::vector<DoubtfulLine> judge_replies(const linearizability::Log& log,
                                        const HistoryOptions& options, LogVerdict& verdict);

// Decides by their values whether the unknown fields of a history could change its verdict.

// Returns the unknown fields that could change this verdict, because their values look like a time,
// a result, a flag, or a part of the key. Leaves out those that --ignore names. It may judge parts
// of the history again.
std::vector<linearizability::Omission> doubtful_fields(const linearizability::Log& log,
                                                       const LogVerdict& verdict,
                                                       const HistoryOptions& options);

// Returns true if `names`, the values of --ignore, has the name of the ignored field or line.
bool is_named_in(const std::vector<std::string>& names, const linearizability::Omission& omission);

}  // namespace whitewater::analysis
