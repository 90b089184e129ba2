// Tests that `check` reads what Jepsen and its relatives write.
#include <gtest/gtest.h>

#include "tests/tools/whitewater/check/checked.hpp"

namespace whitewater::tools::jepsen_test {
namespace {

// Returns a write of 123 and a read, in lines that begin with `prefix`.
std::string logged_with(const std::string& prefix, const std::string& found) {
    return fmt::format(
        "{0}0\t:invoke\t:write\t123\n{0}0\t:ok\t:write\t123\n"
        "{0}1\t:invoke\t:read\tnil\n{0}1\t:ok\t:read\t{1}\n",
        prefix, found);
}

constexpr const char* prefix_of_log =
    "2026-01-02 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ";

TEST(JepsenInput, MayBeALogOrTheConsole) {
    const std::string before = "[main] starting\n{:gen ({:type :invoke,\n :f :read})}\n";
    for (const std::string prefix :
         {prefix_of_log, "INFO [2026-01-02 10:00:00,001] jepsen worker 0 - jepsen.util ",
          "\x1B[34mINFO\x1B[m [10:00] jepsen worker 0 - \x1B[36mjepsen.print\x1B[m ",
          "10:00 INFO [jepsen worker 0] jepsen.util: [ 1350 ] ", "10:00 my.logger "}) {
        const auto log_with = [&](const char* found) {
            return fmt::format("{}{}WARN crashed\njava.io.IOException\n\tat a.b\n :type :ok\n",
                               before, logged_with(prefix, found));
        };
        EXPECT_TRUE(ends_with(checked(log_with("123")), 0,
                              {"2 operations", "ignored 7 lines (first: line 1"}));
        EXPECT_TRUE(ends_with(checked(log_with("5")), 3, {"line 7"}));
    }
}

TEST(JepsenInput, HasNoObservationInAFailedCasOfALog) {
    const std::string prefix = "INFO [10:00] jepsen worker 0 - jepsen.util ";
    EXPECT_TRUE(
        ends_with(checked(logged_with(prefix, "123") + prefix + "0\t:invoke\t:cas\t[123 1]\n" +
                          prefix + "0\t:fail\t:cas\t[123 1]\n"),
                  0));
}

TEST(JepsenInput, IsRefusedIfItHasTwoTests) {
    const std::string test = "INFO [10:00] jepsen test runner - jepsen.core Running test:\n" +
                             logged_with(prefix_of_log, "123");
    EXPECT_TRUE(ends_with(checked(test), 0));
    EXPECT_TRUE(ends_with(checked(test + test), 2, {":6:", "another test"}));
}

TEST(JepsenInput, MayHaveErrorsOfSeveralLines) {
    const std::string failed =
        "2\t:invoke\t:read\tnil\n2\t:fail\t:read\tnil\t[:gave-up reply {\n  from: \"n1\n}]\n";
    EXPECT_TRUE(ends_with(checked(failed + logged_with("", "123")), 0, {"2 lines (first: line 3"}));
    EXPECT_TRUE(ends_with(checked(logged_with("", "123\tslow")), 0, {"'error' in line 4"}));
    EXPECT_TRUE(ends_with(checked(logged_with("", "123") + "garbage\n"), 2, {":5:"}));
}

TEST(JepsenInput, MayHaveAnyLiteralInAnUnusedField) {
    for (const std::string literal :
         {"##Inf", "##-Inf", "##NaN", "#\"a\\d+\"", "#'jepsen.core/run!",
          "#<Thread Thread[main,5]>", "#object[java.net.URL 0x3c \"x\"]", "#:db{:a 1/2}",
          "#(inc %)", "\"\\x1b\"", "1.5M"})
        EXPECT_TRUE(ends_with(
            checked(edn_write("1") + edn_read("2, :latency " + literal), {"--ignore=latency"}), 3,
            {"'latency'"}))
            << literal;
    EXPECT_TRUE(ends_with(checked(put_and_get(R"(,"latency":NaN)", R"(,"ms":-Infinity)"),
                                  {"--ignore=latency", "--ignore=ms"}),
                          3));
}

TEST(JepsenInput, MayBeCutOffAnywhereInItsLastLine) {
    const std::string json = R"([{"type":"invoke","process":0,"f":"write","value":1},)"
                             R"({"type":"ok","process":0,"f":"write","value":1},)"
                             "\n"
                             R"({"type":"invoke","process":0,"f":"write","value":"\u00e9"}])"
                             "\n";
    for (const std::string& text :
         {edn_write("123") + edn_read("123"), '[' + edn_write("1") + edn_read("1") + "]\n", json,
          put_and_get("", R"(,"v":"1")"), logged_with("", "123"),
          logged_with(prefix_of_log, "123")})
        for (std::size_t size = text.rfind('\n', text.size() - 3) + 1; size < text.size(); ++size) {
            const std::string part = text.substr(0, size);
            const bool is_in_number = part.ends_with("read\t1") || part.ends_with("read\t12");
            EXPECT_TRUE(ends_with(checked(part), is_in_number ? 8 : 0)) << part;
        }
    EXPECT_TRUE(
        ends_with(checked(edn_write("1") + edn_read("2") + "{:type :inv"), 3, {"line 5, cut-off"}));
}

TEST(JepsenInput, IsNotTakenForCutOffIfABraceIsMissingEarlier) {
    EXPECT_TRUE(
        ends_with(checked(edn_write("1") + "{:type :invoke\n" + edn_read("2") + " "), 2, {":3:"}));
}

TEST(JepsenInput, MayBeJson) {
    const auto events = [](const char* between, const char* found) {
        return fmt::format(R"({{"type":"invoke","process":0,"f":"write","value":1}}{0})"
                           R"({{"type":"info","process":"nemesis","f":"kill"}}{0})"
                           R"({{"type":"ok","process":0,"f":"write","value":1}}{0})"
                           R"({{"type":"invoke","process":0,"f":"read"}}{0})"
                           R"({{"type":"ok","process":0,"f":"read","value":{1}}})",
                           between, found);
    };
    EXPECT_TRUE(ends_with(checked('[' + events(",\n", "1") + ']'), 0, {"read as json;"}));
    EXPECT_TRUE(ends_with(checked('[' + events(",", "2") + ']'), 3));
    EXPECT_TRUE(ends_with(checked(events("\n", "2")), 3));
}

TEST(JepsenInput, MayHaveTransactionsInTheFormsOfElle) {
    const auto txns = [](const std::string& fields, const std::string& found) {
        return fmt::format(
            "{{:type :invoke {0} :value [[:w 1 1] [:w 2 1]]}}\n{{:type :ok {0} :value [[:w 1 1] "
            "[:w 2 1]]}}\n"
            "{{:type :invoke {0} :value [[:r 1 <nil>] [:r 2]]}}\n"
            "{{:type :ok {0} :value [[:r 1 1] [:r 2 {1}]]}}\n",
            fields, found);
    };
    for (const std::string fields : {":process 0", "", ":process 0 :f :read"}) {
        EXPECT_TRUE(ends_with(checked(txns(fields, "1")), 0, {"multi-register"}));
        EXPECT_TRUE(ends_with(checked(txns(fields, "nil"), {"--model", "rw-register"}), 3));
    }
    EXPECT_TRUE(ends_with(checked("{:type :ok, :process 0, :value [[:r 1 1]]}\n"), 2,
                          {"without the calls"}));
}

TEST(JepsenInput, MayHaveAFlatCas) {
    const std::string start = edn_write("[7 1]");
    EXPECT_TRUE(
        ends_with(checked(start + edn_pair("0", "cas", "[7 1 2]", "[7 1 2]")), 0, {"model kv"}));
    EXPECT_TRUE(ends_with(checked(start + edn_pair("0", "cas", "[7 3 2]", "[7 3 2]")), 3));
}

TEST(JepsenInput, StartsWithoutKeysUnlessItIsOfPorcupine) {
    const auto get = [](const char* found) { return edn_pair("0 :key 1", "read", "nil", found); };
    EXPECT_TRUE(ends_with(checked(get("nil")), 0, {"read as edn"}));
    EXPECT_TRUE(ends_with(checked(get("\"\"")), 0, {"read as porcupine"}));
    EXPECT_TRUE(ends_with(checked(get("nil"), {"--format", "porcupine"}), 3));
    EXPECT_TRUE(ends_with(checked(edn_write("{:key 1}") + edn_read("{:key 1}")), 0));
}

TEST(JepsenInput, IsRefusedByNameIfNoModelFits) {
    const std::string add = edn_pair("0", "add", "2", "2");
    EXPECT_TRUE(ends_with(checked(add + edn_read("4")), 2, {":1:", "counters are not supported"}));
    EXPECT_TRUE(ends_with(checked(add + edn_read("#{2}")), 2, {"sets are not supported"}));
    EXPECT_TRUE(ends_with(checked(edn_write("2") + edn_read("#{2}")), 2, {"sets are not"}));
    EXPECT_TRUE(ends_with(checked(edn_read("{0 10, 1 10}")), 2, {"banks are not supported"}));
    EXPECT_TRUE(
        ends_with(checked(edn_pair("0", "append", "2", "2") + edn_read("[2]")), 2, {"lists"}));
    EXPECT_TRUE(ends_with(checked(add, {"--model", "bank"}), 2, {"banks are not supported"}));
    EXPECT_TRUE(ends_with(checked(edn_read("[2]"), {"--model", "register"}), 3));
}

TEST(JepsenInput, NamesElleIfItIsTooHard) {
    std::string text;
    for (const char* type : {"invoke", "ok"})
        for (int process = 0; process < 40; ++process)
            text += fmt::format("{{:type :{0} :process {1} :value [[:w {1} 1] [:w 99 {1}]]}}\n",
                                type, process);
    const std::string read = "[[:r 99 77] [:r 0 1]]";
    EXPECT_TRUE(ends_with(checked(text + edn_pair("0", "txn", read, read), {"--budget", "0ms"}), 8,
                          {"Elle"}));
}

}  // namespace
}  // namespace whitewater::tools::jepsen_test
