// The details of an event: named values beyond the fixed fields of a record, such as the nodes of a
// fault or the commit index in a message. Programs read these, and only print an event's text.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "sim/base/ids.hpp"

namespace whitewater::sim {

// The number of an event in its run, from 1. 0 means no event.
using Seq = std::uint64_t;

// The name of a detail. Keys below 32 belong to the simulator. A program defines its own from 32
// on, in an enum that converts to this one. Traces store these numbers.
enum class DetailKey : std::uint8_t {
    nodes,  // the nodes that a fault, a request, or a load applies to
    // Parameters of faults
    from,
    to,
    groups,
    both_ways,
    messages,  // the kind of message that the fault hits; missing: any
    nth,
    share_ppm,  // the share of the messages that the fault hits; missing: all
    by_us,      // a duration; signed, in two's complement
    rate_ppm,   // a clock's drift; signed, in two's complement
    style,      // a CrashStyle
    before,     // the CrashAt::IoAction before which a server crashes
    after,      // the CrashAt::IoAction after which a server crashes
    accepted,   // the fault hits only replies that accept (1) or reject (0); missing: any
    in_files,   // the fault has a pattern of files, which only the event's text shows
    first_program_key = 32,
};

// How to read the value of a detail.
enum class DetailType : std::uint8_t {
    number,
    flag,    // 0 or 1
    word,    // a position in a list of words
    node,    // an address
    nodes,   // one detail for each address
    groups,  // one detail for each address, and one with 0 after each group
};

// One named value of an event.
struct Detail {
    Seq seq = 0;  // the event that has this value; 0 until it is in a trace
    std::uint64_t value = 0;
    DetailKey key{};
    friend bool operator==(const Detail&, const Detail&) = default;
};

// The details of one event, by increasing key. It doesn't own them.
class Details {
  public:
    Details() = default;
    explicit Details(std::span<const Detail> all) : all_(all) {}

    bool is_empty() const { return all_.empty(); }
    auto begin() const { return all_.begin(); }
    auto end() const { return all_.end(); }

    // Returns the value of a detail, or nullopt if the event doesn't have it.
    template <class Key>
    std::optional<std::uint64_t> find(Key key) const {
        const std::span<const Detail> found = with(static_cast<DetailKey>(key));
        return found.empty() ? std::nullopt : std::optional(found.front().value);
    }
    // These return an empty set or list if the event doesn't have the detail.
    template <class Key>
    NodeSet nodes(Key key) const {
        return groups_in(with(static_cast<DetailKey>(key))).back();
    }
    template <class Key>
    std::vector<NodeSet> groups(Key key) const {
        std::vector<NodeSet> found = groups_in(with(static_cast<DetailKey>(key)));
        found.pop_back();
        return found;
    }

    // Returns the details with this key.
    std::span<const Detail> with(DetailKey key) const;

  private:
    // Splits the addresses at each 0. The last set is what follows the last 0.
    static std::vector<NodeSet> groups_in(std::span<const Detail> addresses);

    std::span<const Detail> all_;
};

// Collects the details of one event, in any order. Add each key at most once.
class DetailList {
  public:
    // Adds a detail. `value` may be a number, a bool, or an enumerator.
    template <class Key, class Value>
    DetailList& add(Key key, Value value) {
        insert(static_cast<DetailKey>(key), static_cast<std::uint64_t>(value));
        return *this;
    }
    template <class Key>
    DetailList& add(Key key, NodeSet nodes) {
        for (const NodeId id : nodes) add(key, id.value);
        return *this;
    }
    template <class Key>
    DetailList& add(Key key, const std::vector<NodeSet>& groups) {
        for (const NodeSet group : groups) add(key, group).add(key, nobody.value);
        return *this;
    }

    // Returns a view that is valid until the list changes.
    Details view() const { return Details(all_); }
    // Removes the details but keeps the memory.
    void clear() { all_.clear(); }

  private:
    void insert(DetailKey key, std::uint64_t value);

    std::vector<Detail> all_;
};

}  // namespace whitewater::sim
