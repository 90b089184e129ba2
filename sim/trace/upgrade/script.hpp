// Converts the texts of old faults, steps, requests, and violations, for upgrade().
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// The number of a step's event in kv/store/trace_schema.hpp
inline constexpr Kind step_event{83};

// Returns the index of the word in the list, or nullopt.
template <class List>
std::optional<std::uint64_t> position_in(const List& list, std::string_view word) {
    const auto found = std::ranges::find(list, word);
    if (found == list.end()) return std::nullopt;
    return static_cast<std::uint64_t>(found - list.begin());
}

// These turn an old event's text into its label (its subtype) and its named values. They ignore
// other kinds of events.
void upgrade_fault(Record& event, std::string_view text, const Schema& schema, DetailList& details);
void upgrade_step_or_request(Record& event, std::string_view text, DetailList& details);

// Rebuilds the trace's findings from the texts of its violations and its verdict.
void upgrade_findings(Trace& trace);

// Adds to the schema the names of the labels and details of faults, steps, and requests.
// REQUIRES: the schema has no key above 34.
void upgrade_script_schema(Schema& schema);

// Parses "-5ms" as microseconds, "0.25%" as parts per million, and "#3" as 3. A negative amount is
// in two's complement. Returns nullopt for any other word.
std::optional<std::uint64_t> amount_in(std::string_view word);
// Returns the Record::label of the first kind of fault whose text in old traces begins with this
// word, such as "crash". Returns 0 if there is none.
std::uint8_t fault_with_verb(std::string_view verb);

}  // namespace whitewater::sim
