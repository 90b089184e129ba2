// A failure resembles a known bug of its library only if both need the same things.
#include "tools/whitewater/campaign/summarize/upstream_bugs.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "scenarios/report/saved/files.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::tools::upstream_bugs_test {
namespace {

namespace fs = std::filesystem;

// Returns a failure whose folder is that of a stored search in hashicorp/raft.
ListedFailure stored_failure(const std::string& folder, const std::string& id) {
    return {.finding = scenarios::make_finding(scenarios::Verdict::safety, id, "It broke."),
            .folder = testing::project_file("tests/stored/libraries/hashicorp/found/" + folder)};
}

ListedFailure lost_write() {
    return stored_failure("3/failures/lost-write", "durability.at_election");
}

std::vector<std::string> titles_for(const ListedFailure& failure) {
    std::vector<std::string> titles;
    for (const SimilarBug& bug : similar_upstream_bugs("hashicorp/raft", failure))
        titles.push_back(bug.title);
    return titles;
}

TEST(UpstreamBugs, WithOneIdAreToldApartByTheirNeeds) {
    EXPECT_EQ(titles_for(lost_write()), std::vector<std::string>{"Half a vote can lose a write"});
    EXPECT_EQ(titles_for(stored_failure("2/failures/stale-read", "linearizability.no_order")),
              std::vector<std::string>{"A late reply confirms a stale read"});
}

TEST(UpstreamBugs, AreNotNamedForAnEqualIdAlone) {
    EXPECT_EQ(titles_for(stored_failure("2/failures/stale-read", "durability.at_election")),
              std::vector<std::string>());
    EXPECT_EQ(titles_for(stored_failure("never-saved", "durability.at_election")),
              std::vector<std::string>());
}

TEST(UpstreamBugs, AreNotNamedForAFailureThatIsNewAgainstABase) {
    ListedFailure failure = lost_write();
    failure.status = ListedFailure::Status::is_new;
    EXPECT_EQ(titles_for(failure), std::vector<std::string>());

    const fs::path copy = fs::path(::testing::TempDir()) / "whitewater.new_against_base";
    fs::remove_all(copy);
    fs::copy(failure.folder, copy);
    failure.folder = copy;
    failure.status = ListedFailure::Status::found;
    EXPECT_EQ(titles_for(failure).size(), 1U);
    std::ofstream(copy / scenarios::failure_files::difference) << "n1 votes\n";
    EXPECT_EQ(titles_for(failure), std::vector<std::string>());
    fs::remove_all(copy);
}

TEST(UpstreamBugs, MustAgreeWithTheRunInBothDirections) {
    const scenarios::FailureCause needs{.needs = {"learner", "restart or disk_error"}};
    EXPECT_TRUE(agrees_with_needs({"learner", "disk_error", "members", "transfer"}, needs));
    EXPECT_FALSE(agrees_with_needs({"learner"}, needs));
    EXPECT_FALSE(agrees_with_needs({"learner", "restart", "sent_snapshot"}, needs));
    EXPECT_FALSE(agrees_with_needs({"restart"}, {}));
}

// The parser refuses an ingredient that doesn't exist.
TEST(UpstreamBugs, NeedOnlyIngredientsThatExist) {
    const auto bugs = known_bugs_in("@upstream");
    ASSERT_TRUE(bugs) << to_text(bugs.errors().front());
    EXPECT_GT(bugs.value().size(), 90U);
}

TEST(UpstreamBugs, AreASentenceInJsonAndALinkInMarkdown) {
    Digest digest{.failures = {lost_write()}};
    digest.failures.front().resembles = {{"A bug", "https://example.org/1"}};
    EXPECT_EQ(to_json(digest)["failures"][0]["resembles"][0],
              "It resembles \"A bug\": https://example.org/1");
    EXPECT_PRED_FORMAT2(::testing::IsSubstring, " <https://example.org/1>\n", to_markdown(digest));
}

}  // namespace
}  // namespace whitewater::tools::upstream_bugs_test
