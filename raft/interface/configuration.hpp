// The members of a cluster, and the one answer to "is this a majority?".
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "sim/base/bytes.hpp"
#include "sim/base/ids.hpp"

namespace whitewater::raft {

// Returns how many of these voters make a majority: 2 of 3, 3 of 4, 3 of 5.
std::uint32_t majority_of(NodeSet voters);

// Any two majorities of the same voters share a server. Elections and commits are safe because of
// that (§3.3), so every decision by majority asks this class. A *joint* configuration (§4.3) needs
// a majority of the old voters and a majority of the new ones. *Learners* get the log, but never
// count (§4.2.1).
class Configuration {
  public:
    // Has no members, so nothing is a majority.
    Configuration() = default;
    // A server that is in `learners` and in `voters` is a voter.
    explicit Configuration(NodeSet voters, NodeSet learners = {}, NodeSet old_voters = {})
        : new_(voters.bits()), old_(old_voters.bits()), learners_((learners - voters).bits()) {}

    NodeSet new_voters() const { return NodeSet::from_bits(new_); }
    NodeSet old_voters() const { return NodeSet::from_bits(old_); }  // none unless it is joint
    NodeSet voters() const { return new_voters() | old_voters(); }
    NodeSet learners() const { return NodeSet::from_bits(learners_); }  // may be old voters, too
    NodeSet members() const { return voters() | learners(); }
    bool is_joint() const { return old_ != 0; }

    // Returns true if a majority of the voters is in `nodes`. Others in `nodes` don't count.
    bool is_met_by(NodeSet nodes) const;

    // Returns the largest value that a majority of the voters has reached. REQUIRES: there are
    // some.
    template <class ValueOf>
    auto reached(ValueOf value_of) const {
        const auto value = reached_by(new_voters(), value_of);
        return is_joint() ? std::min(value, reached_by(old_voters(), value_of)) : value;
    }

    // The format: new voters, learners, and old voters, each as NodeSet::bits().
    Bytes bytes() const;
    static std::optional<Configuration> read(ByteView bytes);

    friend bool operator==(const Configuration&, const Configuration&) = default;

  private:
    template <class ValueOf>
    static auto reached_by(NodeSet voters, ValueOf value_of) {
        using Value = decltype(value_of(nobody));
        const std::uint32_t majority = majority_of(voters);
        std::array<Value, max_nodes / 2 + 1> largest;  // in decreasing order
        std::uint32_t count = 0;
        for (const NodeId voter : voters) {
            Value value = value_of(voter);
            for (std::uint32_t i = 0; i < count; ++i) {  // without a branch, which would be random
                const Value other = largest[i];
                largest[i] = value < other ? other : value;
                value = value < other ? value : other;
            }
            if (count < majority) largest[count++] = value;
        }
        return largest[majority - 1];
    }

    std::uint64_t new_ = 0;
    std::uint64_t old_ = 0;
    std::uint64_t learners_ = 0;
};

// Returns "n1 n2 n3". The longest form is "n1 n2 n3 -> n1 n4 n5, learners n6".
inline std::string describe(const Configuration& c) {
    return (c.is_joint() ? names_of(c.old_voters()) + " -> " : "") + names_of(c.new_voters()) +
           (c.learners().is_empty() ? "" : ", learners " + names_of(c.learners()));
}

}  // namespace whitewater::raft
