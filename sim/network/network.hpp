// The network: decides which messages arrive, and when.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/prng.hpp"
#include "sim/base/time.hpp"
#include "sim/faults/fault.hpp"
#include "sim/interface/process.hpp"
#include "sim/interface/settings.hpp"
#include "sim/network/repeat_counter.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// The fate of one message.
struct Fate {
    enum class Outcome : std::uint8_t { delivered, dropped, held };
    static constexpr std::size_t max_copies = 8;

    Outcome outcome{};
    DropCause cause{};                      // dropped only
    bool is_aimed_at_kind = false;          // dropped only: by a rule for messages of its kind
    std::uint64_t holder = 0;               // held only: the ordinal of the fault that holds it
    std::size_t copies = 0;                 // delivered only: the original and its duplicates
    std::array<Time, max_copies> arrivals;  // when each copy arrives, the original first
    bool is_delayed = false;                // delivered only: a fault added to its latency
    std::optional<Key> damage;              // chooses a bit that flips in all copies
};

// Decides the fate of messages but doesn't carry them. A fate depends only on the active faults and
// on a key: the seed, the link, the message's kind, term, and index, and the number of earlier
// messages in which all of these were the same. Other traffic affects it only on a FIFO link, where
// a message waits for earlier ones.
class Network {
  public:
    Network(std::uint64_t seed, const NetworkSettings& settings,
            std::vector<std::string> message_kinds);
    ~Network();
    Network(const Network&) = delete;

    // Decides the fate of a message. The result is valid until the next call.
    const Fate& send(NodeId from, NodeId to, const MessageLabel& label, Time now);
    // Does the same without counting the message, for the retry of a write to a stream.
    // REQUIRES: send() got that write.
    const Fate& decide_fate(NodeId from, NodeId to, const MessageLabel& label, Time now);

    // Returns false if a partition or cut blocks the link.
    bool is_connected(NodeId from, NodeId to) const { return !blocked_[from.value].contains(to); }
    // Returns true if a message is lost for that reason, and notes that these faults took effect.
    // The world also asks when a message arrives.
    bool stops(NodeId from, NodeId to) {
        if (is_connected(from, to)) return false;
        note_blocking(from, to);
        return true;
    }

    // Returns the number of messages of this kind that were sent on the link. any_kind: of all
    // kinds.
    std::uint64_t sent(std::uint8_t kind, NodeId from, NodeId to,
                       ReplyAnswer answer = ReplyAnswer::any) const;
    const NetworkEffects& effects() const { return effects_; }

    // -- Faults -----------------------------------------------------------------------------------

    // A fault that has ended.
    struct Ended {
        std::uint64_t ordinal = 0;
        std::uint64_t matched = 0;  // as from matched()
    };
    // The consequences of a change of the active faults.
    struct Change {
        std::vector<Ended> ended;
        std::vector<std::uint32_t> freed;  // held packets to deliver now, oldest first
        bool had_effect = false;           // release() and heal() only: a fault acts on fewer links
    };

    // Starts a fault that lasts until it is ended. A partition ends the one before it.
    // REQUIRES: `fault` is a Partition or OnLinks.
    Change impose(const Fault& fault, std::uint64_t ordinal);
    Change end(std::uint64_t ordinal);
    Change release(const Release& release);
    Change heal(const Heal& heal);
    Change end_everything();

    // A message that waits until the fault `holder` releases it.
    struct Held {
        std::uint32_t packet = 0;
        std::uint64_t holder = 0;
        std::uint8_t kind = 0;
        NodeId from;
        NodeId to;
    };
    void hold(const Held& message) { held_.push_back(message); }
    // Returns how many messages an active fault acted on, or nullopt if the fault isn't active.
    // Only a MessageRule counts beyond 1.
    std::optional<std::uint64_t> matched(std::uint64_t ordinal) const;
    // Returns an active fault, without the isolated nodes that were healed; null if it has ended.
    const Fault* rest_of(std::uint64_t ordinal) const;

  private:
    struct Traffic {                          // the messages of one kind on one link
        std::array<std::uint64_t, 3> sent{};  // by the ReplyAnswer of their labels
        RepeatCounter uses;
    };
    struct Link {
        Key key{0};  // made from the seed, the sender, and the receiver
        Time last_arrival;
        Time last_reordered;  // the latest arrival that no other message waits for
        std::vector<Traffic> kinds;
    };
    struct ActiveFault;
    struct MessageInTransit;

    Link& open_link(NodeId from, NodeId to, std::uint8_t kind);
    Key key_of(Link& link, const MessageLabel& label);
    Duration latency(Key key) const;
    const Fate& drop(DropCause cause);
    void apply_faults(MessageInTransit& message);
    void arrange_arrivals(MessageInTransit& message);

    ActiveFault* find(std::uint64_t ordinal) const;
    template <class Condition>
    void free_held(Condition condition, Change& change);
    template <class Condition>
    void end_where(Condition condition, Change& change);
    void note_blocking(NodeId from, NodeId to);
    void update_blocked();
    void add_blocked(const ActiveFault& active);

    Key key_;
    NetworkSettings settings_;
    NetworkEffects effects_;
    std::vector<std::string> message_kinds_;

    std::array<std::vector<Link>, max_addresses> links_;  // by sender and receiver

    std::array<NodeSet, max_addresses> blocked_{};  // by sender: the unreachable receivers
    std::vector<std::unique_ptr<ActiveFault>> active_faults_;  // by increasing ordinal
    bool acts_on_messages_ = false;                            // a Slow or a MessageRule is active
    Fate fate_;                                                // of the last message
    std::vector<Held> held_;                                   // oldest first
};

}  // namespace whitewater::sim
