// Many runs are counted by the IDs of their failures and exemptions, in any order.
#include "scenarios/verdict/tally.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios::tally_test {
namespace {

RunResult failed_run(std::uint64_t seed, Verdict verdict, const std::string& id) {
    RunResult result;
    result.seed = seed;
    result.verdict = verdict;
    result.findings = {make_finding(verdict, id, "in run " + std::to_string(seed))};
    result.findings.front().aliases.signature = result.findings.front().sentence;
    return result;
}

TEST(Tally, GroupsFailuresByIdInAnyOrder) {
    const std::vector<RunResult> runs = {
        failed_run(1, Verdict::undecided, "a.one"), failed_run(2, Verdict::liveness, "a.two"),
        failed_run(3, Verdict::expectation, "a.three"), failed_run(4, Verdict::liveness, "a.two")};
    std::vector<std::size_t> order = {0, 1, 2, 3};
    do {
        Tally tally;
        for (const std::size_t i : order) tally.add(runs[i]);
        EXPECT_EQ(tally.failures.size(), 3U);
        EXPECT_EQ(tally.failures.at("a.two").runs, 2U);
        EXPECT_EQ(tally.failures.at("a.two").example.sentence, "in run 2");
        EXPECT_EQ(tally.worst.first.seed, 2U);
    } while (std::next_permutation(order.begin(), order.end()));
}

TEST(Tally, CountsARunOnceForEachKindOfExemption) {
    Tally tally;
    RunResult result;
    tally.add(result);
    result.seed = 7;
    result.exemptions = {{"a.lost", "n1", "it is lost"}, {"a.lost", "n2", "it is lost, too"}};
    EXPECT_FALSE(tally.add(result));
    EXPECT_EQ(exemption_counts(tally, [](RunId run) { return std::to_string(run.seed); }),
              "exempt in 1 of 2 runs: a.lost, first with 7: n1, because it is lost\n");
}

}  // namespace
}  // namespace whitewater::scenarios::tally_test
