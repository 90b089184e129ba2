// Finds the call that belongs to an event.
#include "scenarios/report/calls/recorded_run.hpp"

#include <algorithm>

#include "kv/store/trace_schema.hpp"

namespace whitewater::scenarios {

namespace {

// Returns whether the event is the input of a call, and so comes before it.
bool is_input(const sim::Record& event) {
    using enum sim::Kind;
    return event.kind == deliver || event.kind == timer_fired || event.kind == boot ||
           event.kind == sync_done || event.kind == sync_failed || event.kind == file_synced;
}

template <class Test>
std::optional<std::size_t> last_call(const RecordedRun& run, Test test) {
    for (std::size_t i = run.calls.size(); i-- > 0;)
        if (run.calls[i].kind == CallPart::Kind::call && test(run.calls[i])) return i;
    return std::nullopt;
}

}  // namespace

// Returns the index in `run.calls` of the call in which the event happened, so that a report or a
// debugger can point to it. An input, such as a delivery, belongs to the server's next call, and an
// action to its previous one. An event at no server belongs to the call that led to it.
std::optional<std::size_t> call_of_event(const RecordedRun& run, sim::Seq event) {
    const auto& records = run.trace.records;
    sim::Seq seq = event;
    // Follow the causes back to an event at a server. A dropped message causes no call, so go back
    // from there, too. Events count from 1, and the cause 0 means none.
    while (seq != 0 &&
           (!is_node(records[seq - 1].node) || records[seq - 1].kind == sim::Kind::drop))
        seq = records[seq - 1].cause;
    if (seq == 0)
        return last_call(run, [event](const CallPart& call) { return call.after < event; });
    const sim::Record& at_server = records[seq - 1];
    const auto is_of_server = [&at_server](const CallPart& call) {
        return call.node == at_server.node;
    };
    // A guest that waits for its disk gets a message late, so a later call may belong to a
    // delivery. For other inputs, the call must follow at once, since the end of a blocking write
    // causes no call.
    const bool may_come_late = at_server.kind == sim::Kind::deliver;
    for (std::size_t i = 0; is_input(at_server) && i < run.calls.size(); ++i) {
        const CallPart& call = run.calls[i];
        const bool is_next = call.after == seq || (may_come_late && call.after > seq);
        if (call.kind == CallPart::Kind::call && is_of_server(call) && is_next) return i;
    }
    return last_call(run,
                     [&](const CallPart& call) { return is_of_server(call) && call.after < seq; });
}

const sim::Record* input_of_call(const RecordedRun& run, const CallPart& call) {
    const bool has_event = call.text.empty() && call.after - 1 < run.trace.records.size();
    return has_event ? &run.trace.records[call.after - 1] : nullptr;
}

bool calls_include_actions(const RecordedRun& run) {
    return std::ranges::any_of(
        run.calls, [](const CallPart& part) { return part.kind != CallPart::Kind::call; });
}

std::set<sim::Seq> faults_of_elect(const sim::Trace& trace) {
    using enum sim::Kind;
    std::set<sim::Seq> elect_faults;
    std::set<std::uint64_t> faults;  // the numbers of the faults that `elect` injected
    for (const sim::Record& event : trace.records) {
        if (event.kind == fault_on && event.cause != 0 &&
            kv::step_kind(trace.records[event.cause - 1]) == kv::StepKind::elect)
            faults.insert(event.a);
        if (((event.kind == fault_on || event.kind == fault_off) && faults.contains(event.a)) ||
            (event.kind == clock_changed && elect_faults.contains(event.cause)))
            elect_faults.insert(event.seq);
    }
    return elect_faults;
}

bool has_stopped_itself(const RecordedRun& run) {
    if (run.result.findings.empty()) return false;
    const Finding& first = run.result.findings.front();
    return first.verdict == Verdict::safety && !first.kind.check;
}

bool is_last_call_to_blame(const RecordedRun& run) {
    if (!has_stopped_itself(run)) return false;
    return !run.explanation.is_decision ||
           run.trace.records[run.explanation.cause - 1].time == run.trace.records.back().time;
}

std::optional<std::size_t> call_of_cause(const RecordedRun& run) {
    if (run.explanation.cause != 0 && !is_last_call_to_blame(run))
        return call_of_event(run, run.explanation.cause);
    return last_call(run, [](const CallPart&) { return true; });
}

}  // namespace whitewater::scenarios
