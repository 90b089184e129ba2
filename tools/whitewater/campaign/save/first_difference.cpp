// Runs both versions side by side in a worker, and puts their first difference into words.
#include "tools/whitewater/campaign/save/first_difference.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>

#include "scenarios/triage/causes/failure_pattern.hpp"
#include "scenarios/explain/events/words.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/adapters/captured_output.hpp"
#include "sim/base/check.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/campaign/save/side_by_side.hpp"
#include "tools/whitewater/campaign/workers/pool.hpp"
#include "tools/whitewater/campaign/workers/result_bytes.hpp"
#include "tools/whitewater/support/output/interrupt.hpp"
#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

inline auto fields_of(FirstDifference& difference) {
    return std::tie(difference.event, difference.lines, difference.sentence);
}

namespace {

constexpr std::size_t longest_line = 160;

// Returns the first few lines, indented, with `label` in front of the first one.
std::string with_label(std::string_view label, const std::vector<std::string>& lines) {
    constexpr std::size_t most_lines = 4;
    std::string text;
    for (std::size_t i = 0; i < std::min(lines.size(), most_lines + 1); ++i) {
        const bool is_rest = i == most_lines && lines.size() > most_lines + 1;
        text += fmt::format("{:<12} {}\n", i == 0 ? label : "",
                            is_rest ? fmt::format("and {} more", lines.size() - i)
                                    : scenarios::cut_to(printable(lines[i]), longest_line));
    }
    return text;
}

// Puts a call that the versions answer differently into words: its input, the actions that both
// take, and those of only one version. `event` is the last event of the trace before the call.
FirstDifference describe_difference(ComparedCall call, const sim::Record& event) {
    // A status is listed like an action, because the versions may differ in nothing else.
    for (VersionAnswer* answer : {&call.change, &call.base})
        if (!answer->status.empty()) answer->actions.push_back(answer->status);
    std::vector<std::string> only_change = without_lines(call.change.actions, call.base.actions);
    std::vector<std::string> only_base = without_lines(call.base.actions, call.change.actions);
    const std::vector<std::string> both = without_lines(call.change.actions, only_change);
    for (std::vector<std::string>* actions : {&only_change, &only_base})
        if (actions->empty()) actions->emplace_back("nothing else");
    const std::string input =
        fmt::format("at {}, {} {}", scenarios::time_with_six_decimals(event.time),
                    name_of(call.server), call.is_tick ? "gets a tick" : call.input);
    const auto in_one_line = [](const std::vector<std::string>& actions) {
        return scenarios::cut_to(fmt::format("{}", fmt::join(actions, "; ")), 2 * longest_line);
    };
    return {event.seq,
            with_label("the call:", {input}) + with_label("both:", both) +
                with_label("the change:", only_change) + with_label("  it logs:", call.change.log) +
                with_label("the base:", only_base) + with_label("  it logs:", call.base.log),
            fmt::format("The first difference from the base: {}. The change: {}. The base: {}.",
                        input, in_one_line(only_change), in_one_line(only_base))};
}

// A counter that survives the crash of the worker that sets it. Its value is the size of a file in
// memory.
class CallCounter {
  public:
    std::uint64_t count() const {
        return static_cast<std::uint64_t>(::lseek(file_.file(), 0, SEEK_END));
    }
    void set(std::uint64_t calls) const {
        CHECK(::ftruncate(file_.file(), static_cast<off_t>(calls)) == 0, "cannot count the calls");
    }

  private:
    programs::CapturedOutput file_;
};

class SideBySideRun {
  public:
    SideBySideRun(const scenarios::Scenario& scenario, const SimulationOptions& options)
        : scenario_(scenario), options_(options) {}

    struct DifferingCall {
        FirstDifference difference;
        std::uint64_t call = 0;  // counted from 1
        bool is_tick = false;
        Time time{};
    };

