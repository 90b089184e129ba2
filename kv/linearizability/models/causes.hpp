// Explains in words what is wrong with a history of a lock, a queue, a stack, or registers.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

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

}  // namespace whitewater::linearizability
