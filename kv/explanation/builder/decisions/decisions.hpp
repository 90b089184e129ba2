// Finds the wrong decisions that no safety check reports: those behind stalls and panics.
//
// These rules never make a run fail. They only run when it has failed, and each one asks for so
// much evidence that it rather names nobody than a server that did its duty.
#pragma once

#include <optional>

#include "kv/explanation/builder/decisions/inquiry.hpp"

namespace whitewater::kv::decisions {

using Decision = std::optional<Statement>;

// Returns the first message before the event that a server sent or answered against its own state.
Decision wrong_message(const Inquiry& run, Seq before);

// Returns what a server omitted for good, if the run failed for lack of progress.
Decision omission(const Inquiry& run);

// Returns the input on which a server stopped, if that ended the run. It is a wrong decision only
// if its sender broke a rule, because a panic may come long after the mistake.
Decision decision_behind_stop(const Inquiry& run);

}  // namespace whitewater::kv::decisions
