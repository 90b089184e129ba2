// Keeps the held messages in order, and links those that can make each other redundant.
#include "kv/replica/held_messages.hpp"

#include <algorithm>

namespace whitewater::kv {

void HeldMessages::hold(const raft::Outgoing& message, ByteView bytes) {
    const std::uint32_t slot = held_.take();
    Held& held = held_[slot];
    held.message = message;
    overwrite(held.bytes, bytes);
    held.earlier = held.later = none;
    if (message.is_cumulative) {
        std::uint32_t& last = last_cumulative_[message.to.value];
        if (last != none) held_[last].later = slot;
        held.earlier = last;
        last = slot;
    }
    waits_.push_back({message.after, ++count_, slot});
    for (Wait* last = &waits_.back(); last != waits_.begin() && message.after < last[-1].after;
         --last)
        std::swap(*last, last[-1]);
}

// Returns the first waits, whose messages may leave now, in the order in which they came.
[[gnu::noinline]] std::span<const HeldMessages::Wait> HeldMessages::sort_due(raft::Token durable) {
    const auto is_earlier = [](const Wait& a, const Wait& b) { return a.number < b.number; };
    Wait* end = waits_.begin();
    while (end != waits_.end() && end->after <= durable) ++end;
    if (!std::is_sorted(waits_.begin(), end, is_earlier))
        std::sort(waits_.begin(), end, is_earlier);
    return {waits_.begin(), end};
}

// Returns true if the next message of the same kind to the same receiver may leave, too. A server's
// term never decreases, so if that one has another term, all later ones do.
bool HeldMessages::is_superseded(const Held& held, raft::Token durable) const {
    if (held.later == none) return false;
    const raft::Outgoing& next = held_[held.later].message;
    return next.kind == held.message.kind && next.term == held.message.term &&
           next.after <= durable;
}

void HeldMessages::unlink(const Held& held) {
    if (!held.message.is_cumulative) return;
    if (held.earlier != none) held_[held.earlier].later = held.later;
    if (held.later != none)
        held_[held.later].earlier = held.earlier;
    else
        last_cumulative_[held.message.to.value] = held.earlier;
}

}  // namespace whitewater::kv