    // Returns the first call that the two versions answer differently, or nullopt. From the call
    // number `lenient_from` on, timers that merely fire at other times don't count. If the changed
    // version crashes the worker in a call, the run is repeated, and only the old one gets that
    // call.
    std::optional<DifferingCall> find(std::uint64_t lenient_from) {
        const WorkerTask task = [&](const Assignment& assignment) {
            return answer(lenient_from, assignment);
        };
        const Assignment assignment{0, scenario_.setup.seed, is_grace_over};
        fatal_call_ = 0;  // none, because calls count from 1
        Outcome outcome = outcome_alone(task, assignment);
        if (outcome.death) {
            fatal_call_ = counter_.count();
            outcome = outcome_alone(task, assignment);
        }
        if (outcome.death || outcome.answer.empty()) return std::nullopt;
        Reader reader(outcome.answer);
        auto difference = read_value<FirstDifference>(reader);
        // The run has ended at the differing call, so the counter has its number. The two values
        // are read in the order in which answer() wrote them.
        return DifferingCall{std::move(difference), counter_.count(), read_value<bool>(reader),
                             read_value<Time>(reader)};
    }

  private:
    // Runs in the worker: simulates the scenario with both versions side by side. Returns the first
    // difference as find() reads it, or no bytes if there is none.
    Bytes answer(std::uint64_t lenient_from, const Assignment& assignment) const {
        sim::Trace trace;  // without one, adapters don't log
        std::uint64_t calls = 0;
        sim::Record event;
        // `twins` asks this before each call, to learn which versions get that call.
        const auto turn = [&] {
            // With `raft audit on`, a scenario is simulated twice, and only the second pass has a
            // trace. Compare only in that one. Its trace has an event before the first call.
            if (trace.records.empty()) return SideBySideAdapter::Turn::only_change;
            event = trace.records.back();
            counter_.set(++calls);
            if (calls == fatal_call_) return SideBySideAdapter::Turn::only_base;
            return calls < lenient_from ? SideBySideAdapter::Turn::both
                                        : SideBySideAdapter::Turn::both_ignoring_timing;
        };
        // With a base, shared objects are loaded only in workers. This worker needs both versions.
        options_.guest->load();
        options_.base->load();
        SideBySideAdapter twins(options_.guest->raft(), options_.base->raft(), turn);
        scenarios::RunOptions with_twins = run_options(options_);
        with_twins.seed = scenario_.setup.seed;
        with_twins.trace = &trace;
        with_twins.is_interrupted = assignment.should_stop;
        with_twins.consensus = twins.factory();
        scenarios::run(scenario_, with_twins);
        if (!twins.difference()) return {};
        return serialized(describe_difference(*twins.difference(), event),
                          twins.difference()->is_tick, event.time);
    }

    const scenarios::Scenario& scenario_;
    const SimulationOptions& options_;
    CallCounter counter_;
    std::uint64_t fatal_call_ = 0;
};

}  // namespace

// Returns the first call before the failure that the two versions answer differently. If that is a
// tick, the change may only have moved a timeout. So a second run forgives such differences, and
// looks for a later one. If it finds none, the tick is the answer.
std::optional<FirstDifference> first_difference_in(const scenarios::Scenario& scenario,
                                                   const scenarios::RunResult& failed,
                                                   const SimulationOptions& options) {
    if (!options.base->raft().obstacle(scenario).empty()) return std::nullopt;
    // Each server of the comparison runs the change and the base, so none can run an old version.
    if (mixes_versions(scenario)) return std::nullopt;
    SideBySideRun run(scenario, options);
    const auto exact = run.find(UINT64_MAX);
    if (!exact) return std::nullopt;
    // A run goes on after its failure. A finding from a search's log has no time.
    const Time failure = failed.findings.empty() ? Time{} : earliest_finding(failed).at;
    const auto is_too_late = [failure](Time time) { return failure != Time{} && time > failure; };
    if (is_too_late(exact->time)) return FirstDifference{0, "none before the failure\n", ""};
    const auto later = exact->is_tick ? run.find(exact->call) : std::nullopt;
    return later && !is_too_late(later->time) ? later->difference : exact->difference;
}

}  // namespace whitewater::tools
