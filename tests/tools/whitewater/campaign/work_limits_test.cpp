// Tests the limits at which shrinking ends, and that the report names them.
#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/save/worker_folder_writer.hpp"
#include "tests/tools/whitewater/adapters/support.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"

namespace whitewater::tools::work_limits_test {
namespace {

using scenarios::Cutoff;
using scenarios::Shrunk;

campaign::SimulationOptions with_jobs(unsigned jobs) {
    campaign::SimulationOptions options;
    options.jobs = jobs;
    options.is_interrupted = [] { return false; };
    return options;
}

Shrunk shrunk_within(campaign::WorkLimits limits,
                     const campaign::SimulationOptions& options = with_jobs(1)) {
    const char* failing =
        "mutation no_dedup\nload c1 append 100% on 1 keys every 20ms for 1s\n"
        "drop reply from all to c1 50%\nwait 1s\n";
    campaign::PoolExecutor executor(options, [] {}, limits);
    return scenarios::Shrinker(executor)
        .shrink(scenarios::parse(failing, "").value())
        .value_or(Shrunk());
}

TEST(WorkLimits, OfRunsAndEventsGiveTheSameScenarioWithAnyWorkers) {
    const Shrunk whole = shrunk_within({});
    EXPECT_EQ(whole.cutoff, Cutoff::none);
    campaign::SimulationOptions persistent = with_jobs(3);
    persistent.persistent_workers = std::make_shared<workers::PersistentWorkers>();
    for (const campaign::WorkLimits limits :
         {campaign::WorkLimits{.runs = whole.runs / 2}, campaign::WorkLimits{.events = 5'000}}) {
        const Shrunk part = shrunk_within(limits);
        EXPECT_EQ(part.cutoff, Cutoff::runs);
        EXPECT_LE(part.runs, whole.runs / 2);
        const Shrunk again = shrunk_within(limits, persistent);
        EXPECT_EQ(print(again.scenario), print(part.scenario));
        EXPECT_EQ(again.runs, part.runs);
    }
}

TEST(WorkLimits, OfTimeAreNamedInTheReport) {
    const campaign::SimulationOptions options = with_jobs(1);
    campaign::PoolExecutor late(options, [] {}, {.time = std::chrono::seconds(0)});
    EXPECT_TRUE(late.is_interrupted());
    Shrunk shrunk = shrunk_within({.runs = 5});
    shrunk.cutoff = late.cutoff();
    // Only a run without harm gets a note about the search for it.
    shrunk.scenario = scenarios::parse("mutation vote_before_persist\nwait 1s\n", "").value();
    shrunk.finding = campaign::result_in_new_process(shrunk.scenario, options).findings.at(0);

    const scenarios::FailureFolder folder(temporary_file("folder"));
    std::filesystem::create_directories(folder.path());
    TerminalListener terminal;
    ASSERT_TRUE(campaign::WorkerFolderWriter(options, terminal)
                    .add(folder, shrunk, {{}, 7, late.cutoff()}));
    const std::string report = folder.text_of(scenarios::failure_files::report);
    EXPECT_HAS(report, "Shrinking stopped after 4 runs at its time limit");
    EXPECT_HAS(report, "The search stopped at its time limit");
}

}  // namespace
}  // namespace whitewater::tools::work_limits_test
