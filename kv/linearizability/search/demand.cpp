// Numbers the needed values, and counts who needs and who writes them.
#include "kv/linearizability/search/demand.hpp"

#include <algorithm>

namespace whitewater::linearizability {
namespace {

constexpr std::uint32_t slot_of_impossible = 0;
constexpr std::uint32_t slot_of_none = 1;
constexpr std::uint32_t first_text = 2;
constexpr std::uint32_t no_slot = 0xFFFFFFFFU;

// The number of slots that are examined in a range.
constexpr std::uint32_t max_slots_examined = 64;

}  // namespace

// By value: its slot, or no_slot.
struct Demand::Numbering {
    std::vector<std::uint32_t> slots;
    std::vector<ValueId> texts;  // those with a slot, sorted

    explicit Numbering(const KeyHistory& history) : slots(history.values.size(), no_slot) {
        const Values& values = history.values;
        for (const ItemInfo& item : history.items) {
            if (!item.needs_value() || !values.has_text(item.needs)) continue;
            if (slots[item.needs] == no_slot) texts.push_back(item.needs);
            slots[item.needs] = first_text;
        }
        std::ranges::sort(texts, {}, [&](ValueId value) { return values.text(value); });
        for (std::size_t i = 0; i < texts.size(); ++i)
            slots[texts[i]] = first_text + static_cast<std::uint32_t>(i);
        slots[Values::none] = slot_of_none;
        slots[Values::impossible] = slot_of_impossible;
    }
};

namespace {

// Lists the unplaced musts by the slot that they need. Each slot has a permanent marker, must_count
// + slot, which is followed by the musts that need it, in call order. The list is empty if there
// are no appends.
std::vector<std::uint32_t> needing_by_slot(const KeyHistory& history, std::uint32_t slot_count,
                                           const std::vector<std::uint32_t>& slots) {
    std::vector<std::uint32_t> members;
    if (!history.has_appends) return members;
    for (std::uint32_t slot = 0; slot < slot_count; ++slot)
        members.push_back(history.must_count + slot);
    for (Item item = 0; item < history.must_count; ++item)
        if (history.items[item].needs_value()) members.push_back(item);
    const auto slot_of = [&](std::uint32_t member) {
        return member < history.must_count ? slots[history.items[member].needs]
                                           : member - history.must_count;
    };
    std::ranges::stable_sort(members, {}, slot_of);
    return members;
}

}  // namespace

Demand::Demand(const KeyHistory& history) : Demand(history, Numbering(history)) {}

Demand::Demand(const KeyHistory& history, const Numbering& numbering)
    : history_(history),
      texts_(first_text + numbering.texts.size()),
      need_of_(history.items.size()),
      reachable_from_(history.items.size()),
      must_need_(texts_.size()),
      maybe_need_(texts_.size()),
      needing_(history.must_count + slot_count(),
               needing_by_slot(history, slot_count(), numbering.slots)),
      earliest_(history.has_appends ? texts_.size() : 0),
      writers_(texts_.size() + 1) {
    for (std::size_t i = 0; i < numbering.texts.size(); ++i)
        texts_[first_text + i] = history.values.text(numbering.texts[i]);
    for (Item item = 0; item < history.items.size(); ++item) {
        const ItemInfo& info = history.items[item];
        if (info.needs_value()) need_of_[item] = numbering.slots[info.needs];
        if (info.changes_nothing()) continue;
        if (info.writes == Values::none) {
            reachable_from_[item] = reachable_from_none();
        } else if (history.has_appends) {
            reachable_from_[item] = slots_of_text(history.values.text(info.writes));
        } else if (const std::uint32_t slot = numbering.slots[info.writes]; slot != no_slot) {
            reachable_from_[item] = {slot, slot + 1};
        }
    }
    for (Item item = history.must_count; item < history.items.size(); ++item)
        has_maybe_needs_ |= history.items[item].needs_value();
    if (has_maybe_needs_) needed_by_maybes_.resize(history.values.size());
    for (Item item = 0; item < history.items.size(); ++item) count(item, 1);
    for (std::uint32_t slot = 0; history.has_appends && slot < slot_count(); ++slot)
        note_earliest(slot);
}

void Demand::take_out(Item item) {
    needing_.take_out(item);
    note_earliest(need_of_[item]);
}

void Demand::put_back(Item item) {
    needing_.put_back(item);
    note_earliest(need_of_[item]);
}

void Demand::note_earliest(std::uint32_t slot) {
    const std::uint32_t first = needing_.after(history_.must_count + slot);
    earliest_.set(slot, first < history_.must_count ? history_.items[first].call : never_returned);
}

Slots Demand::reachable_initially() const {
    if (history_.initial == Values::none) return reachable_from_none();
    return slots_of_text(history_.values.text(history_.initial));
}

// Returns the slots of the texts that begin with `text` or, without appends, that equal it.
Slots Demand::slots_of_text(std::string_view text) const {
    const Slots all{first_text, slot_count()};
    if (history_.has_appends) return narrowed(all, 0, text);
    const auto at = std::lower_bound(texts_.begin() + first_text, texts_.end(), text);
    const auto from = static_cast<std::uint32_t>(at - texts_.begin());
    return {from, at != texts_.end() && *at == text ? from + 1 : from};
}

// Narrows `slots`, whose texts agree up to `offset`, to those whose texts continue with `piece`.
Slots Demand::narrowed(Slots slots, std::size_t offset, std::string_view piece) const {
    const auto begin = texts_.begin() + slots.from;
    const auto end = texts_.begin() + slots.to;
    const auto from = std::lower_bound(begin, end, piece, [&](std::string_view text, auto p) {
        return text.substr(offset, p.size()) < p;
    });
    const auto to = std::upper_bound(from, end, piece, [&](auto p, std::string_view text) {
        return p < text.substr(offset, p.size());
    });
    return {static_cast<std::uint32_t>(from - texts_.begin()),
            static_cast<std::uint32_t>(to - texts_.begin())};
}

Slots Demand::reachable_after(Slots slots, std::size_t length, Item item) const {
    return narrowed(slots, length, history_.values.text(history_.items[item].writes));
}

void Demand::count(Item item, std::uint32_t amount) {
    const ItemInfo& info = history_.items[item];
    if (info.needs_value()) {
        const bool must = history_.is_must(item);
        (must ? must_need_ : maybe_need_).add(need_of_[item], amount);
        if (!must && !history_.has_appends) needed_by_maybes_[info.needs] += amount;
    }
    const Slots slots = reachable_from_[item];
    if (info.writes_value() && info.writes == Values::none) {
        removers_ += amount;
    } else if (info.writes_value() && slots.from < slots.to) {
        writers_.add(slots.from, amount);
        writers_.add(slots.to, ~amount + 1);
    } else if (info.effect == Effect::append && slots.from < slots.to) {
        starters_ += amount;
    }
}

bool Demand::has_unobtainable_need(Slots before, Slots now) const {
    const Slots lower{before.from, std::min(before.to, std::max(before.from, now.from))};
    const Slots upper{std::max(before.from, std::min(before.to, now.to)), before.to};
    return has_unobtainable_need_in(lower) || has_unobtainable_need_in(upper);
}

bool Demand::has_unobtainable_need_initially() const {
    const Slots reachable = reachable_initially();
    for (std::uint32_t slot = 0; slot < slot_count(); ++slot) {
        const bool is_reachable = reachable.from <= slot && slot < reachable.to;
        if (!is_reachable && needed(must_need_, {slot, slot + 1}) > 0 && is_unobtainable(slot))
            return true;
    }
    return false;
}

bool Demand::has_unobtainable_need_in(Slots slots) const {
    if (needed(must_need_, slots) == 0) return false;
    const std::uint32_t end = std::min(slots.to, slots.from + max_slots_examined);
    for (std::uint32_t slot = slots.from; slot < end; ++slot)
        if (needed(must_need_, {slot, slot + 1}) > 0 && is_unobtainable(slot)) return true;
    return false;
}

// Returns true if nobody is left to write what the slot needs, or a text that this begins with.
bool Demand::is_unobtainable(std::uint32_t slot) const {
    if (slot == slot_of_impossible) return true;
    if (slot == slot_of_none) return removers_ == 0;
    if (removers_ > 0 && starters_ > 0) return false;
    return writers_.up_to(slot + 1) == 0;
}

bool Demand::is_useful(Item maybe) const {
    const ItemInfo& info = history_.items[maybe];
    if (info.effect == Effect::append) return true;
    return info.writes == Values::none ? !is_none_dead() : !is_dead(reachable_from_[maybe]);
}

}  // namespace whitewater::linearizability
