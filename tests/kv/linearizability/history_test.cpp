// Tests how histories are recorded, and that misuse is detected.
#include "kv/linearizability/history/history.hpp"

#include <gtest/gtest.h>

#include "sim/base/check.hpp"

namespace whitewater::linearizability::history_test {
namespace {

constexpr OperationId first{7};
constexpr OperationId second{3};

TEST(History, NumbersEventsInTheOrderTheyWereRecordedEvenAtEqualTimes) {
    History history;
    const Time noon{5};
    EXPECT_EQ(history.invoke(first, client(1), Request::put("x", "1"), noon), 0u);
    EXPECT_EQ(history.invoke(second, client(2), Request::get("x"), noon), 1u);
    history.complete(second, Response::read("1"), noon);
    history.complete(first, Response::done(), noon);
    const std::vector<Operation>& operations = history.operations();
    EXPECT_EQ(operations[0].call_position, 0u);
    EXPECT_EQ(operations[1].call_position, 1u);
    EXPECT_EQ(operations[1].return_position, 2u);
    EXPECT_EQ(operations[0].return_position, 3u);
    EXPECT_EQ(operations[1].response, Response::read("1"));
}

TEST(History, NeverCompletesAnAbandonedOperation) {
    History history;
    history.invoke(first, client(1), Request::put("x", "1"));
    EXPECT_EQ(history.open_count(), 1u);
    history.abandon(first, Time{9});
    EXPECT_EQ(history.open_count(), 0u);
    const Operation& operation = history.operations()[0];
    EXPECT_EQ(operation.return_position, never_returned);
    EXPECT_EQ(operation.response.outcome, Outcome::unknown);
    EXPECT_EQ(operation.return_time, Time{9});
    EXPECT_THROW(history.complete(first, Response::done()), CheckFailure);
}

TEST(History, FindsOperationsByTheirId) {
    History history;
    for (std::uint64_t i = 1; i <= 1000; ++i)
        history.invoke(OperationId{i * i}, client(1), Request::get("x"));
    for (std::uint64_t i = 1; i <= 1000; ++i) EXPECT_EQ(history.find(OperationId{i * i}), i - 1);
    EXPECT_FALSE(history.find(OperationId{2}));
}

TEST(History, FindsOperationsThatCameAfterASearch) {
    History history;
    for (std::uint64_t i = 1; i <= 3000; ++i) {
        history.invoke(OperationId{i * i}, client(1), Request::get("x"));
        const std::uint64_t earlier = i / 2 + 1;
        if (i % 500 != 0) continue;
        EXPECT_EQ(history.index_near({earlier * earlier}, 0), earlier - 1);
    }
}

TEST(History, NoticesAnOldIdThatIsUsedAgain) {
    History history;
    for (std::uint64_t i = 2; i <= 9000; ++i)
        history.invoke(OperationId{i * i}, client(1), Request::get("x"));
    const auto call_again_and_search = [&history] {
        history.invoke(OperationId{4}, client(1), Request::get("x"));
        history.find(OperationId{2});
    };
    EXPECT_THROW(call_again_and_search(), CheckFailure);
}

TEST(History, RejectsImpossibleEvents) {
    History history;
    EXPECT_THROW(history.invoke(OperationId{0}, client(1), Request::get("x")), CheckFailure);
    EXPECT_THROW(history.complete(first, Response::done()), CheckFailure);
    history.invoke(first, client(1), Request::get("x"));
    EXPECT_THROW(history.invoke(first, client(1), Request::get("x")), CheckFailure);
    EXPECT_THROW(history.complete(first, Response::cas_failed()), CheckFailure);
    EXPECT_THROW(history.complete(first, Response{}), CheckFailure);
    history.complete(first, Response::read({}));
    EXPECT_THROW(history.complete(first, Response::read({})), CheckFailure);
    EXPECT_THROW(history.abandon(first), CheckFailure);
}

TEST(History, DescribesOperationsInWords) {
    const auto words = [](const Request& request) {
        Operation operation;
        operation.client = client(2);
        operation.request = request;
        return describe(operation);
    };
    EXPECT_EQ(words(Request::get("x")), "c2's get of x");
    EXPECT_EQ(words(Request::put("x", "5")), "c2's put of \"5\" to x");
    EXPECT_EQ(words(Request::remove("x")), "c2's remove of x");
    EXPECT_EQ(words(Request::put("\x1B[31m", "a\nNOT LINEARIZABLE\x07")),
              "c2's put of \"a\\nNOT LINEARIZABLE\\x07\" to \\x1b[31m");
    EXPECT_EQ(words(Request::append("x", "y")), "c2's append of \"y\" to x");
    EXPECT_EQ(words(Request::cas("x", "5", "6")), "c2's cas of x from \"5\" to \"6\"");
}

TEST(History, ShortensLongValuesInTheMiddle) {
    EXPECT_EQ(describe(Value()), "none");
    EXPECT_EQ(describe(Value("")), "\"\"");
    const std::string text = describe(Value(std::string(500, 'a') + std::string(500, 'z')));
    EXPECT_EQ(text,
              "\"aaaaaaaaaaaaaaaaaaaaaaaa...zzzzzzzzzzzzzzzzzzzzzzzz\" (1000 bytes, hash 13557c)");
    EXPECT_NE(describe(Value(std::string(501, 'a') + std::string(499, 'z'))), text);
}

TEST(History, LabelsOnlyTheOperationsThatWhitewaterAdds) {
    History history;
    history.invoke({1}, client(1), Request::get("closing"));
    history.begin_final_operations();
    history.invoke({2}, client(1), Request::put("closing", "closing1.2"));
    history.invoke({3}, client(2), Request::get("closing"));
    history.invoke({4}, client(2), Request::get("x"));
    const std::vector<Operation>& operations = history.operations();
    EXPECT_EQ(describe(operations[0]), "c1's get of closing");
    EXPECT_EQ(describe(operations[1]), "Whitewater's final write #2 of \"closing1.2\" by c1");
    EXPECT_EQ(describe(operations[2]), "Whitewater's final read by c2");
    EXPECT_EQ(describe(operations[3]), "Whitewater's final read of x by c2");
}

}  // namespace
}  // namespace whitewater::linearizability::history_test
