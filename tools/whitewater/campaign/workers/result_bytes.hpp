// Turns the result of a run into bytes and back, to send it to another process.
#pragma once

#include "scenarios/runner/run.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::tools {

void write_result(const scenarios::RunResult& result, Writer& to);

// Reads what write_result() wrote in the same program. REQUIRES: nothing is missing.
scenarios::RunResult read_result(Reader& from);

}  // namespace whitewater::tools
