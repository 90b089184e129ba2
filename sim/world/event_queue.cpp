// Inserts events into the calendar and removes them.
#include "sim/world/event_queue.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace whitewater::sim {

Event& EventQueue::push(Time time, EventKind kind) {
    const std::uint32_t entry = allocate_entry();
    Event& event = entries_[entry].event;
    event.time = time;
    event.sequence = next_sequence_++;
    event.stamp = 0;
    event.slot = 0;
    event.kind = kind;
    event.node = 0;
    // An event for an earlier day goes to today, where it is the first.
    const std::int64_t day = std::max(day_of(event), today_);
    if (day - today_ < days)
        insert(entry, day);
    else
        far_ = far_ == none ? entry : join(far_, entry);
    return event;
}

void EventQueue::insert(std::uint32_t entry, std::int64_t day) {
    const std::size_t slot = slot_of(day);
    std::uint32_t& heap = day_heaps_[slot];
    if (heap != none) {
        heap = join(heap, entry);
        return;
    }
    heap = entry;
    has_entry_[slot / 64] |= std::uint64_t{1} << (slot % 64);
    has_word_ |= std::uint64_t{1} << (slot / 64);
    first_ = std::min(first_, day);
}

// Makes the later of two heaps a child of the earlier one, which is returned.
std::uint32_t EventQueue::join(std::uint32_t a, std::uint32_t b) {
    ++comparisons_;
    if (is_before(entries_[b].event, entries_[a].event)) std::swap(a, b);
    entries_[b].sibling = entries_[a].child;
    entries_[a].child = b;
    return a;
}

// Joins the children of an entry to one heap: first in pairs, then the pairs from the last to the
// first. Both passes are needed for the bound.
std::uint32_t EventQueue::join_children(std::uint32_t parent) {
    std::uint32_t pairs = none;  // the last one first
    for (std::uint32_t next = entries_[parent].child; next != none;) {
        std::uint32_t pair = next;
        const std::uint32_t second = entries_[pair].sibling;
        next = second == none ? none : entries_[second].sibling;
        if (second != none) pair = join(pair, second);
        entries_[pair].sibling = pairs;
        pairs = pair;
    }
    if (pairs == none) return none;
    std::uint32_t heap = pairs;
    for (std::uint32_t next = entries_[heap].sibling; next != none;) {
        const std::uint32_t pair = next;
        next = entries_[pair].sibling;
        heap = join(heap, pair);
    }
    return heap;
}

std::uint32_t EventQueue::allocate_entry() {
    if (free_ == none) {
        entries_.emplace_back();
        return static_cast<std::uint32_t>(entries_.size() - 1);
    }
    const std::uint32_t entry = free_;
    free_ = entries_[entry].sibling;
    entries_[entry].child = none;
    return entry;
}

Event EventQueue::release(std::uint32_t entry) {
    entries_[entry].sibling = free_;
    free_ = entry;
    return entries_[entry].event;
}

Event EventQueue::pop() {
    if (first_ == no_day) {
        const Event event = release(pop_far());
        advance_to(day_of(event));
        return event;
    }
    const std::int64_t day = first_;
    const Event event = remove_first();
    if (day != today_) advance_to(day);
    return event;
}

Event EventQueue::remove_first() {
    const std::size_t slot = slot_of(first_);
    std::uint32_t& heap = day_heaps_[slot];
    const std::uint32_t entry = heap;
    heap = join_children(entry);
    if (heap != none) return release(entry);
    std::uint64_t& word = has_entry_[slot / 64];
    word &= ~(std::uint64_t{1} << (slot % 64));
    if (word == 0) has_word_ &= ~(std::uint64_t{1} << (slot / 64));
    first_ = first_day_with_entry();
    return release(entry);
}

[[gnu::noinline]] std::uint32_t EventQueue::pop_far() {
    const std::uint32_t entry = far_;
    far_ = join_children(entry);
    return entry;
}

// Moves events from the far heap into the calendar once it covers their day.
void EventQueue::advance_to(std::int64_t day) {
    today_ = day;
    while (far_ != none && day_of(entries_[far_].event) - today_ < days) {
        const std::uint32_t entry = pop_far();
        entries_[entry].child = none;
        insert(entry, day_of(entries_[entry].event));
    }
}

// Searches the slots from today's to the last, and then from the first.
std::int64_t EventQueue::first_day_with_entry() const {
    if (has_word_ == 0) return no_day;
    const std::size_t from = slot_of(today_);
    const auto lowest = [](std::uint64_t bits) {
        return static_cast<std::size_t>(std::countr_zero(bits));
    };
    const auto days_until = [&](std::size_t slot) {
        return today_ + static_cast<std::int64_t>((slot - from) % static_cast<std::size_t>(days));
    };
    const std::uint64_t rest_of_word = has_entry_[from / 64] >> (from % 64);
    if (rest_of_word != 0) return today_ + static_cast<std::int64_t>(lowest(rest_of_word));
    const std::uint64_t later_words = has_word_ & ~(UINT64_MAX >> (63 - from / 64));
    const std::size_t word = lowest(later_words != 0 ? later_words : has_word_);
    return days_until(word * 64 + lowest(has_entry_[word]));
}

}  // namespace whitewater::sim
