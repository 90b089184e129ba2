// Describes logged operations in words, and says what is certain about when they happened.
#pragma once

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "kv/linearizability/history/history.hpp"
#include "kv/linearizability/models/causes.hpp"
#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

inline bool may_have_happened(const Logged& logged) {
    return logged.ending != Ending::fail;
}
inline bool is_answered(const Logged& logged) {
    return logged.ending == Ending::ok;
}
// Returns when the answer arrived, or never_returned if none did.
inline Position answered_at(const Logged& logged) {
    return is_answered(logged) ? logged.ended : never_returned;
}
// Returns true if `a` had been answered before `b` was called.
inline bool is_over_before(const Logged& a, const Logged& b) {
    return answered_at(a) < b.called;
}

// Returns the part of the core that is examined for a cause.
inline Core head_of(const Core& core) {
    return {core.begin(),
            core.begin() + static_cast<std::ptrdiff_t>(std::min(core.size(), max_core_examined))};
}
// The object that a core is about: all operations on it that may have happened, and those in the
// examined part of the core.
struct Object {
    Object(const Log& log, const Core& core);

    std::vector<const Logged*> all;
    std::vector<const Logged*> core;
};
inline bool must_stop(const ShouldStop& should_stop) {
    return should_stop && should_stop();
}

// Say when an operation was called or ended: "in line 9" or, if the lines are not in the order of
// the events, "at 1.204s".
std::string when_called(const Logged& logged);
std::string when_ended(const Logged& logged);

// Returns the cause with this sentence about these operations of the log, or an empty one if the
// sentence is empty.
Cause cause_about(const Log& log, std::string sentence, std::vector<const Logged*> operations);

// Returns text such as "c1's enqueue of 5 on q".
std::string operation_text(const Logged& logged);
// Returns text such as "c1's dequeue returned 5 in line 9" or "c1's acquire succeeded in line 3".
std::string answer_text(const Logged& logged);
// Returns ", except c1's enqueue of 5, which was recorded as failed in line 4" for the last
// operation that failed, was called before `answer` arrived, and `fits`. Returns nothing if there
// is none.
std::string except_a_failure(const Log& log, const Logged& answer,
                             const std::function<bool(const Logged&)>& fits);
// Formats a value for messages. Shortens long values and escapes control characters.
std::string short_text(const Datum& datum);

}  // namespace whitewater::linearizability
