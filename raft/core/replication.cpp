// How entries reach a majority: the leader sends them, followers store them, the leader commits.
#include <algorithm>

#include "raft/core/raft.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

// -- The leader's side ----------------------------------------------------------------------------

// §3.5. The leader sends the entry to the followers while it writes the entry to its own disk
// (§10.2.1).
[[gnu::flatten]] void Raft::client_request(ByteView command) {
    auto* leading = std::get_if<Leader>(&role_);
    if (leading == nullptr) {
        out_->proposed = Proposed{Proposed::Answer::not_leader, {}, leader()};
        return;
    }
    if (refuses_commands(*leading)) {
        out_->proposed = Proposed{Proposed::Answer::busy, {}, settings_.self};
        return;
    }
    const EntryId id = append_to_log({hard_state_.term, EntryKind::command, command});
    out_->proposed = Proposed{Proposed::Answer::appended, id, settings_.self};
    // If reads wait for the next round, these messages can start it: they leave after the reads
    // arrived.
    if (!leading->reads.empty() && leading->reads.back().round > leading->round)
        next_round(*leading);
    for (NodeId peer : peers_) replicate(*leading, peer);
}

// During a transfer, the successor must be able to catch up (§3.10). And a leader that can't commit
// must not fill its memory. Its no-op and its configurations are exempt, because they may end that.
bool Raft::refuses_commands(const Leader& leading) {
    if (leading.transfer) return true;
    if (log_.last().index.value - commit_.value < settings_.uncommitted) return false;
    observe(ObservationKind::overloaded);
    return true;
}

// Call it just before an entry is appended, which will be their first probe.
void Raft::add_followers(Leader& leading, NodeSet added) {
    const InflightWindow window(settings_.inflight, settings_.inflight_bytes);
    for (NodeId peer : added) {
        while (leading.followers.size() <= peer.value) leading.followers.emplace_back();
        leading.followers[peer.value] =
            Progress(next(log_.last().index), now_, window, leading.round);
    }
}

// Sends entries as long as the follower's window has room, or else a chunk of a snapshot.
[[gnu::flatten, gnu::noinline]] void Raft::replicate(Leader& leading, NodeId to) {
    Progress& follower = leading.followers[to.value];
    if (follower.needs_snapshot(log_.base().index)) follower.begin_transfer(snapshot_);
    while (follower.may_send()) {
        if (follower.state() == Progress::State::snapshot)
            return send_chunk(leading, to, settings_.chunk);
        const bool has_all = follower.next() > log_.last().index;
        if (has_all && follower.state() == Progress::State::replicating) return;
        append_entries(leading, to, log_.slice(follower.next(), settings_.batch));
    }
}

// REQUIRES: `entries` start at the follower's next index.
void Raft::append_entries(Leader& leading, NodeId to, EntryBatch entries) {
    Progress& follower = leading.followers[to.value];
    const Index prev = previous(follower.next());
    auto& m = send<AppendEntries>(to);
    m.term = hard_state_.term;
    m.prev = log_.id_at(prev);
    m.commit = commit_;  // even if the follower has fewer entries: it compares with its own log
    m.read_round = leading.round;
    m.entries = entries;
    follower.sent({prev.value + entries.count}, entries.bytes.size());
}

// §3.4: heartbeats keep followers from starting elections. They also detect lost messages, because
// each one asks whether the logs match at the last entry that was sent.
void Raft::heartbeat(Leader& leading) {
    // CheckQuorum, §6.2: "a leader steps down if an election timeout elapses without a successful
    // round of heartbeats to a majority of its cluster".
    if (settings_.check_quorum == Switch::on && !hears_from_quorum(leading))
        return become_follower(nobody);
    if (is_settled(leading) && !configuration().voters().contains(settings_.self))
        return retire(leading);
    leading.heartbeat_due = now_ + settings_.heartbeat;
    leave_joint_configuration(leading);
    limit_transfer(leading);
    // The last round of reads may have been lost.
    if (!leading.reads.empty() || leading.lease.is_wanted()) next_round(leading);
    for (NodeId peer : peers_) {
        Progress& follower = leading.followers[peer.value];
        if (follower.state() == Progress::State::replicating) append_entries(leading, peer, {});
        follower.allow_probe();
        replicate(leading, peer);
    }
    confirm_reads(leading);
}

