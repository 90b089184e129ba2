// Collects the values of the fields that no reader knows.
//
// People add fields such as "node" or "latency" to their events, and those must stay harmless. But
// a read whose result is in "value" instead of "v" looks like a read of nothing, and a request with
// "stale":true promises less than we check. Their values tell them apart, not their names.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/readers/log.hpp"

namespace whitewater::linearizability {

// The content that the words in a field's name suggest. No reader or verdict uses it.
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

// Returns true if the end of a read or a transaction shows no value.
bool shows_nothing(const Logged& read);

class OtherFields {
  public:
    // Notes a field of the latest event of `operation`, which is its end if it has one.
    // `event_time` is the time of that event, if the reader found one. The result has a doubt if
    // this value alone raises one.
    Ignored judge(std::string_view name, const Datum& value, const Logged& operation,
                  std::optional<std::int64_t> event_time);
    // Sets Log::unknown_fields. Call it after the last event.
    void move_to(Log& log);

  private:
    struct Known {
        UnknownField field;
        bool is_time = true;  // until a value shows that it isn't
        bool grows = false;
        bool goes_back = false;
        ExactTime latest{};
        std::vector<ExactTime> calls{};  // the times, by Logged::number
    };

    static void follow_time(Known& known, const Datum& value, const Logged& operation);

    std::vector<Known> known_;
};

}  // namespace whitewater::linearizability
