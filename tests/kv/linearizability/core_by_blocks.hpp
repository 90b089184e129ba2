// Finds the core of a history of one key by blocks alone.
#pragma once

#include <optional>
#include <vector>

#include "kv/linearizability/blocks/blocks.hpp"
#include "kv/linearizability/history/history.hpp"

namespace whitewater::linearizability {

// Returns the operations that contradict each other, or nullopt unless the blocks find a violation.
inline std::optional<std::vector<OperationId>> core_by_blocks(const History& history) {
    KeyHistory key = key_history(history, split_by_key(history).at(0));
    const BlocksResult result = judge_by_blocks(key);
    if (result.finding != BlocksResult::Finding::bad) return std::nullopt;
    std::vector<OperationId> core;
    for (const Item item : result.core)
        core.push_back(history.operations()[key.items[item].operation].id);
    return core;
}

}  // namespace whitewater::linearizability
