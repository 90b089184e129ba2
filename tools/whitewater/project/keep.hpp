// Copies a failure into a project's repository. It only adds files and lines, and replaces none.
#pragma once

#include <string>

#include "scenarios/failure/project/project.hpp"
#include "scenarios/runner/verdict.hpp"

namespace whitewater::tools {

struct KeepRequest {
    std::string folder{};  // of the failure
    std::string name{};    // empty: its common name. If it is taken, the failure joins that one
    std::string reason{};  // why it is known; empty: it isn't
    std::string link{};
};

// Says what it has done. Returns the mistakes; then nothing has changed.
std::vector<Diagnostic> keep_failure(const scenarios::Project& project, const KeepRequest& request);

// Returns a path such as `parent`/stale-read.
std::string folder_named_after(const scenarios::Finding& finding, const std::string& parent);

}  // namespace whitewater::tools
