// The header that the harness adds to each message of a foreign Raft.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "raft/guest/bookkeeping/call.hpp"
#include "raft/interface/consensus.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft::guest {

// Numbers the messages on each link, for the guests that need ordered links, and says whether the
// message grants a vote, because not every guest tells which votes it counted.
struct Envelope {
    std::uint64_t incarnation = 0;  // of the sender; a restart begins a new connection
    std::uint64_t number = 0;       // from 1 in each incarnation; 0: its process has ended
    Term vote;                      // the term of the vote that the message grants; 0: none
    MessageKind kind{};
    // Apart from a vote. `unknown`: the adapter doesn't say what the message promises.
    enum class Claim : std::uint8_t { nothing, acknowledgement, unknown };
    Claim claim{};
    // On a stream, `number` counts the writes to that.
    struct Stream {
        std::uint8_t action = 0;  // such as WW_STREAM_WRITE; 0: it is a plain message
        bool is_from_dialer = false;
        std::uint32_t number = 0;  // as the dialer knows the stream
    } stream{};

    static constexpr std::size_t size = 32;

    void write(Bytes& out) const {
        const std::size_t begin = out.size();
        out.resize(begin + size);
        store_le(incarnation, out.data() + begin);
        store_le(number, out.data() + begin + 8);
        store_le(vote.value, out.data() + begin + 16);
        out[begin + 24] = std::to_underlying(kind);
        out[begin + 25] = std::to_underlying(claim);
        out[begin + 26] = stream.action;
        out[begin + 27] = stream.is_from_dialer ? 1 : 0;
        store_le(stream.number, out.data() + begin + 28);
    }

    // Appends the packet of a message to `out`, and then its text for traces.
    void wrap(Outgoing& message, ByteView data, std::string_view text, Bytes& out) const {
        const auto begin = static_cast<std::uint32_t>(out.size());
        write(out);
        append(data, out);
        message.kind = kind;
        message.bytes = {begin, append(as_bytes(text), out).end};
        message.text_size = static_cast<std::uint32_t>(text.size());
    }

    // Returns nullopt if the packet is too short.
    static std::optional<Envelope> read(ByteView packet) {
        if (packet.size() < size) return std::nullopt;
        return Envelope{load_le64(packet.data()),
                        load_le64(packet.data() + 8),
                        {load_le64(packet.data() + 16)},
                        static_cast<MessageKind>(packet[24]),
                        static_cast<Claim>(packet[25]),
                        {packet[26], packet[27] != 0, load_le<std::uint32_t>(packet.data() + 28)}};
    }
};

// Makes messages arrive in order and at most once, as over a TCP connection: drops those that were
// overtaken or come twice, as if the connection had been reopened.
class OrderedLinks {
  public:
    bool accept(NodeId from, const Envelope& envelope) {
        Newest& newest = newest_[from.value];
        const Newest arrived{envelope.incarnation, envelope.number};
        if (arrived <= newest) return false;
        newest = arrived;
        return true;
    }

  private:
    using Newest = std::pair<std::uint64_t, std::uint64_t>;  // an incarnation, and a number
    std::array<Newest, max_nodes + 1> newest_{};
};

}  // namespace whitewater::raft::guest
