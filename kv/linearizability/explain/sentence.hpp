// Describes in words what is wrong with a history.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kv/linearizability/explain/reduction.hpp"

namespace whitewater::linearizability {

struct ViolationSentence {
    std::string text;  // without a final period

    // The operation that contradicts the culprit, if the sentence is about these two. The rest of
    // the core then only shows that nothing else can have brought the culprit's value back.
    std::optional<std::uint32_t> contradicted_by;

    std::vector<OperationId> origins{};  // see Violation::origins
    bool is_stale_read = false;
    std::string headline{};  // see Violation::headline
};

// Describes the culprit, what contradicts it, and when. Claims only what was checked, and says so
// if the core may not be minimal.
ViolationSentence sentence_about(const History& history, const KeyOperations& all,
                                 const Reduced& reduced);

}  // namespace whitewater::linearizability
