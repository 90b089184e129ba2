// How a replica executes the effects of consensus: observations, writes, and messages.
#include "kv/replica/replica.hpp"

#include <algorithm>
#include <utility>

#include "kv/replica/message_details.hpp"
#include "raft/storage/saved_files.hpp"
#include "sim/base/check.hpp"

namespace whitewater::kv {

using raft::Promise;

namespace {

constexpr auto log_file = std::to_underlying(raft::FileId::log);

}  // namespace

Replica::Replica(sim::Machine& machine, std::unique_ptr<raft::Consensus> consensus,
                 ReplicaListener& listener, ReplicaSettings settings)
    : machine_(machine),
      consensus_(std::move(consensus)),
      listener_(listener),
      settings_(std::move(settings)),
      store_(settings_.session_expiry, new_application()) {
    consensus_->attach(*this);
}

Replica::~Replica() {
    listener_.on_stopped(machine_.id());
}

void Replica::start() {
    raft::SavedFiles files;
    for (std::uint8_t i = 0; i < raft::file_count; ++i) files[i] = machine_.read(i);
    files.log_begin = machine_.discarded(log_file);
    raft::DiskImage image = raft::image_of(files);
    image.sector = settings_.sector;
    consensus_->start(machine_.now(), image, effects_);
    if (const ByteView bytes = effects_.view(effects_.rare().farewell); !bytes.empty())
        machine_.set_farewell(std::to_underlying(raft::MessageKind::other), bytes);
    if (effects_.log_end) machine_.truncate(log_file, *effects_.log_end);
    execute_effects();
}

[[gnu::flatten]] void Replica::receive(NodeId from, ByteView bytes) {
    if (!is_client(from)) {
        listener_.on_received(machine_.id(), from);
        return step(raft::Packet{from, bytes});
    }
    const std::optional<Command> command = decode_command(bytes);
    if (command.has_value()) serve(from, *command, bytes);
}

void Replica::timer_fired() {
    step(raft::DeadlinePassed{});
}

void Replica::synced(std::uint8_t file, sim::Ticket ticket, sim::SyncResult result) {
    const WriteError error = std::exchange(write_error_, WriteError::none);
    const bool has_failed = result == sim::SyncResult::failed || error != WriteError::none;
    if (has_failed && effects_.rare().survives_disk_errors) held_ = HeldMessages();
    step(raft::Synced{raft::Token{ticket}, static_cast<raft::FileId>(file),
                      has_failed ? raft::SyncOutcome::failed : raft::SyncOutcome::durable,
                      error == WriteError::disk_full});
}

bool Replica::verifies_messages_from(NodeId from) const {
    return !is_client(from) && consensus_->verifies_packets();
}

bool Replica::shut_down() {
    if (!consensus_->shut_down(machine_.now(), effects_)) return false;
    execute_effects();
    return true;
}

void Replica::stream_failed(NodeId peer, FailedStream stream) {
    step(raft::Packet{peer, {}, stream});
}

void Replica::step(const raft::Input& input) {
    consensus_->step(machine_.now(), input, effects_);
    execute_effects();
}

[[gnu::flatten, gnu::noinline]] void Replica::execute_effects() {
    for (;; consensus_->resume(effects_)) {
        execute_portion();
        if (!effects_.rare().has_more || machine_.is_dying()) break;
    }
    if (effects_.wants_snapshot && applied_ > snapshot_ && !machine_.is_dying()) take_snapshot();
}

// Executes the effects in the order that Effects prescribes.
void Replica::execute_portion() {
    if (effects_.has_rare() || !notes_.empty()) record_notes();
    bool takes_snapshot = false;
    for (const raft::Observation& seen : effects_.observations) {
        listener_.on_observation(seen);
        takes_snapshot |= seen.kind == raft::ObservationKind::snapshot_taken;
    }
    if (effects_.has_rare()) report_stalls_and_notices();
    listener_.on_election_due(machine_.id(), effects_.election_due);
    if (effects_.halted) return machine_.halt();
    if (takes_snapshot && machine_.reboots_for(StateMachineCall::snapshot)) return;
    if (effects_.lease_end != lease_end_ && !machine_.is_dying()) {
        lease_end_ = effects_.lease_end;
        listener_.on_lease(machine_.id(), lease_end_);
    }
    write_files();
    transmit();
    if (effects_.has_rare()) report_placed();
    if (effects_.restore && machine_.reboots_for(StateMachineCall::restore)) return;
    if (effects_.restore && !machine_.is_dying()) restore(*effects_.restore);
    if (applied_ < effects_.committed || late_) apply_committed();
    if (effects_.has_rare()) settle_as_told();
    if (!effects_.reads.empty()) take_read_answers();
    if (!confirmed_.empty()) serve_reads();
    machine_.set_timer(late_ ? std::min(late_->due, effects_.deadline) : effects_.deadline);
    if (effects_.has_rare()) report_membership();
}

[[gnu::noinline]] void Replica::report_stalls_and_notices() {
    for (const raft::Stall& stall : effects_.rare().stalls) {
        listener_.on_stall(machine_.id(), stall.duration);
        if (const ByteView place = effects_.view(stall.place); !place.empty())
            machine_.remark(as_text(place));
        machine_.stall(stall.duration);
    }
    for (const raft::Notice& notice : effects_.rare().notices) listener_.on_notice(notice);
}

void Replica::write_files() {
    for (const raft::FileWrite& write : effects_.writes) {
        const sim::WriteResult result = machine_.write(std::to_underlying(write.file), write.offset,
                                                       effects_.view(write.bytes));
        if (result == sim::WriteResult::failed) write_failed(write);
    }
    for (const raft::FileSync& sync : effects_.syncs)
        machine_.sync(std::to_underlying(sync.file), sync.token.value);
    for (const FileChange& change : effects_.rare().file_changes) machine_.change_file(change);
    if (effects_.log_begin > 0) machine_.discard(log_file, effects_.log_begin);
}

[[gnu::noinline]] void Replica::report_membership() {
    const raft::RareEffects& rare = effects_.rare();
    if (rare.has_formed) listener_.on_formed(machine_.id());
    if (rare.has_left) listener_.on_left(machine_.id());
    if (!rare.has_left && !rare.exits) return;
    machine_.halt();
    if (!notes_.empty()) machine_.remark(notes_);  // its last words, which no later event can take
}

// The disk lacks what consensus has in memory, so the server halts, unless consensus deals with
// that. It then hears of the error only with the sync. Otherwise, a server that repeats its write
// at once would keep time from advancing.
[[gnu::noinline]] void Replica::write_failed(const raft::FileWrite& write) {
    if (!effects_.rare().survives_disk_errors) return machine_.halt();
    write_error_ = machine_.is_disk_full() ? WriteError::disk_full : WriteError::io;
    machine_.record({.kind = sim::Kind::file_error,
                     .label = std::to_underlying(FileChange::Kind::write),
                     .a = write.offset,
                     .b = effects_.view(write.bytes).size()},
                    write.file == raft::FileId::meta ? "meta" : "log");
}

[[gnu::noinline]] void Replica::record_notes() {
    for (const raft::ByteRange line : effects_.rare().notes) {
        if (!notes_.empty() && notes_.back() != '\n') notes_ += '\n';
        notes_ += as_text(effects_.view(line));
    }
    if (notes_.empty() || machine_.remark(notes_)) notes_.clear();
}

std::unique_ptr<Application> Replica::new_application() const {
    return settings_.application ? settings_.application(machine_.id()) : nullptr;
}

Store Replica::store_in(ByteView snapshot, std::unique_ptr<Application> application) const {
    std::optional<Store> store =
        Store::restore(snapshot, settings_.session_expiry, std::move(application));
    CHECK(store.has_value(), "a snapshot holds no store");
    return std::move(*store);
}

Replica::State Replica::state_after(const std::optional<raft::Restore>& restore,
                                    const std::vector<raft::Committed>& entries) const {
    Store store =
        store_in(restore ? restore->state : ByteView(store_.snapshot()), new_application());
    for (const raft::Committed& each : entries) {
        const std::optional<Command> command = decode_command(each.command);
        if (each.kind == raft::EntryKind::command && command)
            store.apply(*command, each.entry.index.value, each.entry.term.value);
    }
    State state{store.snapshot(), store.hash()};
    listener_.on_snapshot(state.bytes.size());
    return state;
}

bool Replica::is_committed(raft::EntryId entry) const {
    return listener_.checker() == nullptr ||
           listener_.checker()->is_committed(machine_.id(), entry);
}

raft::Index Replica::first_entries() const {
    return listener_.checker() == nullptr ? raft::Index{} : listener_.checker()->first_entries();
}

[[gnu::noinline]] void Replica::take_snapshot() {
    snapshot_ = applied_;
    const Bytes state = store_.snapshot();
    listener_.on_snapshot(state.size());
    const std::uint64_t hash =
        settings_.reloads_snapshots ? store_in(state, new_application()).hash() : store_.hash();
    step(raft::Compact{applied_, state, hash});
}

// A running server keeps its application, as real ones do, so that must forget its earlier state.
[[gnu::noinline]] void Replica::restore(const raft::Restore& snapshot) {
    store_ = store_in(snapshot.state, store_.take_application());
    applied_ = snapshot.last.index;
    listener_.on_observation({.kind = raft::ObservationKind::restored,
                              .node = machine_.id(),
                              .entry = snapshot.last,
                              .hash = store_.hash()});
    settle_by_sessions();
}

// Sends the held messages whose token is durable now, then the new ones. Messages that must still
// wait are copied, because the next step overwrites the effects.
void Replica::transmit() {
    held_.release(effects_.durable, [this](const raft::Outgoing& message, ByteView bytes) {
        transmit_one(message, bytes);
    });
    for (const raft::Outgoing& message : effects_.messages) {
        const ByteView bytes = effects_.view(message.bytes);
        if (message.after <= effects_.durable)
            transmit_one(message, bytes);
        else
            held_.hold(message, bytes);
    }
}

[[gnu::flatten, gnu::noinline]] void Replica::transmit_one(const raft::Outgoing& message,
                                                           ByteView bytes) {
    if (machine_.is_dying()) return;
    sim::MessageLabel label;
    label.kind = std::to_underlying(message.kind);
    label.term = message.term.value;
    label.index = message.index.value;
    if (message.stream.id != 0) label.stream = &message.stream;
    // n2 fetches after its entry 7. That accepts or rejects, depending on the leader's log.
    if (message.content && !message.promise.is_fetch)
        label.answer = message.content->refusal == raft::Refusal::none ? ReplyAnswer::accepted
                                                                       : ReplyAnswer::rejected;
    if (message.promise.kind != Promise::Kind::none && !message.is_retransmission) {
        using enum raft::ObservationKind;
        raft::Observation promise{message.promise.kind == Promise::Kind::vote ? vote_sent
                                                                              : ack_sent};
        promise.node = machine_.id();
        promise.peer = message.to;
        promise.term = message.promise.term;
        promise.entry.index = message.promise.match;
        promise.detail = message.precedes_save ? 1 : 0;
        if (message.promise.is_fetch) promise.detail |= 2U;
        listener_.on_observation(promise);
    }
    const std::string_view words = as_text(bytes.last(message.text_size));
    if (machine_.wants_contents()) {
        fill_details(message, content_);
        label.content = &content_;
        if (!words.empty()) label.words = &words;
    }
    const sim::Seq sent =
        machine_.send(message.to, label, bytes.first(bytes.size() - words.size()));
    if (sent != 0)
        listener_.on_sent(
            {machine_.id(), message.to, message.kind, message.term, message.precedes_save,
             message.index, label.answer == ReplyAnswer::accepted,
             label.answer == ReplyAnswer::rejected},
            sent);
}

}  // namespace whitewater::kv
