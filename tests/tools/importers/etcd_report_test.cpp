// Tests how reports of etcd's robustness tests are read.
#include <gtest/gtest.h>

#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/readers/store_history.hpp"
#include "tests/kv/linearizability/mentions.hpp"
#include "tests/tools/importers/read_log.hpp"

namespace whitewater::linearizability::etcd_report_test {
namespace {

// Returns an operation of client 1.
std::string operation(int call, int end, const std::string& input, const std::string& output) {
    return R"({"ClientId":1,"Input":)" + input + R"(,"Call":)" + std::to_string(call) +
           R"(,"Output":)" + output + R"(,"Return":)" + std::to_string(end) + "}\n";
}

std::string range_of(const std::string& start, const std::string& end = "",
                     const std::string& more = "") {
    return R"({"Type":"range","Range":{"Start":")" + start + R"(","End":")" + end + "\"" + more +
           "}}";
}
std::string found(const std::string& pairs, int revision = 9) {
    return R"({"Range":{"KVs":[)" + pairs + R"(],"Count":1},"Revision":)" +
           std::to_string(revision) + "}";
}
std::string pair(const std::string& key, const std::string& value, int revision) {
    return R"({"Key":")" + key + R"(","Value":{"Value":")" + value + R"("},"ModRevision":)" +
           std::to_string(revision) + "}";
}
std::string put_part(const std::string& key, const std::string& value, int lease = 0) {
    return R"({"Type":"put-operation","Put":{"Key":")" + key + R"(","Value":{"Value":")" + value +
           R"("},"LeaseID":)" + std::to_string(lease) + "}}";
}
std::string txn(const std::string& conditions, const std::string& success,
                const std::string& failure = "null") {
    return R"({"Type":"txn","Txn":{"Conditions":)" + conditions + R"(,"OperationsOnSuccess":)" +
           success + R"(,"OperationsOnFailure":)" + failure + "}}";
}
std::string done(int revision, const std::string& results = "{}") {
    return R"({"Txn":{"Failure":false,"Results":[)" + results + R"(]},"Revision":)" +
           std::to_string(revision) + "}";
}
const std::string lost = R"({"Error":"timeout"})";

std::string listing(const std::string& text) {
    const Result<Log> log = read_log(text, "r");
    if (!log) return to_text(log.errors().front());
    const History history = store_history(log.value(), StoreModel::kv).value();
    std::string lines;
    for (const Operation& operation : history.operations())
        lines += describe(operation) + " -> " +
                 std::to_string(static_cast<int>(operation.response.outcome)) + " " +
                 describe(operation.response.value) + "\n";
    return lines;
}

TEST(EtcdReport, IsRecognizedAndReadInTheOrderOfItsTimes) {
    const std::string report =
        operation(30'000, 40'000, range_of("x"), found(pair("x", "1", 2))) +
        operation(10'000, 20'000, txn("null", "[" + put_part("x", "1") + "]"), done(2));
    EXPECT_EQ(detect_format(report), Format::etcd_report);
    EXPECT_EQ(listing(report),
              "c1's put of \"1\" to x -> 1 none\n"
              "c1's get of x -> 1 \"1\"\n");
    const Log log = read_log(report, "r").value();
    EXPECT_EQ(log.operations[1].id, "r:1");
    EXPECT_EQ(log.operations[1].call_time, 30);
}

TEST(EtcdReport, SplitsRequestsIntoOperationsOnKeys) {
    const std::string writes =
        operation(1, 2, txn("[]", "[" + put_part("a1", "1") + "," + put_part("b", "2") + "]"),
                  done(2, "{},{}"));
    EXPECT_EQ(listing(writes + operation(3, 4, range_of("a", "b"), found(pair("a2", "5", 3)))),
              "c1's put of \"1\" to a1 -> 1 none\n"
              "c1's put of \"2\" to b -> 1 none\n"
              "c1's get of a1 -> 1 none\n"
              "c1's get of a2 -> 1 \"5\"\n");
    // With a limit, a key that was not found may exist.
    EXPECT_EQ(listing(writes + operation(3, 4, range_of("a", "b", R"(,"Limit":1)"),
                                         found(pair("a2", "5", 3)))),
              "c1's put of \"1\" to a1 -> 1 none\n"
              "c1's put of \"2\" to b -> 1 none\n"
              "c1's get of a2 -> 1 \"5\"\n");
}

