// The operations of clients, and how they can end.
#pragma once

#include <string>

namespace whitewater::scenarios {

enum class OperationKind { put, get, remove, append, cas };  // remove is written "delete"

// An outcome that a step allows for its operation. If none of them matches, the run fails.
struct Outcome {
    enum class Kind {
        ok,
        value,        // get: `value` was returned
        none,         // get: the key doesn't exist
        failed,       // cas: the key didn't have the expected value
        refused,      // every attempt was refused, so the operation had no effect
        timeout,      // no answer in time; the operation may or may not take effect
        any_answer,   // any outcome except `refused` and `timeout`
        any_outcome,  // the step only waits
    };
    Kind kind = Kind::ok;
    std::string value;
    friend bool operator==(const Outcome&, const Outcome&) = default;
};

}  // namespace whitewater::scenarios
