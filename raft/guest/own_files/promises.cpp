// Compares what a guest's own store holds with what it has reported as durable (its promises).
#include "raft/guest/own_files/promises.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::raft::guest {

bool Promises::StoredItem::allows(Value found) const {
    return found == value || std::ranges::contains(possible_values, found, &PossibleValue::value);
}

Promises::Value Promises::value_of(const ww_entry* entry) {
    if (entry == nullptr) return {};
    return {entry->term, hash_bytes(view_of(entry->data), combine(entry->kind, entry->tag)) | 1U};
}

Promises::Value Promises::value_of(ww_bytes key_value) {
    return key_value.size == 0 ? Value{} : Value{1, hash_bytes(view_of(key_value))};
}

// Calls `visit` with each item that the save writes (such as an entry or a key) and its new value,
// in order.
template <class Visit>
void Promises::visit_items(const ww_save& change, Visit visit) {
    // A store doesn't know of the entries that a failed call has left, so it doesn't remove them.
    const auto remove = [&](auto from, auto end) {
        for (; from != end; ++from) {
            const Value old = from->second.value;
            if (old.exists() && old != value_of(entry_in(change, from->first)))
                visit(from->second, Value{});
        }
    };
    if (change.term != 0) visit(vote_, Value{change.term, change.voted_for});
    for (const ww_key& pair : std::span(change.keys, change.key_count))
        visit(keys_[std::string(as_text(view_of(pair.key)))], value_of(pair.value));
    if (const std::uint64_t index = change.snapshot.index; index != 0) {
        const auto last = entries_.find(index);
        const bool conflicts =
            last != entries_.end() && last->second.value.number != change.snapshot.term;
        // The snapshot ends with entry 5 of term 3, but the log has entry 5 of term 2. The entries
        // after it can't follow the snapshot, so the save removes them.
        if (change.keeps_log == 0 && conflicts) remove(std::next(last), entries_.end());
        visit(snapshot_, Value{index});
    }
    remove(entries_.begin(), entries_.upper_bound(change.compact_index));
    if (change.first_index != 0) remove(entries_.lower_bound(change.first_index), entries_.end());
    for (std::size_t i = 0; i < change.entry_count; ++i)
        visit(entries_[change.first_index + i], value_of(&change.entries[i]));
}

std::uint64_t Promises::intend(const ww_save& change) {
    open_.push_back(++intents_);
    visit_items(change, [this](StoredItem& place, Value value) {
        place.possible_values.push_back({intents_, value});
    });
    return intents_;
}

void Promises::keep(std::uint64_t intent, const ww_save& change) {
    std::erase(open_, intent);
    visit_items(change, [this](StoredItem& place, Value value) {
        place.value = value;
        std::erase_if(place.possible_values, [this](const PossibleValue& possible) {
            return !std::ranges::contains(open_, possible.intent);
        });
    });
    const std::uint64_t freed =
        std::max(change.compact_index, change.keeps_log == 0 ? change.snapshot.index : 0);
    entries_.erase(entries_.begin(), entries_.upper_bound(freed));
    compacted_ = std::max(compacted_, freed);
}

// Takes the entries that the server has found at its start as the ones that the store must keep, so
// that a later truncation removes those. The earlier values stay possible, because these may not be
// synced.
void Promises::recovered(const ww_save& found) {
    open_.clear();
    if (std::exchange(is_new_, false)) return keep(0, found);
    for (auto& [index, place] : entries_)
        if (const Value value = value_of(entry_in(found, index)); value != place.value)
            place.possible_values.push_back({0, std::exchange(place.value, value)});
}

// A bit flips in n1's snapshot up to 20. Its store skips that file, and starts from the snapshot up
// to 10 and the entries from 11 on. It has lost nothing. See
// FileDamage.AStoreMayReplaceItsSnapshotByItsLog.
void Promises::allow_older_snapshot(const ww_save& found) {
    const std::uint64_t covered = found.snapshot.index;
    const std::uint64_t promised = snapshot_.value.number;
    if (covered >= promised) return;
    if (entry_in(found, covered + 1) != nullptr && entry_in(found, promised) != nullptr)
        snapshot_.value = {covered};
}

// A store can notice entries that neither begin the log nor follow its snapshot, and entries
// without any saved term. It must also notice half of a record. But a log that has lost the
// replacement of entry 5 shows the old entry 5 again, and looks sound.
bool Promises::resembles_earlier_state(const ww_save& found) const {
    if (found.entry_count == 0) return true;
    if (found.first_index > found.snapshot.index + 1) return false;
    if (found.term == 0 && found.entries[found.entry_count - 1].term != 0) return false;
    for (std::size_t i = 0; i < found.entry_count; ++i) {
        const std::uint64_t index = found.first_index + i;
        const Value entry = value_of(&found.entries[i]);
        const auto known = entries_.find(index);
        const bool was_replaced =
            known != entries_.end() && known->second.value.number != entry.number;
        if (!was_replaced && check_entry(index, entry)) return false;
    }
    return true;
}

