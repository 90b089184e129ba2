// The values that steps have named. Selection keeps the names of nodes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "kv/store/client.hpp"
#include "scenarios/language/outcome.hpp"
#include "sim/base/time.hpp"

namespace whitewater::scenarios {

// An operation that an earlier step has issued.
struct NamedOperation {
    OperationId id;
    OperationKind kind{};
    std::optional<kv::OperationResult> result{};  // nullopt until it ends
};

struct NamedValues {
    std::map<std::string, Time> times;
    std::map<std::string, std::uint64_t> terms;
    std::map<std::string, NamedOperation> operations;
};

// Returns true if `result` is one of the outcomes that the scenario allows.
bool matches(const std::vector<Outcome>& outcomes, OperationKind kind,
             const kv::OperationResult& result);

}  // namespace whitewater::scenarios
