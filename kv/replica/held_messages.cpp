// Keeps the held messages in a heap, and links those that can make each other redundant.
#include "kv/replica/held_messages.hpp"

#include <algorithm>

namespace whitewater::kv {

void HeldMessages::hold(const raft::Outgoing& message, ByteView bytes) {
    const std::uint32_t slot = held_.take();
    Held& held = held_[slot];
    held.message = message;
    held.bytes.assign(bytes.begin(), bytes.end());
    held.earlier = held.later = none;
    if (message.is_cumulative) {
        std::uint32_t& last = last_cumulative_[message.to.value];
        if (last != none) held_[last].later = slot;
        held.earlier = last;
        last = slot;
    }
    waits_.push_back({message.after, ++count_, slot});
    std::push_heap(waits_.begin(), waits_.end(), is_later);
}

bool HeldMessages::is_later(const Wait& a, const Wait& b) {
    return a.after != b.after ? a.after > b.after : a.number > b.number;
}

// Moves the messages that may leave now to `due_`, in the order in which they came.
void HeldMessages::collect_due(raft::Token durable) {
    due_.clear();
    while (!waits_.empty() && waits_.front().after <= durable) {
        due_.push_back(waits_.front());
        std::pop_heap(waits_.begin(), waits_.end(), is_later);
        waits_.pop_back();
    }
    std::sort(due_.begin(), due_.end(),
              [](const Wait& a, const Wait& b) { return a.number < b.number; });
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
