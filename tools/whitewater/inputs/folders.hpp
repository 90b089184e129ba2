// Finds the files in a folder that may be worth checking.
#pragma once

#include <string>

#include "sim/base/result.hpp"
#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

// Returns the files in the folder and below it, without litter, and each only once if links lead to
// it. They are sorted, with 9 before 10. Jepsen saves each history up to three times, so a folder
// with its history.edn, history.txt, or jepsen.log stands for the first of these that isn't empty.
Result<Words> files_in_folder(const std::string& folder);

// Returns true for names such as history.edn, n1.log.2, run.jsonl.xz, or stdout.
bool is_named_like_a_recording(const std::string& file);

}  // namespace whitewater::tools
