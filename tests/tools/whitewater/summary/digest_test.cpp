// The forms of a digest, and the common names in it.
#include "scenarios/campaign/summarize/digest.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "scenarios/report/markdown/common_name.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"

namespace whitewater::tools::digest_test {
namespace {

using enum campaign::ListedFailure::Status;
using scenarios::make_finding;
using scenarios::Verdict;

campaign::Digest example() {
    const auto lost = make_finding(Verdict::safety, "durability.at_election", "n1 lacks a write.");
    const auto stall = make_finding(Verdict::liveness, "recovery.no_leader",
                                    "nobody was elected: n1 down; n2 follower in term 3");
    campaign::Digest digest{.title = "mine 1.0", .verdict = Verdict::safety, .totals = "2 new"};
    digest.failures = {{.status = gone, .finding = stall, .reason = "Learners never stand."},
                       {.status = known,
                        .finding = lost,
                        .runs = 7,
                        .reason = std::string(99, 'x'),
                        .link = "https://example.org/1#a"},
                       {.status = is_new, .finding = stall, .runs = 9},
                       {.status = is_new,
                        .finding = lost,
                        .other_ids = {"a.b"},
                        .needs = {"a crash", "a snapshot"},
                        .runs = 1}};
    return digest;
}

TEST(Digest, ListsTheWorstNewFailureFirstAndOthersInOneLine) {
    EXPECT_EQ(to_text(example(), campaign::Length::brief, 80), R"(mine 1.0

NEW    lost write (durability.at_election), in 1 run
       n1 lacks a write.
       Seen with: a crash, a snapshot
       It also fails: a.b

NEW    no leader (recovery.no_leader), in 9 runs
       nobody was elected

known  lost write: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx...   in 7 runs
gone   no leader: Learners never stand.

FAILED  safety: 2 new
)");
}

TEST(Digest, PutsTheIdsOfStepsIntoWords) {
    const campaign::ListedFailure failure{
        .other_ids = {"a.b", "outcome.step_0000beef", "outcome.step_791cf17d"},
        .later_ids = {"await.step_5c0e1f7a"}};
    EXPECT_EQ(facts_about(failure, campaign::Length::brief),
              (std::vector<std::string>{"It also fails: a.b, an answer that the scenario expects",
                                        "Later in the same runs: a step of the scenario (await)"}));
    EXPECT_EQ(facts_about(failure, campaign::Length::complete).back(),
              "Later in the same runs: a step of the scenario (await) [await.step_5c0e1f7a]");
}

TEST(Digest, DoesNotTakeACrashForAStep) {
    const campaign::ListedFailure failure{.other_ids = {"exit.step_down_failed"}};
    EXPECT_EQ(facts_about(failure, campaign::Length::brief).front(),
              "It also fails: exit.step_down_failed");
}

TEST(Digest, GivesTheHintOfTheShrunkRunIfThereIsOne) {
    using Facts = std::vector<std::string>;
    campaign::ListedFailure failure;
    failure.finding.hint = "n4 is slow";
    EXPECT_EQ(facts_about(failure, campaign::Length::brief), Facts{"Hint: n4 is slow"});
    failure.shrunk_hint = "n1 is slow";
    EXPECT_EQ(facts_about(failure, campaign::Length::brief), Facts{"Hint: n1 is slow"});
    EXPECT_EQ(facts_about(failure, campaign::Length::brief, campaign::HintOf::original_run),
              Facts{"Hint: n4 is slow"});
    failure.shrunk_hint = "";
    EXPECT_EQ(facts_about(failure, campaign::Length::brief), Facts{});
}

TEST(Digest, AlignsTheTextAfterLongLabels) {
    const auto stall = make_finding(Verdict::liveness, "recovery.no_leader", "nobody was elected");
    const campaign::Digest digest{
        .failures = {{campaign::ListedFailure::Status::unattributed, stall},
                     {.status = campaign::ListedFailure::Status::old, .finding = stall, .runs = 2},
                     {known, stall}}};
    EXPECT_EQ(
        to_text(digest, campaign::Length::brief), R"(inconclusive no leader (recovery.no_leader)
             nobody was elected

pre-existing no leader: recovery.no_leader   in 2 runs
known        no leader: recovery.no_leader

)" + verdict_line(digest) + "\n");
}

TEST(Digest, GivesManyWordsOfKnownOneLine) {
    campaign::Digest digest;
    for (const char* word : {"a", "b", "c", "d", "e", "f"})
        digest.failures.push_back({known, make_finding(Verdict::passed, word, "")});
    EXPECT_EQ(to_text(digest, campaign::Length::brief),
              "known  6 failures: a, b, c, d, e, f\n\npassed: \n");
}

TEST(Digest, HasWhatTheBriefTextCutsInEveryOtherForm) {
    campaign::Digest digest = example();
    const std::vector<std::string> parts = {"n2 follower", std::string(99, 'x'),
                                            "https://example.org/1#a"};
    for (const std::string& part : parts) {
        EXPECT_FALSE(to_text(digest, campaign::Length::brief).contains(part)) << part;
        for (const std::string& form : {to_text(digest, campaign::Length::complete),
                                        to_markdown(digest), to_json(digest).dump()})
            EXPECT_TRUE(form.contains(part)) << part << " is not in\n" << form;
    }
}

TEST(Digest, OnlyNamesItsKnownFailuresInTheMarkdownOfAPass) {
    campaign::Digest digest = example();
    digest.verdict = Verdict::passed;
    digest.totals = "1 known";
    digest.details = "exempt in 3 runs\n";
    std::erase_if(digest.failures, [](const auto& failure) { return failure.status != known; });
    EXPECT_EQ(to_markdown(digest), R"(## Whitewater passed: 1 known

mine 1.0

### Notes

- known: lost write: durability.at_election   in 7 runs
)");
}

TEST(Digest, FailsInJunitIfItWasInterruptedWithoutAFailure) {
    const campaign::Digest digest{.verdict = Verdict::interrupted, .by_scenario = {{"a"}}};
    EXPECT_TRUE(to_junit(digest).contains(R"(tests="2" failures="1")"));
}

TEST(Digest, KeepsAnyTextHarmlessAndItsMarkdownSmall) {
    const std::string rude = "\x1b[2J\npassed <img src=x> @all | " + std::string(3'000, '*');
    campaign::Digest digest{.title = rude,
                            .notes = std::vector<std::string>(99, rude),
                            .verdict = Verdict::safety,
                            .totals = rude};
    for (const auto status : {is_new, known})
        digest.failures.insert(digest.failures.end(), 99,
                               {status,
                                make_finding(Verdict::safety, rude, rude),
                                {rude},
                                {rude},
                                {rude},
                                1,
                                rude,
                                rude,
                                rude,
                                rude,
                                rude,
                                rude,
                                {rude}});
    const std::string markdown = to_markdown(digest);
    EXPECT_LT(markdown.size(), 65'536U);
    EXPECT_TRUE(markdown.contains("### NEW"));
    EXPECT_TRUE(markdown.contains("more don't fit here"));
    for (const char* markup : {"\x1b", "\npassed", " <img", "@all", "all |"})
        EXPECT_FALSE(markdown.contains(markup)) << markup;
    for (const campaign::Length length : {campaign::Length::brief, campaign::Length::complete})
        for (const char* control : {"\x1b", "\npassed"})
            EXPECT_FALSE(to_text(digest, length, 80).contains(control));
}

TEST(CommonName, ClaimsNoMoreThanTheFindingShows) {
    const auto name = [](Verdict verdict, const char* id, raft::Gravity gravity) {
        scenarios::Finding finding = make_finding(verdict, id, "but nothing ever wrote 7 to x");
        finding.gravity = gravity;
        return common_name(finding);
    };
    using enum raft::Gravity;
    EXPECT_EQ(name(Verdict::not_linearizable, "linearizability.no_order", harm), "wrong answer");
    EXPECT_EQ(name(Verdict::undecided, "linearizability.undecided", harm), "undecided");
    EXPECT_EQ(name(Verdict::safety, "read_covers_writes.stale_index", hazard), "unsafe read");
    EXPECT_EQ(name(Verdict::safety, "election_safety.elected_twice", harm), "reused term");
    EXPECT_EQ(name(Verdict::safety, "log_matching.different_contents", advice), "advice");
    EXPECT_EQ(name(Verdict::safety, "exit.panic_in_main", harm), "crash");
    EXPECT_EQ(name(Verdict::internal_error, "exception.uncaught", harm), "internal error");
}

TEST(CommonName, TellsABrokenPromiseFromACrashWithTheSameId) {
    const auto failing = [](const std::string& reason) {
        return scenarios::finding_of(
            raft::ConsensusFailure{"failure", "n1: " + reason, reason, "reported"});
    };
    EXPECT_EQ(common_name(failing("LastContact has moved")), "crash");
    EXPECT_EQ(common_name(failing("broken promise: LastContact has moved")), "broken promise");
    EXPECT_EQ(failing("broken promise: LastContact has moved").id,
              failing("LastContact has moved").id);
}

TEST(CommonName, CallsNoReadStaleThatComesAfterTheRecovery) {
    auto finding = make_finding(Verdict::not_linearizable, "linearizability.no_order", "any words");
    finding.subcase = scenarios::Subcase::stale_read;
    EXPECT_EQ(common_name(finding), "stale read");
    mark_as_after_recovery(finding);
    EXPECT_EQ(common_name(finding), "lost data");
}

}  // namespace
}  // namespace whitewater::tools::digest_test
