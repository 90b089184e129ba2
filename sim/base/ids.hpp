// Integer types for IDs, which the compiler keeps apart: a node isn't a term.
#pragma once

#include <array>
#include <bit>
#include <compare>
#include <cstdint>
#include <string>

namespace whitewater {

// An integer that compares only with others of the same type. `value` is public because arithmetic
// on IDs is rare and should be visible.
template <class Tag, class Rep>
struct Id {
    Rep value = 0;
    friend constexpr auto operator<=>(const Id&, const Id&) = default;
};

// An address on the simulated network. Nodes (servers) are 1..63, printed as n1..n63. Clients are
// 65..127, printed as c1..c63. 0 is nobody. Client addresses don't depend on the number of nodes,
// so removing a node from a scenario doesn't change what the clients draw at random.
using NodeId = Id<struct NodeTag, std::uint32_t>;

inline constexpr NodeId nobody{0};
inline constexpr std::uint32_t max_nodes = 63;
inline constexpr std::uint32_t max_clients = 63;
inline constexpr std::uint32_t max_addresses = 128;  // every simulated address is below this

constexpr NodeId node(std::uint32_t ordinal) {
    return NodeId{ordinal};
}
constexpr NodeId client(std::uint32_t ordinal) {
    return NodeId{64 + ordinal};
}
// The inverse of client(): returns 1 for c1.
constexpr std::uint32_t client_ordinal(NodeId id) {
    return id.value - client(0).value;
}
constexpr bool is_client(NodeId id) {
    return id.value > 64;
}
constexpr bool is_node(NodeId id) {
    return id.value >= 1 && id.value <= max_nodes;
}

// Returns "n3", "c1", or "-" for nobody.
std::string name_of(NodeId id);

// Identifies a client operation from the workload to the history. It is derived from the scenario
// step that issues the operation, so it doesn't change when other steps are deleted. 0 is none.
using OperationId = Id<struct OperationTag, std::uint64_t>;

// A set of addresses. Iteration is in increasing order.
class NodeSet {
  public:
    constexpr NodeSet() = default;
    static constexpr NodeSet of(auto... ids) {
        NodeSet set;
        (set.insert(ids), ...);
        return set;
    }
    // Returns the nodes n1..n`count`, as far as there can be any.
    static constexpr NodeSet first(std::uint32_t count) {
        return {(std::uint64_t{2} << (count < max_nodes ? count : max_nodes)) - 2, 0};
    }

    // Convert from and to a word in which bit 3 stands for n3. It has no room for clients.
    static constexpr NodeSet from_bits(std::uint64_t bits) { return {bits, 0}; }
    constexpr std::uint64_t bits() const { return words_[0]; }

    constexpr void insert(NodeId id) { words_[id.value >> 6] |= bit(id); }
    constexpr void erase(NodeId id) { words_[id.value >> 6] &= ~bit(id); }
    constexpr bool contains(NodeId id) const { return (words_[id.value >> 6] & bit(id)) != 0; }
    constexpr bool is_empty() const { return (words_[0] | words_[1]) == 0; }
    constexpr std::uint32_t size() const {
        const int clients = words_[1] == 0 ? 0 : std::popcount(words_[1]);
        return static_cast<std::uint32_t>(std::popcount(words_[0]) + clients);
    }
    // Returns the smallest member, or nobody if the set is empty.
    constexpr NodeId lowest() const {
        if (words_[0] != 0) return NodeId{static_cast<std::uint32_t>(std::countr_zero(words_[0]))};
        if (words_[1] != 0)
            return NodeId{64 + static_cast<std::uint32_t>(std::countr_zero(words_[1]))};
        return nobody;
    }

    friend constexpr NodeSet operator|(NodeSet a, NodeSet b) {
        return {a.words_[0] | b.words_[0], a.words_[1] | b.words_[1]};
    }
    friend constexpr NodeSet operator&(NodeSet a, NodeSet b) {
        return {a.words_[0] & b.words_[0], a.words_[1] & b.words_[1]};
    }
    friend constexpr NodeSet operator-(NodeSet a, NodeSet b) {
        return {a.words_[0] & ~b.words_[0], a.words_[1] & ~b.words_[1]};
    }
    friend constexpr auto operator<=>(const NodeSet&, const NodeSet&) = default;

    // Runs loop over these sets after each event. With less than -O2, a std::array here would make
    // each turn call memcmp.
    class Iterator {
      public:
        constexpr Iterator(std::uint64_t low, std::uint64_t high) : low_(low), high_(high) {}
        [[gnu::always_inline]] constexpr NodeId operator*() const {
            const int number = low_ != 0 ? __builtin_ctzll(low_) : 64 + __builtin_ctzll(high_);
            return NodeId{static_cast<std::uint32_t>(number)};
        }
        [[gnu::always_inline]] constexpr Iterator& operator++() {
            if (low_ == 0) high_ &= high_ - 1;
            low_ &= low_ - 1;
            return *this;
        }
        constexpr bool operator!=(const Iterator& other) const {
            return ((low_ ^ other.low_) | (high_ ^ other.high_)) != 0;
        }

      private:
        std::uint64_t low_;
        std::uint64_t high_;
    };
    constexpr Iterator begin() const { return {words_[0], words_[1]}; }
    constexpr Iterator end() const { return {0, 0}; }

    // Returns the members that pass the test.
    constexpr NodeSet where(auto test) const {
        NodeSet passed;
        for (const NodeId id : *this)
            if (test(id)) passed.insert(id);
        return passed;
    }
    constexpr bool any_of(auto test) const {
        for (const NodeId id : *this)
            if (test(id)) return true;
        return false;
    }
    constexpr bool all_of(auto test) const {
        return !any_of([&](NodeId id) { return !test(id); });
    }

  private:
    constexpr NodeSet(std::uint64_t low, std::uint64_t high) : words_{low, high} {}
    static constexpr std::uint64_t bit(NodeId id) { return std::uint64_t{1} << (id.value & 63); }

    std::uint64_t words_[2] = {};
};

// Returns "n1 n2 c1", or "-" for an empty set.
std::string names_of(NodeSet set);

// Returns the names for use in a sentence: "n1, n2 and c1", or "nobody" for an empty set.
std::string list_of(NodeSet set);

}  // namespace whitewater
