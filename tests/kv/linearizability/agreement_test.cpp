// Compares the checker with the definition of linearizability on thousands of small random
// histories.
#include <gtest/gtest.h>

#include <array>

#include "kv/linearizability/checker.hpp"
#include "sim/base/hash.hpp"
#include "tests/kv/linearizability/brute_force.hpp"
#include "tests/kv/linearizability/random_history.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::linearizability::agreement_test {
namespace {

using testing::scaled;

std::string listing(const History& history) {
    std::string text;
    for (const Operation& operation : history.operations()) {
        text += describe(operation) + " called " + std::to_string(operation.call_position);
        if (operation.return_position != never_returned)
            text += " returned " + std::to_string(operation.return_position);
        text += " outcome " + std::to_string(static_cast<int>(operation.response.outcome));
        text += " value " + describe(operation.response.value) + "\n";
    }
    return text;
}

struct Tally {
    std::uint64_t ok = 0;
    std::uint64_t bad = 0;
    std::uint64_t ok_by_blocks = 0;
    std::uint64_t bad_by_blocks = 0;
};

void compare(const Shape& shape, Tally& tally) {
    const RandomHistory drawn = random_history(shape);
    const bool expected = BruteForce(drawn.history).finds_an_order();
    const Verdict verdict = check(drawn.history);
    ASSERT_EQ(verdict.judgement, expected ? Judgement::ok : Judgement::not_linearizable)
        << "seed " << shape.seed << "\n"
        << listing(drawn.history);
    if (expected) {
        ASSERT_FALSE(verify_order(drawn.history, verdict.order));
    } else {
        ASSERT_TRUE(verdict.violation);
    }
    // If the store never gives wrong answers, what took effect is a witness. Otherwise it may not
    // be one.
    const Verdict witnessed = check(drawn.history, drawn.effects);
    ASSERT_EQ(witnessed.judgement, verdict.judgement) << "seed " << shape.seed;
    if (shape.lies.ppm == 0) {
        ASSERT_EQ(witnessed.path, Path::witness) << "seed " << shape.seed;
    }
    (expected ? tally.ok : tally.bad) += 1;
    if (verdict.path == Path::blocks) (expected ? tally.ok_by_blocks : tally.bad_by_blocks) += 1;
}

// Varies everything that can make a search go wrong.
Shape varied(std::uint64_t seed) {
    constexpr std::array<std::uint32_t, 4> domains = {0, 1, 2, 3};
    Shape shape;
    shape.seed = seed;
    shape.values = domains[seed % 4];
    shape.clients = 2 + static_cast<std::uint32_t>(seed / 4 % 4);
    shape.keys = 1 + static_cast<std::uint32_t>(seed / 16 % 2);
    shape.operations = 5 + static_cast<std::uint32_t>(seed / 32 % 4);
    if (seed / 128 % 2 == 1) shape.lost = Ratio::percent(30);
    if (seed / 256 % 4 != 0) shape.lies = Ratio::percent(20);
    if (seed / 1024 % 2 == 1) shape.appends = 0;
    if (seed / 2048 % 2 == 1) shape.swaps = 0;
    if (seed / 4096 % 2 == 1) shape.removes = 0;
    if (seed / 8192 % 2 == 1) shape.puts = 0;
    if (seed % 7 == 0) shape.creates = 2;
    return shape;
}

TEST(Checker, AgreesWithTheDefinitionOnSmallHistories) {
    Tally tally;
    for (std::uint64_t seed = 0; seed < scaled(16'384); ++seed) {
        compare(varied(seed), tally);
        if (HasFatalFailure()) return;
    }
    EXPECT_GT(tally.ok, scaled(4'000));  // both verdicts occur often
    EXPECT_GT(tally.bad, scaled(2'000));
}

// Every text is written once, and nothing is removed twice. Blocks can decide such histories.
TEST(Checker, AgreesWithTheDefinitionWhereValuesAreUnique) {
    Tally tally;
    for (std::uint64_t seed = 0; seed < scaled(16'384); ++seed) {
        Shape shape = varied(mix(seed));
        shape.seed = seed;
        shape.values = 0;
        shape.keys = 1;
        shape.operations = 5 + static_cast<std::uint32_t>(seed % 10);
        shape.removes = seed % 3 == 0 ? 1 : 0;
        shape.stale = Ratio::percent(70);
        compare(shape, tally);
        if (HasFatalFailure()) return;
    }
    EXPECT_GT(tally.ok_by_blocks, scaled(6'000));
    EXPECT_GT(tally.bad_by_blocks, scaled(2'000));
}

// Texts are built from other texts. They can be decomposed in one way, in several, or in one of
// several that was possible in time.
TEST(Checker, AgreesWithTheDefinitionWhereAppendsAndCasMeet) {
    Tally tally;
    for (std::uint64_t seed = 0; seed < scaled(16'384); ++seed) {
        Shape shape = varied(mix(seed));
        shape.seed = seed;
        shape.keys = 1;
        shape.lengths = 1 + static_cast<std::uint32_t>(seed % 3);
        shape.operations = 5 + static_cast<std::uint32_t>(seed / 3 % 8);
        shape.puts = seed % 2 == 0 ? 1 : 0;
        shape.removes = seed % 5 == 0 ? 1 : 0;
        shape.appends = shape.swaps = 3;
        shape.stale = Ratio::percent(50);
        compare(shape, tally);
        if (HasFatalFailure()) return;
    }
    EXPECT_GT(tally.ok, scaled(8'000));
    EXPECT_GT(tally.ok_by_blocks, scaled(3'000));
    EXPECT_GT(tally.bad_by_blocks, scaled(1'000));
}

// In larger histories, configurations recur and operations stay open for long.
TEST(Checker, AgreesWithTheDefinitionOnMediumHistories) {
    Tally tally;
    for (std::uint64_t seed = 0; seed < scaled(1'500); ++seed) {
        Shape shape = varied(mix(seed));
        shape.seed = seed;
        shape.operations = 14 + static_cast<std::uint32_t>(seed % 9);
        shape.clients = 3 + static_cast<std::uint32_t>(seed / 9 % 4);
        shape.keys = 1;
        if (shape.lies.ppm > 0) shape.lies = Ratio::percent(5);
        if (shape.lost.ppm > 0) shape.lost = Ratio::percent(15);
        compare(shape, tally);
        if (HasFatalFailure()) return;
    }
    EXPECT_GT(tally.ok, scaled(500));
    EXPECT_GT(tally.bad, scaled(150));
}

}  // namespace
}  // namespace whitewater::linearizability::agreement_test
