// Tests the count of situations that `whitewater explore --coverage` prints.
#include <cstdio>
#include <filesystem>

#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::situations_test {
namespace {

CommandResult search_into(const std::string& folder, std::vector<std::string> options) {
    std::filesystem::remove_all(folder);
    options.insert(options.end(), {"--swarm", "--seeds", "1..40", "--out", folder});
    return result_of(explore_command, options);
}

void lose_half_of_the_results(const std::string& folder) {
    const std::string results = folder + "/results.jsonl";
    std::filesystem::resize_file(results, std::filesystem::file_size(results) / 2);
}

// Returns the line about situations.
std::string situations_in(const CommandResult& result) {
    const std::size_t begin = result.out.find("situations: ");
    if (begin == std::string::npos) return "";
    return result.out.substr(begin, result.out.find('\n', begin) - begin);
}

TEST(Situations, AreCountedOnlyOnRequestAndAlsoAfterAResumeOrAMerge) {
    const std::string out = temporary_file("out");
    EXPECT_EQ(situations_in(search_into(out, {})), "");

    const std::string line = situations_in(search_into(out, {"--coverage", "--jobs", "2"}));
    int at_the_end = 0;
    int halfway = 0;
    ASSERT_EQ(std::sscanf(line.c_str(), "situations: %d after 40 runs, %d after 20", &at_the_end,
                          &halfway),
              2);
    EXPECT_GT(halfway, 100);
    EXPECT_GT(at_the_end, halfway);

    lose_half_of_the_results(out);
    EXPECT_EQ(situations_in(result_of(explore_command, {"--resume", out})), line);
    EXPECT_EQ(situations_in(result_of(merge_command, {out, "--html", out + "/merged.html"})), line);
}

TEST(Situations, OfShardsAreThoseOfOneSearch) {
    const std::string whole = situations_in(search_into(temporary_file("all"), {"--coverage"}));
    const std::string first = temporary_file("first");
    const std::string second = temporary_file("second");
    const auto merged = [&] {
        return situations_in(result_of(merge_command, {second, first, "--html", first + ".html"}));
    };
    const std::string half = situations_in(search_into(first, {"--coverage", "--shard", "1/2"}));
    search_into(second, {"--coverage", "--shard", "2/2"});
    EXPECT_EQ(merged(), whole);

    search_into(second, {"--shard", "2/2"});
    EXPECT_EQ(merged(), half + "; that leaves out 20 runs without --coverage");
}

TEST(Situations, LeaveOutTheRunsBeforeCoverageWasAskedFor) {
    const std::string out = temporary_file("out");
    search_into(out, {});
    lose_half_of_the_results(out);
    const std::string line =
        situations_in(result_of(explore_command, {"--resume", out, "--coverage"}));
    EXPECT_NE(line, "");
    EXPECT_FALSE(line.contains("after 40 runs")) << line;
    EXPECT_FALSE(line.contains(" 0 after")) << line;
}

}  // namespace
}  // namespace whitewater::tools::situations_test
