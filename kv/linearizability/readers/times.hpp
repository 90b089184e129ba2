// Reads times that are dates or fractions.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

// Parses a time without rounding: a number such as 12, 1.5, or 2e-3, or a date, as microseconds
// since 1970. Returns nullopt for anything else.
std::optional<ExactTime> exact_time(const Datum& datum);

// Returns the microseconds since 1970 of a time such as 2026-03-01T10:00:00.25+01:00, and removes
// it from the start of `text`. Without a zone, it is in UTC. The year must be from 1970 to 2199.
// The seconds are optional. REQUIRES: no other thread reads a date meanwhile.
std::optional<std::int64_t> take_date(std::string_view& text);

// Returns the microseconds since 1970 if the whole text is a date for take_date(); else nullopt.
inline std::optional<std::int64_t> date_in(std::string_view text) {
    const std::optional<std::int64_t> time = take_date(text);
    return text.empty() ? time : std::nullopt;
}

}  // namespace whitewater::linearizability
