// Passes inputs to the core, and its output on as bytes and files.
#include "raft/server/server.hpp"

#include <tuple>
#include <type_traits>
#include <utility>

#include "raft/codec/codec.hpp"
#include "raft/storage/refusal.hpp"
#include "sim/base/check.hpp"
#include "sim/base/overloaded.hpp"

namespace whitewater::raft {

namespace {

// Returns true if both are the same AppendEntries message. Most followers need the same entries, so
// their message is encoded only once.
bool are_the_same(const Message& a, const Message& b) {
    const auto* one = std::get_if<AppendEntries>(&a);
    const auto* other = std::get_if<AppendEntries>(&b);
    if (one == nullptr || other == nullptr) return false;
    const auto fields = [](const AppendEntries& m) {
        return std::tuple(m.term, m.prev, m.commit, m.read_round, m.entries.count,
                          m.entries.bytes.data());
    };
    return fields(*one) == fields(*other);
}

// Fills in what the message says. `log` is the sender's.
template <class M>
void describe(const M& m, const Log& log, MessageContent& content) {
    if constexpr (std::is_same_v<M, RequestVote>) {
        content.last_term = m.last.term;
    } else if constexpr (std::is_same_v<M, AppendEntries>) {
        const bool has_entries = m.entries.count > 0 && index_of(m) <= log.last().index;
        content.last_term = has_entries ? log.term_at(index_of(m)) : m.prev.term;
        content.entry = m.prev;
        content.commit = m.commit;
    } else if constexpr (std::is_same_v<M, AppendEntriesReply>) {
        if (m.outcome == AppendOutcome::stale_term) content.refusal = Refusal::stale_term;
        if (m.outcome != AppendOutcome::conflict) return;
        content.refusal = m.conflict.term == Term{} ? Refusal::log_too_short : Refusal::conflict;
        content.entry = m.conflict;
    } else if constexpr (std::is_same_v<M, InstallSnapshot>) {
        content.last_term = m.last.term;
        content.offset = m.chunk.offset;
        content.end = m.chunk.offset + m.chunk.bytes.size();
        content.size = m.size;
    } else if constexpr (std::is_same_v<M, InstallSnapshotReply>) {
        content.offset = m.offset;
        content.end = m.received;
    }
}

template <class M>
ByteRange encoded(const M& m, Bytes& out) {
    const std::size_t begin = out.size();
    encode(m, out);
    return range_from(begin, out);
}

}  // namespace

void Server::start(LocalTime now, const DiskImage& disk, Effects& effects) {
    effects.clear();
    auto found = recover(disk);
    if (const auto* corruption = std::get_if<Corruption>(&found)) {
        corruption_ = *corruption;
        is_halted_ = true;
        return refuse_to_start(*corruption, effects);
    }
    auto& recovered = std::get<Recovered>(found);
    storage_ = Storage(recovered);
    effects.log_end = recovered.log_end.offset;
    raft_.emplace(settings_, recovered.hard_state, std::move(recovered.log));
    raft_->recover_snapshots(std::move(recovered.snapshot), std::move(recovered.chunks.partial));
    raft_->start(now, output_);
    publish(effects);
    conclude(effects);
}

[[gnu::flatten]] void Server::step(LocalTime now, const Input& input, Effects& effects) {
    effects.clear();
    effects.halted = is_halted_;
    if (is_halted_) return;
    CHECK(raft_.has_value(), "step() was called before start()");
    std::visit(Overloaded{
                   [&](const Packet& packet) { receive(now, packet, effects); },
                   [&](const Synced& sync) { synced(now, sync, effects); },
                   [](const Operate&) { CHECK(false, "our Raft declares no operations"); },
                   [&](const auto& event) { core_step(now, event, effects); },
               },
               input);
    conclude(effects);
}

[[gnu::flatten]] Committed Server::committed(Index index) const {
    CHECK(raft_.has_value() && index <= raft_->commit(), "the entry at {} is not committed",
          index.value);
    const Entry entry = raft_->log().at(index);
    return {{entry.term, index}, entry.kind, {entry.command.data(), entry.command.size()}};
}

void Server::receive(LocalTime now, const Packet& packet, Effects& effects) {
    const auto message = decode(packet.bytes);
    if (message) return core_step(now, Received{packet.from, *message}, effects);
    Observation& dropped = effects.observations.emplace_back();
    dropped.kind = ObservationKind::dropped;
    dropped.node = settings_.self;
    dropped.term = raft_->term();
    dropped.role = raft_->role();
    dropped.peer = packet.from;
    dropped.detail = std::to_underlying(DropReason::malformed);
}

void Server::synced(LocalTime now, const Synced& sync, Effects& effects) {
    if (sync.outcome == SyncOutcome::failed) {
        is_halted_ = true;
        effects.halted = true;
        return;
    }
    storage_.synced(sync.file, sync.token, effects);
    const Token durable = storage_.durable();
    if (durable > raft_->durable()) core_step(now, Persisted{durable}, effects);
}

void Server::core_step(LocalTime now, const Event& event, Effects& effects) {
    raft_->step(now, event, output_);
    publish(effects);
}

// Turns the core's output into bytes and file operations.
[[gnu::flatten, gnu::noinline]] void Server::publish(Effects& effects) {
    if (output_.proposed) effects.proposed = output_.proposed;
    if (output_.restore) effects.restore = output_.restore;
    if (output_.chunk) storage_.save(*output_.chunk, effects);
    if (output_.persist) {
        const Persist& write = *output_.persist;
        const ByteView entries = write.first == Index{} || write.first > write.last
                                     ? ByteView{}
                                     : raft_->log().gather(write.first, write.last, gathered_);
        storage_.persist(write, entries, effects);
    }
    const Send* before = nullptr;
    for (const Send& send : output_.messages) {
        const bool repeats = before != nullptr && are_the_same(before->message, send.message);
        const ByteRange said = repeats ? effects.messages.back().bytes : ByteRange{};
        Outgoing& outgoing = effects.messages.emplace_back();
        outgoing.to = send.to;
        outgoing.after = send.after;
        outgoing.promise = send.promise;
        // A later acknowledgement usually covers the earlier ones. If it doesn't, the leader learns
        // the rest from a later reply.
        outgoing.is_cumulative = send.promise.kind == Promise::Kind::ack;
        outgoing.content.emplace().refusal = send.refusal;
        std::visit(
            [&](const auto& m) {
                describe(m, raft_->log(), *outgoing.content);
                outgoing.kind = kind_of(m);
                outgoing.term = m.term;
                outgoing.index = index_of(m);
                outgoing.bytes = repeats ? said : encoded(m, effects.bytes);
            },
            send.message);
        before = &send;
    }
    std::swap(effects.observations, output_.observations);
    if (!output_.reads.empty()) std::swap(effects.reads, output_.reads);
}

// Reports the state of the core, even if it took no part in this step.
void Server::conclude(Effects& effects) const {
    effects.committed = raft_->commit();
    effects.durable = raft_->durable();
    effects.wants_snapshot = raft_->wants_snapshot();
    if (settings_.reads == ReadMode::lease) effects.lease_end = raft_->lease_end();
    effects.deadline = raft_->deadline();
    if (raft_->role() != Role::leader) effects.election_due = effects.deadline;
}

}  // namespace whitewater::raft
