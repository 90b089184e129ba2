// Tests explanations that run out of their budget. They must be true, and must say that they are
// cut short.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "tests/kv/linearizability/long_history.hpp"
#include "tests/kv/linearizability/random_history.hpp"

namespace whitewater::linearizability::explanation_budget_test {
namespace {

constexpr std::uint32_t operations = 5'000;

// Returns the history with a different answer to one operation.
History with_other_answer(const History& history, std::size_t index, const std::string& value) {
    std::vector<std::pair<Position, const Operation*>> events;
    for (const Operation& operation : history.operations()) {
        events.emplace_back(operation.call_position, &operation);
        if (operation.response.outcome != Outcome::unknown)
            events.emplace_back(operation.return_position, &operation);
    }
    std::ranges::sort(events);
    History other(history.initial());
    for (const auto& [at, operation] : events) {
        const bool is_liar = operation == &history.operations()[index];
        if (at == operation->call_position)
            other.invoke(operation->id, operation->client, operation->request);
        else
            other.complete(operation->id, is_liar ? Response::read(value) : operation->response);
    }
    return other;
}

// A history with five values on one key and one wrong get near its end. No answer identifies its
// write, and a write that is forgotten could bring its value back at any later time. So hundreds of
// answers are needed for the contradiction, and each check is a hard one.
const History& hard_history() {
    static const History hard = [] {
        const History good = long_history({.form = Form::few_values, .operations = operations});
        for (std::size_t i = operations * 9 / 10; i < operations; ++i) {
            if (good.operations()[i].request.kind != Kind::get) continue;
            for (const Operation& other : good.operations()) {
                if (other.request.kind != Kind::put) continue;
                History bad = with_other_answer(good, i, std::string(other.request.argument));
                if (judge(bad).judgement == Judgement::not_linearizable) return bad;
                if (other.call_position > 100) break;
            }
        }
        return good;
    }();
    return hard;
}

void expect_true_but_short(const Violation& violation) {
    EXPECT_FALSE(violation.is_core_minimal);
    EXPECT_TRUE(violation.sentence.contains("ran out")) << violation.sentence;
    EXPECT_EQ(check(with_answers_only_to(hard_history(), violation.core)).judgement,
              Judgement::not_linearizable);
}

TEST(ExplanationBudget, IsLimitedAndTheCoreIsStillAContradiction) {
    std::size_t core_before = operations + 1;
    const std::uint64_t enough = check(hard_history()).violation->visits;
    for (const std::uint64_t limit : {std::uint64_t{0}, enough / 4, enough / 2}) {
        SCOPED_TRACE(limit);
        const Verdict verdict = check(hard_history(), {.visits_to_explain = limit});
        ASSERT_EQ(verdict.judgement, Judgement::not_linearizable);
        EXPECT_LE(verdict.violation->visits, limit + limit / 2 + 32 * operations);
        EXPECT_LE(verdict.violation->core.size(), core_before);
        core_before = verdict.violation->core.size();
        expect_true_but_short(*verdict.violation);
    }
    EXPECT_LE(core_before, operations);
}

TEST(ExplanationBudget, IsDeterministic) {
    const Verdict one = check(hard_history(), {.visits_to_explain = 20'000});
    const Verdict other = check(hard_history(), {.visits_to_explain = 20'000});
    EXPECT_EQ(one.violation->core, other.violation->core);
    EXPECT_EQ(one.violation->visits, other.violation->visits);
}

TEST(ExplanationBudget, EndsWhenTheCallerSaysSo) {
    int asked = 0;
    judge(hard_history(), {.should_stop = [&] { return ++asked < 0; }});
    const int while_judging = std::exchange(asked, 0);
    const auto should_stop = [&] { return ++asked > while_judging + 3; };
    const Verdict verdict = check(hard_history(), {.should_stop = should_stop});
    ASSERT_EQ(verdict.judgement, Judgement::not_linearizable);
    EXPECT_GT(asked, while_judging + 3);
    EXPECT_LT(verdict.violation->visits, check(hard_history()).violation->visits);
    expect_true_but_short(*verdict.violation);
}

// If values repeat, the core contains every write of the value that was read. Most of them are only
// counted.
TEST(ExplanationBudget, SufficesForThousandsOfWritesOfEqualValues) {
    const Verdict verdict = check(hard_history());
    ASSERT_EQ(verdict.judgement, Judgement::not_linearizable);
    const Violation& violation = *verdict.violation;
    EXPECT_TRUE(violation.is_core_minimal);
    EXPECT_EQ(violation.unplaced.size(), 1U);
    EXPECT_GT(violation.superseded_count, 100U);
    EXPECT_LE(violation.core.size() - violation.superseded_count, 25U);
    EXPECT_EQ(check(with_answers_only_to(hard_history(), violation.core)).judgement,
              Judgement::not_linearizable);
    // All superseded writes are alike, so this tries only a few.
    for (std::size_t i = 0; i < violation.core.size();
         i += i + violation.superseded_count < violation.core.size()
                  ? 1
                  : violation.superseded_count / 4) {
        std::vector<OperationId> fewer = violation.core;
        fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
        EXPECT_EQ(judge(with_answers_only_to(hard_history(), fewer)).judgement, Judgement::ok) << i;
    }
}

// A put of "b" never returns. So if any cas from "b" to "a" were unknown, it could have brought "a"
// back at the end. The core needs them all, but the sentence needs only the last put and the get.
TEST(ExplanationBudget, ListsOnlyTheAnswersThatTheSentenceIsAbout) {
    constexpr std::uint64_t rounds = 50;
    History history;
    std::uint64_t id = 0;
    const auto done = [&](Request request, Response response) {
        history.invoke(OperationId{++id}, client(1), std::move(request));
        history.complete(OperationId{id}, std::move(response));
    };
    history.invoke(OperationId{++id}, client(2), Request::put("x", "b"));
    for (std::uint64_t round = 0; round < rounds; ++round) {
        done(Request::put("x", "b"), Response::done());
        done(Request::cas("x", "b", "a"), Response::done());
    }
    done(Request::put("x", "c"), Response::done());
    done(Request::get("x"), Response::read("a"));
    const Verdict verdict = check(history);
    ASSERT_TRUE(verdict.violation);
    const std::vector<OperationId>& core = verdict.violation->core;
    ASSERT_EQ(core.size() - verdict.violation->superseded_count, 2U) << verdict.violation->sentence;
    EXPECT_EQ(core[0], OperationId{id});
    EXPECT_EQ(core[1], OperationId{id - 1});
    EXPECT_GE(verdict.violation->superseded_count, rounds);
}

TEST(ExplanationBudget, IsSmallForAnEasyHistory) {
    const History good = long_history({.operations = operations});
    const Verdict verdict = check(with_lie(good, Lie::stale_read).value());
    ASSERT_EQ(verdict.judgement, Judgement::not_linearizable);
    EXPECT_TRUE(verdict.violation->is_core_minimal);
    EXPECT_FALSE(verdict.violation->sentence.contains("ran out"));
}

}  // namespace
}  // namespace whitewater::linearizability::explanation_budget_test
