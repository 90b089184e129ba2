// A failure resembles a known bug of its library only if both need the same things.
#include "scenarios/campaign/summarize/upstream_bugs.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "scenarios/campaign/summarize/causes.hpp"
#include "scenarios/campaign/trials/trials.hpp"
#include "scenarios/rafts/build/builder.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "tests/support/project_file.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools::upstream_bugs_test {
namespace {

namespace fs = std::filesystem;

// Returns a failure whose folder is that of a stored search in hashicorp/raft.
campaign::ListedFailure stored_failure(const std::string& folder, const std::string& id) {
    return {.finding = scenarios::make_finding(scenarios::Verdict::safety, id, "It broke."),
            .folder = testing::project_file("tests/stored/libraries/hashicorp/found/" + folder)};
}

campaign::ListedFailure lost_write() {
    return stored_failure("3/failures/lost-write", "durability.at_election");
}

std::vector<std::string> titles_for(const campaign::ListedFailure& failure) {
    std::vector<std::string> titles;
    for (const campaign::SimilarBug& bug :
         campaign::similar_upstream_bugs("hashicorp/raft", failure))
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
    campaign::ListedFailure failure = lost_write();
    failure.status = campaign::ListedFailure::Status::is_new;
    EXPECT_EQ(titles_for(failure), std::vector<std::string>());

    const fs::path copy = fs::path(::testing::TempDir()) / "whitewater.new_against_base";
    fs::remove_all(copy);
    fs::copy(failure.folder, copy);
    failure.folder = copy;
    failure.status = campaign::ListedFailure::Status::found;
    EXPECT_EQ(titles_for(failure).size(), 1U);
    std::ofstream(copy / scenarios::failure_files::difference) << "n1 votes\n";
    EXPECT_EQ(titles_for(failure), std::vector<std::string>());
    fs::remove_all(copy);
}

TEST(UpstreamBugs, MustAgreeWithTheRunInBothDirections) {
    const scenarios::FailureCause needs{.needs = {"learner", "restart or disk_error"}};
    EXPECT_TRUE(
        campaign::agrees_with_needs({"learner", "disk_error", "members", "transfer"}, needs));
    EXPECT_FALSE(campaign::agrees_with_needs({"learner"}, needs));
    EXPECT_FALSE(campaign::agrees_with_needs({"learner", "restart", "sent_snapshot"}, needs));
    EXPECT_FALSE(campaign::agrees_with_needs({"restart"}, {}));
}

campaign::Plan search_of_etcd(const std::string& more_options = "") {
    campaign::Plan plan;
    plan.raft_name = "etcd raft";
    plan.raft_source =
        fmt::format("--raft @etcd --raft-version {}{}",
                    rafts::without_v(rafts::manifest_of("@etcd").value().version), more_options);
    plan.scenarios.push_back({"the swarm", ""});
    return plan;
}

TEST(UpstreamBugs, AreExpectedOnlyOfTheUnchangedRelease) {
    EXPECT_FALSE(campaign::bugs_of_unchanged_release(search_of_etcd()).is_empty());
    for (const char* more :
         {"1", " --raft-source fork", " --upgrade-from v3.6.0", " --beyond-needs"})
        EXPECT_TRUE(campaign::bugs_of_unchanged_release(search_of_etcd(more)).is_empty()) << more;
}

TEST(UpstreamBugs, HideNoFailureThatDiffers) {
    const campaign::Plan plan = search_of_etcd();
    campaign::Summary summary(plan);
    summary.expect_bugs(campaign::bugs_of_unchanged_release(plan));
    const std::string id = "persisted_before_sent.vote_request";
    const auto add = [&](std::uint64_t seed, const scenarios::Ingredients& ingredients) {
        campaign::RunRecord record;
        record.run = {seed, 0};
        record.failures.push_back(
            {.run = record.run,
             .finding = scenarios::make_finding(scenarios::Verdict::safety, id, "It broke."),
             .pattern = {.symptom = id, .ingredients = ingredients}});
        summary.add(record);
        return record.failures.front();
    };
    const scenarios::FailedRun listed = add(1, {"option storage async"});
    EXPECT_EQ(summary.expected_bugs_of(listed).size(), 1U);
    EXPECT_TRUE(summary.expected_bugs_of(add(2, {})).empty());
    scenarios::FailedRun worse = listed;
    worse.finding = scenarios::make_finding(scenarios::Verdict::safety,
                                            "exactly_once.executed_again", "It broke.");
    EXPECT_TRUE(summary.expected_bugs_of(worse).empty());

    campaign::WorkerVariants::Setup no_base;
    TerminalListener terminal;
    campaign::WorkerVariants variants(no_base, terminal);
    const auto unsaved = [](const scenarios::FailedRun&) {
        return scenarios::FailureFolder("never-saved");
    };
    EXPECT_EQ(campaign::causes_in(summary, unsaved, scenarios::FailureClassifier(variants),
                                  campaign::ExamplePreference::saved)
                  .size(),
              2U);

    // Otherwise, `merge` would expect a shrunk scenario that no shard has made.
    for (std::uint64_t seed = 3; seed < 20; ++seed) add(seed, {"option storage async"});
    EXPECT_EQ(summary.expected_bugs_of(listed).size(), 1U);
}

// The parser refuses an ingredient that doesn't exist.
TEST(UpstreamBugs, NeedOnlyIngredientsThatExist) {
    const auto bugs = campaign::known_bugs_in("@upstream", console());
    ASSERT_TRUE(bugs) << to_text(bugs.errors().front());
    EXPECT_GT(bugs.value().size(), 90U);
}

TEST(UpstreamBugs, AreASentenceInJsonAndALinkInMarkdown) {
    campaign::Digest digest{.failures = {lost_write()}};
    digest.failures.front().resembles = {{"A bug", "https://example.org/1"}};
    EXPECT_EQ(to_json(digest)["failures"][0]["resembles"][0],
              "It resembles \"A bug\": https://example.org/1");
    EXPECT_PRED_FORMAT2(::testing::IsSubstring, " <https://example.org/1>\n", to_markdown(digest));
}

}  // namespace
}  // namespace whitewater::tools::upstream_bugs_test
