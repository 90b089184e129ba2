// Copies a failure into a project's repository. It only adds files and lines, and replaces none.
#pragma once

#include <string>

#include "scenarios/triage/project/project.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::tools {

struct KeepRequest {
    std::string folder{};  // of the failure
    std::string name{};    // empty: one such as stale-read; a taken name gets another example
    std::string reason{};  // for --known; empty if the failure should fail the test
    std::string link{};
    bool shrinks = true;  // for a known bug whose folder has no shrunk run
};

// Copies the failure into the project, and prints what it has done. If a mistake ends the command,
// or Ctrl-C ends its shrinking, nothing has changed.
void keep_failure(const scenarios::Project& project, const KeepRequest& request);

}  // namespace whitewater::tools
