// Tracks what a guest's own store has reported as durable (its promises), and what else it may
// hold.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "raft/guest/whitewater.h"

namespace whitewater::raft::guest {

// Returns null if the save has no entry at that index.
inline const ww_entry* entry_in(const ww_save& save, std::uint64_t index) {
    const bool has_it = index >= save.first_index && index - save.first_index < save.entry_count;
    return has_it ? &save.entries[index - save.first_index] : nullptr;
}

// Each entry, each key, the snapshot, and the term with its vote must be as promised, or as an
// intent would leave them. They are judged one by one, because a crash may leave any part of a
// change. This object outlives the starts of its server.
//
// An intent that fails, or meets a crash, stays in doubt until a promise writes the same place.
// n1 appends entry 7, and is killed before the sync. It recovers that entry from the page cache,
// but may still lose it with the power. The checkers object only if n1 has acknowledged it by then.
class Promises {
  public:
    // Describes data that the store had reported as durable, but has lost or changed.
    struct DataLoss {
        const char* variant = "";  // the last part of the finding's ID
        std::string sentence;      // what went wrong, worded to follow "its store"
    };
    // An entry's term and hash, a term and a vote, a snapshot's index, or the hash of a key's
    // value.
    struct Value {
        std::uint64_t number = 0;
        std::uint64_t detail = 0;
        bool exists() const { return number != 0 || detail != 0; }
        friend bool operator==(const Value&, const Value&) = default;
    };
    static Value value_of(const ww_entry* entry);  // `entry` may be null

    bool is_new() const { return is_new_; }  // true until recovered() is first called

    // Records that the store begins a save. Returns a number for keep() or give_up().
    std::uint64_t intend(const ww_save& change);
    void keep(std::uint64_t intent, const ww_save& change);
    void give_up(std::uint64_t intent) { std::erase(open_, intent); }

    // Compares what the store holds at a start with what it had reported as durable. Returns the
    // first conflict, if any.
    std::optional<DataLoss> check(const ww_save& found) const;
    void recovered(const ww_save& found);
    // Lets a damaged store do without its promised snapshot, if its log has all that this covered.
    void allow_older_snapshot(const ww_save& found);
    // Returns true if the store may have held `found` at some earlier time, so that nothing in it
    // shows a loss.
    bool resembles_earlier_state(const ww_save& found) const;
    // Compares the entry that a read returned with what the store had reported as durable. Returns
    // the conflict, if any.
    std::optional<DataLoss> check_read(std::uint64_t index, Value found) const;

  private:
    // A value that the store may or may not hold, because its save was never confirmed.
    struct PossibleValue {
        std::uint64_t intent = 0;
        Value value;
    };
    // One entry, one key, the snapshot, or the term with its vote. `value` is what the store has
    // reported as durable.
    struct StoredItem {
        Value value;
        std::vector<PossibleValue> possible_values;
        bool allows(Value found) const;
    };

    static Value value_of(ww_bytes key_value);
    template <class Visit>
    void visit_items(const ww_save& change, Visit visit);
    std::optional<DataLoss> check_vote(const ww_save& found) const;
    std::optional<DataLoss> check_entry(std::uint64_t index, Value found) const;

    bool is_new_ = true;
    std::uint64_t intents_ = 0;
    std::vector<std::uint64_t> open_;
    StoredItem vote_;
    StoredItem snapshot_;
    std::map<std::string, StoredItem> keys_;
    std::map<std::uint64_t, StoredItem> entries_;
    // Entries up to here were compacted. They may reappear, because many stores free only whole
    // segments.
    std::uint64_t compacted_ = 0;
};

}  // namespace whitewater::raft::guest
