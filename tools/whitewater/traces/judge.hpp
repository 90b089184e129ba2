// The judgement of a trace, which the command line shares with the tests of other projects.
#pragma once

#include "scenarios/failure/judge.hpp"

namespace whitewater::tools {

using scenarios::ExplainMode;
using scenarios::finding_of_header;
using scenarios::findings_to_show;
using scenarios::judge;
using scenarios::Judgement;

}  // namespace whitewater::tools
