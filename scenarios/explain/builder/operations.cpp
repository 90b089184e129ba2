// Answers that cannot be linearized.
#include <algorithm>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/builder/parts.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::kv {

using linearizability::Edge;

namespace {

constexpr std::size_t max_operations = 5;
constexpr std::size_t max_orderings = 3;

}  // namespace

// Adds the contradicting operations, the servers that answered them, and the order that rules out a
// linearization.
void ExplanationBuilder::add_contradiction(const linearizability::Violation& violation) {
    ContradictionClaim claim;
    claim.sentence = violation.sentence;
    std::vector<const Call*> calls;
    for (const OperationId op : violation.core)
        if (const Call* call = trace_.call(op); call != nullptr && call->result != 0)
            calls.push_back(call);
    if (calls.empty() || calls.size() < violation.core.size()) return;
    claim.seq = calls.front()->result;
    std::sort(calls.begin(), calls.end(),
              [](const Call* a, const Call* b) { return a->invoke < b->invoke; });
    for (std::size_t i = 0; i < calls.size(); ++i) {
        if (i < max_operations || calls[i]->result == claim.seq) add_operation(*calls[i]);
        claim.core.push_back(calls[i]->op);
        claim.answers.push_back(calls[i]->result);
    }
    std::sort(claim.answers.begin(), claim.answers.end());
    add_missing_write();
    add_repeated_executions(violation);
    std::vector<Claim> claims{claim};
    add_real_time_order(violation, claims);
    steps_.add(essential, std::move(claims));
}

// Adds which of the contradicting operations returned before others, or before related writes, were
// called.
void ExplanationBuilder::add_real_time_order(const linearizability::Violation& violation,
                                             std::vector<Claim>& claims) {
    const auto precedes = [&](const Call& from, const Call& to) {
        return PrecedesClaim{to.invoke,
                             from.result,
                             from.client,
                             to.client,
                             trace_.request(from.op),
                             trace_.request(to.op),
                             trace_.event(to.invoke).time - trace_.event(from.result).time};
    };
    const auto is_in_core = [&](OperationId op) {
        return std::find(violation.core.begin(), violation.core.end(), op) != violation.core.end();
    };
    for (const Edge& edge : violation.edges) {
        const Call* from = trace_.call(edge.from);
        const Call* to = trace_.call(edge.to);
        if (from == nullptr || to == nullptr) continue;
        const bool is_order = edge.reason == Edge::Reason::returned_before &&
                              is_in_core(from->op) && is_in_core(to->op) &&
                              violation.core.size() > 1;
        if (is_order && claims.size() <= max_orderings) claims.emplace_back(precedes(*from, *to));
        if (edge.reason == Edge::Reason::was_read && !is_in_core(from->op))
            steps_.add(detail, {fate_of(*from)});
    }
    for (const Call* write : related_calls(violation)) {
        if (is_in_core(write->op)) continue;
        const Call* last = nullptr;  // returned before the write was called
        for (const OperationId op : violation.core) {
            const Call* answered = trace_.call(op);
            if (answered == nullptr || answered->result == 0) continue;
            if (answered->result > write->invoke) continue;
            if (last == nullptr || last->result < answered->result) last = answered;
        }
        if (last != nullptr) claims.emplace_back(precedes(*last, *write));
    }
}

// Adds the answer of an operation, the read that produced it, and the operation's fate.
// REQUIRES: it was answered.
void ExplanationBuilder::add_operation(const Call& call) {
    const bool has_no_entry = trace_.event(call.result).term == 0;
    if (has_no_entry && !call.reads.empty()) add_read(call.reads.back());
    add_event(essential, call.result);
    if (has_no_entry && call.proposals.empty()) return;
    const FateClaim fate = fate_of(call);
    // Nobody needs to read that an acknowledged operation had taken effect.
    const bool is_surprising = fate.fate != FateClaim::Fate::took_effect ||
                               fate.seq > call.result || !is_success(trace_.event(call.result));
    steps_.add(is_surprising ? detail : context, {fate});
}

// Adds the state of the server that answered a read without a log entry, and why it may have been
// outdated.
void ExplanationBuilder::add_read(Seq served) {
    const Record& record = trace_.event(served);
    const BeliefClaim believed = belief(record.node, served);
    std::vector<Claim> claims{event_claim(served), believed};
    const ServerView& view = trace_.server(record.node, served);
    const bool leads = view.role == raft::Role::leader;
    const EntryId committed{view.term_at(view.committed), view.committed};
    const bool has_no_commit_in_term =
        leads && committed.term != Term{} && committed.term < view.term && believed.led == Term{};
    if (has_no_commit_in_term)
        claims.emplace_back(NoCommitInTermClaim{served, record.node, view.term, committed});
    const std::vector<Seq>& elections = trace_.elections();
    // A leader may answer a read that began before its successor was elected. And a follower's
    // answer rests on its leader's read index, whatever its own term is.
    const Seq invoke = trace_.call(record.op)->invoke;
    const auto rival = std::find_if(elections.rbegin(), elections.rend(), [&](Seq seq) {
        const Record& elected = trace_.event(seq);
        return seq < invoke && elected.node != record.node && elected.term > believed.term.value;
    });
    if (rival != elections.rend() && (leads || believed.led != Term{})) {
        const Record& elected = trace_.event(*rival);
        claims.emplace_back(DeposedClaim{served, *rival, elected.node, Term{elected.term},
                                         record.time - elected.time});
        add_active_partition(served);
        add_lease(record.node, served);
        UnconfirmedLeaderClaim alone{served, invoke, record.node, {}};
        for (Seq seq = alone.invoke; seq < served; ++seq) {
            const Record& each = trace_.event(seq);
            const bool is_heard = each.kind == Kind::deliver && each.node == record.node;
            if (is_heard && trace_.servers().contains(each.peer)) alone.heard.insert(each.peer);
        }
        alone.learners = alone.heard & trace_.members(served).learners();
        if (leads && !trace_.members(served).is_met_by(alone.heard | NodeSet::of(record.node)))
            claims.emplace_back(alone);
        else if (const auto replies = replies_to(trace_, served, RepliesClaim::Topic::time);
                 replies && leads)
            claims.emplace_back(*replies);
        add_election(*rival, detail);
    }
    steps_.add(essential, std::move(claims));
}

// Adds the partition that was active at the event, if any.
void ExplanationBuilder::add_active_partition(Seq seq) {
    std::vector<std::uint64_t> ended;
    for (Seq at = seq; at >= 1; --at) {
        const Record& each = trace_.event(at);
        if (each.kind == Kind::fault_off) ended.push_back(each.a);
        const bool is_active = each.kind == Kind::fault_on &&
                               sim::row_of(each).label == "partition" &&
                               std::find(ended.begin(), ended.end(), each.a) == ended.end();
        if (is_active) return add_event(detail, at);
    }
}

}  // namespace whitewater::kv