bool Raft::hears_from_quorum(const Leader& leading) const {
    const LocalTime heard = configuration().reached([&](NodeId voter) {
        return voter == settings_.self ? now_ : leading.followers[voter.value].heard();
    });
    return now_ - heard < settings_.election_max;
}

// The commit rule (§3.5, §3.6.2): an entry is committed once a majority has it on disk, but only if
// the entry is from the leader's own term. Figure 3.7 (Figure 8 of the paper) shows why; the cells
// are terms:
//
//     index  1  2  3      S1 leads term 2, sends entry 2 to S2, and crashes. S5 wins term 3 with
//     S1     1  2  4      the votes of S3 and S4, writes its own entry 2, and crashes. S1 wins
//     S2     1  2         term 4 and sends its old entry 2 to S3, so three of five servers have it.
//     S3     1  2         If S1 called that entry committed and crashed, S5 could still win term 5,
//     S4     1            because its last entry, of term 3, is more up to date than those of S2,
//     S5     1  3         S3, and S4. S5 would then overwrite a committed entry everywhere.
//
// If S1's entry 3, of term 4, is on a majority instead, S5 can't win: every majority contains a
// server whose last term is 4. Committing entry 3 also commits entry 2, by Log Matching. That is
// why a new leader appends a no-op at once.
//
// The leader, too, counts its own copy only after that copy is durable.
[[gnu::noinline]] void Raft::advance_commit_index(const Leader& leading) {
    const Index replicated = configuration().reached([&](NodeId voter) {
        return voter == settings_.self ? durability_.log() : leading.followers[voter.value].match();
    });
    if (replicated <= commit_) return;
    // Terms never decrease along the log. So if this entry is from an earlier term, all before it
    // are, too.
    if (log_.term_at(replicated) != hard_state_.term) return;
    commit_up_to(replicated);
}

[[gnu::flatten]] void Raft::handle_append_entries_reply(NodeId from, const AppendEntriesReply& m) {
    update_term(m.term);
    if (m.outcome == AppendOutcome::stale_term) return;
    Leader* leading = accept_reply(from, m.term);
    if (leading == nullptr || drop_reply_of_earlier_life(*leading, from, m.read_round)) return;
    if (m.read_round > leading->round || m.match > log_.last().index)
        return drop(from, DropReason::malformed);

    Progress& follower = leading->followers[from.value];
    follower.answered(now_, m.read_round);
    if (m.outcome == AppendOutcome::accepted) {
        if (follower.accepted(m.match)) match_advanced(*leading, from);
    } else {
        follower.rejected(m.rejected, next_index_after(m));
    }
    if (configuration().learners().contains(from))
        follower.catch_up().answered(follower.match(), log_.last().index, now_);
    replicate(*leading, from);
    confirm_reads(*leading);
}

void Raft::match_advanced(Leader& leading, NodeId follower) {
    const Index match = leading.followers[follower.value].match();
    Observation& advanced = observe(ObservationKind::match_advanced);
    advanced.peer = follower;
    advanced.entry = log_.id_if_known(match);
    if (match > commit_) advance_commit_index(leading);
    if (leading.transfer && leading.transfer->to == follower) hand_over(leading);
}

// Conflict backtracking (§3.5): returns the next index to try after a conflict. It skips the whole
// conflicting term in one step. If the leader has entries from that term, it retries after its own
// last one. Otherwise, it retries at the follower's first one. Term 0 means that the follower's log
// is too short.
[[gnu::noinline]] Index Raft::next_index_after(const AppendEntriesReply& m) const {
    if (m.conflict.term == Term{}) return m.conflict.index;
    const Index own = log_.last_with_term(m.conflict.term);
    return own == Index{} ? m.conflict.index : next(own);
}

// -- The follower's side --------------------------------------------------------------------------

// Follows the sender of a request and returns true, unless it can't be the current leader.
bool Raft::accept_leader(NodeId from, Term term) {
    update_term(term);
    if (term < hard_state_.term) {
        reject_stale_leader(from);
        return false;
    }
    if (std::holds_alternative<Leader>(role_)) {
        drop(from, DropReason::rival_leader);
        return false;
    }
    become_follower(from);
    restart_election_timer();
    lease_granted_ = now_;
    return true;
}

