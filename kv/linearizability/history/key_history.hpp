// The operations on one key, reduced to what matters for finding a linearization.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "kv/linearizability/history/history.hpp"
#include "kv/linearizability/history/values.hpp"

namespace whitewater::linearizability {

// An index into KeyHistory::items.
using Item = std::uint32_t;
inline constexpr Item no_item = 0xFFFFFFFFU;

// The value that an operation needs, and how the operation changes it.
enum class Effect : std::uint8_t {
    read,      // needs the value `needs`; a get, or a failed cas that says what it found
    mismatch,  // needs any value except `needs`; a failed cas that doesn't say what it found
    write,     // sets the value to `writes`; a put or a remove
    append,    // appends `writes` to the value
    swap       // needs the value `needs` and sets it to `writes`; a cas that stores
};

struct ItemInfo {
    Effect effect = Effect::read;
    ValueId needs = Values::none;
    ValueId writes = Values::none;
    Position call = 0;
    Position returned = never_returned;
    std::uint32_t operation = 0;  // index into History::operations()

    bool changes_nothing() const { return effect == Effect::read || effect == Effect::mismatch; }
    bool needs_value() const { return effect == Effect::read || effect == Effect::swap; }
    bool writes_value() const { return effect == Effect::write || effect == Effect::swap; }
};

// One key of a history. Linearizability is local (Herlihy and Wing, theorem 1): a history is
// linearizable if and only if the operations on each key are. So keys are checked one by one.
//
// An item is a *must* or a *maybe*. A must was answered, so every linearization contains it. A
// maybe is an operation of unknown outcome, which may take effect or not.
//
// Some operations are omitted:
// - operations that were not done;
// - gets of unknown outcome, because an answer that nobody saw constrains nothing;
// - cas of unknown outcome that would store the value they expect, because they change nothing.
//
// A cas of unknown outcome that fails needs no special treatment: it is one that doesn't take
// effect.
struct KeyHistory {
    Values values;                // contains every value that an item mentions
    std::vector<ItemInfo> items;  // first the musts, then the maybes; both in call order
    Item must_count = 0;
    ValueId initial = Values::none;  // the value at first
    bool has_appends = false;
    bool has_mismatches = false;

    bool is_must(Item item) const { return item < must_count; }
    Item maybe_count() const { return static_cast<Item>(items.size()) - must_count; }
};

// An operation, and whether its recorded outcome counts.
struct OperationRef {
    // `forgotten` treats the outcome as unknown, so that reads and failed cas are omitted. A
    // linearizable history remains linearizable when outcomes are forgotten.
    enum class Outcome : std::uint8_t { as_recorded, forgotten };

    std::uint32_t operation = 0;  // index into History::operations()
    Outcome outcome = Outcome::as_recorded;
};

// Operations on one key, in call order.
struct KeyOperations {
    std::string_view key;  // owned by the History
    std::vector<OperationRef> refs;
};

// Groups all operations by key, in the order of the keys' first use. The history must outlive the
// result.
std::vector<KeyOperations> split_by_key(const History& history);

// Translates operations into items. The history must outlive the result.
//
// REQUIRES: the operations are in call order.
KeyHistory key_history(const History& history, const KeyOperations& operations);

}  // namespace whitewater::linearizability
