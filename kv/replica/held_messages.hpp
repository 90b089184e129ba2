// The messages of a server that wait until a write is durable.
#pragma once

#include <array>
#include <cstdint>
#include <span>

#include "raft/interface/consensus.hpp"
#include "sim/base/bytes.hpp"
#include "sim/base/fifo.hpp"
#include "sim/base/ids.hpp"
#include "sim/world/slab.hpp"

namespace whitewater::kv {

// Holds any number of messages. They nearly always come in the order of their tokens.
class HeldMessages {
  public:
    HeldMessages() { last_cumulative_.fill(none); }

    // Keeps a copy of the message until `message.after` is durable.
    void hold(const raft::Outgoing& message, ByteView bytes);

    // Removes the messages that wait for `durable` or an earlier token, and passes them to `send`
    // in the order in which they came. One sync covers many writes, so several acknowledgements can
    // become ready at the same time. The last one covers them all, and the others are left out.
    template <class Send>
    void release(raft::Token durable, Send send) {
        if (waits_.empty() || waits_.front().after > durable) return;
        const std::span<const Wait> due = sort_due(durable);
        for (const Wait& wait : due) {
            const bool is_needed = !is_superseded(held_[wait.slot], durable);
            unlink(held_[wait.slot]);
            if (is_needed) send(held_[wait.slot].message, ByteView(held_[wait.slot].bytes));
            held_.give_back(wait.slot);
        }
        waits_.pop_front(due.size());
    }

  private:
    static constexpr std::uint32_t none = UINT32_MAX;

    struct Held {
        raft::Outgoing message;
        Bytes bytes;
        // The neighbors among the cumulative messages to the same receiver.
        std::uint32_t earlier = none;
        std::uint32_t later = none;
    };
    struct Wait {
        raft::Token after;
        std::uint64_t number = 0;  // messages are numbered as they come
        std::uint32_t slot = 0;
    };

    std::span<const Wait> sort_due(raft::Token durable);
    bool is_superseded(const Held& held, raft::Token durable) const;
    void unlink(const Held& held);

    sim::Slab<Held> held_;
    Fifo<Wait> waits_;                                            // by token, and then by number
    std::array<std::uint32_t, max_addresses> last_cumulative_{};  // by receiver
    std::uint64_t count_ = 0;
};

}  // namespace whitewater::kv
