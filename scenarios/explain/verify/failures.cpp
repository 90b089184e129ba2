// Checks claims about the scenario's verdict.
#include <fmt/format.h>

#include "scenarios/explain/verify/claim_checker.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"

namespace whitewater::kv {

using sim::Record;
using sim::Seq;

bool ClaimChecker::holds(const VerdictClaim& claim) const {
    const bool is_at_assertion = !trace_.findings.empty() &&
                                 trace_.findings.front().name == "property" &&
                                 trace_.findings.front().event == claim.seq;
    return (claim.seq == trace_.records.size() || is_at_assertion) && !claim.verdict.empty() &&
           claim.verdict == trace_.verdict;
}

bool ClaimChecker::holds(const UnfinishedLoadClaim& claim) const {
    const Record* load = event(claim.load);
    const Record* await = event(claim.await);
    if (load == nullptr || await == nullptr || claim.load >= claim.await) return false;
    if (step_kind(*load) != StepKind::load || step_kind(*await) != StepKind::await) return false;
    if (claim.seq != trace_.records.size() || text_of(claim.await) != claim.waited) return false;
    const auto ends_at = [&](const Record& step, Time end) {
        return trace_.details_of(step.seq).find(TraceDetail::lasting_us) ==
               static_cast<std::uint64_t>((end - step.time).us);
    };
    if (!trace_.details_of(claim.await).find(TraceDetail::for_load)) return false;
    if (claim.until <= claim.deadline) return false;
    if (!ends_at(*load, claim.until) || !ends_at(*await, claim.deadline)) return false;
    std::uint64_t answered = 0;
    Seq last = 0;
    for (const Record& each : trace_.records) {
        if (each.seq > claim.load && is(each.seq, TraceKind::step)) {
            if (each.seq > claim.await || step_kind(each) == StepKind::stop_load) return false;
        }
        if (each.seq < claim.await || !is(each.seq, TraceKind::result)) continue;
        if (each.label == static_cast<std::uint8_t>(ResultWord::refused)) continue;
        if (each.label == static_cast<std::uint8_t>(ResultWord::timeout)) continue;
        ++answered;
        last = each.seq;
    }
    const Duration before = last == 0 ? Duration{} : claim.deadline - event(last)->time;
    return answered == claim.answered && last == claim.last_answer && before == claim.before;
}

}  // namespace whitewater::kv
