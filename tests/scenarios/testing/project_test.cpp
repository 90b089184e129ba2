// The tests of a C++ program honor whitewater.toml.
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "scenarios/testing/rapidcheck.hpp"
#include "scenarios/testing/test_project.hpp"
#include "tests/scenarios/testing/reports.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::testing::project_test {
namespace {

namespace fs = std::filesystem;

// Each test gets a copy of the stored project, which keeps a failure of the bug no_dedup.
class ProjectOfTests : public ::testing::Test {
  protected:
    void SetUp() override {
        fs::remove_all(folder);
        fs::copy(project_file("tests/stored/project"), folder, fs::copy_options::recursive);
        ::setenv("WHITEWATER_PROJECT", file.c_str(), 1);
        ::setenv("WHITEWATER_COUNTEREXAMPLES", folder.c_str(), 1);
    }
    void TearDown() override {
        ::unsetenv("WHITEWATER_PROJECT");
        ::unsetenv("WHITEWATER_COUNTEREXAMPLES");
        run_options().known.clear();
        fs::remove_all(folder);
    }
    static std::string failure_of(const std::string& text) {
        return report_of(text, "project", 3).message;
    }
    static std::string kept_failures() { return TestProject::current().retry_kept(); }

    const fs::path folder = fs::path(::testing::TempDir()) /
                            ::testing::UnitTest::GetInstance()->current_test_info()->name();
    const fs::path file = folder / "whitewater.toml";
    const std::string retries =
        "nodes 3\nmutation no_dedup\nelect n1\ndrop reply from n1 to c1 for 100ms\n"
        "c1 append x a -> ok\n";
};

TEST_F(ProjectOfTests, ExcusesItsKnownFailureAndSaysSo) {
    const ScenarioReport known = report_of(retries, "project");
    EXPECT_EQ(known.kind, ScenarioReport::Kind::skip);
    EXPECT_EQ(failure_of("nodes 1\nwait 1s\n"), "");
    EXPECT_TRUE(known.printed.contains("failures/duplicate-write"));
    EXPECT_NE(failure_of("nodes 1\nexpect n1 is down\n"), "");
    EXPECT_EQ(kept_failures(), "");
    EXPECT_EQ(swarm().base.setup.mutation, "no_dedup");
}

TEST_F(ProjectOfTests, FailsIfItsKnownFailureHasBecomeFarMoreFrequentInTheSwarm) {
    std::ofstream(folder / "whitewater/failures/duplicate-write/cause.json")
        << R"({"symptoms": ["exactly_once.executed_again"], "needs": [], "runs": 1, "of": 99999})";
    EXPECT_EQ(report_of(retries, "project").kind, ScenarioReport::Kind::skip);
    ::testing::internal::CaptureStdout();
    EXPECT_FALSE(holds_for_random_scenarios());
    const std::string failure = ::testing::internal::GetCapturedStdout();
    EXPECT_TRUE(failure.contains("exactly_once.executed_again"));
}

TEST_F(ProjectOfTests, FailsForAKeptFailureThatIsNotKnown) {
    std::ofstream(file) << "raft = '@whitewater'\n";
    EXPECT_TRUE(kept_failures().contains("exactly_once.executed_again"));
    EXPECT_EQ(report_of(retries, "project").kind, ScenarioReport::Kind::failure);
}

TEST_F(ProjectOfTests, FailsEachTestIfItsFileHasAMistake) {
    std::ofstream(file) << "\nsenarios = []\n";
    EXPECT_TRUE(failure_of("wait 1s\n").contains("whitewater.toml:2:1:"));
}

}  // namespace
}  // namespace whitewater::testing::project_test
