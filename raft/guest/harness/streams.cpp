// Numbers the writes to streams, and decides when a stream is reset.
#include "raft/guest/harness/streams.hpp"

#include "sim/base/check.hpp"

namespace whitewater::raft::guest {

namespace {

// Linux gives up after these times, with its default settings.
constexpr Duration timeout_of_connect = seconds(127), timeout_of_write = seconds(925);

constexpr std::uint64_t first_incoming = std::uint64_t{1} << 32;

constexpr std::uint32_t repeated_dial = 1;  // an action that no adapter has

// Returns the receiver's number for the stream of a packet.
std::uint64_t stream_of(NodeId from, const Envelope& envelope) {
    const std::uint64_t dialer = envelope.incarnation * (max_nodes + 1) + from.value;
    return envelope.stream.number + (envelope.stream.is_from_dialer ? dialer * first_incoming : 0);
}

Envelope::Stream part_for(std::uint64_t stream, std::uint32_t action) {
    return {static_cast<std::uint8_t>(action), stream < first_incoming,
            static_cast<std::uint32_t>(stream)};
}

}  // namespace

// Linux waits at least 200 ms before it repeats a segment, and up to two minutes after a partition.
// That would look like a cluster that doesn't recover, because the limits of scenarios assume that
// a lost message costs one heartbeat.
StreamLabel Streams::label_of(std::uint64_t stream, const End& end, Duration timeout) const {
    return {stream, end.incarnation, std::max(context_.settings.heartbeat / 2, milliseconds(1)),
            timeout};
}

// Checks an adapter's action on a stream, such as a dial, a write, or a close. Numbers it, so that
// the receiver notices a gap, and chooses the timeout after which Linux would give up.
std::optional<StreamLabel> Streams::write(const ww_message& message, Envelope& envelope) {
    const std::uint32_t action = message.stream_action;
    CHECK(context_.adapter.supports(WW_SUPPORTS_STREAMS), "a stream needs WW_SUPPORTS_STREAMS");
    CHECK(action >= WW_STREAM_CONNECT && action <= WW_STREAM_RESET, "{} is no action on a stream",
          action);
    CHECK(message.after_save == 0, "a write to a stream can't wait for a save");
    // This also creates our end. The higher numbers are for streams that other servers dial.
    if (action == WW_STREAM_CONNECT)
        CHECK(message.stream < first_incoming &&
                  ends_.try_emplace(message.stream, End{{message.to}}).second,
              "a new stream needs a new number below 2^32");
    const auto found = ends_.find(message.stream);
    if (found == ends_.end()) return std::nullopt;
    End& end = found->second;
    // The incarnation of the peer is known only once the peer has accepted.
    const bool is_dialing = end.incarnation == 0;
    CHECK(end.peer.value == message.to, "the stream leads to {}", name_of(end.peer));
    CHECK(!is_dialing || action == WW_STREAM_CONNECT || action == WW_STREAM_RESET,
          "the stream isn't accepted yet");
    if (is_dialing) plan_repeat();
    envelope.number = ++end.written;
    envelope.stream = part_for(message.stream, action);
    end.has_closed |= action == WW_STREAM_CLOSE;
    Duration timeout = is_dialing ? timeout_of_connect : timeout_of_write;
    // A dial that was given up during a partition must not arrive after it.
    if (is_dialing && action == WW_STREAM_RESET) timeout = {};
    const StreamLabel label = label_of(message.stream, end, timeout);
    if (action == WW_STREAM_RESET) ends_.erase(found);
    return label;
}

// Updates our end of a stream for an arriving packet, and returns the event for the adapter, if
// any. A packet that skips a number resets the stream, because TCP never delivers after a gap.
std::optional<Streams::News> Streams::receive(NodeId from, const Envelope& envelope) {
    const std::uint32_t action = envelope.stream.action;
    const std::uint64_t stream = stream_of(from, envelope);
    if (action == WW_STREAM_CONNECT) ends_[stream] = {from};
    const auto found = ends_.find(stream);
    if (found == ends_.end()) {
        // The dialer has given up, and its reset was dropped together with its dial. Or an earlier
        // start of this server got the dial.
        if (action == WW_STREAM_ACCEPT || action == repeated_dial) refuse(from, envelope);
        return std::nullopt;
    }
    if (action == repeated_dial) return std::nullopt;  // the answer is on its way
    End& end = found->second;
    end.incarnation = envelope.incarnation;
    end.has_peer_closed |= action == WW_STREAM_CLOSE;
    // After a gap, the stream has failed at its other end, which had still more to write.
    if (action != WW_STREAM_RESET && envelope.number == ++end.received) return News{action, stream};
    ends_.erase(found);
    return News{WW_STREAM_RESET, stream};
}

void Streams::refuse(NodeId from, const Envelope& envelope) {
    send(WW_STREAM_RESET, stream_of(from, envelope), {from, envelope.incarnation});
}

std::optional<Streams::News> Streams::fail(const FailedStream& failed) {
    const auto end = ends_.extract(failed.id);
    if (!end) return std::nullopt;
    if (end.mapped().incarnation != 0) send(WW_STREAM_RESET, failed.id, end.mapped());
    return News{failed.has_timed_out ? WW_STREAM_TIMEOUT : WW_STREAM_RESET, failed.id};
}

std::vector<std::uint64_t> Streams::end_all_to(NodeId peer, std::uint64_t incarnation) {
    std::vector<std::uint64_t> in_use;
    std::erase_if(ends_, [&](const auto& stream_and_end) {
        const auto& [stream, end] = stream_and_end;
        if (end.peer != peer || end.incarnation != incarnation) return false;
        if (!end.has_closed || !end.has_peer_closed) in_use.push_back(stream);
        return true;
    });
    return in_use;
}

void Streams::plan_repeat() {
    if (next_repeat_us_ == 0)
        next_repeat_us_ = context_.clock.now_us + context_.settings.election_max.us;
}

void Streams::repeat_dials() {
    if (next_repeat_us_ == 0 || context_.clock.now_us < next_repeat_us_) return;
    next_repeat_us_ = 0;
    for (const auto& [stream, end] : ends_) {
        if (end.incarnation != 0) continue;
        send(repeated_dial, stream, end);
        plan_repeat();
    }
}

void Streams::send(std::uint32_t action, std::uint64_t stream, const End& end) {
    const bool is_reset = action == WW_STREAM_RESET;
    Envelope envelope{context_.settings.incarnation, 1, {}, MessageKind::other};
    envelope.stream = part_for(stream, action);
    const std::string_view text = is_reset ? "reset" : "connect again";
    Outgoing& message = context_.effects->messages.emplace_back();
    envelope.wrap(message, {}, context_.settings.is_recorded ? text : "", context_.effects->bytes);
    message.to = end.peer;
    message.stream = label_of(stream, end, is_reset ? timeout_of_write : timeout_of_connect);
}

}  // namespace whitewater::raft::guest
