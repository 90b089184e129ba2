// Explanations name the rule of Raft that mattered: those for members, and that for sessions.
#include <gtest/gtest.h>

#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::explained_rules_test {
namespace {

using ::testing::IsNotSubstring;
using ::testing::IsSubstring;

std::string explanation_of(const char* name, const std::vector<std::string>& settings = {}) {
    const ExplainedRun made = explained(in_library(name, settings), 1);
    EXPECT_EQ(made.explanation.refuted, std::vector<std::string>{});
    return made.text();
}

std::string explanation_of_the_bug_of_2015() {
    return explanation_of("membership/two_additions_cannot_compete",
                          {"mutation=conf_without_noop"});
}

TEST(ExplainedRules, AnAcknowledgedWriteIsCountedInTheConfigurationOfItsLeader) {
    const std::string text = explanation_of_the_bug_of_2015();
    EXPECT_PRED_FORMAT2(IsSubstring, "was durable on n2, n3 and n6 (3 of 5 voters", text);
    EXPECT_PRED_FORMAT2(IsNotSubstring, "durable only", text);
}

TEST(ExplainedRules, ALeaderChangedTheMembersBeforeItsFirstCommit) {
    EXPECT_PRED_FORMAT2(IsSubstring, "n2 had not committed an entry of its own term 2 yet",
                        explanation_of_the_bug_of_2015());
}

TEST(ExplainedRules, ARetryCameAfterItsSessionHadExpired) {
    EXPECT_PRED_FORMAT2(IsSubstring, "\"append note b\", because its session had expired",
                        explanation_of("clients/an_expired_session_executes_nothing"));
}

}  // namespace
}  // namespace whitewater::scenarios::explained_rules_test
