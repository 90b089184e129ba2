// A second build of the Raft under test, which counts the statements that it executes.
//
// The test itself doesn't use it. It is slower, and a failure has to replay with the user's build.
#pragma once

#include <memory>
#include <vector>

#include "tools/whitewater/campaign/versions/project_copy.hpp"
#include "tools/whitewater/project/test/changed_code.hpp"
#include "tools/whitewater/project/test/test_plan.hpp"

namespace whitewater::tools {

struct CountingBuild {
    std::shared_ptr<Guest> guest;
    BuiltAdapter adapter;                 // its builder reads the counters
    std::shared_ptr<ProjectCopy> copy{};  // in which the project's `build` has run, if it had to
};

// Throws std::system_error if the cache can't be written.
// REQUIRES: the plan's base has sources.
Result<CountingBuild> build_for_counting(const TestPlan& plan,
                                         const std::vector<ChangedFile>& files);

}  // namespace whitewater::tools
