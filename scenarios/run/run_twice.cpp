// Runs a scenario twice and finds the first difference.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/run/run.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

const char* kind_name(const sim::Trace& trace, sim::Kind kind) {
    for (const sim::Schema::KindRow& row : trace.schema.kinds)
        if (row.kind == kind) return row.name.c_str();
    return "?";
}

// The log of another Raft may hold addresses or real times, and isn't part of the run.
std::string event_text(const sim::Trace& trace, const sim::Record& record) {
    const bool is_logged = !trace.raft.empty() && is_node(record.node);
    return fmt::format(
        "time {} cause {} node {} kind {} label {} peer {} msg {} term {} op {:x} a {} b {} '{}'",
        to_text(record.time), record.cause, name_of(record.node), kind_name(trace, record.kind),
        record.label, name_of(record.peer), record.msg, record.term, record.op.value, record.a,
        record.b, is_logged ? "" : printable(trace.text_of(record.seq)));
}

}  // namespace

std::optional<std::string> first_difference(const sim::Trace& first, const sim::Trace& second) {
    const std::size_t common = std::min(first.records.size(), second.records.size());
    for (std::size_t i = 0; i < common; ++i) {
        const std::string one = event_text(first, first.records[i]);
        const std::string other = event_text(second, second.records[i]);
        if (one != other)
            return fmt::format("at event {}\n    first:  {}\n    second: {}", i + 1, one, other);
    }
    if (first.records.size() != second.records.size())
        return fmt::format("one has {} events and the other {}, but the first {} are equal",
                           first.records.size(), second.records.size(), common);
    if (first.fingerprint != second.fingerprint)
        return "in their fingerprints, although all events are equal";
    return std::nullopt;
}

RunResult run_twice(const Scenario& scenario, const RunOptions& options) {
    sim::Trace first;
    sim::Trace second;
    RunOptions traced = options;
    traced.trace = options.trace == nullptr ? &first : options.trace;
    RunResult result = run(scenario, traced);
    if (was_interrupted(result)) return result;
    RunOptions again = options;
    again.trace = &second;
    const RunResult repeated = run(scenario, again);
    if (was_interrupted(repeated)) return result.findings.empty() ? repeated : result;
    const std::optional<std::string> difference = first_difference(*traced.trace, second);
    if (difference.has_value()) {
        result.findings.push_back(
            make_finding(Verdict::nondeterministic, "determinism.runs_differ",
                         "two runs with the same seed differ: " + *difference));
        ignore_known(result, options.known);
    }
    return result;
}

}  // namespace whitewater::scenarios
