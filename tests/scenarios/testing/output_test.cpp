// A test announces a failure at once, explains its shrunk run, and is silent if it passes.
#include <gtest/gtest.h>

#include <cstdlib>

#include "scenarios/report/saved_explanation.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/rapidcheck.hpp"
#include "tests/scenarios/testing/reports.hpp"

namespace whitewater::testing::output_test {
namespace {

using ::testing::IsSubstring;
using ::testing::internal::CaptureStderr;
using ::testing::internal::GetCapturedStderr;

class OutputOfTests : public ::testing::Test {
  protected:
    void SetUp() override {
        ::setenv("WHITEWATER_COUNTEREXAMPLES", ::testing::TempDir().c_str(), 1);
        rc::detail::configuration();  // prints RapidCheck's seed, once for the whole program
    }
    void TearDown() override {
        ::unsetenv("WHITEWATER_COUNTEREXAMPLES");
        ::unsetenv("WHITEWATER_VERBOSE");
        run_options().known.clear();
    }
    static std::string output_of(const rc::Gen<std::string>& texts) {
        ::testing::internal::CaptureStdout();
        CaptureStderr();
        holds_for_generated_scenarios(texts);
        return GetCapturedStderr() + ::testing::internal::GetCapturedStdout();
    }

    const std::string calm = "nodes 1\nliveness off\nc1 put x 1 -> ok\n";
    const std::string retries =
        "nodes 5\nmutation no_dedup\nelect n5\ndrop reply from n5 to c1 for 100ms\n"
        "c1 append x a -> ok\n";
};

TEST_F(OutputOfTests, IsEmptyForAPassUnlessItIsVerbose) {
    EXPECT_EQ(output_of(rc::gen::just(calm)), "");
    ::setenv("WHITEWATER_VERBOSE", "1", 1);
    const std::string output = output_of(rc::gen::just(calm));
    EXPECT_PRED_FORMAT2(IsSubstring, "exempt in ", output);
    EXPECT_PRED_FORMAT2(IsSubstring, "tested: Whitewater's own Raft", output);
}

TEST_F(OutputOfTests, NamesAKnownFailureAmongPasses) {
    run_options().known = {"exactly_once"};
    EXPECT_EQ(output_of(rc::gen::just(calm)), "");
    EXPECT_PRED_FORMAT2(IsSubstring, "known.exactly_once",
                        output_of(rc::gen::element(calm, retries)));
}

TEST_F(OutputOfTests, HasTheExceptionOfAGenerator) {
    const auto texts = rc::gen::exec([]() -> std::string { throw std::runtime_error("no plan"); });
    EXPECT_PRED_FORMAT2(IsSubstring, "no plan", output_of(texts));
}

TEST_F(OutputOfTests, ExplainsTheShrunkScenarioBelowIt) {
    const std::string message = report_of(retries, "explained").message;
    const scenarios::FailureFolder folder(::testing::TempDir() + "failure_of_explained");
    const scenarios::SavedExplanation saved = explanation_in(folder);
    ASSERT_TRUE(saved.opening);
    const std::string account = to_text(*saved.opening, 0) + "\n" + saved.shrunk_scenario;
    EXPECT_TRUE(message.starts_with(account + "\n  id: exactly_once.")) << message;
    EXPECT_FALSE(account.contains("n5")) << account;
}

TEST_F(OutputOfTests, HasTheScenarioEvenIfItCannotBeSaved) {
    ::setenv("WHITEWATER_COUNTEREXAMPLES", "/dev/null", 1);
    const std::string message = report_of(retries, "unsaved").message;
    for (const char* part : {"no_dedup", "  id: exactly_once.", "could not be saved"})
        EXPECT_PRED_FORMAT2(IsSubstring, part, message);
}

TEST_F(OutputOfTests, AnnouncesAFailureBeforeTheNextRun) {
    const auto never_holds = [](const auto&) {
        std::cerr << "run\n";
        return "it is wrong";
    };
    CaptureStderr();
    holds_for_generated_scenarios(rc::gen::just(calm), never_holds, "early");
    const std::string output = GetCapturedStderr();
    EXPECT_TRUE(output.starts_with("run\nearly fails with seed ")) << output;
}

TEST_F(OutputOfTests, ShowsProgressEveryThreeSeconds) {
    ShrinkProgress progress;
    const ShrinkProgress::Clock::time_point start;
    CaptureStderr();
    for (const int second : {10, 12, 13, 15})
        progress.count_run(start + std::chrono::seconds(second));
    progress.note_steps(7);
    progress.count_run(start + std::chrono::seconds(16));
    EXPECT_EQ(GetCapturedStderr(),
              "  shrinking: 3 runs so far\n  shrinking: 5 runs so far, 7 steps left\n");
}

}  // namespace
}  // namespace whitewater::testing::output_test
