// Tests the sentences about histories of a lock, a queue, a stack, and registers.
#include "kv/linearizability/models/causes.hpp"

#include <gtest/gtest.h>

#include "kv/linearizability/models/models.hpp"
#include "tests/kv/linearizability/mentions.hpp"
#include "tests/tools/importers/read_log.hpp"

namespace whitewater::linearizability::causes_test {
namespace {

using CauseOf = Cause (*)(const Log&, const Core&, const ShouldStop&);

// Returns the sentence about a bad log, given as lines "process type f value".
template <class Model>
std::string said(CauseOf cause_of, const std::vector<std::string>& events) {
    std::string text;
    for (const std::string& event : events) text += "INFO  jepsen.util - " + event + "\n";
    const Log log = read_log(text, "h").value();
    const ModelVerdict verdict = check_model<Model>(operations_for<Model>(log).value());
    EXPECT_EQ(verdict.judgement, Judgement::not_linearizable);
    if (verdict.core.empty()) return {};
    const std::string cause = cause_of(log, verdict.core, {}).sentence;
    return cause.empty() ? conflict(log, verdict.core) : cause;
}

TEST(Causes, NameTwoHoldersOfALock) {
    EXPECT_TRUE(mentions(said<Mutex>(lock_cause, {"1 :invoke :acquire nil", "1 :ok :acquire nil",
                                                  "2 :invoke :acquire nil", "2 :ok :acquire nil",
                                                  "1 :invoke :release nil", "1 :ok :release nil"}),
                         {"acquired twice", "c1's acquire succeeded in line 2",
                          "c2's acquire succeeded in line 4", "no release", "line 1 to line 4"}));
    EXPECT_TRUE(mentions(
        said<Mutex>(lock_cause,
                    {"1 :invoke :acquire nil", "2 :invoke :acquire nil", "3 :invoke :acquire nil",
                     "4 :invoke :release nil", "1 :ok :acquire nil", "2 :ok :acquire nil",
                     "3 :ok :acquire nil", "4 :ok :release nil"}),
        {"acquired twice", "line 1 to line 7", "3 acquires", "only 1 release"}));
}

// A release of another lock doesn't count.
TEST(Causes, ConcernOnlyOneLock) {
    const Log log = read_log(R"({"p":1,"e":"invoke","f":"acquire","k":"a"}
{"p":1,"e":"ok"}
{"p":2,"e":"invoke","f":"acquire","k":"b"}
{"p":2,"e":"ok"}
{"p":2,"e":"invoke","f":"release","k":"b"}
{"p":2,"e":"ok"}
{"p":3,"e":"invoke","f":"acquire","k":"a"}
{"p":3,"e":"ok"})",
                             "h")
                        .value();
    EXPECT_TRUE(mentions(lock_cause(log, {3, 0}, {}).sentence,
                         {"acquired twice", "c1's acquire on a succeeded in line 2",
                          "c3's acquire on a succeeded in line 8", "no release"}));
    EXPECT_EQ(lock_cause(log, {1, 0}, {}).sentence, "");
}

TEST(Causes, NameAReleaseOfALockThatNobodyHeld) {
    EXPECT_TRUE(mentions(said<Mutex>(lock_cause, {"1 :invoke :release nil", "1 :ok :release nil",
                                                  "2 :invoke :acquire nil"}),
                         {"c1's release succeeded in line 2", "nobody had called acquire"}));
    EXPECT_TRUE(mentions(said<Mutex>(lock_cause, {"1 :invoke :acquire nil", "1 :ok :acquire nil",
                                                  "1 :invoke :release nil", "1 :ok :release nil",
                                                  "2 :invoke :release nil", "2 :ok :release nil"}),
                         {"c2's release succeeded in line 6", "nobody held the lock", "2 releases",
                          "only 1 acquire"}));
}

TEST(Causes, NameAWrongDequeue) {
    const std::vector<std::string> one = {"1 :invoke :enqueue 5", "1 :ok :enqueue 5"};
    const auto then = [&](const std::vector<std::string>& more) {
        std::vector<std::string> all = one;
        all.append_range(more);
        return said<Queue>(queue_cause, all);
    };
    EXPECT_TRUE(
        mentions(then({"3 :invoke :dequeue nil", "3 :ok :dequeue 6"}),
                 {"c3's dequeue returned 6 in line 4", "nobody had called enqueue with 6"}));
    EXPECT_TRUE(mentions(then({"1 :invoke :dequeue nil", "1 :ok :dequeue 5",
                               "3 :invoke :dequeue nil", "3 :ok :dequeue 5"}),
                         {"c3's dequeue returned 5 in line 6", "c1's dequeue returned 5 in line 4",
                          "enqueued only once"}));
    EXPECT_TRUE(
        mentions(then({"3 :invoke :dequeue nil", "3 :ok :dequeue nil"}),
                 {"c3's dequeue found nothing in line 4", "c1's enqueue of 5 succeeded in line 2",
                  "called in line 3", "nobody had dequeued 5"}));
    EXPECT_TRUE(
        mentions(then({"2 :invoke :enqueue 6", "2 :ok :enqueue 6", "3 :invoke :dequeue nil",
                       "3 :ok :dequeue 6", "4 :invoke :dequeue nil", "4 :ok :dequeue 5"}),
                 {"c3's dequeue returned 6 in line 6", "5 was ahead of it",
                  "c1's enqueue of 5 succeeded in line 2", "c2's enqueue of 6 was called in line 3",
                  "c4's dequeue", "returned 5", "line 7"}));
}

TEST(Causes, NameAValueThatWasOnTopOfAStack) {
    EXPECT_TRUE(mentions(
        said<Stack>(stack_cause,
                    {"1 :invoke :push 5", "1 :ok :push 5", "2 :invoke :push 6", "2 :ok :push 6",
                     "3 :invoke :pop nil", "3 :ok :pop 5", "4 :invoke :pop nil", "4 :ok :pop 6"}),
        {"c3's pop returned 5 in line 6", "6 was on top of it",
         "c1's push of 5 succeeded in line 2", "c2's push of 6 was called in line 3", "c4's pop",
         "returned 6", "line 7"}));
}

TEST(Causes, NameAWrongReadOfATransaction) {
    const auto of_two = [](const std::string& read) {
        return said<MultiRegister>(
            registers_cause, {"1 :invoke :txn [[w x 1] [w y 2]]", "1 :ok :txn [[w x 1] [w y 2]]",
                              "2 :invoke :txn [[r x nil] [r y nil]]", "2 :ok :txn " + read});
    };
    EXPECT_TRUE(mentions(of_two("[[r x 1] [r y 3]]"),
                         {"c2's txn read y = 3 in line 4", "nothing had written 3 to y"}));
    EXPECT_TRUE(mentions(of_two("[[r x nil] [r y 2]]"),
                         {"c2's txn read y = 2 in line 4 and x = nil",
                          "only the txn that c1 called in line 1", "wrote x = 1"}));
    EXPECT_TRUE(mentions(
        of_two("[[r x nil] [r y nil]]"),
        {"c2's txn read x = nil in line 4", "c1's txn wrote x = 1 and ended in line 2", "line 3"}));
    EXPECT_TRUE(
        mentions(said<MultiRegister>(
                     registers_cause,
                     {"1 :invoke :txn [[w x 1] [w y 2]]", "2 :invoke :txn [[r x nil] [r y nil]]",
                      "2 :ok :txn [[r x 1] [r y nil]]", "1 :ok :txn [[w x 1] [w y 2]]"}),
                 {"c2's txn read x = 1 in line 3 and y = nil",
                  "only the txn that c1 called in line 1", "wrote y = 2"}));
    EXPECT_TRUE(mentions(said<MultiRegister>(registers_cause, {"1 :invoke :txn [[w x 1] [r x nil]]",
                                                               "1 :ok :txn [[w x 1] [r x 2]]"}),
                         {"c1's txn", "[[w x 1] [r x 2]] in line 2", "value of x"}));
}

TEST(Causes, AreReplacedByAListOfAnswersIfNoneIsFound) {
    EXPECT_TRUE(mentions(
        said<Queue>(queue_cause,
                    {"1 :invoke :enqueue 5", "2 :invoke :enqueue 6", "3 :invoke :enqueue 7",
                     "1 :ok :enqueue 5", "2 :ok :enqueue 6", "3 :ok :enqueue 7",
                     "1 :invoke :enqueue 5", "1 :ok :enqueue 5", "4 :invoke :dequeue nil",
                     "4 :ok :dequeue 5", "4 :invoke :dequeue nil", "4 :ok :dequeue 5"}),
        {"c4's dequeue returned 5 in line 12", "cannot be linearized",
         "c4's dequeue returned 5 in line 10", "c2's enqueue of 6 succeeded in line 5"}));
}

}  // namespace
}  // namespace whitewater::linearizability::causes_test
