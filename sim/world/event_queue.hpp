// The pending events of a run, ordered by time and then by insertion.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::sim {

enum class EventKind : std::uint8_t {
    deliver,     // slot = the packet
    sync_done,   // node, slot = the sync
    timer,       // node, stamp = the generation of the machine's timer
    catch_up,    // node: process the next event that waited during a pause
    call,        // slot = the actor's call
    undo,        // stamp = the fault's ordinal
    stall_ends,  // node, stamp = the ordinal of the crash that waits for that
    retry,       // slot = a lost write to a stream
};

// An event has 32 bytes. Larger data is in a slab.
struct Event {
    Time time{};
    std::uint64_t sequence = 0;  // set by the queue; breaks ties
    std::uint64_t stamp = 0;
    std::uint32_t slot = 0;
    EventKind kind{};
    std::uint8_t node = 0;  // the machine, as packed by address_of(); 0: none

    NodeId machine() const { return NodeId{node}; }
};
constexpr std::uint8_t address_of(NodeId id) {
    static_assert(max_addresses <= 256);
    return static_cast<std::uint8_t>(id.value);
}
static_assert(sizeof(Event) == 32);

// A calendar queue (R. Brown, "Calendar queues", CACM 31(10), 1988). Time is divided into days, and
// each day has its own heap. Nearly all events of a run are at most a few hundred milliseconds
// ahead, so most heaps have one event. A bitmap finds the next day that has events. Events beyond
// the calendar wait in one more heap.
//
// The heaps are pairing heaps (M. Fredman et al., "The pairing heap", Algorithmica 1, 1986). So any
// number of events may fall on one day, in any order: a push needs one comparison, and a pop needs
// O(log n) amortized.
class EventQueue {
  public:
    EventQueue() : day_heaps_(days, none) {}

    bool is_empty() const { return first_ == no_day && far_ == none; }
    // REQUIRES: not empty.
    const Event& top() const {
        return entries_[first_ == no_day ? far_ : day_heaps_[slot_of(first_)]].event;
    }

    // Adds an event whose other fields are 0. Fill them in through the reference, which is valid
    // until the next push or pop. This avoids a copy, whose wide loads would have to wait for the
    // narrower stores just before them. Events at the same time leave the queue in the order of
    // their insertion.
    Event& push(Time time, EventKind kind);
    // REQUIRES: not empty.
    Event pop();

    // Returns how many pairs of events the queue has compared so far.
    std::uint64_t comparisons() const { return comparisons_; }

  private:
    // A day is 64 us, and the calendar covers 262 ms. Days are numbered from the start of the run.
    // The calendar begins today, and a day's slot is its number modulo `days`.
    static constexpr std::int64_t days = 4096;
    static constexpr unsigned log_of_day = 6;
    static constexpr std::int64_t no_day = INT64_MAX;
    static constexpr std::uint32_t none = UINT32_MAX;
    static constexpr std::size_t words = static_cast<std::size_t>(days) / 64;
    static_assert(words <= 64);

    // An event in a heap. No child is earlier than its parent.
    struct Entry {
        Event event;
        std::uint32_t child = none;    // the first one
        std::uint32_t sibling = none;  // the parent's next child; or the next free entry
    };

    static std::int64_t day_of(const Event& event) { return event.time.us >> log_of_day; }
    static std::size_t slot_of(std::int64_t day) {
        return static_cast<std::size_t>(day) % static_cast<std::size_t>(days);
    }
    static bool is_before(const Event& a, const Event& b) {
        return a.time != b.time ? a.time < b.time : a.sequence < b.sequence;
    }

    void insert(std::uint32_t entry, std::int64_t day);
    std::uint32_t allocate_entry();
    Event remove_first();
    void advance_to(std::int64_t day);
    std::int64_t first_day_with_entry() const;
    std::uint32_t join(std::uint32_t a, std::uint32_t b);
    std::uint32_t join_children(std::uint32_t parent);
    std::uint32_t pop_far();
    Event release(std::uint32_t entry);

    // A heap is named by its first event, or `none` if it is empty.
    std::vector<Entry> entries_;
    std::uint32_t free_ = none;             // the first free entry
    std::vector<std::uint32_t> day_heaps_;  // by slot
    std::array<std::uint64_t, words> has_entry_{};
    std::uint64_t has_word_ = 0;   // which words of has_entry_ are not 0
    std::int64_t today_ = 0;       // the day of the last event that was popped
    std::int64_t first_ = no_day;  // the first day that has events
    std::uint32_t far_ = none;     // the heap of the events after the calendar
    std::uint64_t next_sequence_ = 0;
    std::uint64_t comparisons_ = 0;
};

}  // namespace whitewater::sim
