// Names the decisions of a run, and counts those that another run also has.
#include "tools/whitewater/campaign/failure/drift.hpp"

#include <fmt/format.h>

#include <map>

#include "kv/trace_schema.hpp"
#include "raft/consensus.hpp"
#include "sim/base/printable.hpp"
#include "sim/fault.hpp"

namespace whitewater::tools {

namespace {

using sim::Kind;
using sim::Record;

std::string fate_of_message(const Record& event) {
    const bool arrives = event.kind == Kind::deliver;
    const bool is_of_client = is_client(event.node) || is_client(event.peer);
    return fmt::format(
        "{} from {} to {} ({} {}, {} {}) {}",
        raft::name_of(static_cast<raft::MessageKind>(event.label)),
        name_of(arrives ? event.peer : event.node), name_of(arrives ? event.node : event.peer),
        is_of_client ? "operation" : "term", event.term, is_of_client ? "attempt" : "index",
        event.a, arrives ? "arrives" : "is lost");
}

// Calls `visit` with each decision's event, its count in a Drift, and its meaning.
template <class Visit>
void for_each_decision(const sim::Trace& trace, Visit visit) {
    for (const Record& event : trace.records) {
        if (event.kind == Kind::fault_on)
            visit(event, &Drift::faults, sim::fault_as_step(trace, event.seq));
        else if (event.kind == static_cast<Kind>(kv::TraceKind::invoke))
            visit(event, &Drift::operations,
                  fmt::format("{} {}", name_of(event.node), trace.text_of(event.seq)));
        else if (event.kind == Kind::deliver || event.kind == Kind::drop)
            visit(event, &Drift::messages, fate_of_message(event));
    }
}

std::string fraction(const Drift::Count& count) {
    return fmt::format("{} of {}", count.matched, count.recorded);
}

}  // namespace

Drift drift_between(const sim::Trace& recorded, sim::Seq last, const sim::Trace& repeated) {
    std::map<std::string, std::int64_t> unmatched;
    for_each_decision(repeated,
                      [&](const Record&, auto, const std::string& what) { ++unmatched[what]; });
    Drift drift;
    for_each_decision(recorded, [&](const Record& event, auto count, const std::string& what) {
        if (event.seq > last) return;
        ++(drift.*count).recorded;
        if (unmatched[what]-- > 0)
            ++(drift.*count).matched;
        else if (drift.first_missing.empty())
            drift.first_missing = fmt::format("{}, at {}", what, to_text(event.time));
    });
    return drift;
}

std::string to_text(const Drift& drift) {
    Drift::Count all;
    for (const Drift::Count& count : {drift.faults, drift.operations, drift.messages})
        all = {all.matched + count.matched, all.recorded + count.recorded};
    std::string text = fmt::format(
        "decisions: {} matched ({} faults, {} operations, {} messages)\n", fraction(all),
        fraction(drift.faults), fraction(drift.operations), fraction(drift.messages));
    if (!drift.first_missing.empty())
        text += fmt::format("  the first that is missing: {}\n", printable(drift.first_missing));
    return text;
}

}  // namespace whitewater::tools
