// CHECK: verifies an assumption about our own code, in every build. Headers that are installed must
// not include this file, because their users may have a CHECK of their own.
#pragma once

#include <fmt/format.h>

#include "sim/base/check_failure.hpp"

namespace whitewater {

[[noreturn, gnu::cold]] void check_failed(const char* file, int line, const char* condition);

// Takes copies on purpose. References would force the caller to keep each argument in memory, which
// slows down hot code even though the check holds.
// NOLINTBEGIN(readability-function-size,performance-unnecessary-value-param): CHECK fills these in
template <class... Args>
[[noreturn, gnu::cold, gnu::noinline]] void check_failed(const char* file, int line,
                                                         const char* condition,
                                                         fmt::format_string<const Args&...> text,
                                                         const Args... args) {
    throw CheckFailure(project_path(file), line,
                       fmt::format("{} [{}]", fmt::format(text, args...), condition), condition);
}
// NOLINTEND(readability-function-size,performance-unnecessary-value-param)

}  // namespace whitewater

// CHECK(condition) or CHECK(condition, "format", arguments...): throws CheckFailure if the
// condition is false.
#define CHECK(condition, ...)                                                                      \
    do {                                                                                           \
        if (!(condition)) [[unlikely]]                                                             \
            ::whitewater::check_failed(__FILE__, __LINE__, #condition __VA_OPT__(, ) __VA_ARGS__); \
    } while (false)
