// Lets --jobs limit the builds that a command starts, too.
#pragma once

#include <fmt/format.h>

#include <string>

namespace whitewater::tools {

// The value of --jobs. 0: it wasn't given, so each tool chooses for itself.
inline unsigned jobs_of_builds = 0;

// Returns assignments for a shell, which pass that limit to CMake, Cargo, and Go. They are no part
// of build_environment(), because a cached build is valid for any number of jobs.
inline std::string limit_of_builds() {
    if (jobs_of_builds == 0) return "";
    std::string assignments;
    for (const char* variable : {"CMAKE_BUILD_PARALLEL_LEVEL", "CARGO_BUILD_JOBS", "GOMAXPROCS"}) {
        // A user who has set the variable keeps it, because --jobs 32 may be right for the runs,
        // although 32 compilers would need too much memory.
        assignments += fmt::format("{0}=\"${{{0}:-{1}}}\" ", variable, jobs_of_builds);
    }
    return assignments;
}

}  // namespace whitewater::tools
