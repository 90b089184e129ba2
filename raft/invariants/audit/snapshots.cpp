// The rules for compaction and for InstallSnapshot, on both sides (§5).
#include <algorithm>
#include <ranges>
#include <utility>

#include "raft/invariants/audit/auditors.hpp"

namespace whitewater::raft::audit {

void Snapshots::check(const Step& step) {
    compaction(step);
    const auto* request = step.got<InstallSnapshot>();
    if (request != nullptr && step.has_heard_leader()) receives_chunks(step, *request);
    partial_id_ = step.raft.partial_snapshot().snapshot;
    partial_size_ = step.raft.partial_snapshot().bytes.size();
    if (!step.after.leads()) {
        receivers_ = {};
        return transfers_.clear();
    }
    follow_transfers(step);
    sends_chunks(step);
}

void Snapshots::compaction(const Step& step) const {
    const Rule rule{step, "compaction"};
    const std::uint64_t every = step.settings.snapshot_every;
    const bool is_due = every > 0 && step.after.commit.value - step.after.snapshot.value >= every;
    rule.require(step.effects.wants_snapshot == is_due, "wrong_time",
                 "was wrong about when to take a snapshot");
    const auto* request = std::get_if<Compact>(step.input);
    if (request == nullptr || request->applied == step.before.snapshot) return;
    rule.require(step.after.snapshot == request->applied, "lost_snapshot",
                 "did not keep the snapshot");

    Index base{request->applied.value - std::min(request->applied.value, step.settings.keep)};
    for (const NodeId id : receivers_) {
        const Progress& follower = *step.raft.progress(id);
        const Index has =
            transfers_.contains(id) ? transfers_.at(id).snapshot.last().index : follower.match();
        const bool is_hopeless = request->applied.value > has.value + max_backlog ||
                                 step.now - follower.heard() >= step.settings.election_max;
        if (!is_hopeless) base = std::min(base, has);
    }
    rule.require(step.after.base == std::max(base, step.before.base), "wrong_base",
                 "discarded its log up to the wrong index",
                 sides(std::max(base, step.before.base).value, step.after.base.value));
}

// Figure 5.3.
void Snapshots::receives_chunks(const Step& step, const InstallSnapshot& request) const {
    const Rule rule{step, "receives_chunks"};
    const Chunk& chunk = request.chunk;
    const std::uint64_t before = chunk.snapshot == partial_id_ ? partial_size_ : 0;
    const std::uint64_t received = before + (chunk.offset == before ? chunk.bytes.size() : 0);
    const bool has_it = request.last.index <= step.before.commit || received == request.size ||
                        step.raft.log().matches(request.last);
    if (has_it) {
        const auto* ack = step.reply<AppendEntriesReply>();
        return rule.require(ack != nullptr && ack->match == request.last.index &&
                                step.after.commit >= request.last.index,
                            "no_acknowledgement", "did not acknowledge a snapshot that it has");
    }
    const auto* reply = step.reply<InstallSnapshotReply>();
    const InstallSnapshotReply expected{request.term, request.read_round, chunk.snapshot,
                                        chunk.offset, received};
    rule.require(reply != nullptr && *reply == expected, "wrong_progress",
                 "did not say how much it has received");
    const bool is_saved =
        std::ranges::contains(step.effects.writes, FileId::snapshot, &FileWrite::file);
    rule.require(is_saved == (received > before), "not_saved", "did not save each new chunk once");
}

// A transfer begins again if the follower has made other progress, or if the log has moved on.
void Snapshots::follow_transfers(const Step& step) {
    const auto* reply = step.round_of_follower() ? step.got<InstallSnapshotReply>() : nullptr;
    receivers_ = receivers_ & step.peers();
    std::erase_if(transfers_, [&step](const auto& each) {
        return !step.peers().contains(each.first) ||
               step.raft.progress(each.first)->match() != each.second.match ||
               each.second.snapshot.last().index < step.after.base;
    });
    for (const NodeId id : step.peers()) {
        const Progress& follower = *step.raft.progress(id);
        if (follower.state() != Progress::State::snapshot) continue;
        receivers_.insert(id);
        Transfer& transfer =
            transfers_.insert({id, {step.raft.snapshot(), follower.match()}}).first->second;
        const bool is_answer = reply != nullptr && id == step.from &&
                               reply->snapshot == transfer.snapshot.id() &&
                               reply->offset == transfer.offset && reply->received != reply->offset;
        if (is_answer) transfer.offset = reply->received;
        if (is_answer || step.has_timed_out()) transfer.needs_chunk = true;
    }
}

void Snapshots::sends_chunks(const Step& step) {
    const Rule rule{step, "sends_chunks"};
    for (std::size_t i = 0; i < step.sent.size(); ++i) {
        const auto* m = std::get_if<InstallSnapshot>(&step.sent[i]);
        if (m == nullptr || m->chunk.bytes.empty()) continue;
        Transfer& transfer = transfers_[step.effects.messages[i].to];
        rule.require(std::exchange(transfer.needs_chunk, false), "no_wait",
                     "did not wait for an answer");
        const std::uint64_t size = std::min(step.settings.chunk, m->size - transfer.offset);
        rule.require(m->chunk.snapshot == transfer.snapshot.id() &&
                         m->chunk.offset == transfer.offset && m->chunk.bytes.size() == size,
                     "wrong_chunk", "did not send the next chunk");
    }
    for (const Transfer& each : std::views::values(transfers_))
        rule.require(!each.needs_chunk, "held_back", "held back a chunk");
}

}  // namespace whitewater::raft::audit
