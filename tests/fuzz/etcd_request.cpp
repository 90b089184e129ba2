// Fuzzes etcd's requests. One that is accepted must survive the log, and get a valid response.
#include "sim/base/check.hpp"
#include "tests/fuzz/fuzz.hpp"
#include "tools/server/etcd/translation.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    using namespace whitewater::server;
    fuzz::Choices input({data, size});
    const auto method = static_cast<KvMethod>(input.below(kv_paths.size()));
    const auto decoded = decode_request(method, as_text(input.rest()));
    const auto* const request = std::get_if<KvRequest>(&decoded);
    if (request == nullptr) return 0;
    const kv::Transaction& transaction = request->transaction;
    CHECK(kv::decode_transaction(encode(transaction)) == transaction);
    const bool only_reads = kv::changed_by(transaction).empty();
    CHECK(only_reads || !request->may_be_stale);

    kv::Keyspace keys;
    for (const char* key : {"a", "b", "c", "a"}) keys.put(key, key);
    keys.end_revision();
    const std::uint64_t before = keys.hash();
    const kv::Answer answer = execute(transaction, keys);
    CHECK(kv::decode_answer(encode(answer)) == answer);
    const bool has_failed = answer.failure != kv::Failure::none;
    if (only_reads || has_failed) CHECK(keys.hash() == before);
    if (!has_failed) CHECK(!encode_response(method, transaction, answer, {}).empty());
    return 0;
}
