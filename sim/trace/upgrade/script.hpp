// Converts the texts of old faults, steps, and requests to labels and details.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/trace.hpp"

namespace whitewater::sim {

// These set the label of the event and add its details. They ignore other kinds of events.
void upgrade_fault(Record& event, std::string_view text, const Schema& schema, DetailList& details);
void upgrade_step_or_request(Record& event, std::string_view text, DetailList& details);

// Adds the names of these labels and details. REQUIRES: the schema has no key above 34.
void upgrade_script_schema(Schema& schema);

std::vector<std::string_view> split_at_spaces(std::string_view text);
// Parses "-5ms" as microseconds, "0.25%" as parts per million, and "#3" as 3. A negative amount is
// in two's complement. Returns nullopt for any other word.
std::optional<std::uint64_t> amount_in(std::string_view word);
// Returns the label of the first old fault that begins with this word, or 0.
std::uint8_t fault_with_verb(std::string_view verb);

}  // namespace whitewater::sim
