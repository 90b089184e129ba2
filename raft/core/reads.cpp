// Reads without a log entry (§6.4). The leader confirms that it still leads, unless it has a lease.
#include <algorithm>

#include "raft/core/raft.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

// ReadIndex, in three steps:
//
// 1. The read gets the commit index at its arrival, but at least the index of the leader's first
//    entry, its no-op: before that is committed, a new leader doesn't know what else is.
// 2. The leader sends a round of messages. Answers from a majority prove that no newer leader had
//    been elected when the read arrived, so nothing newer was committed.
// 3. Once the read's index is committed and applied, the state machine answers.
//
// A read that arrives while no round is in progress starts one with empty messages. Reads that
// arrive during a round share the next one. That costs no extra messages if new entries are sent
// first, because every AppendEntries carries the number of the current round.
void Raft::read_request(ReadId id) {
    CHECK(settings_.reads != ReadMode::log, "in this mode a read is a log entry");
    auto* leading = std::get_if<Leader>(&role_);
    if (leading == nullptr) return forward_read(id);
    take_read(*leading, {id, commit_});
}

void Raft::take_read(Leader& leading, PendingRead read) {
    if (settings_.reads == ReadMode::local) return allow_read(read);
    if (now_ < lease_end()) return allow_read(read);
    read.index = std::max(commit_, leading.first_own);
    read.round = leading.round + 1;
    leading.reads.push_back(read);
    confirm_reads(leading);
}

std::uint64_t Raft::read_round() const {
    const auto* leading = std::get_if<Leader>(&role_);
    return leading != nullptr ? leading->round : 0;
}

// A lease replaces step 2, but not step 1.
std::optional<LocalTime> Raft::lease_end() const {
    const auto* leading = std::get_if<Leader>(&role_);
    if (leading == nullptr || commit_ < leading->first_own) return std::nullopt;
    return leading->lease.end();
}

[[gnu::noinline]] void Raft::next_round(Leader& leading) const {
    leading.lease.sent(++leading.round, now_);
}

void Raft::start_round(Leader& leading) {
    next_round(leading);
    for (NodeId peer : peers_) {
        if (leading.followers[peer.value].state() == Progress::State::snapshot)
            send_chunk(leading, peer, 0);
        else
            append_entries(leading, peer, {});
    }
}

// Returns the newest round that a majority has answered.
std::uint64_t Raft::confirmed_round(const Leader& leading) const {
    return configuration().reached([&](NodeId voter) {
        return voter == settings_.self ? leading.round
                                       : leading.followers[voter.value].round_acked();
    });
}

// Answers the reads whose round is confirmed. Starts the next round if reads wait for it and no
// other round is in progress.
[[gnu::noinline]] void Raft::confirm_reads(Leader& leading) {
    if (leading.reads.empty() && !leading.lease.is_wanted()) return;
    std::uint64_t confirmed = confirmed_round(leading);
    const bool needs_round = !leading.reads.empty() && leading.reads.back().round > leading.round;
    if (needs_round && confirmed == leading.round) {
        start_round(leading);
        confirmed = confirmed_round(leading);  // a leader without peers confirms its own round
    }
    leading.lease.confirmed(confirmed);
    auto read = leading.reads.begin();
    for (; read != leading.reads.end(); ++read) {
        if (read->round > confirmed || read->index > commit_) break;
        allow_read(*read);
    }
    leading.reads.erase(leading.reads.begin(), read);
}

// Refuses all pending reads, because a server that steps down can't confirm them. Followers
// refuse theirs when they notice.
[[gnu::noinline]] void Raft::refuse_reads(Leader& leading) {
    for (const PendingRead& read : leading.reads)
        if (read.follower == nobody)
            out_->reads.push_back({read.id, ReadAnswer::Answer::not_leader, {}, nobody});
    leading.reads.clear();
}

void Raft::allow_read(const PendingRead& read) {
    if (read.follower == nobody) return answer_read(read.id, read.index);
    send<ReadIndexReply>(read.follower) = {term(), read.incarnation, read.id,
                                           log_.id_if_known(commit_)};
}

void Raft::answer_read(ReadId id, Index index) {
    out_->reads.push_back({id, ReadAnswer::Answer::at_index, index, settings_.self});
    observe(ObservationKind::read_confirmed).entry =
        index <= log_.last().index ? log_.id_if_known(index) : EntryId{{}, index};
}

// A follower lets the leader take steps 1 and 2, and takes step 3 itself.
void Raft::forward_read(ReadId id) {
    const bool is_read_replica = is_learner_ && settings_.learners.contains(settings_.self);
    const bool serves_reads = is_read_replica || settings_.follower_reads == Switch::on;
    if (!serves_reads || leader() == nobody) {
        out_->reads.push_back({id, ReadAnswer::Answer::not_leader, {}, leader()});
        return;
    }
    forwarded_.push_back(id);
    forwarded_to_ = leader();
    send<ReadIndex>(leader()) = {term(), settings_.incarnation, id};
}

void Raft::handle_read_index_request(NodeId from, const ReadIndex& m) {
    update_term(m.term);
    if (auto* leading = std::get_if<Leader>(&role_))
        take_read(*leading,
                  {.id = m.id, .index = {}, .follower = from, .incarnation = m.incarnation});
}

// An answer also holds for the reads that arrived earlier, whose own messages may be lost.
void Raft::handle_read_index_reply(const ReadIndexReply& m) {
    update_term(m.term);
    const auto last = std::ranges::find(forwarded_, m.id);
    if (m.incarnation != settings_.incarnation || last == forwarded_.end()) return;
    // Otherwise, a read right after a write would wait for the next heartbeat.
    if (log_.matches(m.commit)) commit_up_to(m.commit.index);
    for (auto read = forwarded_.begin(); read <= last; ++read) answer_read(*read, m.commit.index);
    forwarded_.erase(forwarded_.begin(), last + 1);
}

// Refuses the reads that wait for a former leader, so that their clients can ask elsewhere.
void Raft::refuse_forwarded_reads() {
    if (forwarded_to_ == leader()) return;
    for (const ReadId id : forwarded_)
        out_->reads.push_back({id, ReadAnswer::Answer::not_leader, {}, leader()});
    forwarded_.clear();
}

}  // namespace whitewater::raft
