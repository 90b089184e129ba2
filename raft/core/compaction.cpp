// Log compaction (§5): servers take snapshots, and the leader sends its own to those far behind.
#include <algorithm>
#include <utility>

#include "raft/core/raft.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

namespace {

// The first configuration is in the settings of every server, so it takes no bytes.
Bytes metadata_with(const ConfigurationEntry& entry) {
    Bytes bytes;
    if (entry.id == EntryId{}) return bytes;
    Writer to(bytes);
    to.u64(entry.id.term.value);
    to.u64(entry.id.index.value);
    to.blob(entry.configuration.bytes());
    return bytes;
}

ConfigurationEntry configuration_in(const Snapshot& snapshot, const Settings& settings) {
    Reader from(snapshot.metadata());
    const Configuration first(settings.voters, settings.learners);
    return {{{from.u64()}, {from.u64()}}, Configuration::read(from.blob()).value_or(first)};
}

}  // namespace

// -- Every server ---------------------------------------------------------------------------------

bool Raft::wants_snapshot() const {
    const Index last = snapshot_.last().index;
    return settings_.snapshot_every > 0 && commit_.value - last.value >= settings_.snapshot_every;
}

// §5.1. Each server takes its snapshots by itself, and only of committed entries. So a snapshot
// has the configuration at its index, which may not be the latest one.
void Raft::take_snapshot(const Compact& request) {
    const Index index = request.applied;
    CHECK(index <= commit_, "a snapshot at index {}, which is not committed", index.value);
    if (index <= snapshot_.last().index) return;
    const Bytes metadata = metadata_with(configurations_.compact_up_to(index));
    snapshot_ = Snapshot(log_.id_at(index), log_.hash_at(index), request.state, metadata);
    snapshot_changed_ = true;
    Observation& taken = observe(ObservationKind::snapshot_taken);
    taken.entry = snapshot_.last();
    taken.hash = request.state_hash;
    taken.configuration = configuration_in(snapshot_, settings_).configuration;

    log_.compact_up_to(last_unneeded());
    if (auto* leading = std::get_if<Leader>(&role_))
        for (NodeId peer : peers_) replicate(*leading, peer);
}

// A server keeps a tail of its log, so that a follower that is a little behind needs no snapshot.
// Once a follower has needed one, the leader also keeps what that follower lacks, as long as it
// answers. Otherwise, each transfer could leave a backlog that calls for the next one.
Index Raft::last_unneeded() const {
    const std::uint64_t covered = snapshot_.last().index.value;
    Index last{covered - std::min(covered, settings_.keep)};
    for (NodeId peer : peers_) {
        const Progress* follower = progress(peer);
        if (follower == nullptr || !follower->has_needed_snapshot()) continue;
        const Index has = std::max(follower->match(), follower->snapshot().last().index);
        if (now_ - follower->heard() < settings_.election_max && covered <= has.value + max_backlog)
            last = std::min(last, has);
    }
    return last;
}

// -- The leader's side ----------------------------------------------------------------------------

// Sends up to `size` bytes from where the follower has stopped.
[[gnu::noinline]] void Raft::send_chunk(Leader& leading, NodeId to, std::uint64_t size) {
    Progress& follower = leading.followers[to.value];
    const Snapshot& snapshot = follower.snapshot();
    const ByteView rest = snapshot.bytes().subspan(static_cast<std::size_t>(follower.offset()));
    const auto taken = static_cast<std::size_t>(std::min<std::uint64_t>(size, rest.size()));
    send<InstallSnapshot>(to) = {.term = hard_state_.term,
                                 .last = snapshot.last(),
                                 .size = snapshot.bytes().size(),
                                 .read_round = leading.round,
                                 .chunk = {snapshot.id(), follower.offset(), rest.first(taken)}};
    follower.sent(snapshot.last().index);
}

// These replies count for CheckQuorum and for reads, because a transfer can take long.
void Raft::handle_install_snapshot_reply(NodeId from, const InstallSnapshotReply& m) {
    update_term(m.term);
    Leader* leading = accept_reply(from, m.term);
    if (leading == nullptr || drop_reply_of_earlier_life(*leading, from, m.read_round)) return;
    if (m.read_round > leading->round) return drop(from, DropReason::malformed);

    Progress& receiver = leading->followers[from.value];
    receiver.answered(now_, m.read_round);
    receiver.received(m);
    replicate(*leading, from);
    confirm_reads(*leading);
}

// -- The follower's side --------------------------------------------------------------------------

// Figure 5.3. A follower that has the snapshot's last entry keeps its log: it may have acknowledged
// later entries. So a late or repeated snapshot removes nothing.
void Raft::handle_install_snapshot_request(NodeId from, const InstallSnapshot& m) {
    if (!accept_leader(from, m.term)) return;
    const bool is_needed = m.last.index > commit_ && !log_.matches(m.last);
    if (is_needed && !receive_chunk(m)) {
        send<InstallSnapshotReply>(from, hard_state_token()) = {hard_state_.term, m.read_round,
                                                                m.chunk.snapshot, m.chunk.offset,
                                                                partial_.size_of(m.chunk.snapshot)};
        return;
    }
    commit_up_to(m.last.index);
    acknowledge(from, m.last.index, m.read_round);
}

// Returns true if the snapshot is complete and installed.
bool Raft::receive_chunk(const InstallSnapshot& m) {
    if (!partial_.add(m.chunk)) return false;
    if (partial_.bytes.size() < m.size) {
        out_->chunk = m.chunk;
        return false;
    }
    const std::optional<Snapshot> complete = Snapshot::read(std::exchange(partial_, {}).bytes);
    if (!complete || complete->last() != m.last) return false;
    install(*complete);
    return true;
}

// The whole log goes: it is either too short or in conflict with the snapshot. Only its committed
// part was certainly the same, so the rest counts as new until persist() has saved the snapshot.
void Raft::install(const Snapshot& snapshot) {
    snapshot_ = snapshot;
    snapshot_changed_ = true;
    log_ = Log(snapshot.last(), snapshot.log_hash());
    appended_from_ = next(commit_);
    durability_.truncate_from(appended_from_);
    load_snapshot();
}

// Hands the snapshot to the state machine, after a transfer or a restart.
void Raft::load_snapshot() {
    commit_ = snapshot_.last().index;
    out_->restore = Restore{snapshot_.last(), snapshot_.state()};
    Observation& loaded = observe(ObservationKind::snapshot_loaded);
    loaded.peer = leader();
    loaded.entry = snapshot_.last();
    loaded.hash = snapshot_.log_hash();
    loaded.configuration = configuration_in(snapshot_, settings_).configuration;

    const ConfigurationEntry before = configurations_.latest();
    configurations_ = ConfigurationLog(configuration_in(snapshot_, settings_));
    if (configurations_.latest() != before) use_latest_configuration();
}

}  // namespace whitewater::raft
