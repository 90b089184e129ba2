// Checks claims about elections, disks, operations, and the verdict against the trace.
#include <fmt/format.h>

#include <algorithm>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/verify/claim_checker.hpp"

namespace whitewater::kv {

using raft::EntryId;
using sim::Record;
using sim::Seq;

bool ClaimChecker::holds(const ElectedClaim& claim) {
    const Record* there = event(claim.seq);
    if (there == nullptr || !is(claim.seq, TraceKind::role_changed)) return false;
    return there->label == static_cast<std::uint8_t>(raft::Role::leader) &&
           there->node == claim.leader && there->term == claim.term.value &&
           matches(claim.ballots, *there) && configuration_at(trace_, claim.seq) == claim.members &&
           is_before_all_findings(claim.seq) == claim.is_before_all_findings;
}

bool ClaimChecker::is_before_all_findings(Seq seq) {
    const std::vector<raft::Violation>& found = judgement().findings.all();
    return std::all_of(found.begin(), found.end(),
                       [&](const raft::Violation& each) { return each.event > seq; });
}

// A running server without the entry could win an election if its log is at least as up to date as
// those of a majority.
bool ClaimChecker::holds(const OldTermCommitClaim& claim) const {
    const Record* there = event(claim.seq);
    if (there == nullptr || !is(claim.seq, TraceKind::committed)) return false;
    const std::vector<std::uint64_t> terms = log(claim.leader, claim.seq);
    const bool is_leader = fact(claim.leader, Field::role, claim.seq) ==
                               static_cast<std::uint64_t>(raft::Role::leader) &&
                           fact(claim.leader, Field::term, claim.seq) == claim.term.value;
    const bool is_old = there->node == claim.leader && claim.entry.index.value <= there->a &&
                        there->a <= terms.size() && terms[there->a - 1] < claim.term.value;
    if (!is_leader || !is_old || !copy(claim.leader, claim.entry, claim.seq).is_in_log)
        return false;
    const auto is_up = [&](NodeId node) { return fact(node, Field::up, claim.seq) != 0; };
    const bool is_ahead = is_up(claim.rival) && claim.rival_last.term > claim.entry.term &&
                          last_entry(claim.rival, claim.seq) == claim.rival_last &&
                          !copy(claim.rival, claim.entry, claim.seq).is_in_log;
    NodeSet voters;
    for (const NodeId voter : servers())
        if (is_up(voter) && last_entry(voter, claim.seq) <= claim.rival_last) voters.insert(voter);
    return is_ahead && configuration_at(trace_, claim.seq).is_met_by(voters);
}

// A disk holds the term and vote of its last synced write or, after a restart, what was read back.
bool ClaimChecker::holds(const DiskClaim& claim) const {
    struct Write {
        std::uint64_t token;
        raft::Term term;
        NodeId vote;
    };
    std::vector<Write> in_flight;
    raft::Term term;
    NodeId vote;
    for (const Record& each : trace_.records) {
        if (each.seq > claim.seq) break;
        if (each.node != claim.node) continue;
        if (each.kind == sim::Kind::crash) in_flight.clear();
        if (is(each.seq, TraceKind::recovered)) {
            term = raft::Term{each.term};
            vote = each.peer;
        }
        if (is(each.seq, TraceKind::persisting))
            in_flight.push_back({each.b, raft::Term{each.term}, each.peer});
        if (!is(each.seq, TraceKind::persisted)) continue;
        for (const Write& write : in_flight) {
            if (write.token > each.b) break;
            term = write.term;
            vote = write.vote;
        }
        std::erase_if(in_flight, [&](const Write& write) { return write.token <= each.b; });
    }
    return event(claim.seq) != nullptr && term == claim.term && vote == claim.vote;
}

bool ClaimChecker::holds(const RivalElectionsClaim& claim) const {
    const Record* later = event(claim.seq);
    const Record* earlier = event(claim.earlier);
    if (later == nullptr || earlier == nullptr || claim.earlier >= claim.seq) return false;
    const bool are_elections = is(claim.seq, TraceKind::role_changed) &&
                               is(claim.earlier, TraceKind::role_changed) &&
                               later->term == earlier->term && later->label == earlier->label;
    return are_elections && later->node == claim.leader && earlier->node == claim.earlier_leader &&
           matches(claim.ballots, *later) && matches(claim.earlier_ballots, *earlier);
}

// Compares what the disk held at the crash with what the server read back.
bool ClaimChecker::holds(const ForgottenStateClaim& claim) const {
    const Record* back = event(claim.seq);
    if (back == nullptr || !is(claim.seq, TraceKind::recovered)) return false;
    if (back->node != claim.node || back->term != claim.term.value) return false;
    if (!holds(DiskClaim{claim.seq - 1, claim.node, claim.durable_term, claim.durable_vote}))
        return false;
    const bool forgot_vote = claim.term == claim.durable_term && claim.durable_vote != nobody &&
                             back->peer != claim.durable_vote;
    return claim.term < claim.durable_term || forgot_vote;
}

std::optional<std::uint64_t> ClaimChecker::hash_before(NodeId node, std::uint64_t index,
                                                       Seq seq) const {
    std::optional<std::uint64_t> hash;
    for (const Record& each : trace_.records) {
        if (each.seq >= seq) break;
        if (each.node != node) continue;
        if (is(each.seq, TraceKind::truncated) && each.a <= index) hash.reset();
        if (is(each.seq, TraceKind::appended) && each.a == index) hash = each.b;
    }
    return hash;
}

bool ClaimChecker::holds(const TornRecordClaim& claim) const {
    const Record* back = event(claim.seq);
    const Record* lost = event(claim.lost);
    const Record* written = event(claim.written);
    const Record* read = event(claim.read);
    if (back == nullptr || lost == nullptr || written == nullptr || read == nullptr) return false;
    for (const Record* each : {back, lost, written, read})
        if (each->node != claim.node) return false;
    const bool are_in_order =
        claim.written < claim.lost && claim.lost < claim.seq && claim.seq < claim.read;
    const bool are_that = is(claim.seq, TraceKind::recovered) &&
                          lost->kind == sim::Kind::disk_lost &&
                          is(claim.written, TraceKind::appended) &&
                          is(claim.read, TraceKind::appended) && read->cause == back->cause;
    if (!are_in_order || !are_that || entry_in(*read) != claim.entry) return false;
    const bool is_part = lost->label == static_cast<std::uint8_t>(raft::FileId::log) &&
                         lost->a == claim.unsynced && lost->b == claim.survived &&
                         claim.survived > 0 && claim.survived < claim.unsynced;
    const std::uint64_t index = claim.entry.index.value;
    const bool is_other = written->a == index && written->b != read->b &&
                          hash_before(claim.node, index, claim.lost) == written->b;
    const bool is_all_before_the_same =
        index == 1 || hash_before(claim.node, index - 1, claim.lost) ==
                          hash_before(claim.node, index - 1, claim.read);
    return is_part && is_other && is_all_before_the_same;
}

// Checks claims about the operations of clients.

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

// Checks claims about the scenario's verdict.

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
