// Writes and reads greetings and messages. All numbers are little-endian.
#include "tools/server/machine/peer_protocol.hpp"

#include "sim/trace/files/journal.hpp"

namespace whitewater::server {

namespace {

constexpr std::uint32_t magic = 0x31505757U;  // "WWP1"

}  // namespace

Bytes encode(const Greeting& greeting) {
    Bytes bytes;
    Writer to(bytes);
    to.u32(magic);
    to.u64(greeting.cluster);
    to.u32(greeting.from.value);
    to.u32(greeting.to.value);
    to.u64(greeting.identity);
    to.u64(greeting.expected);
    return bytes;
}

Bytes encode(const Envelope& envelope, std::size_t size) {
    Bytes bytes;
    bytes.reserve(20);
    Writer to(bytes);
    to.u32(envelope.from.value);
    to.u32(envelope.to.value);
    to.u64(envelope.id);
    to.u32(static_cast<std::uint32_t>(size));
    return bytes;
}

// Returns false if the greeting is refused. If it is incomplete, `from` is no longer ok.
bool PeerSession::read_greeting(Reader& from) {
    if (from.u32() != magic) return !from.ok();
    const Greeting greeting{from.u64(), {from.u32()}, {from.u32()}, from.u64(), from.u64()};
    if (!from.ok()) return true;
    if (!is_node(greeting.from) || !handlers_.greeted(greeting)) return false;
    peer_ = greeting.from;
    return true;
}

bool PeerSession::receive(ByteView bytes) {
    unread_.append_range(bytes);
    Reader from(unread_);
    if (peer_ == nobody && !read_greeting(from)) return false;
    std::size_t used = 0;
    while (from.ok()) {
        used = from.position();
        const Envelope envelope{{from.u32()}, {from.u32()}, from.u64()};
        const std::uint32_t size = from.u32();
        if (from.ok() && (size > max_message || sim::server_of(envelope.from) != peer_))
            return false;
        const ByteView message = from.raw(size);
        if (from.ok()) handlers_.received(envelope, message);
    }
    unread_.erase(unread_.begin(), unread_.begin() + static_cast<std::ptrdiff_t>(used));
    if (unread_.empty() && unread_.capacity() > 4U << 20U) unread_ = Bytes();
    return true;
}

}  // namespace whitewater::server
