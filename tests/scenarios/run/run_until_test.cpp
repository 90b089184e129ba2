// Runs that end at a given time, which the replay page needs.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::run_until_test {
namespace {

// Runs the text up to `until`. Puts the trace into `trace` if it isn't null.
RunResult play_until(const std::string& text, Duration until, sim::Trace* trace = nullptr) {
    RunOptions options;
    options.until = Time{} + until;
    options.trace = trace;
    return play(text, options);
}

// Removes all events after the first `count`.
void shorten(sim::Trace& trace, std::size_t count) {
    trace.records.resize(count);
    std::erase_if(trace.facts, [count](const sim::Fact& fact) { return fact.seq > count; });
}

bool are_equal(const sim::Fact& a, const sim::Fact& b) {
    return a.seq == b.seq && a.entity == b.entity && a.field == b.field && a.before == b.before &&
           a.after == b.after;
}

TEST(RunUntil, ALongerRunBeginsWithTheSameEvents) {
    const std::string text =
        "nodes 5\nclients 3\nnetwork latency 1ms..8ms exponential loss 2% duplicate 2%\n"
        "load c1 c2 c3 put 50% get 50% on 3 keys every 5ms..20ms for 2s\nchaos rough for 2s\n"
        "at 1s\ncrash n1\nat 1500ms\nrestart n1\n";
    sim::Trace longest;
    play_until(text, seconds(4), &longest);
    for (const std::int64_t ms : {0, 1, 999, 1000, 1001, 1500, 2500, 3999}) {
        const Time end = Time{} + milliseconds(ms);
        sim::Trace shorter;
        play_until(text, milliseconds(ms), &shorter);
        sim::Trace start = longest;
        const auto later = [end](const sim::Record& event) { return event.time > end; };
        shorten(start, static_cast<std::size_t>(std::ranges::find_if(start.records, later) -
                                                start.records.begin()));
        start.fingerprint = shorter.fingerprint;
        EXPECT_EQ(first_difference(shorter, start), std::nullopt) << ms << " ms";
        EXPECT_TRUE(std::ranges::equal(shorter.facts, start.facts, are_equal)) << ms << " ms";
    }
}

TEST(RunUntil, EndsExactlyThenEvenIfTheStepsAreOverEarlierOrLater) {
    for (const char* steps :
         {"crash n1\n", "at 30s\ncrash n1\n", "crash n1\nawait n1 is leader within 9s\n"})
        EXPECT_EQ(play_until(std::string("nodes 3\n") + steps, seconds(3)).figures.ended,
                  Time{} + seconds(3))
            << steps;
}

TEST(RunUntil, HasNeitherALivenessPhaseNorAVacuousFault) {
    const std::string text =
        "nodes 3\nawait leader within 2s\ndrop any from n1 to n1 100%\ncrash n1 n2 n3\n";
    const RunResult result = play_until(text, seconds(3));
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_FALSE(result.figures.recovery.has_value());
}

TEST(RunUntil, GoesOnAfterAFailedStepAndReportsIt) {
    const RunResult result = play_until(
        "nodes 3\nawait leader within 2s\ncrash n1 n2 n3\nawait leader within 1s\n", seconds(9));
    EXPECT_EQ(result.verdict, Verdict::liveness);
    EXPECT_EQ(result.figures.ended, Time{} + seconds(9));
}

// Without `until`, a run ends 10 s after the first violation.
TEST(RunUntil, GoesOnAfterAViolationAndReportsIt) {
    const std::string text =
        "nodes 4\nraft pre-vote off check-quorum off\nclients 2\nmutation half_is_a_quorum\n"
        "partition n1 n2 | n3 n4\n";
    const RunResult result = play_until(text, seconds(30));
    EXPECT_EQ(result.verdict, Verdict::safety);
    EXPECT_EQ(result.figures.ended, Time{} + seconds(30));
    ASSERT_FALSE(result.findings.empty());
    EXPECT_EQ(result.findings.front().name(), "election_safety") << complaint(result);
    EXPECT_LT(result.findings.front().at, Time{} + seconds(20));
}

}  // namespace
}  // namespace whitewater::scenarios::run_until_test
