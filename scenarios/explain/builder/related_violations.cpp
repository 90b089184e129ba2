// Leaves out the earlier violations on which the failure doesn't depend.
#include <algorithm>
#include <vector>

#include "kv/cluster/observers/offline.hpp"
#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/statements/messages.hpp"

namespace whitewater::explain {

namespace {

using raft::Violation;

const sim::TraceFinding* wrong_answer_in(const sim::Trace& trace) {
    for (const sim::TraceFinding& finding : trace.findings)
        if (finding_kind(finding).is(raft::Check::linearizability)) return &finding;
    return nullptr;
}

// Returns the event with which a server served the read that ends at `result`, or null.
const sim::Record* read_behind(Seq result, const sim::Trace& trace) {
    if (result == 0 || result > trace.records.size()) return nullptr;
    for (Seq seq = answer_behind(trace.records[result - 1], trace); seq > 0; --seq) {
        const sim::Record& event = trace.records[seq - 1];
        if (has_kind(event, TraceKind::read_served) && event.op == trace.records[result - 1].op)
            return &event;
    }
    return nullptr;
}

// Returns the event with which a server served the read that can't be linearized, or null. If two
// clients get stale values, the report describes only one of them.
//
// Two writes overlap, c3 reads the first, and c1 later reads the second. The history fails only at
// c1's answer, but if c3's read alone has violated an invariant, that is the wrong one.
const sim::Record* wrong_read(const sim::TraceFinding& answer, const raft::Causes& causes,
                              const sim::Trace& trace) {
    const auto is_violation = [&](const sim::Record* read) {
        return read != nullptr && !causes.leading_to(read->seq).empty();
    };
    const sim::Record* const last = read_behind(answer.event, trace);
    if (is_violation(last)) return last;
    for (const Seq conflicting : answer.events)
        if (const sim::Record* read = read_behind(conflicting, trace); is_violation(read))
            return read;
    return last;
}

// Returns true if another server led or committed while the reader's server had a lease, and the
// reader's server has stayed in that term.
bool is_lease_behind(const Violation& violation, const sim::Record& read, const sim::Trace& trace) {
    const std::vector<NodeId>& servers = violation.involved;
    if (violation.check != raft::Check::exclusive_lease || violation.event > read.seq ||
        !std::ranges::contains(servers, read.node))
        return false;
    for (Seq seq = violation.event + 1; seq < read.seq; ++seq) {
        const sim::Record& event = trace.records[seq - 1];
        if (event.node == read.node && has_kind(event, TraceKind::term_changed)) return false;
    }
    return true;
}

bool is_about_read(const Violation& violation) {
    return violation.check == raft::Check::read_covers_writes ||
           violation.check == raft::Check::read_is_confirmed;
}

// Returns the violation with which the report begins. Returns null if it begins with a panic, or
// with a wrong answer, which a reader cares about more than a violated invariant.
const Violation* leading_violation(const raft::Findings& violations, const sim::Trace& trace) {
    const sim::TraceFinding& first = trace.findings.front();
    if (!finding_kind(first).check) return nullptr;
    if (wrong_answer_in(trace) != nullptr) return violations.first_property();
    for (const Violation& violation : violations.all())
        if (violation.id == first.id && violation.event == first.event) return &violation;
    return violations.verdict();
}

}  // namespace

raft::Findings related_violations(const raft::Findings& violations, const sim::Trace& trace) {
    if (trace.findings.empty() || violations.is_empty()) return violations;
    const raft::Causes causes = kv::causes_in(trace);
    std::vector<Violation> related;
    const Violation* leading = leading_violation(violations, trace);
    const sim::TraceFinding* answer = wrong_answer_in(trace);
    const sim::Record* read = answer == nullptr ? nullptr : wrong_read(*answer, causes, trace);
    if (leading != nullptr) related.append_range(causes.leading_to(leading->event));
    if (read != nullptr) related.append_range(causes.leading_to(read->seq));
    if (leading == nullptr && answer == nullptr) related.append_range(causes.leading_to_stop());
    for (const Violation& violation : violations.all()) {
        const bool is_later = leading != nullptr && violation.event >= leading->event &&
                              (violation.event == leading->event || !is_about_read(violation));
        if (is_later || (read != nullptr && is_lease_behind(violation, *read, trace)))
            related.push_back(violation);
    }
    std::ranges::stable_sort(related, {}, &Violation::event);
    raft::Findings kept;
    for (const Violation& violation : related) {
        const auto is_same = [&](const Violation& other) {
            return other.event == violation.event && other.sentence == violation.sentence;
        };
        if (std::ranges::none_of(kept.all(), is_same)) kept.add(violation);
    }
    return kept;
}

}  // namespace whitewater::explain
