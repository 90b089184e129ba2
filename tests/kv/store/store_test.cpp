// The store's operations, its sessions, and the hash of its state.
#include "kv/store/store.hpp"

#include <gtest/gtest.h>

#include <string>

namespace whitewater::kv::store_test {
namespace {

// Applies each command at the next index, in term 3.
class StoreTest : public ::testing::Test {
  protected:
    Store::Result apply(std::uint32_t by, std::uint64_t sequence, const Request& request) {
        Command command;
        command.op = OperationId{by * 1000 + sequence};
        command.client = client(by);
        command.sequence = sequence;
        command.attempt = 1;
        command.kind = request.kind;
        command.key = request.key;
        command.argument = request.argument;
        command.expected = request.expected;
        return store.apply(command, ++index, 3);
    }
    // Applies the next command of c1.
    Response run(const Request& request) { return apply(1, ++sequence_of_c1, request).response; }

    Store store;
    std::uint64_t index = 0;
    std::uint64_t sequence_of_c1 = 0;
};

TEST_F(StoreTest, GetReturnsTheValue) {
    EXPECT_EQ(run(Request::get("x")), Response::read(std::nullopt));
    run(Request::put("x", "1"));
    EXPECT_EQ(run(Request::get("x")), Response::read("1"));
    EXPECT_EQ(store.read("x"), "1");
    EXPECT_EQ(store.read("y"), std::nullopt);
}

TEST_F(StoreTest, PutReplacesTheValue) {
    EXPECT_EQ(run(Request::put("x", "1")), Response::done());
    EXPECT_EQ(run(Request::put("x", "")), Response::done());
    EXPECT_EQ(store.read("x"), "");
}

TEST_F(StoreTest, RemoveDeletesTheKeyIfItExists) {
    run(Request::put("x", "1"));
    EXPECT_EQ(run(Request::remove("x")), Response::done());
    EXPECT_EQ(store.read("x"), std::nullopt);
    EXPECT_EQ(run(Request::remove("x")), Response::done());
    EXPECT_TRUE(store.contents().empty());
}

TEST_F(StoreTest, AppendExtendsOrCreatesTheValue) {
    EXPECT_EQ(run(Request::append("x", "a;")), Response::done());
    EXPECT_EQ(run(Request::append("x", "b;")), Response::done());
    EXPECT_EQ(store.read("x"), "a;b;");
}

TEST_F(StoreTest, CasReplacesTheExpectedValue) {
    run(Request::put("x", "1"));
    EXPECT_EQ(run(Request::cas("x", "1", "2")), Response::done());
    EXPECT_EQ(store.read("x"), "2");
}

TEST_F(StoreTest, AFailedCasReturnsTheValueAndChangesNothing) {
    run(Request::put("x", "1"));
    EXPECT_EQ(run(Request::cas("x", "0", "2")), Response::cas_failed_seeing("1"));
    EXPECT_EQ(store.read("x"), "1");
    EXPECT_EQ(run(Request::cas("y", "", "2")), Response::cas_failed_seeing(std::nullopt));
    EXPECT_EQ(store.read("y"), std::nullopt);
}

// -- Sessions (§6.3) ------------------------------------------------------------------------------

TEST_F(StoreTest, ARetryIsAnsweredFromTheSessionAndNotExecuted) {
    const auto first = apply(1, 1, Request::append("x", "a"));
    EXPECT_EQ(first.taken, Store::Taken::executed);
    apply(2, 1, Request::append("x", "b"));
    const std::uint64_t before = store.hash();

    const auto again = apply(1, 1, Request::append("x", "a"));
    EXPECT_EQ(again.taken, Store::Taken::duplicate);
    EXPECT_EQ(again.response, first.response);
    EXPECT_EQ(again.index, 1U);  // of the first attempt, not of the retry
    EXPECT_EQ(again.term, 3U);
    EXPECT_EQ(store.read("x"), "ab");
    EXPECT_EQ(store.hash(), before);
}

TEST_F(StoreTest, ARetryGetsTheFirstResponseEvenIfTheValueHasChanged) {
    run(Request::put("x", "1"));
    const auto first = apply(2, 1, Request::cas("x", "0", "2"));
    run(Request::put("x", "0"));
    const auto again = apply(2, 1, Request::cas("x", "0", "2"));
    EXPECT_EQ(first.response, Response::cas_failed_seeing("1"));
    EXPECT_EQ(again.response, first.response);
    EXPECT_EQ(store.read("x"), "0");
}

TEST_F(StoreTest, AnOutdatedCommandIsNotExecuted) {
    apply(1, 2, Request::put("x", "new"));
    const std::uint64_t before = store.hash();
    EXPECT_EQ(apply(1, 1, Request::put("x", "old")).taken, Store::Taken::outdated);
    EXPECT_EQ(store.read("x"), "new");
    EXPECT_EQ(store.hash(), before);
    // The session still knows the client's last command.
    EXPECT_EQ(apply(1, 2, Request::put("x", "new")).taken, Store::Taken::duplicate);
}

TEST_F(StoreTest, EachClientHasItsOwnSession) {
    EXPECT_EQ(apply(1, 5, Request::append("x", "a")).taken, Store::Taken::executed);
    EXPECT_EQ(apply(63, 5, Request::append("x", "b")).taken, Store::Taken::executed);
    EXPECT_EQ(apply(2, 1, Request::append("x", "c")).taken, Store::Taken::executed);
    EXPECT_EQ(store.read("x"), "abc");
}

// -- The hash -------------------------------------------------------------------------------------

TEST_F(StoreTest, TheHashCoversKeysAndValues) {
    const auto hash_after = [this](const Request& request) {
        store = Store();
        index = 0;
        apply(1, 1, request);
        return store.hash();
    };
    EXPECT_EQ(hash_after(Request::put("x", "1")), hash_after(Request::put("x", "1")));
    EXPECT_NE(hash_after(Request::put("x", "1")), hash_after(Request::put("x", "2")));
    EXPECT_NE(hash_after(Request::put("x", "1")), hash_after(Request::put("y", "1")));
    EXPECT_NE(hash_after(Request::put("x", "")), hash_after(Request::remove("x")));
    EXPECT_NE(hash_after(Request::put("xy", "z")), hash_after(Request::put("x", "yz")));
}

TEST_F(StoreTest, TheHashChangesIfTwoValuesAreSwapped) {
    apply(1, 1, Request::put("x", "1"));
    apply(1, 2, Request::put("y", "2"));
    const std::uint64_t straight = store.hash();
    store = Store();
    index = 0;
    apply(1, 1, Request::put("x", "2"));
    apply(1, 2, Request::put("y", "1"));
    EXPECT_NE(store.hash(), straight);
}

TEST_F(StoreTest, TheHashCoversSessions) {
    run(Request::put("x", "1"));
    const std::uint64_t before = store.hash();
    run(Request::get("x"));  // changes no values
    EXPECT_NE(store.hash(), before);

    const auto hash_if_read_by = [](std::uint32_t by) {
        StoreTest_TheHashCoversSessions_Test other;
        other.apply(by, 1, Request::get("x"));
        return other.store.hash();
    };
    EXPECT_NE(hash_if_read_by(1), hash_if_read_by(2));
}

TEST_F(StoreTest, TheHashCoversTheResponsesInSessions) {
    const auto hash_after_reading = [this](const char* key) {
        store = Store();
        index = 0;
        apply(2, 1, Request::put("x", "1"));
        apply(1, 1, Request::get(key));
        return store.hash();
    };
    EXPECT_NE(hash_after_reading("x"), hash_after_reading("y"));
}

// A get and a failed cas return the same value.
TEST_F(StoreTest, TheHashCoversTheOutcomesInSessions) {
    const auto hash_after = [this](const Request& request) {
        store = Store();
        index = 0;
        apply(2, 1, Request::put("x", "1"));
        apply(1, 1, request);
        return store.hash();
    };
    EXPECT_NE(hash_after(Request::get("x")), hash_after(Request::cas("x", "0", "2")));
}

TEST_F(StoreTest, TheHashForgetsDeletedValuesButNotTheRevision) {
    const auto hash_after_deleting = [this](const char* key, const char* value) {
        store = Store();
        index = 0;
        apply(1, 1, Request::put(key, value));
        apply(1, 2, Request::remove(key));
        return store.hash();
    };
    const std::uint64_t by_detour = hash_after_deleting("x", "1");
    EXPECT_EQ(hash_after_deleting("y", "2"), by_detour);
    store = Store();
    index = 1;
    apply(1, 2, Request::remove("x"));
    EXPECT_NE(store.hash(), by_detour);
}

TEST_F(StoreTest, KeepsAnyNumberOfSessionsInASnapshot) {
    constexpr std::uint64_t late = std::uint64_t{7} << 40;
    const auto some_client = [](std::uint32_t i) { return i * 7'919 % 100'003 + 1; };
    for (std::uint32_t i = 0; i < 1'000; ++i)
        apply(some_client(i), late, Request::append("x", "a"));
    const std::uint64_t before = store.hash();
    store = Store::restore(store.snapshot()).value();
    for (std::uint32_t i = 0; i < 1'000; ++i) {
        EXPECT_EQ(apply(some_client(i), late, Request::append("x", "a")).index, i + 1);
        EXPECT_EQ(apply(some_client(i), 9, Request::remove("x")).taken, Store::Taken::outdated);
    }
    EXPECT_EQ(store.hash(), before);
}

TEST(Sessions, ExpireAtTheSameIndexAfterASnapshot) {
    Store store(3);
    Command append{{1}, client(1), 1, 1, OperationKind::append, "x", "a", ""};
    EXPECT_EQ(store.apply(append, 5, 1).taken, Store::Taken::opened);
    EXPECT_EQ(store.apply(append, 6, 1).index, 5U);  // a copy gets the same session
    append.session = 5;
    EXPECT_EQ(store.apply(append, 7, 1).taken, Store::Taken::executed);
    Store restored = Store::restore(store.snapshot(), 3).value();
    for (Store* each : {&store, &restored}) {
        EXPECT_EQ(each->apply(append, 10, 1).taken, Store::Taken::duplicate);
        EXPECT_EQ(each->apply(append, 14, 1).taken, Store::Taken::expired);
        EXPECT_EQ(each->read("x"), "a");
    }
    EXPECT_EQ(restored.hash(), store.hash());
}

}  // namespace
}  // namespace whitewater::kv::store_test
