// Checks claims about the operations of clients.
#include <algorithm>

#include "scenarios/explain/verify/claim_checker.hpp"
#include "kv/cluster/observers/trace_words.hpp"

namespace whitewater::kv {

using raft::EntryId;
using sim::Record;
using sim::Seq;

bool ClaimChecker::holds(const PrecedesClaim& claim) const {
    const Record* answer = event(claim.answered);
    const Record* call = event(claim.seq);
    if (answer == nullptr || call == nullptr || claim.answered >= claim.seq) return false;
    return is(claim.answered, TraceKind::result) && is(claim.seq, TraceKind::invoke) &&
           answer->node == claim.earlier_client && call->node == claim.later_client &&
           request_of(answer->op) == claim.earlier && request_of(call->op) == claim.later &&
           call->time - answer->time == claim.between;
}

bool ClaimChecker::holds(const RetryClaim& claim) const {
    const Record* first = event(claim.first);
    const Record* again = event(claim.seq);
    if (first == nullptr || again == nullptr || claim.first >= claim.seq) return false;
    const auto is_request = [&](const Record& sent, NodeId server) {
        return sent.kind == sim::Kind::send && sent.node == claim.client && sent.peer == server;
    };
    const bool is_retry = is_request(*first, claim.server) && is_request(*again, claim.next) &&
                          first->op == again->op && request_of(first->op) == claim.request &&
                          again->time - first->time == claim.waited;
    if (!is_retry) return false;
    Seq lost = 0;
    for (const Record& each : trace_.records) {
        const bool is_between = each.seq > claim.first && each.seq < claim.seq;
        if (!is_between || each.op != first->op) continue;
        const bool is_answer = each.kind == sim::Kind::deliver && each.node == claim.client;
        if (is_answer && each.peer == claim.server) return false;
        const bool is_loss = each.kind == sim::Kind::drop && each.node == claim.server;
        if (is_loss && each.peer == claim.client && lost == 0) lost = each.seq;
    }
    return lost == claim.lost;
}

OperationId ClaimChecker::operation_in(EntryId entry) const {
    for (const Record& each : trace_.records)
        if (is(each.seq, TraceKind::proposed) && entry_in(each) == entry) return each.op;
    return {};
}

bool ClaimChecker::is_execution(Seq seq, EntryId entry, NodeId client,
                                const std::string& request) const {
    const auto is_first = [&](const Record& each) {
        return is(each.seq, TraceKind::applied) && entry_in(each) == entry &&
               each.label == static_cast<std::uint8_t>(Effect::executed);
    };
    const auto first = std::find_if(trace_.records.begin(), trace_.records.end(), is_first);
    if (first == trace_.records.end() || first->seq != seq) return false;
    const OperationId op = operation_in(entry);
    if (op == OperationId{} || request_of(op) != request) return false;
    return std::any_of(trace_.records.begin(), trace_.records.end(), [&](const Record& each) {
        return is(each.seq, TraceKind::invoke) && each.op == op && each.node == client;
    });
}

bool ClaimChecker::holds(const RepeatedExecutionClaim& claim) const {
    const Record* again = event(claim.seq);
    if (again == nullptr || again->node != claim.server || claim.first >= claim.seq) return false;
    const bool are_one = claim.first_entry.index < claim.entry.index &&
                         operation_in(claim.entry) == operation_in(claim.first_entry) &&
                         is_execution(claim.seq, claim.entry, claim.client, claim.request) &&
                         is_execution(claim.first, claim.first_entry, claim.client, claim.request);
    if (!are_one || claim.between == 0) return are_one;
    return claim.first_entry.index < claim.between_entry.index &&
           claim.between_entry.index < claim.entry.index && claim.first < claim.between &&
           claim.between < claim.seq &&
           is_execution(claim.between, claim.between_entry, claim.between_client,
                        claim.between_request);
}

bool ClaimChecker::holds(const FateClaim& claim) const {
    const Record* call = event(claim.invoke);
    if (call == nullptr || !is(claim.invoke, TraceKind::invoke) || call->op != claim.op)
        return false;
    if (call->node != claim.client || request_of(call->op) != claim.request) return false;
    const Record* proposal = event(claim.proposed);
    if (claim.proposed != 0) {
        const bool is_it = proposal != nullptr && is(claim.proposed, TraceKind::proposed) &&
                           proposal->op == claim.op && entry_in(*proposal) == claim.entry;
        if (!is_it) return false;
    }
    // If several of its entries were executed, the claim must be about the first execution.
    std::vector<EntryId> entries;
    for (const Record& each : trace_.records) {
        const EntryId entry = entry_in(each);
        if (is(each.seq, TraceKind::proposed) && each.op == claim.op) entries.push_back(entry);
        const bool is_execution = is(each.seq, TraceKind::applied) &&
                                  each.label == static_cast<std::uint8_t>(Effect::executed);
        if (is_execution && std::find(entries.begin(), entries.end(), entry) != entries.end())
            return claim.fate == FateClaim::Fate::took_effect && claim.seq == each.seq &&
                   claim.proposed != 0 && entry == claim.entry && each.node == claim.server;
    }
    if (claim.fate == FateClaim::Fate::took_effect || claim.server != nobody) return false;
    if (entries.empty() != (claim.proposed == 0)) return false;
    const Seq lost = last_copy_lost_at(entries);
    return claim.fate == FateClaim::Fate::lost ? lost != 0 && claim.seq == lost
                                               : lost == 0 && claim.seq == trace_.records.size();
}

}  // namespace whitewater::kv
