// Tests how the shrinker treats the steps that matter to a guest's own store.
#include <gtest/gtest.h>

#include "scenarios/shrink/convincing.hpp"
#include "scenarios/shrink/draft.hpp"
#include "scenarios/shrink/plain_steps.hpp"
#include "tests/scenarios/adapters/toy_store.hpp"

namespace whitewater::scenarios::store_steps_test {
namespace {

using Texts = std::vector<std::string>;

Draft draft_with(const std::string& steps) {
    return draft_of(parse(steps, "test").value());
}

Texts steps_of(const std::vector<Draft>& drafts) {
    Texts texts;
    for (const Draft& draft : drafts) {
        std::string& text = texts.emplace_back();
        for (const Step& step : scenario_of(draft).steps) text += step.text + ";";
    }
    return texts;
}

TEST(StoreSteps, NeverBecomeAPowerLoss) {
    EXPECT_EQ(steps_of(with_simpler_step(draft_with("kill n1 after sync #2"), 0)),
              Texts{"kill n1;"});
    EXPECT_EQ(steps_of(with_simpler_step(draft_with("stop n1"), 0)), Texts{});
}

TEST(StoreSteps, BecomeGentlerOneAtATime) {
    EXPECT_EQ(steps_of(with_gentler_crashes(draft_with("crash n1 losing\nkill n2\nstop n3"))),
              (Texts{"kill n1;kill n2;stop n3;", "crash n1 losing;stop n2;stop n3;"}));
    EXPECT_EQ(steps_of(with_gentler_crashes(draft_with("kill n1 for 1s\nkill n2 after sync #1"))),
              Texts{});
}

TEST(StoreSteps, GetShorterValues) {
    const auto put = [](std::size_t size) {
        return "c1 put x " + std::string(size - 1, 'x') + "7";
    };
    EXPECT_EQ(steps_of(with_simpler_step(draft_with(put(200)), 0)),
              (Texts{put(4) + ";", put(100) + ";", put(150) + ";"}));
}

TEST(StoreSteps, DoNotWaitTwiceForAShutdown) {
    const auto shuts_down_slowly = [](ToyStore& store, const ww_event& event) {
        if (event.kind != WW_SHUT_DOWN) return;
        store.append();
        store.harness->leave(store.harness);
    };
    const std::string steps = "wait 10ms\nstop n1\nwait 20ms\nrestart n1\nexpect n1 is down\n";
    sim::Trace trace;
    RunOptions options;
    options.trace = &trace;
    const RunResult result = ToyStore::run(steps, {.other = shuts_down_slowly}, options);
    ASSERT_EQ(result.findings.size(), 1U);
    ASSERT_EQ(result.findings.front().at, Time{} + milliseconds(35));
    const auto plain =
        plain_steps(parse(steps, "test").value(), trace, result.findings.front(), Loads::kept);
    ASSERT_TRUE(plain);
    EXPECT_EQ(draft_of(*plain).steps.at(1).after, milliseconds(20));
}

}  // namespace
}  // namespace whitewater::scenarios::store_steps_test
