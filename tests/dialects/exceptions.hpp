// The planted bugs that don't fail a run in some dialects, and why.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "tests/dialects/dialect.hpp"

namespace whitewater::dialects {

enum class Seen : std::uint8_t { nothing, advice, failure };

struct Exception {
    std::string_view bug;
    Dialect with;  // it holds in each dialect that has all of these habits
    std::string_view reason;
    Seen seen = Seen::nothing;
    std::optional<Habit> unless = std::nullopt;
};

std::span<const Exception> exceptions();

// Returns the first one that holds; null if the bug must fail a run.
const Exception* exception_for(std::string_view bug, Dialect dialect);

// Returns true if the dialect does without a feature that some bugs are in. Only such a dialect
// needs no exception for a bug whose scenarios it skips.
bool lacks_a_feature(Dialect dialect);

}  // namespace whitewater::dialects