TEST(EtcdReport, TurnsAnExpectedRevisionIntoAnExpectedValue) {
    const auto put_if = [](int revision) {
        return txn(R"([{"Key":"x","ExpectedRevision":)" + std::to_string(revision) + "}]",
                   "[" + put_part("x", "9") + "]");
    };
    const std::string first = operation(1, 2, txn("null", "[" + put_part("x", "1") + "]"), done(4));
    EXPECT_EQ(listing(first + operation(3, 4, put_if(4), done(5))),
              "c1's put of \"1\" to x -> 1 none\n"
              "c1's cas of x from \"1\" to \"9\" -> 1 none\n");
    EXPECT_EQ(listing(operation(3, 4, put_if(0), done(5))),
              "c1's cas of x from none to \"9\" -> 1 none\n");
    // Nobody knows what the key held in revision 7.
    EXPECT_EQ(listing(operation(3, 4, put_if(7), done(8))), "c1's put of \"9\" to x -> 1 none\n");
}

TEST(EtcdReport, LeavesOutWhatProvesNothing) {
    const std::string stale = range_of("x", "", R"(,"Revision":3)");
    const std::string all = operation(1, 2, R"({"Type":"defragment"})", R"({"Revision":1})") +
                            operation(3, 4, stale, found(pair("x", "1", 2))) +
                            operation(5, 6, range_of("x"), lost);
    EXPECT_TRUE(listing(all).contains("no operations")) << listing(all);
    EXPECT_EQ(listing(all + operation(7, 8, txn("null", "[" + put_part("x", "1") + "]"), lost)),
              "c1's put of \"1\" to x -> 0 none\n");
}

TEST(EtcdReport, LetsARevokedLeaseRemoveItsKeys) {
    const std::string put =
        operation(1, 2, txn("null", "[" + put_part("x", "1", 77) + "]"), done(2));
    const std::string revoked = operation(
        3, 4, R"({"Type":"leaseRevoke","LeaseRevoke":{"LeaseID":77}})", R"({"Revision":3})");
    const auto verdict = [&](const std::string& text) {
        const Log log = read_log(text, "r").value();
        return check(store_history(log, StoreModel::kv).value()).judgement;
    };
    const std::string gone = operation(5, 6, range_of("x"), found(""));
    EXPECT_EQ(verdict(put + revoked + gone), Judgement::ok);
    EXPECT_EQ(verdict(put + gone), Judgement::not_linearizable);
}

// The test replaces long values by a hash in answers, but not in every request.
TEST(EtcdReport, RecognizesAHashedValue) {
    EXPECT_EQ(listing(operation(
                  1, 2, txn("null", "[" + put_part("x", "aaaaaaaaaaaaaaaaaaaa") + "]"), done(2))),
              "c1's put of \"hash 932493001\" to x -> 1 none\n");
}

TEST(EtcdReport, CombinesTheFilesOfAllClients) {
    const std::string one = operation(1, 5, txn("null", "[" + put_part("x", "1") + "]"), done(2));
    const std::string two = operation(2, 3, range_of("x"), found(pair("x", "1", 2)));
    const Log log = read_logs({{one, "client-1"}, {two, "client-2"}}).value();
    EXPECT_EQ(log.file, "client-1 and 1 other file");
    ASSERT_EQ(log.operations.size(), 2U);
    EXPECT_EQ(log.operations[1].id, "client-2:1");
    EXPECT_TRUE(
        mentions(to_text(read_logs({{one, "a"}, {"{\"ClientId\":1\n", "b"}}).errors().front()),
                 {"b:1:1:", "never closed"}));
}

TEST(EtcdReport, RejectsRequestsThatItDoesNotKnow) {
    EXPECT_TRUE(mentions(listing(operation(1, 2, R"({"Type":"put"})", "{}")),
                         {"r:1:1:", "\"put\"", "another version"}));
    EXPECT_TRUE(mentions(listing("{\"ClientId\":1}"), {"r:1:1:", "Input", "Return"}));
}

}  // namespace
}  // namespace whitewater::linearizability::etcd_report_test
