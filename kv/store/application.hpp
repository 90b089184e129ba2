// A user's own state machine, which a store holds beside its keys.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "sim/base/ids.hpp"

namespace whitewater::kv {

// Its functions may run inside a call of an adapter, so they throw nothing but
// raft::ConsensusFailure.
class Application {
  public:
    virtual ~Application() = default;

    // Executes the command of a call, and returns its answer.
    virtual std::string apply(std::string_view command) = 0;
    virtual std::string snapshot() const = 0;
    // REQUIRES: it has applied nothing yet.
    virtual void restore(std::string_view snapshot) = 0;
    // Returns a hash of the commands that its state stands for, in O(1).
    virtual std::uint64_t hash() const = 0;
};

// Makes an empty application for a server of one run.
using ApplicationFactory = std::function<std::unique_ptr<Application>(NodeId server)>;

}  // namespace whitewater::kv
