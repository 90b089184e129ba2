// Collects the values of the fields that no reader knows.
//
// People add fields such as "node" or "latency" to their events, and those must stay harmless. But
// a read whose result is in "value" instead of "v" looks like a read of nothing, and a request with
// "stale":true promises less than we check. Their values tell them apart, not their names.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

struct LoggedEvent;

// Returns the hash under which UnknownField keeps a value. It is never 0.
std::uint32_t hash_of_value(const Datum& value);

// Returns true if the end of a read or a transaction shows no value.
bool shows_nothing(const Logged& read);

// Collects the unknown fields of a history, with a hash of each operation's value.
class OtherFields {
  public:
    // Records an unknown field of `event`, the latest of `operation`, and returns how to count it.
    // The result says if this value alone causes a doubt, as "applied":false does in a cas.
    Ignored judge(std::string_view name, const Datum& value, const Logged& operation,
                  const LoggedEvent& event);
    // Sets Log::unknown_fields. Call it after the last event.
    void move_to(Log& log);

  private:
    // An unknown field that has occurred, and the evidence on whether it holds times.
    struct Known {
        UnknownField field;
        bool is_time = true;     // false once a value shows that the field holds no times
        bool grows = false;      // some operation has a higher value at its end than at its call
        bool goes_back = false;  // some line has a lower value than the one before it
        ExactTime latest{};
        std::vector<ExactTime> calls{};  // the value at each call, by Logged::number
    };

    static void follow_time(Known& known, const Datum& value, const Logged& operation);

    std::vector<Known> known_;
};

}  // namespace whitewater::linearizability
