// Fuzzes what another server sends: its frames, and the commands and answers in them. The target
// `codec` has the messages of Raft.
#include "kv/store/store.hpp"
#include "kv/store/transaction.hpp"
#include "sim/base/check.hpp"
#include "tests/fuzz/fuzz.hpp"
#include "tools/server/disk/starts.hpp"
#include "tools/server/machine/peer_protocol.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    using namespace whitewater::server;
    fuzz::Choices input({data, size});
    const std::size_t piece = 1 + input.byte();
    kv::Store store;
    std::uint64_t index = 0;
    const auto receive = [&](const Envelope&, ByteView bytes) {
        const std::vector<Start> starts = decode_starts(bytes);
        CHECK(starts.empty() || starts.size() * Start::size == bytes.size());
        if (const auto reply = kv::decode_reply(bytes)) {
            const std::string value = reply->response.value.value_or("");
            if (const auto answer = kv::decode_answer(value)) CHECK(encode(*answer) == value);
        }
        const std::optional<kv::Command> command = kv::decode_command(bytes);
        if (!command) return;
        store.query(command->argument);
        store.apply(*command, ++index, 1);
    };
    PeerSession session({[](const Greeting&) { return true; }, receive});
    while (!input.is_over() && session.receive(input.bytes(piece))) continue;
    CHECK(kv::Store::restore(store.snapshot()).value().hash() == store.hash());
    return 0;
}
