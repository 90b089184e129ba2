// How the claim checker reads a trace: always from its beginning, event by event.
#include <algorithm>
#include <set>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/claims/related_violations.hpp"
#include "scenarios/explain/verify/claim_checker.hpp"

namespace whitewater::kv {

using sim::Record;
using sim::Seq;

const Record* ClaimChecker::event(Seq seq) const {
    return seq >= 1 && seq <= trace_.records.size() ? &trace_.records[seq - 1] : nullptr;
}

bool ClaimChecker::is(Seq seq, TraceKind kind) const {
    return event(seq) != nullptr && has_kind(*event(seq), kind);
}

// Returns the term in which the leader was elected, if it now has a later term; otherwise 0.
raft::Term ClaimChecker::led_term(NodeId node, Seq seq) const {
    const auto leader = static_cast<std::uint8_t>(raft::Role::leader);
    if (fact(node, Field::role, seq) != leader) return {};
    std::uint64_t term = 0;
    for (const Record& each : trace_.records)
        if (each.seq <= seq && each.node == node && each.label == leader &&
            is(each.seq, TraceKind::role_changed))
            term = each.term;
    return term == fact(node, Field::term, seq) ? raft::Term{} : raft::Term{term};
}

// Returns the acknowledgments of writes that were in no log when the trace ended.
std::vector<Seq> ClaimChecker::lost_acknowledgments() const {
    std::vector<std::vector<std::uint64_t>> logs;
    for (const NodeId node : servers()) logs.push_back(log(node, trace_.records.size()));
    const auto is_held = [&](const Record& entry) {
        return std::any_of(logs.begin(), logs.end(), [&](const auto& terms) {
            return entry.a >= 1 && entry.a <= terms.size() && terms[entry.a - 1] == entry.term;
        });
    };
    std::set<OperationId> writes;
    std::set<OperationId> held;
    std::vector<Seq> acknowledged;
    for (const Record& each : trace_.records) {
        const bool is_write = is(each.seq, TraceKind::invoke) &&
                              each.label != static_cast<std::uint8_t>(OperationKind::get);
        const bool is_done = is(each.seq, TraceKind::result) && each.term != 0 &&
                             each.label == static_cast<std::uint8_t>(ResultWord::ok);
        if (is_write) writes.insert(each.op);
        if (is(each.seq, TraceKind::proposed) && is_held(each)) held.insert(each.op);
        if (is_done && is_held(each)) held.insert(each.op);
        if (is_done && writes.contains(each.op)) acknowledged.push_back(each.seq);
    }
    std::erase_if(acknowledged, [&](Seq seq) { return held.contains(event(seq)->op); });
    return acknowledged;
}

std::string ClaimChecker::text_of(Seq seq) const {
    return std::string(trace_.text_of(seq));
}

std::string ClaimChecker::request_of(OperationId op) const {
    if (op == OperationId{}) return {};
    Seq liveness_phase = ~Seq{0};
    for (const Record& each : trace_.records) {
        if (step_kind(each) == StepKind::closing) liveness_phase = each.seq;
        if (each.op == op && is(each.seq, TraceKind::invoke))
            return shown_request(trace_, each.seq, liveness_phase);
    }
    return {};
}

std::uint64_t ClaimChecker::fact(NodeId node, Field field, Seq seq) const {
    std::uint64_t value = 0;
    for (const sim::Fact& each : trace_.facts) {
        if (each.seq > seq) break;
        if (each.entity == node && each.field == static_cast<std::uint8_t>(field))
            value = each.after;
    }
    return value;
}

NodeSet ClaimChecker::servers() const {
    NodeSet found;
    for (const Record& each : trace_.records)
        if (is(each.seq, TraceKind::recovered)) found.insert(each.node);
    return found;
}

// A candidate discards the votes of earlier terms, and a crash discards all votes.
std::vector<const Record*> ClaimChecker::votes_counted(const Record& election) const {
    std::vector<const Record*> votes;
    for (const Record& each : trace_.records) {
        if (each.seq > election.seq) break;
        if (each.node != election.node) continue;
        if (each.kind == sim::Kind::crash) votes.clear();
        if (is(each.seq, TraceKind::vote_received) && each.term == election.term)
            votes.push_back(&each);
    }
    return votes;
}

// A counted vote proves nothing. Only the voter's own event shows that it cast the vote.
bool ClaimChecker::is_cast(NodeId voter, const Record& election) const {
    const bool is_own = voter == election.node;
    return std::any_of(trace_.records.begin(), trace_.records.end(), [&](const Record& each) {
        const bool is_vote =
            is(each.seq, TraceKind::vote_sent) || (is_own && is(each.seq, TraceKind::voted));
        return is_vote && each.seq < election.seq && each.node == voter &&
               each.peer == election.node && each.term == election.term;
    });
}

bool ClaimChecker::matches(const Ballots& claimed, const Record& election) const {
    const std::vector<const Record*> counted = votes_counted(election);
    const auto times = [&](NodeId voter) {
        return std::count_if(counted.begin(), counted.end(),
                             [&](const Record* each) { return each->peer == voter; });
    };
    NodeSet votes;
    NodeSet repeated;
    NodeSet others;
    for (const Record* each : counted) {
        (is_cast(each->peer, election) ? votes : others).insert(each->peer);
        if (times(each->peer) > 1 && votes.contains(each->peer)) repeated.insert(each->peer);
    }
    if (votes != claimed.votes || repeated != claimed.repeated) return false;
    NodeSet uncounted;
    for (const NodeId voter : servers())
        if (times(voter) == 0 && is_cast(voter, election)) uncounted.insert(voter);
    if (uncounted != claimed.uncounted) return false;
    NodeSet miscounted;
    for (const Miscount& miscount : claimed.miscounts) {
        const Record* there = event(miscount.counted);
        const bool is_counted = std::find(counted.begin(), counted.end(), there) != counted.end();
        if (there == nullptr || !is_counted || there->peer != miscount.voter) return false;
        const Record* message = event(there->cause);
        const bool has_message = message != nullptr && message->kind == sim::Kind::deliver;
        if (miscount.message != (has_message ? there->cause : 0)) return false;
        if (has_message && (message->label != static_cast<std::uint8_t>(miscount.kind) ||
                            message->term != miscount.term.value))
            return false;
        miscounted.insert(miscount.voter);
    }
    return miscounted == others && miscounted.size() == claimed.miscounts.size();
}

// While a server is down, its log is what it reads back when it restarts. If it never restarts,
// only the synced entries count.
std::vector<std::uint64_t> ClaimChecker::log(NodeId node, Seq seq) const {
    std::vector<std::uint64_t> terms;
    std::vector<std::uint64_t> applied;  // by any server; a snapshot stands for these
    bool is_down = false;
    std::uint64_t to_read = 0;  // entries that the restarted server has yet to read
    for (const Record& each : trace_.records) {
        if (each.seq > seq && !is_down && to_read == 0) break;
        if (is(each.seq, TraceKind::applied) && each.a == applied.size() + 1)
            applied.push_back(each.term);
        if (each.node != node) continue;
        if (each.kind == sim::Kind::crash) is_down = true;
        if (is(each.seq, TraceKind::recovered)) {
            terms.clear();
            is_down = false;
            to_read = each.a;
        }
        if (is(each.seq, TraceKind::snapshot_loaded)) {
            terms = applied;
            terms.resize(static_cast<std::size_t>(each.a - 1));
            terms.push_back(each.term);
            to_read -= std::min(to_read, each.a);
        }
        if (is(each.seq, TraceKind::truncated) || is(each.seq, TraceKind::appended))
            terms.resize(std::min<std::size_t>(terms.size(), each.a - 1));
        if (!is(each.seq, TraceKind::appended)) continue;
        terms.push_back(each.term);
        if (to_read > 0) --to_read;
    }
    if (is_down) terms.resize(std::min<std::size_t>(terms.size(), fact(node, Field::durable, seq)));
    return terms;
}

raft::EntryId ClaimChecker::last_entry(NodeId node, Seq seq) const {
    const std::vector<std::uint64_t> terms = log(node, seq);
    return terms.empty() ? raft::EntryId{}
                         : raft::EntryId{raft::Term{terms.back()}, raft::Index{terms.size()}};
}

// Returns true if the server started to write its log while it contained the entry.
bool ClaimChecker::is_written(NodeId node, raft::EntryId entry, Seq seq) const {
    bool is_in_log = false;
    bool is_begun = false;
    for (const Record& each : trace_.records) {
        if (each.seq > seq) break;
        if (each.node != node) continue;
        if (is(each.seq, TraceKind::appended) && each.a == entry.index.value) {
            is_in_log = each.term == entry.term.value;
            is_begun = false;
        }
        if (is(each.seq, TraceKind::snapshot_loaded)) is_in_log = each.a >= entry.index.value;
        if (is(each.seq, TraceKind::persisting) && is_in_log && each.a >= entry.index.value)
            is_begun = true;
    }
    return is_begun;
}

ClaimChecker::Copy ClaimChecker::copy(NodeId node, raft::EntryId entry, Seq seq) const {
    const std::vector<std::uint64_t> terms = log(node, seq);
    const std::uint64_t index = entry.index.value;
    Copy found;
    found.is_in_log = index >= 1 && index <= terms.size() && terms[index - 1] == entry.term.value;
    found.is_written = is_written(node, entry, seq);
    found.is_durable = index <= fact(node, Field::durable, seq);
    found.is_up = fact(node, Field::up, seq) != 0;
    return found;
}

Seq ClaimChecker::last_copy_lost_at(const std::vector<raft::EntryId>& entries) const {
    const auto is_held = [&](NodeId node, Seq seq) {
        const std::vector<std::uint64_t> terms = log(node, seq);
        return std::any_of(entries.begin(), entries.end(), [&](raft::EntryId entry) {
            const std::uint64_t index = entry.index.value;
            return index <= terms.size() && terms[index - 1] == entry.term.value;
        });
    };
    Seq lost = 0;
    for (const NodeId node : servers()) {
        if (is_held(node, trace_.records.size())) return 0;
        for (Seq seq = trace_.records.size(); seq > lost; --seq) {
            const sim::Kind kind = event(seq)->kind;
            const bool may_lose = kind == sim::Kind::crash || is(seq, TraceKind::recovered) ||
                                  is(seq, TraceKind::truncated) || is(seq, TraceKind::appended) ||
                                  is(seq, TraceKind::snapshot_loaded);
            if (event(seq)->node == node && may_lose && is_held(node, seq - 1)) lost = seq;
        }
    }
    return lost;
}

const OfflineJudgement& ClaimChecker::judgement() {
    if (!judgement_) {
        judgement_ = judge_offline(trace_);
        all_violations_ = std::move(judgement_->findings);
        judgement_->findings = related_violations(all_violations_, trace_);
    }
    return *judgement_;
}

}  // namespace whitewater::kv
