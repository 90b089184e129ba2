// Explains in words what is wrong with a history of a lock, a queue, a stack, or registers.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "kv/linearizability/history/history.hpp"
#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

// Answers that contradict each other, as indices into Log::operations. The latest comes first.
using Core = std::vector<std::size_t>;

// Explains a contradiction in the terms of the object.
struct Cause {
    std::string sentence;  // without a final period
    Core answers;          // the few operations that the sentence is about, the latest first
    // True if these answers contradict each other, whatever the other operations returned.
    bool is_whole = false;

    bool empty() const { return sentence.empty(); }
};

// Each function below returns the cause, or an empty one if it finds none. The sentence involves
// answers of the core, but it is true of the whole log. For a linearizable log the result is always
// empty, whatever the core is.
//
// A core that was not reduced can be as long as the log, so only its first `max_core_examined`
// answers are examined. `should_stop` is optional. It is polled after every few passes over the
// log, and once it returns true, the search for a sentence ends.
//
// REQUIRES: `core` is not empty.
using ShouldStop = std::function<bool()>;
inline constexpr std::size_t max_core_examined = 64;
Cause lock_cause(const Log& log, const Core& core, const ShouldStop& should_stop);
Cause queue_cause(const Log& log, const Core& core, const ShouldStop& should_stop);
Cause stack_cause(const Log& log, const Core& core, const ShouldStop& should_stop);
Cause registers_cause(const Log& log, const Core& core, const ShouldStop& should_stop);

// Does the same for transactions that append to lists. It needs no core, and takes one pass over
// the log. A cause proves that there is no linearization, but none proves nothing.
Cause lists_cause(const Log& log);

// Returns the sentence that is always true: a list of the answers that contradict each other.
//
// REQUIRES: `core` is not empty.
std::string conflict(const Log& log, const Core& core);

// Describes logged operations in words, and says what is certain about when they happened.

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
