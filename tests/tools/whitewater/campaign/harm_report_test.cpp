// Tests which run a report describes after the search for harm.
#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/save/worker_folder_writer.hpp"
#include "tests/tools/whitewater/adapters/support.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"

namespace whitewater::tools::harm_report_test {
namespace {

const std::string calm = "elect n2\nc1 put x 1 -> ok\n";
const std::string early_acknowledgment = "mutation ack_before_fsync\n";

// Returns the report of an early acknowledgment, for which the search has found this harmful run.
std::string report_with(const std::string& harmful, scenarios::HarmSearchResult search = {}) {
    campaign::SimulationOptions options;
    options.is_interrupted = [] { return false; };
    const auto shrunk = [&](const std::string& text) {
        scenarios::Shrunk run{scenarios::parse(text, "").value(), {}};
        run.finding = campaign::result_in_new_process(run.scenario, options).findings.at(0);
        return run;
    };
    const scenarios::FailureFolder folder(temporary_file("folder"));
    std::filesystem::remove_all(folder.path());
    std::filesystem::create_directories(folder.path());
    TerminalListener terminal;
    search.harm = shrunk(harmful);
    EXPECT_TRUE(campaign::WorkerFolderWriter(options, terminal)
                    .add(folder, shrunk(early_acknowledgment + calm), search));
    return folder.text_of(scenarios::failure_files::report);
}

TEST(HarmReport, DescribesTheHarmfulRunOnlyIfThatBeginsWithTheSameViolation) {
    const std::string lost_write = early_acknowledgment +
                                   "nodes 3\ndisk sync 50ms\nelect n1\nc1 put x 1 via n1 -> ok\n"
                                   "crash n1 n2 n3 losing\nrestart n2 n3\nwait 3s\n";
    EXPECT_HAS(report_with(lost_write), "shows alone. It leads to");
    EXPECT_HAS(report_with(lost_write, {.harm = {}, .continues_failure = false}),
               "In another run, a violation with this ID leads to");
    const std::string other = report_with("mutation apply_before_commit\n" + calm);
    EXPECT_HAS(other, "Finding: persisted_before_sent");
    EXPECT_HAS(other, "In another run, a violation with this ID precedes");
}

}  // namespace
}  // namespace whitewater::tools::harm_report_test
