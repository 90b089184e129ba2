// Implements `replay --debug`. A first run in a worker finds the call to stop at, because only
// later events show which call went wrong. A second run in this process stops there.
#include <fmt/format.h>
#include <unistd.h>

#include <csignal>
#include <fstream>

#include "scenarios/adapters/transport/process_tree.hpp"
#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "tools/whitewater/replay/replay.hpp"
#include "tools/whitewater/run/run_files.hpp"
#include "tools/whitewater/support/early_exit.hpp"

namespace whitewater::tools {

using scenarios::CallPart;
using scenarios::RecordedRun;

namespace {

bool has_debugger() {
    std::ifstream status("/proc/self/status");
    for (std::string line; std::getline(status, line);)
        if (line.starts_with("TracerPid:")) return line != "TracerPid:\t0";
    return false;
}

// Waits until the user presses Enter, or standard input ends.
void await_enter() {
    char typed = 0;
    while (::read(STDIN_FILENO, &typed, 1) == 1 && typed != '\n') {
    }
}

// Prints a gdb command for each process of the program, and waits for Enter. It lists them all,
// because the first one is often only a shell.
void await_debugger_of_program() {
    const std::vector<pid_t> processes = adapters::descendants_of(::getpid()).processes;
    for (const pid_t process : processes) {
        std::string name;
        std::getline(std::ifstream(fmt::format("/proc/{}/comm", process)), name);
        print_err("  gdb -p {}   # {}\n", process, name);
    }
    print_err("{}\n", processes.empty()
                          ? "The program starts with this call. Press Enter to continue."
                          : "Attach a debugger, set a breakpoint, and let it continue. Then press "
                            "Enter here.");
    await_enter();
}

// Pauses so that the user can set a breakpoint. A separate program needs a debugger of its own. A
// Raft in this process stops the debugger that is attached, or else waits for one.
void stop_for_debugger(const scenarios::RaftUnderTest& raft) {
    if (raft.is_program) return await_debugger_of_program();
    if (!has_debugger()) {
        print_err("  gdb -p {}\nAttach a debugger, and let it continue. Then press Enter here.\n",
                  ::getpid());
        await_enter();
        if (!has_debugger()) return;
    }
    print_err("Set a breakpoint in the Raft, and continue.\n");
    // Stop the debugger with SIGTRAP. If the tracer is strace, it passes the signal on, so an empty
    // handler keeps that from ending the process.
    const auto earlier_handler = std::signal(SIGTRAP, [](int) {});
    std::raise(SIGTRAP);
    std::signal(SIGTRAP, earlier_handler);
}

// Returns the index of the call in which the event happens or, without an event, of the call that
// the failure is blamed on.
std::optional<std::size_t> call_to_stop_at(const RecordedRun& run, std::optional<sim::Seq> event) {
    if (!event) return run.result.findings.empty() ? std::nullopt : call_of_cause(run);
    const std::size_t events = run.trace.records.size();
    if (*event == 0 || *event > events)
        refuse("--stop-at", fmt::format("there is no event {}; the run has {}", *event, events));
    const std::optional<std::size_t> call = call_of_event(run, *event);
    if (!call) refuse("--stop-at", fmt::format("event {} comes before the first call", *event));
    return call;
}

void announce_stop(const RecordedRun& run, const CallPart& call, sim::Seq event) {
    const explain::EventFormatter formatter(run.trace);
    const auto& records = run.trace.records;
    const sim::Record* const input = input_of_call(run, call);
    print_err("stopped at {}, before this call: {} {}\n", to_text(call.time), name_of(call.node),
              input != nullptr ? formatter.describe_at_node(*input) : call.text);
    if (event != 0)
        print_err("it leads to event {}: {}\n", event, formatter.describe(records[event - 1]));
}

}  // namespace

// Runs the failure twice. The first run, in a worker, records all calls to the Raft, and chooses
// the one to stop at: that of `event`, or else the one that the explanation blames. The second run
// is in this process, where a debugger can follow it, and pauses before that call.
int debug_failure(const RunCommandOptions& options, std::optional<sim::Seq> event) {
    const scenarios::Scenario& scenario = options.scenarios.front();
    RecordedRun recorded{scenario, campaign::result_in_new_process(scenario, options.simulation)};
    const auto binary =
        campaign::record_with_calls(recorded, campaign::run_options(options.simulation));
    // There is no trace after Ctrl-C, or if the first event has ended the process.
    if (binary && !binary->empty()) recorded.explanation = explanation_of(recorded.trace);
    if (recorded.recording_error) return report_internal_error(*recorded.recording_error);
    const std::optional<std::size_t> stop = call_to_stop_at(recorded, event);
    if (!stop) print_err("there is no failed call to stop at; name an event with --stop-at\n");
    // The event that the call is said to lead to. It is 0 for a fatal call, which may have left
    // none.
    sim::Seq effect = event.value_or(0);
    if (!event && !is_last_call_to_blame(recorded)) effect = recorded.explanation.cause;

    sim::Trace trace;  // CallTap needs one
    scenarios::RunOptions options_here = campaign::run_options(options.simulation);
    options_here.trace = &trace;
    std::size_t calls_seen = 0;
    const scenarios::CallTap tap(options_here, [&](const CallPart& call) {
        if (calls_seen++ != stop) return;  // without a `stop`, the run never pauses
        announce_stop(recorded, call, effect);
        stop_for_debugger(options.simulation.raft());
    });
    const scenarios::RunResult result = run_here(scenario, options_here);
    const std::string command = campaign::command_to_run(options.simulation, scenario.source.file,
                                                         {result.seed, result.seed});
    if (result.findings.empty())
        print_wrapped(headline(scenario, result) + "\n");
    else
        RunFiles(options).print_failure(
            0, options.digest.verbose ? result : without_verbose_details(result), command);
    return exit_code(result.verdict);
}

}  // namespace whitewater::tools
