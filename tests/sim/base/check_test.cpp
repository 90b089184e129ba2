// Tests that a failed CHECK throws and says where and why.
#include "sim/base/check.hpp"

#include <gtest/gtest.h>

#include <functional>
#include <string>

namespace whitewater::check_test {
namespace {

// Returns the message of the CHECK that fails in `body`, or an empty string.
std::string failure_of(const std::function<void()>& body) {
    try {
        body();
    } catch (const CheckFailure& failure) {
        return failure.what();
    }
    return "";
}

TEST(Check, NamesFileLineAndConditionRelativeToTheProject) {
    const int two = 2;
    const int line = __LINE__ + 1;
    const std::string said = failure_of([&] { CHECK(two + two == 5); });
    EXPECT_EQ(said, fmt::format("tests/sim/base/check_test.cpp:{}: two + two == 5", line));
}

TEST(Check, PutsTheSentenceBeforeTheCondition) {
    const int index = 7;
    const int line = __LINE__ + 1;
    const std::string said = failure_of([&] { CHECK(index < 5, "index {} of {}", index, 5); });
    EXPECT_EQ(said,
              fmt::format("tests/sim/base/check_test.cpp:{}: index 7 of 5 [index < 5]", line));
}

TEST(Check, DoesNothingIfTheConditionHolds) {
    EXPECT_EQ(failure_of([] { CHECK(true, "never {}", "said"); }), "");
}

TEST(Check, EvaluatesItsConditionExactlyOnce) {
    int evaluated = 0;
    CHECK(++evaluated > 0);
    EXPECT_EQ(evaluated, 1);
}

TEST(Check, FailureHasFileLineAndSentence) {
    const int line = __LINE__ + 2;
    try {
        CHECK(false, "no {}", "luck");
    } catch (const CheckFailure& failure) {
        EXPECT_EQ(failure.file(), "tests/sim/base/check_test.cpp");
        EXPECT_EQ(failure.line(), line);
        EXPECT_EQ(failure.sentence(), "no luck [false]");
    }
}

TEST(ProjectPath, RemovesOnlyTheFolderOfTheProject) {
    const std::string here = __FILE__;  // a compiler cache may have made it relative
    const std::string root = here.substr(0, here.rfind("tests/sim/base/check_test.cpp"));
    EXPECT_EQ(project_path((root + "raft/core/log.cpp").c_str()), "raft/core/log.cpp");
    EXPECT_EQ(project_path((root + "tests/raft/core/log_test.cpp").c_str()),
              "tests/raft/core/log_test.cpp");
    EXPECT_EQ(project_path("../../raft/core/log.cpp"), "raft/core/log.cpp");
    EXPECT_EQ(project_path("/usr/include/sim/other.hpp"), "/usr/include/sim/other.hpp");
}

}  // namespace
}  // namespace whitewater::check_test
