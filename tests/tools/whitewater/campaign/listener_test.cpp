// Tests a whole search through the library, without the command line.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/campaign/explorer.hpp"

namespace whitewater::campaign::listener_test {
namespace {

using Events = std::vector<std::string>;
using scenarios::FailedRun;

// Returns how far the failure in this folder has come on disk.
std::string stage_on_disk(const std::string& path) {
    const FailureFolder folder(path);
    if (folder.has(failure_files::shrunk)) return "shrunk";
    if (folder.has(failure_files::report)) return "reported";
    return folder.is_complete() ? "saved" : "missing";
}

// Records each stage of a failure with what its folder has at that moment.
class RecordingListener final : public Listener {
  public:
    Events events;
    std::string interrupts_at;  // an event after which is_interrupted() returns true
    bool is_interrupted() const { return std::ranges::contains(events, interrupts_at); }

  private:
    void on_search(const Plan&, std::uint64_t seed, const std::string&) override {
        events.push_back(seed == 1 ? "search" : "search resumes");
    }
    void on_failure(const FailedRun& failed, const Plan&) override {
        add("failure", failed.folder);
    }
    void on_shrinking(const FailedRun& failed, ShrinkReason) override {
        add("shrinking", failed.folder);
    }
    void on_reporting(const FailedRun& failed) override { add("reporting", failed.folder); }
    void on_shrunk(const ListedFailure& entry) override { add("shrunk", entry.folder); }

    void on_note(std::string_view) override {}
    void on_warning(const Diagnostic& warning) override { events.push_back(to_text(warning)); }
    void on_build(std::string_view script) override { events.emplace_back(script); }
    void on_output(std::string_view bytes) override { events.emplace_back(bytes); }
    void on_lost_file(std::string_view problem) override { events.emplace_back(problem); }

    void add(const std::string& event, const std::string& folder) {
        events.push_back(event + ": " + stage_on_disk(folder));
    }
};

struct SearchResult {
    Events events;
    Digest digest;
    int exit_code = 0;
};

// Searches twelve random scenarios for a planted bug, or resumes that search.
SearchResult search_in(const std::string& path, const std::string& interrupts_at = "") {
    RecordingListener listener;
    listener.interrupts_at = interrupts_at;
    SimulationOptions options;
    options.saved.settings = {"mutation=no_dedup"};
    options.is_interrupted = [&listener] { return listener.is_interrupted(); };
    Plan plan = plan_of(options, {});
    plan.options = options.saved;
    plan.scenarios = {{"the swarm", ""}};
    plan.is_swarm = true;
    plan.seeds = Seeds{1, 12};
    const Runs runs = Runs::of(plan, options).value();

    ::testing::internal::CaptureStdout();
    ::testing::internal::CaptureStderr();
    CampaignFolder folder(path);
    const bool is_locked = folder.lock(listener) && folder.is_locked();
    Explorer explorer(runs, folder, listener, {});
    const Digest digest = is_locked ? explorer.run().value() : Digest();
    const int exit_code = is_locked ? explorer.finish(digest) : -1;
    EXPECT_EQ(::testing::internal::GetCapturedStderr(), "");
    EXPECT_EQ(::testing::internal::GetCapturedStdout(), "");
    EXPECT_TRUE(is_locked);
    return {listener.events, digest, exit_code};
}

std::string empty_folder(const std::string& name) {
    const std::string path = ::testing::TempDir() + "whitewater.SearchLibrary." + name;
    std::filesystem::remove_all(path);
    return path;
}

std::string shrunk_scenario_of(const SearchResult& result) {
    return FailureFolder(result.digest.failures.at(0).folder).text_of(failure_files::shrunk);
}

TEST(SearchLibrary, SavesReportsAndShrinksAPlantedBugWithoutPrinting) {
    const SearchResult result = search_in(empty_folder("stages"));
    EXPECT_EQ(result.events, (Events{"search", "failure: saved", "shrinking: saved",
                                     "reporting: saved", "shrunk: shrunk"}));
    EXPECT_EQ(result.exit_code, 1);
    EXPECT_EQ(result.digest.runs, 12U);
    ASSERT_EQ(result.digest.failures.size(), 1U);
    const ListedFailure& failure = result.digest.failures.front();
    EXPECT_EQ(failure.finding.id, "exactly_once.executed_again");
    EXPECT_TRUE(FailureFolder(failure.folder).has(failure_files::report));
    EXPECT_TRUE(shrunk_scenario_of(result).contains("no_dedup"));
}

TEST(SearchLibrary, ResumesToTheSameResultAndRepeatsNoFinishedStage) {
    const SearchResult whole = search_in(empty_folder("whole"));
    const std::string path = empty_folder("resumed");

    // After an interrupt, the failure still gets its report, but it isn't shrunk.
    const SearchResult interrupted = search_in(path, "failure: saved");
    EXPECT_EQ(interrupted.events, (Events{"search", "failure: saved", "reporting: saved"}));
    EXPECT_LT(interrupted.digest.runs, whole.digest.runs);

    const SearchResult resumed = search_in(path);
    EXPECT_EQ(resumed.events, (Events{"failure: reported", "search resumes", "shrinking: reported",
                                      "shrunk: shrunk"}));
    EXPECT_EQ(resumed.digest.totals, whole.digest.totals);
    EXPECT_EQ(shrunk_scenario_of(resumed), shrunk_scenario_of(whole));

    const SearchResult finished = search_in(path);
    EXPECT_EQ(finished.events, Events());
    EXPECT_EQ(finished.digest.totals, whole.digest.totals);
    EXPECT_EQ(finished.exit_code, whole.exit_code);
}

}  // namespace
}  // namespace whitewater::campaign::listener_test
