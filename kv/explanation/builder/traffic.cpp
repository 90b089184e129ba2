// Counts the messages that were lost, late, or repeated while a fault lasted.
#include "kv/explanation/builder/traffic.hpp"

#include "kv/explanation/claims/links.hpp"

namespace whitewater::kv {

using sim::Kind;
using sim::Record;
using sim::Seq;

std::optional<TrafficClaim> traffic_of(const TraceIndex& trace, Seq fault, Seq horizon) {
    using enum TrafficClaim::Fate;
    const Record& begin = trace.event(fault);
    const std::optional<TrafficClaim::Fate> fate = fate_under(sim::row_of(begin));
    if (!fate) return std::nullopt;
    TrafficClaim made{fault, fault, *fate, 0, {}, {}};
    const auto ends = [&](const Record& each) {
        return each.kind == Kind::fault_off && each.a == begin.a;
    };
    while (made.end < horizon && !ends(trace.event(made.end))) ++made.end;
    for (Seq seq = fault; seq <= trace.last(); ++seq) {
        const Record& each = trace.event(seq);
        if (!shows(*fate, each)) continue;
        const Record& sent = trace.event(each.msg);
        const Seq met = *fate == lost ? seq : sent.seq;
        if (met < fault || met > made.end || !is_on_links(trace.details(fault), sent)) continue;
        const Duration took = *fate == late ? each.time - sent.time : Duration{};
        if (++made.count > 1 && took <= made.took) continue;
        made.example = sent;
        made.took = took;
    }
    return made.count == 0 ? std::nullopt : std::optional(made);
}

}  // namespace whitewater::kv
