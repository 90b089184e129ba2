// Tests that long good histories are accepted without a witness, and that one wrong answer is
// found.
#include <gtest/gtest.h>

#include <algorithm>

#include "kv/linearizability/checker.hpp"
#include "tests/kv/linearizability/long_history.hpp"
#include "tests/kv/linearizability/random_history.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::linearizability::long_history_test {
namespace {

using testing::scaled;

void expect_ok(const Shape& shape) {
    const RandomHistory drawn = random_history(shape);
    const Verdict verdict = check(drawn.history);
    EXPECT_EQ(verdict.judgement, Judgement::ok);
    EXPECT_NE(verdict.path, Path::witness);
    // A search in the wrong direction would need many more steps.
    EXPECT_LT(verdict.steps, 10 * drawn.history.size());
}

constexpr Ratio one_in_a_thousand{1'000};

TEST(LongHistories, OfARegisterTakeFewStepsPerOperation) {
    const Shape shape{.seed = 1,
                      .operations = 60'000,
                      .clients = 16,
                      .keys = 3,
                      .lost = one_in_a_thousand,
                      .appends = 0};
    const RandomHistory drawn = random_history(shape);
    const Verdict verdict = check(drawn.history);
    EXPECT_EQ(verdict.judgement, Judgement::ok);
    EXPECT_LT(verdict.steps, 2 * drawn.history.size());
}

TEST(LongHistories, WithAppendsAreAccepted) {
    expect_ok(
        {.seed = 2, .operations = 20'000, .clients = 8, .keys = 8, .lost = one_in_a_thousand});
}

TEST(LongHistories, WithManyUnknownOutcomesAreAccepted) {
    expect_ok({.seed = 3,
               .operations = 20'000,
               .clients = 8,
               .keys = 3,
               .lost = Ratio::percent(5),
               .appends = 0});
}

TEST(LongHistories, WithFewDistinctValuesAreAccepted) {
    expect_ok({.seed = 4,
               .operations = 10'000,
               .clients = 6,
               .keys = 2,
               .values = 5,
               .lost = one_in_a_thousand,
               .appends = 0});
}

void expect_rejected(const History& history, Lie lie) {
    const std::optional<History> bad = with_lie(history, lie);
    ASSERT_TRUE(bad);
    const Verdict verdict = check(*bad);
    ASSERT_EQ(verdict.judgement, Judgement::not_linearizable);
    EXPECT_LE(verdict.violation->core.size(), 6u);
    const auto is_false = [&](OperationId id) {
        const std::size_t index = *history.find(id);
        return bad->operations()[index].response != history.operations()[index].response;
    };
    EXPECT_TRUE(std::ranges::any_of(verdict.violation->core, is_false));
}

void expect_right_verdicts(const LongShape& shape) {
    const History history = long_history(shape);
    EXPECT_EQ(check(history).judgement, Judgement::ok);
    if (shape.form == Form::few_values) return;
    expect_rejected(history, Lie::stale_read);
    if (shape.clients >= 5) expect_rejected(history, Lie::inversion);
}

// Each history has 100,000 operations if WHITEWATER_TEST_SCALE is 20.
TEST(LongHistories, OfManyShapesGetTheCorrectVerdict) {
    const auto operations =
        static_cast<std::uint32_t>(std::clamp<std::uint64_t>(scaled(5'000), 5'000, 100'000));
    for (const Form form : {Form::busy, Form::swapping, Form::few_values})
        for (const std::uint32_t clients : {5U, 10U, 30U, 100U})
            for (const std::uint32_t unknown : {0U, 1U, 5U}) {
                SCOPED_TRACE(::testing::Message() << "form " << static_cast<int>(form) << ", "
                                                  << clients << " clients, " << unknown << " %");
                if (form == Form::few_values && clients > 10) continue;
                expect_right_verdicts({.form = form,
                                       .operations = operations,
                                       .clients = clients,
                                       .unknown = Ratio::percent(unknown)});
            }
}

TEST(LongHistories, WithManyOpenWritesGetTheCorrectVerdict) {
    for (const History& history :
         {crowded_history(10'000, 20), history_after_pending_writes(10'000, 1'000)}) {
        const Verdict verdict = check(history);
        EXPECT_EQ(verdict.judgement, Judgement::ok);
        EXPECT_EQ(verdict.path, Path::blocks);
        expect_rejected(history, Lie::stale_read);
    }
}

TEST(LongHistories, WithOneStaleReadAreRejectedAndTheReadIsNamed) {
    for (std::uint64_t seed = 0; seed < scaled(5); ++seed) {
        const History history =
            long_history({.seed = seed, .operations = 5'000, .clients = 8, .keys = 2});
        const std::optional<History> bad = with_lie(history, Lie::stale_read);
        ASSERT_TRUE(bad);
        const Verdict verdict = check(*bad);
        ASSERT_EQ(verdict.judgement, Judgement::not_linearizable);
        const std::size_t read = *bad->find(verdict.violation->core.front());
        EXPECT_NE(bad->operations()[read].response, history.operations()[read].response);
        EXPECT_LE(verdict.violation->core.size(), 3u);
    }
}

}  // namespace
}  // namespace whitewater::linearizability::long_history_test
