// Tests which operations the models other than the store refuse, and where errors are reported.
#include <gtest/gtest.h>

#include "kv/linearizability/models/models.hpp"
#include "tests/kv/linearizability/mentions.hpp"
#include "tests/tools/importers/read_log.hpp"

namespace whitewater::linearizability::models_errors_test {
namespace {

template <class Model>
std::string error_of(std::string_view text) {
    const Result<Log> log = read_log(text, "h");
    if (!log) return to_text(log.errors().front());
    const auto operations = operations_for<Model>(log.value());
    return operations ? "fine" : to_text(operations.errors().front());
}

// Returns the error for a txn, given the fields of its call and of its end.
std::string txn(const std::string& asked, const std::string& answered) {
    return error_of<MultiRegister>(R"({"p":0,"e":"invoke","f":"txn")" + asked + "}\n" +
                                   R"({"p":0,"e":"ok")" + answered + "}\n");
}

TEST(Models, RejectPartsThatATransactionCannotHave) {
    const std::string fine = R"(,"v":[["r","x",null],["write","y",2]])";
    EXPECT_EQ(txn(fine, R"(,"v":[["r","x",7],["w","y",2]])"), "fine");
    EXPECT_TRUE(mentions(txn(R"(,"v":[["zzz","x",1]])", R"(,"v":[["zzz","x",1]])"),
                         {"h:1:37:", "\"zzz\"", "r, w, or append"}));
    EXPECT_TRUE(mentions(txn(R"(,"v":[["r","x"]])", R"(,"v":[["r","x"]])"),
                         {"h:1:36:", "[\"r\" \"x\"]", "[r register nil]", "[w register value]"}));
    for (const char* none : {"", R"(,"v":"abc")"})
        EXPECT_TRUE(mentions(txn(none, none), {"a txn needs a list of parts"}));
}

TEST(Models, RejectAnswersThatDoNotMatchTheTransaction) {
    const std::string asked = R"(,"v":[["r","x",null],["w","y",2]])";
    EXPECT_TRUE(mentions(txn(asked, ""), {"h:2:", "repeat its 2 parts"}));
    EXPECT_TRUE(mentions(txn(asked, R"(,"v":[["r","x",1]])"), {"h:2:21:", "repeat its 2 parts"}));
    EXPECT_TRUE(mentions(txn(asked, R"(,"v":[["r","z",1],["w","y",2]])"),
                         {"h:2:22:", "[\"r\" \"z\" 1]", "[\"r\" \"x\" nil]"}));
    EXPECT_TRUE(mentions(txn(asked, R"(,"v":[["w","x",1],["w","y",2]])"),
                         {"h:2:22:", "[\"w\" \"x\" 1]", "[\"r\" \"x\" nil]"}));
    EXPECT_TRUE(mentions(txn(asked, R"(,"v":[["r","x",1],["w","y",3]])"),
                         {"h:2:34:", "[\"w\" \"y\" 3]", "[\"w\" \"y\" 2]"}));
    EXPECT_TRUE(mentions(txn(asked, R"(,"v":[["r","x",1],["w","y"]])"),
                         {"h:2:34:", "[\"w\" \"y\"]", "[\"w\" \"y\" 2]"}));
}

TEST(Models, RejectADequeueWhoseAnswerIsCutOff) {
    const std::string call = "INFO  jepsen.util - 1 :invoke :dequeue nil\n";
    EXPECT_EQ(error_of<Queue>(call + "INFO  jepsen.util - 1 :ok :dequeue nil\n"), "fine");
    EXPECT_EQ(error_of<Queue>(call + "INFO  jepsen.util - 1 :info :dequeue\n"), "fine");
    EXPECT_TRUE(mentions(error_of<Queue>(call + "INFO  jepsen.util - 1 :ok :dequeue\n"),
                         {"h:2:", "dequeue", "no value"}));
    EXPECT_TRUE(mentions(
        error_of<Stack>("{:type :invoke :f :pop :process 1}\n{:type :ok :f :pop :process 1}"),
        {"h:2:", "pop", "no value"}));
    EXPECT_EQ(error_of<Stack>(R"({"p":1,"e":"invoke","f":"pop"}
{"p":1,"e":"ok"})"),
              "fine");
}

// An empty queue answers nil, so a nil in the queue could not be distinguished from that.
TEST(Models, RejectAnEnqueueOrPushOfNil) {
    EXPECT_TRUE(mentions(error_of<Queue>(R"({"p":1,"e":"invoke","f":"enqueue","v":null})"),
                         {"h:1:39:", "enqueue", "other than nil"}));
    EXPECT_TRUE(mentions(error_of<Queue>(R"({"p":1,"e":"invoke","f":"enqueue"})"),
                         {"h:1:1:", "enqueue", "other than nil"}));
    EXPECT_TRUE(mentions(error_of<Stack>("{:type :invoke :f :push :process 1 :value nil}"),
                         {"h:1:43:", "push", "other than nil"}));
    EXPECT_TRUE(mentions(error_of<Stack>("{:type :invoke :f :push :process 1 :value :nil}"),
                         {"h:1:43:", "push", "other than nil"}));
    EXPECT_EQ(error_of<Stack>("{:type :invoke :f :push :process 1 :value \"nil\"}"), "fine");
}

template <class Model>
std::string error_with_initial(const std::string& value) {
    const Log log = read_log(R"({"meta":{"init":)" + value + "}}\n" +
                                 R"({"p":0,"e":"invoke","f":"enqueue","v":1})",
                             "h")
                        .value();
    const auto state = initial_state<Model>(log);
    return state ? "fine" : to_text(state.errors().front());
}

TEST(Models, RejectAnInitialValueThatDoesNotSuitThem) {
    EXPECT_EQ(error_with_initial<Queue>(R"(["a"])"), "fine");
    EXPECT_EQ(error_with_initial<Queue>("null"), "fine");
    EXPECT_TRUE(mentions(error_with_initial<Queue>("0"), {"h:1:17:", "a list", "not 0"}));
    EXPECT_TRUE(mentions(error_with_initial<Stack>("0"), {"h:1:17:", "a list", "not 0"}));
    EXPECT_TRUE(mentions(error_with_initial<Mutex>("0"), {"h:1:17:", "held or free", "not 0"}));
    EXPECT_EQ(error_with_initial<Mutex>(R"("held")"), "fine");
    EXPECT_EQ(error_with_initial<MultiRegister>("0"), "fine");
}

}  // namespace
}  // namespace whitewater::linearizability::models_errors_test
