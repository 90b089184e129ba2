// Tests that `check` compares values as data, and that its explanations name what is wrong.
#include <gtest/gtest.h>

#include "tests/tools/whitewater/check/checked.hpp"

namespace whitewater::tools::values_test {
namespace {

int code_of_read(const std::string& written, const std::string& found) {
    return checked(edn_write(written) + edn_read(found)).code;
}

TEST(ValuesOfHistories, AreEqualInAnyOrderIfTheyAreMapsOrSets) {
    EXPECT_EQ(code_of_read("{:a 1, :b #{10 9}}", "{:b #{9 10}, :a 1}"), 0);
    EXPECT_EQ(code_of_read("{:a 1, :b 2}", "{:a 2, :b 1}"), 3);
    EXPECT_EQ(code_of_read("#{1 2}", "#{2 1}"), 0);
    EXPECT_EQ(code_of_read("[1 2]", "[2 1]"), 3);
    EXPECT_EQ(code_of_read("[1 2 3]", "[2 1 3]"), 3);
    EXPECT_TRUE(ends_with(checked(edn_pair("0", "enqueue", "#{1 2}", "nil") +
                                  edn_pair("0", "dequeue", "nil", "#{2 1}")),
                          0));
}

TEST(ValuesOfHistories, AreEqualOnRequestIfTheyAreTheSameNumber) {
    const auto expect_same = [](const std::string& written, const std::string& found) {
        EXPECT_EQ(code_of_read(written, found), 8) << found;
        EXPECT_EQ(checked(edn_write(written) + edn_read(found), {"--ignore=spelling"}).code, 0);
    };
    for (const char* same : {"1500.0", "1.5e3", "15000E-1", "1500.00M"}) expect_same("1500", same);
    expect_same("0.050", "5e-2");
    expect_same("\"1.0\"", "1.0");
    EXPECT_EQ(code_of_read("0.5", "0.05"), 3);
    EXPECT_EQ(code_of_read("18446744073709551615", "18446744073709551614"), 3);
}

TEST(ValuesOfHistories, DifferIfAQuoteIsPartOfAText) {
    EXPECT_EQ(code_of_read(R"(["a" "b" "c"])", R"(["a\" \"b" "c"])"), 3);
}

TEST(ValuesOfHistories, HaveTimesOf64Bits) {
    EXPECT_TRUE(ends_with(checked(edn_pair("0", "read", "nil :time \"1000\"", "1 :time 2e3")), 3,
                          {"at 0.000002s"}));
    for (const std::string start : {"1766000000000", "-1766000000000"})
        EXPECT_TRUE(ends_with(
            checked(fmt::format(R"({{"t":{0}010000,"p":1,"e":"{1}","f":"get","k":"x","v":"1"}})"
                                "\n"
                                R"({{"t":{0}020000,"p":1,"e":"{2}","f":"get","k":"x","v":"1"}})"
                                "\n",
                                start, start[0] == '-' ? "ok" : "invoke",
                                start[0] == '-' ? "invoke" : "ok")),
            3, {"at " + start + (start[0] == '-' ? ".010s" : ".020s")}));
}

std::string edn_failure(const std::string& f, const std::string& value) {
    std::string text = edn_pair("2", f, value, value);
    return text.replace(text.find(":ok"), 3, ":fail");
}

TEST(ValuesOfHistories, ProveNothingIfNoOperationSucceeded) {
    EXPECT_TRUE(ends_with(checked(edn_failure("write", "1")), 7, {"no operation succeeded"}));
    EXPECT_TRUE(ends_with(checked(edn_failure("write", "1"), {"--json"}), 7, {"\"vacuous\""}));
}

TEST(ExplanationOfAHistory, GivesTheEndOfARowAsTheTimeOfItsFailure) {
    EXPECT_TRUE(ends_with(checked("client,op,key,value,start,end,outcome\n1,put,x,a,1,3,ok\n"
                                  "1,put,x,b,11,27,fail\n2,get,x,b,31,42,ok\n"),
                          3, {"was recorded as failed at 27"}));
}

TEST(ExplanationOfAHistory, NamesTheWriteThatWasRecordedAsFailed) {
    EXPECT_TRUE(
        ends_with(checked(edn_write("1") + edn_failure("write", "638") + edn_read("638")), 3,
                  {"c2's put of \"638\" to the register was recorded as failed at line 4"}));
    EXPECT_TRUE(ends_with(
        checked(edn_write("2") + edn_write("1") + edn_failure("cas", "[1 2]") + edn_read("2")), 3,
        {"which was recorded as failed in line 6, had taken effect"}));
    EXPECT_TRUE(
        ends_with(checked(edn_failure("enqueue", "5") + edn_pair("0", "dequeue", "nil", "5")), 3,
                  {"c2's enqueue of 5, which was recorded as failed in line 2"}));
    const std::string read = "[[:r 1 5] [:r 2 nil]]";
    EXPECT_TRUE(
        ends_with(checked(edn_failure("txn", "[[:w 1 5]]") + edn_pair("0", "txn", read, read)), 3,
                  {"recorded as failed in line 2"}));
}

TEST(ExplanationOfAHistory, SaysThatKnossosAcceptsAReadOfNil) {
    EXPECT_TRUE(ends_with(checked(edn_write("1") + edn_read("nil")), 3, {"Knossos takes"}));
    EXPECT_FALSE(checked(edn_write("1") + edn_read("2")).out.contains("Knossos takes"));
}

// Checks a read of the lists x and y, after c0 has appended 1, 2, and 3 to x.
CommandResult after_appends(const std::string& before, const std::string& x,
                            const std::string& y = "nil") {
    std::string text;
    for (const char* parts : {"[[:append :x 1] [:append :x 2]]", "[[:append :x 3]]"})
        text += edn_pair("0", "txn", parts, parts);
    return checked(
        text + before +
        edn_pair("1", "txn", "[[:r :x nil] [:r :y nil]]", "[[:r :x " + x + "] [:r :y " + y + "]]"));
}

TEST(ExplanationOfAHistory, NamesTheElementThatAListLacks) {
    EXPECT_TRUE(ends_with(after_appends("", "[1 2 3]"), 0));
    EXPECT_TRUE(ends_with(after_appends("", "[2 3]"), 3,
                          {"c1's txn read x = [2 3] in line 6, which lacks 1: c0's txn had "
                           "appended it and ended in line 2"}));
    const std::string open =
        "{:type :invoke, :process 5, :value [[:append :x 4] [:append :y 9]]}\n";
    EXPECT_TRUE(ends_with(after_appends(open, "[1 2 3 4]", "[9]"), 0));
    EXPECT_TRUE(
        ends_with(after_appends(open, "[1 2 3 4]"), 3, {"lacks 9, although it saw 4 in x"}));
    const std::string seen = edn_pair("2", "txn", "[[:r :x nil]]", "[[:r :x [1 2 3 4]]]");
    EXPECT_TRUE(ends_with(after_appends(open + seen, "[1 2 3]"), 3, {"lacks 4: c2's txn read"}));
    EXPECT_TRUE(ends_with(after_appends(open + seen, "[2 1 3 4]", "[9]"), 3, {"has 2 before 1"}));
    const std::string one = "[[:append :x 1]]";
    EXPECT_TRUE(ends_with(checked(edn_pair("0", "txn", one, one) +
                                  edn_pair("0", "txn", "[[:r :x nil]]", "[[:r :x []]]")),
                          3, {"lacks 1"}));
}

TEST(ExplanationOfAHistory, NamesTheElementThatAListMustNotHave) {
    EXPECT_TRUE(ends_with(after_appends("", "[1 2 3 3]"), 3, {"has 3 twice"}));
    EXPECT_TRUE(ends_with(after_appends("", "[1 2 3 8]"), 3, {"has 8, but nobody appended"}));
    EXPECT_TRUE(
        ends_with(after_appends(edn_failure("txn", "[[:append :x 8]]"), "[1 2 3 8]"), 3,
                  {"has 8, but c2's txn that appended it was recorded as failed in line 6"}));
}

}  // namespace
}  // namespace whitewater::tools::values_test
