// Checks of recorded histories: the model, the verdict, and errors.
#include "tools/analysis/histories/judge_log.hpp"
#include "tests/tools/importers/read_log.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "tools/analysis/inputs.hpp"

namespace whitewater::tools::judge_log_test {
namespace {

using linearizability::Judgement;
using linearizability::Log;

constexpr std::chrono::milliseconds budget{1'000};

Log read(const std::string& text) {
    return linearizability::read_log(text, "h").value();
}

// Returns an event as Jepsen writes it.
std::string event(int process, const std::string& type, const std::string& f,
                  const std::string& value = "nil") {
    return "{:process " + std::to_string(process) + ", :type :" + type + ", :f :" + f +
           ", :value " + value + "}\n";
}

TEST(JudgeLog, ReturnsALinearizationOfTheLog) {
    const Log log = read(event(0, "invoke", "write", "1") + event(1, "invoke", "read") +
                         event(1, "ok", "read", "nil") + event(0, "ok", "write", "1"));
    const Result<analysis::LogVerdict> verdict = analysis::judge_log(log, "", budget);
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict.value().judgement, Judgement::ok);
    EXPECT_EQ(verdict.value().model, "cas-register");
    EXPECT_EQ(verdict.value().path, "blocks");
    EXPECT_EQ(verdict.value().order, (std::vector<std::size_t>{1, 0}));
}

TEST(JudgeLog, ExplainsWhyThereIsNoLinearization) {
    const Log log = read(event(0, "invoke", "write", "1") + event(0, "ok", "write", "1") +
                         event(1, "invoke", "read") + event(1, "ok", "read", "nil"));
    const analysis::LogVerdict verdict = analysis::judge_log(log, "register", budget).value();
    EXPECT_EQ(verdict.judgement, Judgement::not_linearizable);
    EXPECT_EQ(verdict.core, (std::vector<std::size_t>{1, 0}));
    EXPECT_EQ(verdict.edges,
              (std::vector<std::string>{"c0 put the register \"1\"  before  c1 get the register = "
                                        "none: it returned before the other began"}));
}

TEST(JudgeLog, CountsOtherFailedCasOperations) {
    const analysis::LogVerdict verdict =
        analysis::judge_log(read(R"({"p":0,"e":"invoke","f":"put","k":"x","v":3}
{"p":1,"e":"invoke","f":"cas","k":"x","v":[3,2]}
{"p":0,"e":"ok"}
{"p":1,"e":"ok","r":false}
{"p":2,"e":"invoke","f":"cas","k":"y","v":[3,2]}
{"p":2,"e":"ok","r":false}
{"p":0,"e":"invoke","f":"get","k":"x"}
{"p":0,"e":"ok","v":2})"),
                            "", budget)
            .value();
    EXPECT_EQ(verdict.core, (std::vector<std::size_t>{3}));
    EXPECT_EQ(verdict.failed_cas, 1U);
}

TEST(JudgeLog, MarksTheFaultsOfTheNemesis) {
    const Log log = read(event(0, "invoke", "write", "1") + event(0, "ok", "write", "1") +
                         "{:process :nemesis, :type :info, :f :start, :value nil}" +
                         event(1, "invoke", "read") + event(1, "ok", "read", "1"));
    const analysis::LogVerdict verdict = analysis::judge_log(log, "", budget).value();
    ASSERT_EQ(verdict.timeline.marks.size(), 1u);
    EXPECT_EQ(verdict.timeline.marks[0].at, verdict.timeline.bars[1].from);
}

TEST(JudgeLog, ChoosesAModelThatFitsTheOperations) {
    const Log queue = read(event(0, "invoke", "enqueue", "1") + event(1, "invoke", "dequeue") +
                           event(1, "ok", "dequeue", "1"));
    const analysis::LogVerdict verdict = analysis::judge_log(queue, "", budget).value();
    EXPECT_EQ(verdict.model, "queue");
    EXPECT_EQ(verdict.judgement, Judgement::ok);
    EXPECT_EQ(analysis::judge_log(read(event(0, "invoke", "acquire")), "", budget).value().model,
              "mutex");
}

TEST(JudgeLog, RefusesUnknownModelsAndThoseThatDoNotFit) {
    const Log log = read(event(0, "invoke", "write", "1"));
    const Result<analysis::LogVerdict> queue = analysis::judge_log(log, "queue", budget);
    ASSERT_FALSE(queue);
    const std::string error = to_text(queue.errors().front());
    EXPECT_EQ(error.find("h:1: "), 0U) << error;
    EXPECT_TRUE(error.contains("'write'")) << error;
    const Result<analysis::LogVerdict> none = analysis::judge_log(log, "heap", budget);
    ASSERT_FALSE(none);
    const std::string unknown = to_text(none.errors().front());
    EXPECT_EQ(unknown.find("h: there is no model 'heap'"), 0U) << unknown;
    EXPECT_TRUE(unknown.contains("kv, register, cas-register")) << unknown;
}

// Returns the log with the initial value that the user gave.
Log with_initial(Log log, std::string_view value) {
    log.initial = analysis::initial_value(value, *log.store);
    return log;
}

TEST(JudgeLog, StartsEveryModelWithTheGivenValue) {
    const auto verdict = [](const std::string& text, std::string_view initial) {
        return analysis::judge_log(with_initial(read(text), initial), "", budget).value().judgement;
    };
    const std::string zero = event(0, "invoke", "read") + event(0, "ok", "read", "0");
    EXPECT_EQ(verdict(zero, "0"), Judgement::ok);
    EXPECT_EQ(verdict(zero, "1"), Judgement::not_linearizable);
    const std::string txn = event(0, "invoke", "txn", "[[:r :x nil] [:r :y nil]]") +
                            event(0, "ok", "txn", "[[:r :x 0] [:r :y 0]]");
    EXPECT_EQ(verdict(txn, "0"), Judgement::ok);
    EXPECT_EQ(verdict(txn, "nil"), Judgement::not_linearizable);
    const std::string release = event(0, "invoke", "release") + event(0, "ok", "release");
    EXPECT_EQ(verdict(release, "held"), Judgement::ok);
    EXPECT_EQ(verdict(release, "free"), Judgement::not_linearizable);
    // The queue then holds two equal values, so taking one out is not safe at any time.
    const std::string queue = event(0, "invoke", "enqueue", "1") + event(0, "ok", "enqueue", "1") +
                              event(0, "invoke", "dequeue") + event(0, "ok", "dequeue", "1") +
                              event(0, "invoke", "dequeue") + event(0, "ok", "dequeue", "2");
    EXPECT_EQ(verdict(queue, "[1 2]"), Judgement::ok);
    EXPECT_EQ(verdict(queue, "[2 1]"), Judgement::not_linearizable);
}

TEST(JudgeLog, ReadsAnInitialValueAsTheUserMeansIt) {
    const auto text = [](std::string_view given) {
        linearizability::DataStore store;
        return to_text(analysis::initial_value(given, store));
    };
    EXPECT_EQ(text("0"), "0");
    EXPECT_EQ(text("nil"), "nil");
    EXPECT_EQ(text("[1 2]"), "[1 2]");
    EXPECT_EQ(text(""), "\"\"");
    EXPECT_EQ(text("007"), "\"007\"");
    EXPECT_EQ(text("two words"), "\"two words\"");
    EXPECT_EQ(text("\"3\""), "\"3\"");
}

TEST(JudgeLog, SuggestsAnInitialValueThatWouldExplainEverything) {
    const auto hint = [](const std::string& text) {
        return analysis::judge_log(read(text), "", budget).value().hint;
    };
    const std::string zero = event(0, "invoke", "read") + event(0, "ok", "read", "0");
    EXPECT_TRUE(hint(zero).contains("add --init 0.")) << hint(zero);
    const std::string swapped = event(0, "invoke", "cas", "[0 1]") + event(0, "ok", "cas", "[0 1]");
    EXPECT_TRUE(hint(swapped).contains("add --init 0.")) << hint(swapped);
    const std::string txn = event(0, "invoke", "txn", "[[:r :x nil] [:w :y 2]]") +
                            event(0, "ok", "txn", "[[:r :x 0] [:w :y 2]]");
    EXPECT_TRUE(hint(txn).contains("add --init 0.")) << hint(txn);
    // Another answer is wrong, too, or the value was given.
    EXPECT_EQ(hint(zero + event(0, "invoke", "read") + event(0, "ok", "read", "5")), "");
    EXPECT_EQ(analysis::judge_log(with_initial(read(zero), "1"), "", budget).value().hint, "");
}

TEST(JudgeLog, ReadsElleHistories) {
    const auto txn = [](int process, const std::string& asked, const std::string& answer) {
        return event(process, "invoke", "txn", asked) + event(process, "ok", "txn", answer);
    };
    const std::string appends =
        txn(0, "[[:append 3 1]]", "[[:append 3 1]]") + txn(1, "[[:append 3 2]]", "[[:append 3 2]]");
    const analysis::LogVerdict good =
        analysis::judge_log(read(appends + txn(0, "[[:r 3 nil]]", "[[:r 3 [1 2]]]")), "", budget)
            .value();
    EXPECT_EQ(good.judgement, Judgement::ok);
    EXPECT_EQ(good.model, "kv");
    EXPECT_EQ(
        analysis::judge_log(read(appends + txn(0, "[[:r 3 nil]]", "[[:r 3 [2 1]]]")), "", budget)
            .value()
            .judgement,
        Judgement::not_linearizable);
    const auto several = [&](const std::string& seen) {
        return analysis::judge_log(read(appends +
                                        txn(0, "[[:append 4 7] [:r 3 nil] [:r 4 nil]]",
                                            "[[:append 4 7] [:r 3 " + seen + "] [:r 4 [7]]]") +
                                        txn(1, "[[:r 5 nil]]", "[[:r 5 []]]")),
                                   "", budget)
            .value();
    };
    EXPECT_EQ(several("[1 2]").judgement, Judgement::ok);
    EXPECT_EQ(several("[1 2]").model, "multi-register");
    EXPECT_EQ(several("[1]").judgement, Judgement::not_linearizable);
}

TEST(JudgeLog, StartsListsWithTheInitialValue) {
    const auto verdict = [](const char* initial, const std::string& seen) {
        Log log = read(event(0, "invoke", "txn", "[[:append 3 2]]") +
                       event(0, "ok", "txn", "[[:append 3 2]]") +
                       event(0, "invoke", "txn", "[[:r 3 nil]]") +
                       event(0, "ok", "txn", "[[:r 3 " + seen + "]]"));
        log.initial = analysis::initial_value(initial, *log.store);
        return analysis::judge_log(log, "", budget).value();
    };
    EXPECT_EQ(verdict("[]", "[2]").judgement, Judgement::ok);
    EXPECT_EQ(verdict("[0 1]", "[0 1 2]").judgement, Judgement::ok);
    EXPECT_EQ(verdict("[0 1]", "[2]").judgement, Judgement::not_linearizable);
    for (const std::string& edge : verdict("[]", "[12]").edges)
        EXPECT_FALSE(edge.contains("it saw")) << edge;
}

TEST(JudgeLog, ReadsKeysAndErrorsInHistoryTxt) {
    const auto judgement = [](const std::string& rest) {
        const std::string text = "0 :invoke :write [0 3]\n0 :ok :write [0 3]\n" + rest;
        return analysis::judge_log(read(text), "", budget).value().judgement;
    };
    EXPECT_EQ(judgement("0 :invoke :read [1 nil]\n0 :ok :read [1 nil]\n"), Judgement::ok);
    EXPECT_EQ(judgement("0 :invoke :read [0 nil]\n0 :ok :read [0 nil]\n"),
              Judgement::not_linearizable);
    EXPECT_EQ(judgement("0 :invoke :cas [0 [3 4]]\n0 :fail :cas [0 [3 4]]\tno route (\n"),
              Judgement::ok);
}

// Every release could still take effect later if its end were unknown. So the conflict needs all of
// them, but they explain nothing.
TEST(JudgeLog, ShowsOnlyTheTwoClientsThatHeldTheLock) {
    std::string text;
    for (int round = 0; round < 60; ++round)
        for (const char* f : {"acquire", "release"})
            text += event(round % 3, "invoke", f) + event(round % 3, "ok", f);
    for (const int process : {1, 2})
        text += event(process, "invoke", "acquire") + event(process, "ok", "acquire");
    const analysis::LogVerdict verdict = analysis::judge_log(read(text), "", budget).value();
    ASSERT_EQ(verdict.judgement, Judgement::not_linearizable);
    EXPECT_EQ(verdict.core.size() - verdict.settled, 2U);
    EXPECT_EQ(verdict.core[0], 121U);
    EXPECT_EQ(verdict.core[1], 120U);
    const std::string drawn = to_text(verdict.timeline);
    EXPECT_EQ(std::ranges::count(drawn, '\n'), 2) << drawn;
}

// The budget is too small to find the first wrong answer by a search.
TEST(JudgeLog, NamesAValueThatWasDequeuedTwiceInALongHistory) {
    std::string text;
    for (int value = 0; value < 300; ++value) {
        const std::string number = std::to_string(value);
        text += event(value % 5, "invoke", "enqueue", number) +
                event(value % 5, "ok", "enqueue", number);
    }
    for (int value = 0; value < 300; ++value)
        for (int times = value == 150 ? 2 : 1; times > 0; --times)
            text += event(value % 5, "invoke", "dequeue") +
                    event(value % 5, "ok", "dequeue", std::to_string(value));
    const analysis::LogVerdict verdict = analysis::judge_log(read(text), "", budget).value();
    ASSERT_EQ(verdict.judgement, Judgement::not_linearizable);
    EXPECT_TRUE(verdict.timeline.sentence.contains("150 was enqueued only once"))
        << verdict.timeline.sentence;
    EXPECT_EQ(verdict.core, (std::vector<std::size_t>{451, 450}));
    EXPECT_EQ(verdict.settled, 0U);
}

TEST(JudgeLog, SaysWhichOperationsItCouldCheck) {
    const Result<analysis::LogVerdict> unknown = analysis::judge_log(
        read(event(0, "invoke", "read") + event(1, "invoke", "halve", "1")), "", budget);
    ASSERT_FALSE(unknown);
    const std::string error = to_text(unknown.errors().front());
    EXPECT_EQ(error.find("h:2: "), 0U) << error;
    EXPECT_TRUE(error.contains("'halve'")) << error;
    EXPECT_TRUE(error.contains("enqueue, dequeue")) << error;
}

TEST(JudgeLog, DistinguishesHistoriesFromTraces) {
    EXPECT_TRUE(analysis::is_history("{\"t\":1,\"p\":0,\"e\":\"invoke\"}"));
    EXPECT_TRUE(analysis::is_history("INFO  jepsen.util - 0 :invoke :read nil"));
    EXPECT_FALSE(analysis::is_history("{\"format\":\"whitewater-trace\",\"version\":2}"));
    EXPECT_FALSE(analysis::is_history("WWTRACE\x01\x02"));
    EXPECT_FALSE(analysis::is_history(""));
}

}  // namespace
}  // namespace whitewater::tools::judge_log_test
