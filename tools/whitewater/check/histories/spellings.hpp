// Finds values and keys of a history that may be equal, although they are written differently.
#pragma once

#include <optional>

#include "tools/whitewater/check/histories/history.hpp"

namespace whitewater::tools {

// Makes 7, "7", 7.0, and 07 one value of the log or, with `options.is_exact`, different values.
//
// If it has merged any spellings, returns a copy of the log in which they still differ. The caller
// judges that, too. The copy has one more entry in its list of ignored input, to report if the two
// verdicts differ.
std::optional<linearizability::Log> unify_value_spellings(linearizability::Log& log,
                                                          const CheckHistoryOptions& options);

}  // namespace whitewater::tools
