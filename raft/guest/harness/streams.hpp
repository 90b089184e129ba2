// The ends of the streams that one start of a server has.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "raft/guest/bookkeeping/context.hpp"
#include "raft/guest/bookkeeping/envelope.hpp"

namespace whitewater::raft::guest {

// Translates between an adapter's streams and the simulator's writes, which arrive once and in
// order (sim/base/stream.hpp). It resets a stream that only one end still knows.
class Streams {
  public:
    // An event for the adapter.
    struct News {
        std::uint32_t kind = 0;
        std::uint64_t stream = 0;
    };

    explicit Streams(Context& context) : context_(context) {}

    // Completes the envelope of an action, and returns its label. Returns nullopt if the stream has
    // ended, which the adapter may not know yet.
    std::optional<StreamLabel> write(const ww_message& message, Envelope& envelope);

    // These may add a reset to the effects.
    std::optional<News> receive(NodeId from, const Envelope& envelope);
    void refuse(NodeId from, const Envelope& envelope);
    std::optional<News> fail(const FailedStream& failed);

    // n1 dials n2, which loses its power before its answer gets through. So like TCP, n1 repeats
    // each dial that has no answer. The first function returns when to call the second, or 0.
    std::int64_t next_repeat_us() const { return next_repeat_us_; }
    void repeat_dials();

    // Ends the streams to a process, and returns those that were still in use.
    std::vector<std::uint64_t> end_all_to(NodeId peer, std::uint64_t incarnation);

  private:
    struct End {
        NodeId peer;
        std::uint64_t incarnation = 0;  // of the peer; 0 until it has accepted
        std::uint64_t written = 0, received = 0;
        bool has_closed = false, has_peer_closed = false;
    };

    StreamLabel label_of(std::uint64_t stream, const End& end, Duration timeout) const;
    void plan_repeat();
    // Sends a reset or the repeat of a dial, of which the adapter knows nothing.
    void send(std::uint32_t action, std::uint64_t stream, const End& end);

    Context& context_;
    std::map<std::uint64_t, End> ends_;
    std::int64_t next_repeat_us_ = 0;
};

}  // namespace whitewater::raft::guest
