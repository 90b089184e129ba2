// Notes a failed assert() before it ends the process.
//
// This function takes precedence over that of the C library, for our own code as well as for
// libraries that are loaded later. So the main process can name the assertion.
#include <cassert>
#include <cstdio>
#include <cstdlib>

#include "sim/base/activity.hpp"

#ifdef NDEBUG  // then <cassert> doesn't declare it
// NOLINTNEXTLINE(clang-diagnostic-reserved-identifier,readability-identifier-naming)
extern "C" void __assert_fail(const char*, const char*, unsigned, const char*) noexcept;
#endif

extern "C" void __assert_fail(  // NOLINT(clang-diagnostic-reserved-identifier)
    const char* expression, const char* file, unsigned line, const char* function) noexcept {
    whitewater::FailedAssertion& failed = whitewater::activity().assertion;
    const char* const name = function == nullptr ? "?" : function;
    failed.function = name;
    failed.file = file;
    failed.line = line;
    failed.expression = expression;
    // The main process reports the assertions of its workers.
    if (!whitewater::is_activity_shared())
        std::fprintf(stderr, "%s:%u: %s: assertion `%s` failed\n", file, line, name, expression);
    std::abort();
}
