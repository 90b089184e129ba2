// Judges whether a field that no reader knows could change the verdict.
//
// People add fields such as "node" or "latency" to their events, and those must stay harmless. But
// a read whose result is in "value" instead of "v" looks like a read of nothing, and a request with
// "stale":true promises less than we check. Only the field's name and place tell them apart.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/readers/log.hpp"

namespace whitewater::linearizability {

// The content that the words in a field's name suggest.
enum class FieldMeaning : std::uint8_t {
    unknown,
    remark,    // where, by whom, or how fast an operation ran
    time,      // when it ran
    error,     // why it failed
    argument,  // its key or a condition
    value,     // what it writes or reads
    result
};
FieldMeaning meaning_of_field(std::string_view name);

class OtherFields {
  public:
    // Judges a field of the latest event of `operation`, which is its end if it has one.
    // `event_time` is the time of that event, if the reader found one.
    Ignored judge(std::string_view name, const Datum& value, const Logged& operation,
                  std::optional<std::int64_t> event_time);

  private:
    struct Known {
        std::string name;
        FieldMeaning meaning;
        std::string latest{};  // its value on the latest call or, if it is a time, on any event
    };

    Known& known(std::string_view name);

    std::vector<Known> known_;
};

}  // namespace whitewater::linearizability