[[gnu::flatten]] void Raft::handle_append_entries_request(NodeId from, const AppendEntries& m) {
    if (!accept_leader(from, m.term)) return;
    // The consistency check of §3.5. Entries below the log's base are committed, so they match.
    if (m.prev.index >= log_.base().index && !log_.matches(m.prev)) return reject_conflict(from, m);
    if (conflicts_with_commit(m)) return drop(from, DropReason::contradicts_commit);
    Index match = append_new_entries(m);
    // The follower's log is known to match only up to `match`. Entries after it may come from
    // another leader, so they are neither committed nor acknowledged here.
    commit_up_to(std::min(m.commit, match));
    // New entries are acknowledged once they are durable. A heartbeat is answered at once, for what
    // is durable already, so that reads and CheckQuorum don't wait for a slow disk.
    if (m.entries.count == 0) match = std::min(match, durability_.log());
    acknowledge(from, match, m.read_round);
}

void Raft::acknowledge(NodeId to, Index match, std::uint64_t read_round) {
    auto& reply = send<AppendEntriesReply>(to, ack_token(match));
    reply.term = hard_state_.term;
    reply.outcome = AppendOutcome::accepted;
    reply.read_round = read_round;
    reply.match = match;
    promise(Promise::Kind::ack, match);
}

// Tells a leader of an earlier term about the current one. It must answer, for two reasons. A
// deposed leader that hears nothing might never step down. And if this server is alone in a higher
// term after a failed election, it can rejoin only once the others have learned that term.
[[gnu::noinline]] void Raft::reject_stale_leader(NodeId from) {
    auto& reply = send<AppendEntriesReply>(from, hard_state_token());
    reply.term = hard_state_.term;
    reply.outcome = AppendOutcome::stale_term;
}

// Tells the leader that the logs don't match at m.prev, and where the conflicting term begins.
[[gnu::noinline]] void Raft::reject_conflict(NodeId from, const AppendEntries& m) {
    auto& reply = send<AppendEntriesReply>(from, hard_state_token());
    reply.term = hard_state_.term;
    reply.outcome = AppendOutcome::conflict;
    reply.read_round = m.read_round;
    reply.rejected = m.prev.index;
    if (m.prev.index > log_.last().index) {
        reply.conflict = {{}, next(log_.last().index)};
    } else {
        const Term own_term = log_.term_at(m.prev.index);
        reply.conflict = {own_term, log_.first_with_term_at_least(own_term)};
    }
}

// Returns true if `m` would replace a committed entry. No valid leader sends such a message (Leader
// Completeness, §3.6.3).
bool Raft::conflicts_with_commit(const AppendEntries& m) const {
    if (m.prev.index >= commit_) return false;
    EntryReader reader(m.entries.bytes);
    for (Index i = next(m.prev.index); i <= commit_ && reader.next(); i = next(i)) {
        if (i >= log_.base().index && log_.term_at(i) != reader.entry().term) return true;
    }
    return false;
}

// Appends the entries that the log lacks. Returns the index of the message's last entry: up to
// there, the log now matches the leader's.
//
// §3.5: only an entry that conflicts with the leader's is removed, with all that follow it. A
// message that arrives late or twice removes nothing.
Index Raft::append_new_entries(const AppendEntries& m) {
    EntryReader reader(m.entries.bytes);
    Index index = m.prev.index;
    while (reader.next()) {
        index = next(index);
        const Entry& entry = reader.entry();
        if (index <= log_.last().index) {
            if (index <= log_.base().index || log_.term_at(index) == entry.term) continue;
            truncate_log_from(index);
        }
        append_to_log(entry);
    }
    return index;
}

// Returns the write that an acknowledgement up to `match` must wait for: the one that holds both
// the entries and the current term.
Token Raft::ack_token(Index match) const {
    const bool appends_now = appended_from_ != Index{};
    const Token entries = appends_now ? durability_.next() : durability_.holding(match);
    return std::max(entries, hard_state_token());
}

}  // namespace whitewater::raft
