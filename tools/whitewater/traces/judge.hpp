// The judgement of a trace, which the command line shares with the tests of other projects.
#pragma once

#include "scenarios/report/result/trace_judgement.hpp"

namespace whitewater::tools {

// NOLINTBEGIN(misc-unused-using-decls): the files that include this one use them
using scenarios::ExplainMode;
using scenarios::finding_of_header;
using scenarios::findings_to_show;
using scenarios::judge;
using scenarios::Judgement;
// NOLINTEND(misc-unused-using-decls)

}  // namespace whitewater::tools
