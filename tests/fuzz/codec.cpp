// Fuzzes the messages that a server receives. Each message has exactly one encoding, and no message
// makes the server break the rules that don't depend on its peers.
#include "raft/codec/codec.hpp"
#include "kv/store/command.hpp"
#include "kv/store/store.hpp"
#include "sim/base/check.hpp"
#include "sim/base/hash.hpp"
#include "tests/fuzz/fuzz.hpp"
#include "tests/fuzz/watched_server.hpp"

namespace whitewater::fuzz {
namespace {

// Checks that a decoded message is encoded as the same bytes.
void check_message(ByteView bytes) {
    const auto message = raft::decode(bytes);
    if (!message) return;
    Bytes again;
    std::visit([&](const auto& m) { raft::encode(m, again); }, *message);
    CHECK(std::equal(again.begin(), again.end(), bytes.begin(), bytes.end()));
}

void check_client_traffic(ByteView bytes) {
    if (const auto store = kv::Store::restore(bytes))
        CHECK(kv::Store::restore(store->snapshot()).value().hash() == store->hash());
    if (const auto command = kv::decode_command(bytes)) {
        Bytes again;
        kv::encode(*command, again);
        CHECK(std::equal(again.begin(), again.end(), bytes.begin(), bytes.end()));
    }
    if (const auto reply = kv::decode_reply(bytes)) {
        Bytes again;
        kv::encode(*reply, again);
        CHECK(std::equal(again.begin(), again.end(), bytes.begin(), bytes.end()));
    }
}

// Returns the packet with a valid checksum, which includes the tag (raft/codec/codec.hpp).
Bytes with_valid_checksum(ByteView packet) {
    Bytes bytes(packet.begin(), packet.end());
    if (bytes.size() < 8) return bytes;
    const std::uint32_t tag = load_le<std::uint32_t>(bytes.data() + 4);
    store_le(checksum(ByteView(bytes).subspan(8)) + tag, bytes.data());
    return bytes;
}

// Draws a number near one that matters to the server, or any number.
std::uint64_t number(Choices& input, const WatchedServer& server) {
    const std::uint8_t choice = input.byte();
    if (choice == 255) return input.eight_bytes();
    const std::uint64_t anchors[] = {0, server.raft().term().value,
                                     server.raft().log().last().index.value,
                                     server.raft().commit().value};
    return anchors[choice % 4] + choice / 4 % 8 - std::min<std::uint64_t>(anchors[choice % 4], 2);
}

// Draws entries whose terms increase from `before` to at most `last`, as in every valid batch.
std::uint32_t draw_entries(Choices& input, raft::Term before, raft::Term last, Bytes& out) {
    const auto count = static_cast<std::uint32_t>(input.below(5));
    for (std::uint32_t i = 0; i < count; ++i) {
        if (before < last && input.below(2) == 1) ++before.value;
        const auto kind = static_cast<raft::EntryKind>(input.below(3));
        const auto some = [&input] { return NodeSet::from_bits(input.below(16)); };
        if (kind == raft::EntryKind::configuration)
            raft::encode(
                raft::Entry{before, kind, raft::Configuration{some(), some(), some()}.bytes()},
                out);
        else
            raft::encode(raft::Entry{before, kind, input.bytes(input.below(8))}, out);
    }
    return count;
}

// Draws a chunk of a valid snapshot, or an answer about the server's own.
Bytes draw_transfer(Choices& input, const WatchedServer& server) {
    const auto next = [&] { return number(input, server); };
    Bytes out;
    const raft::Term term{next()};
    const std::size_t offset = 20 * input.below(3);
    if (input.below(2) == 0) {
        raft::encode(raft::InstallSnapshotReply{term, input.below(4), server.raft().snapshot().id(),
                                                offset, input.byte()},
                     out);
        return out;
    }
    const raft::Snapshot snapshot({{next()}, {next()}}, 0, Bytes(20));
    const ByteView rest = snapshot.bytes().subspan(offset);
    const raft::Chunk chunk{snapshot.id(), offset, input.below(2) == 0 ? rest : rest.first(20)};
    raft::encode(raft::InstallSnapshot{term, snapshot.last(), snapshot.bytes().size(), 0, chunk},
                 out);
    return out;
}

// Draws a valid message that a faulty peer could send.
Bytes draw_message(Choices& input, const WatchedServer& server) {
    const auto next = [&] { return number(input, server); };
    Bytes out;
    const std::size_t kind = input.below(10);
    const raft::Term term{next()};
    const auto vote_kind = static_cast<raft::VoteKind>(kind % 2);
    if (kind < 2) {
        const raft::Term last_term{next()};
        raft::encode(raft::RequestVote{vote_kind, term, {last_term, {next()}}}, out);
    } else if (kind < 5) {
        const auto answer = static_cast<raft::VoteAnswer>(input.below(2));
        raft::encode(raft::RequestVoteReply{vote_kind, term, answer}, out);
    } else if (kind < 8) {
        raft::AppendEntries m;
        m.term = term;
        m.prev.term = {next()};
        m.prev.index = {next()};
        m.commit = {next()};
        m.read_round = input.below(4);
        Bytes entries;
        m.entries.count = draw_entries(input, m.prev.term, m.term, entries);
        m.entries.bytes = entries;
        raft::encode(m, out);
    } else {
        raft::AppendEntriesReply m;
        m.term = term;
        m.outcome = static_cast<raft::AppendOutcome>(input.below(3));
        m.read_round = input.below(4);
        m.match = {next()};
        m.rejected = {next()};
        m.conflict.term = {next()};
        m.conflict.index = {next()};
        raft::encode(m, out);
    }
    return out;
}

// Plays one packet, event, or restart.
void play(Choices& input, WatchedServer& server) {
    const std::size_t what = input.below(12);
    if (what < 2) {
        const NodeId from{input.byte() % max_addresses};
        const ByteView packet = input.bytes(input.byte());
        check_message(packet);
        check_client_traffic(packet);
        const Bytes valid = with_valid_checksum(packet);
        check_message(valid);
        return server.step(raft::Packet{from, what == 0 ? packet : valid});
    }
    if (what < 5 || what == 10) {
        const NodeId from = node(static_cast<std::uint32_t>(1 + input.below(4)));
        const Bytes packet =
            what == 10 ? draw_transfer(input, server) : draw_message(input, server);
        check_message(packet);
        return server.step(raft::Packet{from, packet});
    }
    if (what == 5) return server.advance_time(milliseconds(input.byte()) * 2);
    if (what == 6) return server.step(raft::Propose{input.bytes(input.below(16))});
    if (what == 7) return server.step(raft::ReadRequest{{input.byte()}});
    if (what == 8) return server.end_sync(input.byte());
    if (what == 9) return server.restart();
    server.step(raft::Compact{server.raft().commit(), input.bytes(input.below(16))});
}

}  // namespace
}  // namespace whitewater::fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    fuzz::Choices input({data, size});
    fuzz::WatchedServer server(input.byte());
    while (!input.is_over()) fuzz::play(input, server);
    server.restart();
    return 0;
}
