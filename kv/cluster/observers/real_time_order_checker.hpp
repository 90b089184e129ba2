// Checks event by event that the commit order respects the real-time order of the operations.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kv/linearizability/history/history.hpp"
#include "sim/base/paged.hpp"
#include "sim/base/time.hpp"

namespace whitewater::kv {

// An operation that took effect before its call or after its answer. If no client notices, the
// history can still be linearizable.
struct UnobservedViolation {
    OperationId op;
    std::string sentence;
    Time at;
};

// Checks two rules while the commit order grows. If both hold, the order is a linearization.
// - Some replica must execute an operation from the log before the client learns that it succeeded.
// - A read without a log entry, served at index `a`, must be called before any later entry changes
//   its key. So whatever it read was current at some moment after its call.
//
// Each event takes constant time, except that a read searches the writes of its key. Operations are
// given as indices into the history, which must outlive the checker.
class RealTimeOrderChecker {
  public:
    explicit RealTimeOrderChecker(const linearizability::History& history) : history_(history) {}

    // A client called the newest operation of the history.
    void called();
    // A replica was the first to execute the operation at `index`.
    // REQUIRES: `index` is greater than in earlier calls.
    void took_effect(std::size_t operation, std::uint64_t index, Time now);
    // The client received the answer of an operation in the log, or of a read without a log entry
    // that was served at `index`.
    void answered_from_log(std::size_t operation, std::uint64_t index, Time now);
    void answered_without_log_entry(std::size_t operation, std::uint64_t index, Time now);

    // A forced cluster begins, and with it the indexes.
    void begin_again() { changes_.clear(); }

    // Returns the first few violations. count() includes the others.
    const std::vector<UnobservedViolation>& unobserved_violations() const {
        return unobserved_violations_;
    }
    std::uint64_t count() const { return count_; }

  private:
    struct Change {
        std::uint64_t index;
        std::uint32_t calls;  // how many operations had been called
        std::uint32_t operation;
        Time at;
    };

    Paged<Change>& changes_of(const linearizability::Operation& operation);
    void report(std::size_t operation, std::string sentence, Time now);

    const linearizability::History& history_;
    std::vector<bool> has_effect_;        // by operation
    std::vector<Paged<Change>> changes_;  // by number of the key; indices increase
    std::vector<UnobservedViolation> unobserved_violations_;
    std::uint64_t count_ = 0;
};

}  // namespace whitewater::kv
