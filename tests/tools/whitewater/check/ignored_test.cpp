// Tests that `check` says what it ignored, and doesn't decide if that could matter.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/tools/whitewater/check/checked.hpp"

namespace whitewater::tools::ignored_test {
namespace {

TEST(IgnoredInput, IsCountedWithTheFirstOfEachKind) {
    EXPECT_TRUE(ends_with(checked(put_and_get("", R"(,"v":"1")")), 0,
                          {"model kv", "read as jsonl; ignored nothing"}));
    const std::string text = edn_write("1") + "{:type :info, :process :nemesis, :f :kill}\n" +
                             edn_pair("1", "read", "nil, :node \"n1\"", "1, :node \"n1\"");
    EXPECT_TRUE(ends_with(checked(text), 0,
                          {"read as edn", "1 operation (first: 'nemesis' in line 3)",
                           "2 fields (first: 'node' in line 4)"}));
    const auto ignored = nlohmann::json::parse(checked(text, {"--json"}).out)["ignored"];
    EXPECT_EQ(ignored["lines"], 0);
    EXPECT_EQ(ignored["fields"], 2);
    EXPECT_EQ(ignored["first"][1]["name"], "node");
    EXPECT_EQ(ignored["first"][1]["line"], 4);
}

TEST(IgnoredInput, LeavesTheVerdictAloneIfItOnlyDescribesTheOperation) {
    const std::string remarks = R"(,"node":"n1","latencyMs":3,"trace_id":"ab","meta":{"a":1})";
    EXPECT_TRUE(ends_with(checked(put_and_get(remarks, remarks + R"(,"v":"1")")), 0));
    const std::string stale = edn_pair("0 :node 1", "write", "1", "1 :ms 3") +
                              edn_pair("0 :node 1", "write", "2", "2 :ms 4") +
                              edn_pair("1 :node 2", "read", "nil", "1 :ms 5");
    EXPECT_TRUE(ends_with(checked(stale), 3));
    EXPECT_TRUE(
        ends_with(checked(put_and_get(R"(,"color":"red")", R"(,"v":"1")")), 0, {"'color'"}));
}

TEST(IgnoredInput, MakesTheVerdictUndecidedIfItMayBeAResult) {
    for (const std::string name : {"value", "result", "Output", "read_value", "x"}) {
        const std::string text = put_and_get("", ",\"" + name + R"(":"1")");
        EXPECT_TRUE(ends_with(checked(text), 8, {"'" + name + "' in line 4", "--ignore " + name}));
        EXPECT_TRUE(ends_with(checked(text, {"--ignore", name}), 3, {"ignored 1 field"}));
    }
    // Here, ignoring the field would hide a violation.
    EXPECT_TRUE(ends_with(checked(edn_read("nil, :result 7")), 8, {"linearizable as read"}));
    const auto line = nlohmann::json::parse(checked(edn_read("nil, :result 7"), {"--json"}).out);
    EXPECT_EQ(line["verdict"], "undecided");
    EXPECT_EQ(line["verdict_as_read"], "linearizable");
}

TEST(IgnoredInput, MakesTheVerdictUndecidedIfACasMayHaveFailed) {
    const auto cas = [](const std::string& end) {
        return checked(R"({"p":1,"e":"invoke","f":"cas","k":"x","v":[null,"1"]})"
                       "\n"
                       R"({"p":1,"e":"ok",)" +
                       end + "}\n");
    };
    EXPECT_TRUE(ends_with(cas(R"("succeeded":true)"), 0));
    EXPECT_TRUE(ends_with(cas(R"("succeeded":false)"), 8, {"'succeeded'"}));
    EXPECT_TRUE(ends_with(cas(R"("v":false)"), 8, {"'v' in line 2 is false"}));
}

TEST(IgnoredInput, MakesTheVerdictUndecidedIfItMayChangeARequest) {
    EXPECT_TRUE(ends_with(checked(put_and_get(R"(,"stale":true)", "")), 8,
                          {"not linearizable as read", "'stale' in line 3", "returned none"}));
    EXPECT_TRUE(ends_with(
        checked(edn_write("1") + edn_pair("0", "write", "2, :expected 5", "2") + edn_read("1")), 8,
        {"'expected'"}));
    EXPECT_TRUE(
        ends_with(checked("{\"meta\":{\"initial\":\"0\"}}\n" + put_and_get("", R"(,"v":"0")")), 8));
}

TEST(IgnoredInput, MakesTheVerdictUndecidedIfItMayBeAPartOfTheKey) {
    const auto tables = [](const std::string& second) {
        return checked(edn_pair("0 :table 1", "write", "1", "1") +
                       edn_pair("0 :table " + second, "read", "nil", "1"));
    };
    EXPECT_TRUE(ends_with(tables("1"), 0));
    EXPECT_TRUE(ends_with(tables("2"), 8, {"'table' in line 1 may"}));
    EXPECT_TRUE(
        ends_with(checked(edn_write("1") + edn_read("1 :key 2")), 8, {"missing in the call"}));
}

TEST(IgnoredInput, MakesTheVerdictUndecidedIfItContradictsTheRest) {
    EXPECT_TRUE(
        ends_with(checked(edn_pair("0", "write", "1", "2") + edn_read("2")), 8, {"differs from"}));
    EXPECT_TRUE(ends_with(checked(edn_write("1") + edn_read("2 :result 1")), 8, {"'result'"}));
    EXPECT_TRUE(ends_with(checked(edn_write("1") + edn_read("2 :stale? true")), 8, {"'stale?'"}));
}

TEST(IgnoredInput, DoesNotReorderTheClientsIfItIsOfTheNemesis) {
    EXPECT_TRUE(ends_with(checked(edn_pair("0 :time 5", "write", "1", "1") +
                                  edn_pair("1 :time 5", "read", "nil", "nil") +
                                  "{:type :info, :process :nemesis, :f :kill, :time 1}\n"),
                          3));
}

TEST(IgnoredInput, MayExcuseAViolationInLogsOfServers) {
    const auto leaders = [](const char* second, const std::vector<std::string>& options = {}) {
        return checked(fmt::format(R"({{"node":1,"event":"leader","term":1,"group":1}})"
                                   "\n"
                                   R"({{"event":"leader","term":1,{}}})"
                                   "\n",
                                   second),
                       options);
    };
    EXPECT_TRUE(ends_with(leaders(R"("node":2,"group":1)"), 1));
    EXPECT_TRUE(ends_with(leaders(R"("node":2,"group":2)"), 0, {"2 groups"}));
    EXPECT_TRUE(ends_with(leaders(R"("node":2,"group":2)", {"--ignore", "group"}), 1));
    EXPECT_TRUE(ends_with(leaders(R"("node":"1","group":2)"), 7, {"1 server,"}));
    EXPECT_TRUE(ends_with(checked(R"({"node":1,"event":"vote","term":1,"for":2,"granted":false})"
                                  "\n"
                                  R"({"node":1,"event":"vote","term":1,"for":3})"
                                  "\n"),
                          8, {"no vote"}));
}

TEST(IgnoredInput, IsNotAClientWithANameOrALargeNumber) {
    for (const std::string process : {":reader", "\"client-7\"", "18446744073709551615", "\"4\""})
        EXPECT_TRUE(ends_with(checked(edn_write("1") + edn_pair(process, "read", "nil", "2")), 3,
                              {"ignored nothing"}));
    EXPECT_TRUE(ends_with(checked(edn_write("1") + edn_pair(":client-7", "read", "nil", "2")), 3,
                          {"c7's get", "c7 is process client-7"}));
    const std::string other = edn_write("1") + edn_pair(":robot", "double", "nil", "2");
    EXPECT_TRUE(ends_with(checked(other), 8, {"--ignore robot"}));
    EXPECT_TRUE(ends_with(checked(other, {"--ignore", ":robot"}), 0));
}

TEST(IgnoredInput, CannotBeAnEndWithAnotherKey) {
    EXPECT_TRUE(ends_with(checked(put_and_get("", R"(,"k":"y")")), 2, {":4:", "key y"}));
    EXPECT_TRUE(
        ends_with(checked(edn_pair("0", "read", "[1 nil]", "[2 nil]")), 2, {":2:", "key 2"}));
}

// Returns a report of etcd: a put of "1" in revision 2, another in revision 3, and a range.
std::string report_with(const std::string& options, const std::string& found) {
    std::string text;
    for (const int revision : {2, 3})
        text +=
            fmt::format(
                R"({{"ClientId":1,"Input":{{"Type":"txn","Txn":{{"OperationsOnSuccess":[{{"Type":)"
                R"("put-operation","Put":{{"Key":"a","Value":{{"Value":"{0}"}}}}}}]}}}},)"
                R"("Call":{0}000,)"
                R"("Output":{{"Txn":{{}},"Revision":{0}}},"Return":{0}500}})",
                revision) +
            '\n';
    return text + R"({"ClientId":1,"Input":{"Type":"range","Range":{"Start":"a","End":"b",)" +
           options + R"(}},"Call":5000,"Output":{"Range":{"KVs":[)" + found +
           R"(]}},"Return":6000})"
           "\n";
}

TEST(IgnoredInput, IsNotKeysOnlyOfEtcd) {
    const auto keys_only = [](const std::string& found) {
        return checked(report_with(R"("KeysOnly":true)", found));
    };
    EXPECT_TRUE(
        ends_with(keys_only(R"({"Key":"a","Value":{},"ModRevision":3})"), 0, {"ignored nothing"}));
    EXPECT_TRUE(ends_with(keys_only(R"({"Key":"a","Value":{},"ModRevision":9})"), 0));
    EXPECT_TRUE(ends_with(keys_only(R"({"Key":"a","Value":{},"ModRevision":2})"), 3));
    EXPECT_TRUE(ends_with(keys_only(""), 3));
}

TEST(IgnoredInput, MakesAReportOfEtcdUndecidedIfARequestUsesIt) {
    EXPECT_TRUE(
        ends_with(checked(report_with(R"("CountOnly":true)", "")), 8, {"'CountOnly' in line 3"}));
    EXPECT_TRUE(ends_with(checked(report_with(R"("CountOnly":false)", "")), 3, {"1 field"}));
    EXPECT_TRUE(
        ends_with(checked(report_with(R"("Revision":2)", "")), 0, {"1 operation (first: 'range'"}));
    std::string newer = report_with(R"("Limit":0)", "");
    newer.replace(newer.find("put-"), 3, "new");
    EXPECT_TRUE(ends_with(checked(newer), 2, {":1:", "new-operation"}));
}

}  // namespace
}  // namespace whitewater::tools::ignored_test
