// Scenarios that are named @FOLDER/NAME, and the list of them.
#include "scenarios/host/library.hpp"

#include <cstdlib>

#include "tests/tools/whitewater/support.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools::library_test {
namespace {

Words names_of(const Words& words) {
    const Result<std::vector<host::ScenarioFile>> files = host::find_scenarios(words, console());
    if (!files) return {files.errors().front().message};
    Words names;
    for (const host::ScenarioFile& file : files.value()) names.push_back(file.name);
    return names;
}

TEST(Library, FindsAScenarioWithAndWithoutItsExtension) {
    const Words expected = {"@election/a_leader_emerges"};
    EXPECT_EQ(names_of({"@election/a_leader_emerges"}), expected);
    EXPECT_EQ(names_of({"@election/a_leader_emerges.scenario"}), expected);
    EXPECT_EQ(names_of({"some/file.scenario"}), Words{"some/file.scenario"});
}

TEST(Library, FindsFoldersAndEverything) {
    const Words expected = {"@election/a_crashed_leader_is_replaced",
                            "@election/a_follower_that_catches_up_asks_for_no_votes",
                            "@election/a_leader_emerges",
                            "@election/a_pre_candidate_still_times_out_later",
                            "@election/a_vote_for_an_earlier_life_does_not_count",
                            "@election/half_of_a_cluster_is_no_majority",
                            "@election/servers_boot_one_by_one"};
    EXPECT_EQ(names_of({"@election"}), expected);
    EXPECT_EQ(names_of({"@election/"}), expected);
    EXPECT_GT(names_of({"@all"}).size(), 40U);
}

TEST(Library, SuggestsTheClosestName) {
    const std::string unknown = "there is no such scenario; ";
    const Words expected = {unknown + "did you mean '@election/a_leader_emerges'?"};
    EXPECT_EQ(names_of({"@election/a_leader_emergs"}), expected);
    EXPECT_EQ(names_of({"@a_leader_emerges"}), expected);
    EXPECT_EQ(names_of({"@electoin"}), Words{unknown + "did you mean '@election'?"});
    EXPECT_EQ(names_of({"@xyz"}), Words{unknown + "'whitewater list' prints all names"});
    EXPECT_EQ(result_of(run_command, {"@xyz"}).code, 2);
}

TEST(Library, CanBeReplacedByAnotherFolder) {
    ::setenv("WHITEWATER_SCENARIOS", testing::project_file("tests/tools/page").c_str(), 1);
    const Words replaced = names_of({"@scenarios/two_leaders"});
    ::setenv("WHITEWATER_SCENARIOS", "/nowhere", 1);
    const Words missing = names_of({"@all"});
    ::unsetenv("WHITEWATER_SCENARIOS");
    EXPECT_EQ(replaced, Words{"@scenarios/two_leaders"});
    EXPECT_TRUE(missing.front().contains("no scenarios in /nowhere"));
}

TEST(Library, RunPrintsNamesThatCanBeCopied) {
    const CommandResult result = result_of(run_command, {"@bugs/half_is_a_quorum"});
    EXPECT_EQ(result.code, 0) << result.err;
    EXPECT_TRUE(result.out.contains("\n  whitewater run @bugs/half_is_a_quorum --seed "))
        << result.out;
}

TEST(Library, ListPrintsTheFirstSentenceOfEachScenario) {
    const CommandResult result = result_of(list_command, {"@election/a_leader_emerges"});
    EXPECT_EQ(result.code, 0) << result.err;
    EXPECT_TRUE(result.out.starts_with("@election/a_leader_emerges ")) << result.out;
    EXPECT_TRUE(
        result.out.ends_with("  Five new nodes elect exactly one leader and keep it while "
                             "there are no faults.\n"))
        << result.out;
    EXPECT_EQ(result_of(list_command, {}).code, 0);
}

}  // namespace
}  // namespace whitewater::tools::library_test
