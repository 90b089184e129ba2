// Checks claims about elections, and about terms and votes on disks.
#include <algorithm>

#include "scenarios/explain/verify/claim_checker.hpp"
#include "kv/store/trace_schema.hpp"

namespace whitewater::kv {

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

}  // namespace whitewater::kv
