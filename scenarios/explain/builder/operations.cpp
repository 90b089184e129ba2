// Explains wrong answers, and the fates and retries of the operations behind them.
#include <algorithm>

#include "kv/cluster/observers/trace_words.hpp"
#include "scenarios/explain/builder/builder.hpp"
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

// The fates of operations: whether they took effect, and why not.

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

// Operations that were executed more than once, because a retry was not recognized.

// Adds each entry of the operation that was executed, when a leader appended it, and why the client
// had sent its request again.
void ExplanationBuilder::add_all_executions(Seq again) {
    const Call* call = trace_.call(trace_.operation_in(entry_of(trace_.event(again))));
    if (call == nullptr) return;
    Seq before = 0;
    for (const Seq proposed : call->proposals) {
        const Seq executed = trace_.executed(entry_of(trace_.event(proposed)));
        if (executed == 0 || executed > again) continue;
        add_event(detail, proposed);
        add_event(essential, executed);
        if (before != 0) add_retry(*call, before, proposed);
        before = proposed;
    }
    // Otherwise, the wrong answer is explained by this, too.
    if (detected_.contradiction() != nullptr) return;
    if (const auto claim = repeated_execution(*call, again + 1)) steps_.add(essential, {*claim});
}

// Returns the event with which the client sent the request that the leader appended; 0 if the cause
// of the proposal is something else.
Seq ExplanationBuilder::request_of(Seq proposed) const {
    const Seq cause = trace_.event(proposed).cause;
    if (cause == 0 || trace_.event(cause).kind != Kind::deliver) return 0;
    return trace_.event(cause).msg;
}

// Adds why the client sent the request of the second proposal although a leader had already
// appended the first one.
void ExplanationBuilder::add_retry(const Call& call, Seq first, Seq again) {
    RetryClaim claim;
    claim.first = request_of(first);
    claim.seq = request_of(again);
    if (claim.first == 0 || claim.first >= claim.seq) return;
    claim.client = call.client;
    claim.server = trace_.event(claim.first).peer;
    claim.next = trace_.event(claim.seq).peer;
    claim.request = trace_.request(call.op);
    claim.waited = trace_.event(claim.seq).time - trace_.event(claim.first).time;
    for (Seq seq = claim.first; seq < claim.seq; ++seq) {
        const Record& each = trace_.event(seq);
        if (each.op != call.op) continue;
        const bool is_answered =
            each.kind == Kind::deliver && each.node == call.client && each.peer == claim.server;
        if (is_answered) return;
        const bool is_lost =
            each.kind == Kind::drop && each.node == claim.server && each.peer == call.client;
        if (is_lost && claim.lost == 0) claim.lost = seq;
    }
    steps_.add(essential, {claim});
}

// Adds the event with which the same server had applied another entry of the same operation.
void ExplanationBuilder::add_first_execution(Seq applied) {
    const Record& again = trace_.event(applied);
    const Call* call = trace_.call(trace_.operation_in(entry_of(again)));
    if (call == nullptr) return;
    for (const Seq proposed : call->proposals) {
        const EntryId entry = entry_of(trace_.event(proposed));
        const Seq before = trace_.next(again.node, 0, [&](const Record& each) {
            return each.kind == again.kind && entry_of(each) == entry;
        });
        if (before != 0 && before < applied) return add_event(detail, before);
    }
}

// Returns the contradicting operations, and the writes whose values they read or may have read.
std::vector<const Call*> ExplanationBuilder::related_calls(
    const linearizability::Violation& violation) const {
    std::vector<const Call*> calls;
    const auto note = [&](const Call* call) {
        const bool is_new = std::find(calls.begin(), calls.end(), call) == calls.end();
        if (call != nullptr && is_new) calls.push_back(call);
    };
    for (const OperationId op : violation.core) note(trace_.call(op));
    for (const linearizability::Edge& edge : violation.edges) {
        note(trace_.call(edge.from));
        note(trace_.call(edge.to));
    }
    for (const OperationId op : violation.origins) note(trace_.call(op));
    return calls;
}

// Adds the related operations that were executed again before the wrong answer.
void ExplanationBuilder::add_repeated_executions(const linearizability::Violation& violation) {
    const std::vector<const Call*> calls = related_calls(violation);
    const Seq answered = trace_.call(violation.core.front())->result;
    for (const Call* call : calls) {
        std::optional<RepeatedExecutionClaim> claim = repeated_execution(*call, answered);
        if (!claim) continue;
        set_write_between(*claim, calls);
        steps_.add(essential, {*claim});
        add_retry(*call, proposed_at(claim->first_entry), proposed_at(claim->entry));
    }
}

// Returns the operation's last execution before the event, unless it was the first one.
std::optional<RepeatedExecutionClaim> ExplanationBuilder::repeated_execution(const Call& call,
                                                                             Seq before) const {
    std::vector<std::pair<Seq, EntryId>> executions;
    for (const Seq proposed : call.proposals) {
        const EntryId entry = entry_of(trace_.event(proposed));
        const Seq executed = trace_.executed(entry);
        if (executed != 0 && executed < before) executions.emplace_back(executed, entry);
    }
    std::sort(executions.begin(), executions.end());
    if (executions.size() < 2) return std::nullopt;
    const auto& [seq, entry] = executions.back();
    const auto& [first, first_entry] = executions[executions.size() - 2];
    if (first_entry.index >= entry.index || first == seq) return std::nullopt;
    RepeatedExecutionClaim claim;
    claim.seq = seq;
    claim.first = first;
    claim.server = trace_.event(seq).node;
    claim.client = call.client;
    claim.request = trace_.request(call.op);
    claim.entry = entry;
    claim.first_entry = first_entry;
    return claim;
}

// Sets the last write of `calls` that took effect between the two executions.
void ExplanationBuilder::set_write_between(RepeatedExecutionClaim& claim,
                                           const std::vector<const Call*>& calls) const {
    for (const Call* call : calls) {
        const auto kind = static_cast<OperationKind>(trace_.event(call->invoke).label);
        if (kind == OperationKind::get) continue;
        for (const Seq proposed : call->proposals) {
            const EntryId entry = entry_of(trace_.event(proposed));
            const Seq executed = trace_.executed(entry);
            const bool is_between = claim.first_entry.index < entry.index &&
                                    entry.index < claim.entry.index && claim.first < executed &&
                                    executed < claim.seq && claim.between < executed;
            if (!is_between) continue;
            claim.between = executed;
            claim.between_client = call->client;
            claim.between_request = trace_.request(call->op);
            claim.between_entry = entry;
        }
    }
}

}  // namespace whitewater::kv
