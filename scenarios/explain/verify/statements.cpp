// Verifies the evidence for a sentence that blames a server. It recounts events itself, and asks
// the ClaimChecker about single events and states.
#include "scenarios/explain/verify/claim_checker.hpp"

#include <algorithm>

namespace whitewater::kv {

namespace {

bool confirms(const sim::Trace& trace, const CitedEvent& cited) {
    const sim::Seq sent = cited.event.record.msg;
    const sim::Details details = trace.details_of(sent);
    return !ClaimChecker(trace).problem(Claim{cited.event}) && trace.text_of(sent) == cited.words &&
           std::equal(details.begin(), details.end(), cited.details.begin(), cited.details.end());
}

bool confirms(const sim::Trace& trace, const KnowledgeClaim& state) {
    return !ClaimChecker(trace).problem(Claim{state});
}

// Counts the matching events again, and returns true if their number, their peers, and the time
// span are as claimed. For a claimed majority, those peers and the server itself must also be one.
bool confirms(const sim::Trace& trace, const EventCount& counted) {
    std::uint64_t count = 0;
    NodeSet peers;
    Time begin;
    Time end;
    for (const sim::Record& event : trace.records) {
        if (event.seq == counted.after) begin = event.time;
        if (event.seq == counted.until) end = event.time;
        if (event.seq <= counted.after || event.seq > counted.until) continue;
        if (!counted.pattern.matches(trace, event)) continue;
        ++count;
        if (is_node(event.peer)) peers.insert(event.peer);
    }
    if (counted.until > trace.records.size() || end - begin != counted.span) return false;
    if (count != counted.count || peers != counted.peers) return false;
    if (!counted.is_majority) return true;
    const NodeSet supporters = peers | NodeSet::of(counted.pattern.node);
    return configuration_at(trace, counted.until).is_met_by(supporters);
}

bool confirms(const sim::Trace& trace, const ExitMessage& words) {
    return !trace.findings.empty() &&
           trace.findings.front().sentence.find(words.text) != std::string::npos;
}

}  // namespace

bool is_confirmed(const Statement& statement, const sim::Trace& trace) {
    if (statement.seq == 0 || statement.seq > trace.records.size()) return false;
    return std::all_of(
        statement.cited_facts.begin(), statement.cited_facts.end(), [&](const CitedFact& cited) {
            return std::visit([&](const auto& fact) { return confirms(trace, fact); }, cited);
        });
}

}  // namespace whitewater::kv
