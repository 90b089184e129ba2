// The fates of operations: whether they took effect, and why not.
#include <algorithm>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/builder/parts.hpp"
#include "kv/cluster/observers/trace_words.hpp"

namespace whitewater::kv {

// Adds writes whose clients never learned the outcome. If nothing failed, they are all there is to
// explain, so more of them are added.
void ExplanationBuilder::add_unknown_outcomes() {
    const bool failed = !steps_.is_empty();
    const std::size_t max_writes = failed ? 2 : 5;
    std::size_t added = 0;
    for (const Call& call : trace_.calls()) {
        if (added >= max_writes) break;
        const auto word = call.result == 0
                              ? ResultWord::timeout
                              : static_cast<ResultWord>(trace_.event(call.result).label);
        const bool is_known = word != ResultWord::timeout && word != ResultWord::refused;
        const auto kind = static_cast<OperationKind>(trace_.event(call.invoke).label);
        if (is_known || kind == OperationKind::get) continue;
        // As expected, a refused request had no effect.
        if (word == ResultWord::refused && call.proposals.empty()) continue;
        if (failed && !is_related(call)) continue;
        const FateClaim fate = fate_of(call);
        add_event(detail, call.result);
        steps_.add(detail, {fate});
        add_expiry(call);
        ++added;
        if (!failed && fate.fate != FateClaim::Fate::took_effect && fate.proposed != 0)
            add_stranded_write(fate);
    }
}

// Adds the event with which a leader skipped the operation because its session had expired.
void ExplanationBuilder::add_expiry(const Call& call) {
    for (const Seq proposed : call.proposals) {
        const Record& proposal = trace_.event(proposed);
        const Seq skipped = trace_.next(proposal.node, proposed, [&](const Record& each) {
            return trace_.is(each.seq, TraceKind::applied) &&
                   entry_of(each) == entry_of(proposal) &&
                   static_cast<Effect>(each.label) == Effect::expired;
        });
        if (skipped != 0) return add_event(detail, skipped);
    }
}

// Explains why no server executed an entry: a partition, the next leader, and when the old leader
// stepped down.
void ExplanationBuilder::add_stranded_write(const FateClaim& fate) {
    add_event(detail, fate.proposed);
    add_active_partition(fate.proposed);
    const Record& proposed = trace_.event(fate.proposed);
    const std::vector<Seq>& elections = trace_.elections();
    const auto rival = std::find_if(elections.begin(), elections.end(), [&](Seq seq) {
        return seq > fate.proposed && trace_.event(seq).term > proposed.term;
    });
    if (rival != elections.end() && *rival < fate.seq) add_election(*rival, detail);
    const Seq stepped_down = trace_.next(proposed.node, fate.proposed, [](const Record& each) {
        return has_kind(each, TraceKind::role_changed) &&
               each.label == static_cast<std::uint8_t>(raft::Role::follower);
    });
    add_event(detail, stepped_down);
    add_lost_copies(fate.entry, fate.proposed);
}

// Returns true if the operation may have to do with the failure. If a client got a wrong answer, it
// must be about the same key.
bool ExplanationBuilder::is_related(const Call& call) const {
    const raft::Violation* violation = detected_.findings.verdict();
    if (violation != nullptr && call.invoke > violation->event) return false;
    // A server that has crashed or waits says more than an operation that timed out.
    const std::string verdict = trace_.finding() == nullptr ? "" : trace_.finding()->verdict;
    const bool is_stalled = verdict == "liveness" || verdict == "safety";
    // A client's write can't explain a violation between servers that no client noticed.
    if (detected_.contradiction() == nullptr)
        return violation == nullptr && !is_vacuous() && !is_stalled;
    const auto request = parse_request(trace_.text(call.invoke));
    return request.has_value() && request->key == detected_.contradiction()->key;
}

bool ExplanationBuilder::is_vacuous() const {
    return trace_.finding() != nullptr && trace_.finding()->verdict == "vacuous";
}

// A retried operation may have several entries. The one that was executed first counts or, if there
// is none, the first one that a leader appended.
FateClaim ExplanationBuilder::fate_of(const Call& call) {
    FateClaim fate;
    fate.op = call.op;
    fate.client = call.client;
    fate.request = trace_.request(call.op);
    fate.invoke = call.invoke;
    for (const Seq proposed : call.proposals) {
        const EntryId entry = entry_of(trace_.event(proposed));
        const Seq effect = trace_.executed(entry);
        const bool is_preferred =
            fate.proposed == 0 || (effect != 0 && (fate.seq == 0 || effect < fate.seq));
        if (!is_preferred) continue;
        fate.proposed = proposed;
        fate.seq = effect;
        fate.entry = entry;
    }
    if (fate.seq != 0) {
        fate.server = trace_.event(fate.seq).node;
        return fate;
    }
    const Seq lost = last_copy_lost_at(call);
    fate.fate = lost == 0 ? FateClaim::Fate::pending : FateClaim::Fate::lost;
    fate.seq = lost == 0 ? trace_.last() : lost;
    return fate;
}

// Returns the event that removed the operation's last entry from the last log; 0 if a log still
// contains one, or if none ever did.
Seq ExplanationBuilder::last_copy_lost_at(const Call& call) {
    const auto is_held = [&](NodeId server, Seq seq) {
        return std::any_of(call.proposals.begin(), call.proposals.end(), [&](Seq proposed) {
            return trace_.has_entry(server, entry_of(trace_.event(proposed)), seq);
        });
    };
    if (call.proposals.empty()) return 0;
    const auto may_lose = of_kind(Kind::crash, TraceKind::recovered, TraceKind::snapshot_loaded,
                                  TraceKind::truncated, TraceKind::appended);
    Seq lost = 0;
    for (Seq seq = call.proposals.front(); seq <= trace_.last(); ++seq) {
        const Record& each = trace_.event(seq);
        if (may_lose(each) && is_held(each.node, seq - 1) && !is_held(each.node, seq)) lost = seq;
    }
    for (const NodeId server : trace_.servers())
        if (is_held(server, trace_.last())) return 0;
    return lost;
}

}  // namespace whitewater::kv