// Compares what a store has recovered with its promises: the vote, the snapshot, the entries, and
// the keys. Returns the first loss. An unfinished save may have happened or not.
std::optional<Promises::DataLoss> Promises::check(const ww_save& found) const {
    // Before its first start, a store has promised nothing.
    if (is_new_) return std::nullopt;
    if (auto broken = check_vote(found)) return broken;
    const std::uint64_t covered = found.snapshot.index;
    if (covered < snapshot_.value.number && !snapshot_.allows({covered}))
        return DataLoss{
            "lost_snapshot",
            fmt::format(
                "has {}, but had persisted one up to index {}",
                covered == 0 ? "no snapshot" : fmt::format("a snapshot up to index {}", covered),
                snapshot_.value.number)};
    // First look for wrong entries, and then for missing ones that the snapshot doesn't cover.
    for (std::size_t i = 0; i < found.entry_count; ++i)
        if (auto broken = check_entry(found.first_index + i, value_of(&found.entries[i])))
            return broken;
    for (auto promised = entries_.upper_bound(covered); promised != entries_.end(); ++promised)
        if (entry_in(found, promised->first) == nullptr)
            if (auto broken = check_entry(promised->first, {})) return broken;

    std::map<std::string_view, Value> keys;
    for (const ww_key& pair : std::span(found.keys, found.key_count))
        keys[as_text(view_of(pair.key))] = value_of(pair.value);
    for (const auto& [key, place] : keys_)
        if (!place.allows(keys[key]))
            return DataLoss{"lost_key",
                            fmt::format("doesn't have the value of '{}' that it had persisted",
                                        printable(key))};
    return std::nullopt;
}

// Returns the loss if the recovered term or vote isn't one that the store may have. A store may
// write the term and the vote separately. So only a vote that it has reported as saved must be
// exact.
std::optional<Promises::DataLoss> Promises::check_vote(const ww_save& found) const {
    if (vote_.allows({found.term, found.voted_for})) return std::nullopt;
    const Value promised = vote_.value;
    if (found.term == promised.number) {
        // `number` is the term, and `detail` the vote. Without a promised vote, any vote will do.
        if (promised.detail == 0) return std::nullopt;
        return DataLoss{
            "lost_vote",
            fmt::format(
                "has {} in term {}, but had persisted a vote for n{}",
                found.voted_for == 0 ? "no vote" : fmt::format("a vote for n{}", found.voted_for),
                Term{found.term}, promised.detail)};
    }
    // An unfinished save may have written its term, but not yet its vote.
    for (const PossibleValue& possible : vote_.possible_values)
        if (possible.value.number == found.term) return std::nullopt;
    return DataLoss{"lost_term", fmt::format("has term {}, but had persisted term {}",
                                             Term{found.term}, Term{promised.number})};
}

std::optional<Promises::DataLoss> Promises::check_read(std::uint64_t index, Value found) const {
    if (found.exists()) return check_entry(index, found);
    std::uint64_t covered = snapshot_.value.number;
    for (const PossibleValue& possible : snapshot_.possible_values)
        covered = std::max(covered, possible.value.number);
    return index <= covered ? std::nullopt : check_entry(index, {});
}

// Returns the loss if the store may not hold `found` at this index, with a sentence that says how
// it differs from the promise. `found` may be the absence of an entry.
std::optional<Promises::DataLoss> Promises::check_entry(std::uint64_t index, Value found) const {
    const auto known = entries_.find(index);
    // An index that no save has written must be empty. But keep() forgets compacted entries, and
    // those may reappear, because many stores free only whole segments.
    const bool is_allowed = known == entries_.end() ? !found.exists() || index <= compacted_
                                                    : known->second.allows(found);
    if (is_allowed) return std::nullopt;
    const auto name = [index](Value entry) {
        return fmt::format("entry {} of term {}", index, Term{entry.number});
    };
    const Value promised = known == entries_.end() ? Value{} : known->second.value;
    if (!found.exists())
        return DataLoss{"lost_entry",
                        fmt::format("lacks {}, which it had persisted", name(promised))};
    if (promised.exists() && promised.number != found.number)
        return DataLoss{"wrong_entry", fmt::format("has {}, but had persisted one of term {}",
                                                   name(found), Term{promised.number})};
    if (promised.exists() || known == entries_.end() || !known->second.possible_values.empty())
        return DataLoss{
            "wrong_entry",
            fmt::format("has {} with a content that it wasn't asked to keep", name(found))};
    // Only one case is left: the store has confirmed a removal, and no later save is in doubt.
    return DataLoss{"returned_entry",
                    fmt::format("has {}, although it had persisted its removal", name(found))};
}

}  // namespace whitewater::raft::guest
