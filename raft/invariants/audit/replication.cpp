// The rules for AppendEntries, on both sides.
#include <algorithm>

#include "raft/invariants/audit/auditors.hpp"

namespace whitewater::raft::audit {

namespace {

// §3.5: a follower names the first entry of the conflicting term, or the end of its log.
EntryId hint_for(const Log& log, Index conflict) {
    if (conflict > log.last().index) return {{}, next(log.last().index)};
    EntryId first = log.id_at(conflict);
    while (first.index > next(log.base().index) && log.term_at(previous(first.index)) == first.term)
        first.index = previous(first.index);
    return first;
}

// The leader goes on after the entries that both have of that term.
Index first_to_resend(const Log& log, EntryId hint) {
    if (hint.term == log.base().term) hint.index = std::max(hint.index, log.base().index);
    while (log.matches(hint)) hint.index = next(hint.index);
    return hint.index;
}

}  // namespace

void Replication::check(const Step& step) {
    if (step.after.term != step.before.term || step.after.vote != step.before.vote)
        for (const Observation& said : step.effects.observations)
            if (said.kind == ObservationKind::persisting) hard_state_written_ = said.token;
    if (const auto* request = step.got<AppendEntries>()) consistency_check(step, *request);

    if (!step.after.leads()) return peers_.clear();
    std::erase_if(peers_, [&step](const auto& each) { return !step.peers().contains(each.first); });
    for (const NodeId id : step.new_peers()) peers_[id].next = next(step.before.last.index);
    if (step.has_timed_out())
        for (auto& [id, peer] : peers_) peer.needs_probe = peer.is_probing;
    if (const AppendEntriesReply* reply = step.answer_of_follower()) follow(step, *reply);
    for (auto& [id, peer] : peers_) {
        peer.needs_snapshot = peer.next <= step.after.base;
        if (!peer.needs_snapshot) continue;
        peer.is_probing = true;
        peer.needs_probe = false;
        peer.inflight.clear();
    }
    flow_control(step);
}

// Figure 3.1, AppendEntries. The step can't have changed the log up to `prev`.
void Replication::consistency_check(const Step& step, const AppendEntries& request) const {
    const Rule rule{step, "consistency_check"};
    const auto* reply = step.reply<AppendEntriesReply>();
    if (reply == nullptr) rule.fail("no_answer", "did not answer");
    if (!step.has_heard_leader())
        return rule.require(reply->outcome == AppendOutcome::stale_term, "stale_term",
                            "did not tell the sender that its term is over");
    rule.require(step.after.leader == step.from, "not_followed", "did not follow the sender");
    rule.require(reply->read_round == request.read_round, "read_round",
                 "did not return the read round");

    const Log& log = step.raft.log();
    if (request.prev.index >= step.after.base && !log.matches(request.prev)) {
        rule.require(reply->outcome == AppendOutcome::conflict, "missed_conflict",
                     "did not report the conflict");
        return rule.require(reply->conflict == hint_for(log, request.prev.index), "conflict_hint",
                            "did not say where the conflict begins");
    }
    rule.require(reply->outcome == AppendOutcome::accepted, "refused",
                 "refused entries that fit its log");
    const Index last = index_of(request);
    const Index commit = std::max(step.before.commit, std::min(request.commit, last));
    rule.require(step.after.commit == commit, "commit_index",
                 "set a commit index that the message doesn't call for",
                 sides(commit.value, step.after.commit.value));
    if (request.entries.count > 0)
        rule.require(reply->match == last, "match_index", "acknowledged the wrong index",
                     sides(last.value, reply->match.value));
    else
        rule.require(step.effects.messages.front().after <= hard_state_written_, "waited_for_log",
                     "let the answer to a heartbeat wait for its log");
}

void Replication::follow(const Step& step, const AppendEntriesReply& reply) {
    Peer& peer = peers_[step.from];
    if (reply.outcome == AppendOutcome::accepted) {
        if (reply.match <= peer.match) return;
        peer.match = reply.match;
        if (peer.is_probing || peer.next <= peer.match) peer.next = next(peer.match);
        peer.is_probing = false;
        peer.inflight.erase(peer.inflight.begin(), peer.inflight.upper_bound(peer.match));
        return;
    }
    const bool is_stale = reply.rejected <= peer.match || reply.rejected >= peer.next ||
                          (peer.is_probing && next(reply.rejected) != peer.next);
    if (is_stale || peer.needs_snapshot) return;
    peer.next = std::clamp(first_to_resend(step.raft.log(), reply.conflict), next(peer.match),
                           reply.rejected);
    peer.is_probing = peer.needs_probe = true;
    peer.inflight.clear();
}

bool Replication::Peer::has_room(const Settings& settings) const {
    if (inflight.size() >= settings.inflight) return false;
    std::uint64_t bytes = 0;
    for (const auto& message : inflight) bytes += message.second;
    return bytes < settings.inflight_bytes;
}

// §10.2.2. A leader sends one probe at a time. After that, it sends each entry once, as soon as the
// window has room.
void Replication::flow_control(const Step& step) {
    const Rule rule{step, "flow_control"};
    for (std::size_t i = 0; i < step.sent.size(); ++i) {
        const auto* m = std::get_if<AppendEntries>(&step.sent[i]);
        if (m == nullptr) continue;
        Peer& peer = peers_[step.effects.messages[i].to];
        rule.require(next(m->prev.index) == peer.next, "wrong_entries",
                     "began a message with the wrong index",
                     sides(peer.next.value, next(m->prev.index).value));
        rule.require(m->entries.count <= step.settings.batch, "batch", "sent too large a batch",
                     sides(step.settings.batch, m->entries.count));
        if (m->entries.count == 0) continue;
        if (peer.is_probing) {
            rule.require(peer.needs_probe, "probe", "did not wait for the answer to its probe");
            peer.needs_probe = false;
        } else {
            peer.next = next(index_of(*m));
            rule.require(peer.has_room(step.settings), "window", "exceeded its window");
            peer.inflight[index_of(*m)] = m->entries.bytes.size();
        }
    }
    for (const auto& [id, peer] : peers_) {
        rule.require(
            (step.raft.progress(id)->state() == Progress::State::snapshot) == peer.needs_snapshot,
            "snapshot_state", "was wrong about whether a follower needs a snapshot");
        const bool is_behind = !peer.is_probing && peer.next <= step.after.last.index;
        rule.require(!peer.needs_probe && !(is_behind && peer.has_room(step.settings)), "held_back",
                     "held back entries that a follower needs");
    }
}

}  // namespace whitewater::raft::audit
