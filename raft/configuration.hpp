// The voters of a cluster, and the one answer to "is this a majority?".
#pragma once

#include <array>
#include <cstdint>

#include "sim/base/ids.hpp"

namespace whitewater::raft {

// Any two majorities of the same voters share a server. Elections and commits are safe because of
// that (§3.3), so every decision by majority asks this class. Joint consensus (§4.3) will need a
// majority of the old and of the new voters; only this class will change for it.
class Configuration {
  public:
    // REQUIRES: there is at least one voter.
    explicit Configuration(NodeSet voters);

    // Learners are not voters.
    NodeSet voters() const { return voters_; }

    // Returns how many voters make a majority: 2 of 3, 3 of 4, 3 of 5.
    std::uint32_t majority() const { return majority_; }

    // Returns true if a majority of the voters is in `nodes`. Others in `nodes` don't count.
    bool is_met_by(NodeSet nodes) const { return (nodes & voters_).size() >= majority_; }

    // Returns the largest value that a majority of the voters has reached.
    template <class ValueOf>
    auto reached(ValueOf value_of) const {
        using Value = decltype(value_of(nobody));
        std::array<Value, max_nodes / 2 + 1> largest;  // in decreasing order
        std::uint32_t count = 0;
        for (const NodeId voter : voters_) {
            Value value = value_of(voter);
            for (std::uint32_t i = 0; i < count; ++i) {  // without a branch, which would be random
                const Value other = largest[i];
                largest[i] = value < other ? other : value;
                value = value < other ? value : other;
            }
            if (count < majority_) largest[count++] = value;
        }
        return largest[majority_ - 1];
    }

  private:
    NodeSet voters_;
    std::uint32_t majority_;
};

}  // namespace whitewater::raft
