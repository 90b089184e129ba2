// Connects the files of a Raft's own storage code to the simulation's time, faults, and trace.
#include <algorithm>

#include "sim/disk/files/file_record.hpp"
#include "sim/world_state.hpp"

namespace whitewater::sim {

namespace {

FileError file_error_of(const MachineFault& fault) {
    using enum FileError;
    const auto* fails = std::get_if<DiskFails>(&fault);
    if (fails == nullptr) return std::holds_alternative<DiskFull>(fault) ? full : none;
    const bool is_once = fails->extent == DiskFails::Extent::once;
    if (fails->operation == DiskFails::Operation::sync) return is_once ? one_sync : syncs;
    if (fails->operation == DiskFails::Operation::read) return is_once ? one_read : reads;
    return is_once ? one_write : writes;
}

// Returns the text of the change's event: a path, or two with " -> " between them.
std::string paths_of(const FileChange& change, const FileTree& files) {
    if (change.kind == FileChange::Kind::rename)
        return files.path_of(change.name) + " -> " + files.path_of(change.new_name);
    return change.is_of_name() ? files.path_of(change.name) : files.path_of(change.file);
}

}  // namespace

// Returns the machine's files, which the first call creates, and its active disk faults as bits.
// The library makes real file calls, so its adapter must know beforehand which of them to fail.
OwnDisk SimulatedMachine::own_disk() {
    World::State& state = *world_.state_;
    Host& host = state.host(id_);
    if (!host.files) {
        using enum FileSystemRecord::Model;
        host.files = std::make_shared<OwnFiles>(
            OwnFiles{FileSystemRecord(state.settings.disk.is_posix ? posix : journal)});
    }
    OwnDisk disk{&host.files->record.files(), 0, &host.files->memo};
    for (const DiskFault& active : host.disk_faults) {
        const auto error = static_cast<std::uint32_t>(file_error_of(active.fault));
        const auto* fails = std::get_if<DiskFails>(&active.fault);
        constexpr unsigned shift_of_read_count = 16;  // see OwnDisk::errors
        // If several faults wait for their n-th read, only the first one sets the count.
        if (fails != nullptr && fails->nth > 1 && (disk.errors & error) == 0)
            disk.errors |= static_cast<std::uint32_t>(fails->nth - 1) << shift_of_read_count;
        disk.errors |= error;
    }
    return disk;
}

// Records a file call of a server in the trace, and applies it to the model of its files. A sync
// only begins here, and a failed call changes nothing.
void World::State::change_file(Host& host, const FileChange& change) {
    FileSystemRecord& files = host.files->record;
    const NodeId id = host.machine.id();
    const bool has_error = change.error != FileError::none;
    const std::string words = recorder.is_tracing() ? paths_of(change, files.files()) : "";
    // A sync that fails still takes time, so end_file_sync() records its error.
    const Seq event =
        record({.kind = has_error && !change.is_sync() ? Kind::file_error : Kind::file_call,
                .label = static_cast<std::uint8_t>(change.kind),
                .node = id,
                .a = change.offset,
                .b = change.data.size()},
               {}, words);
    if (has_error) use_fault(host, change.error);
    if (change.is_sync()) return begin_file_sync(host, change, event);
    if (!has_error) files.change(change, event, now, words);
}

// Notes that a fault has made a file call fail. A server's code runs ahead of its blocking syncs in
// simulated time, so the fault may have ended before we learn of the call.
void World::State::use_fault(Host& host, FileError error) {
    const auto fault = std::find_if(
        host.disk_faults.begin(), host.disk_faults.end(),
        [error](const DiskFault& active) { return file_error_of(active.fault) == error; });
    if (fault != host.disk_faults.end()) return use_fault(host, fault);
    if (host.disk_error == 0) host.disk_error = recorder.last();
}

// Draws how long a sync takes, and queues the event that ends it. Until then, a power loss can
// still lose the changes before the event `begun`.
void World::State::begin_file_sync(Host& host, const FileChange& change, Seq begun) {
    const NodeId id = host.machine.id();
    const Key key = Key(settings.seed).with("file sync").with(id.value).with(++host.file_syncs);
    const Duration slower_by = slow_down_sync(host);
    const Time ends =
        now + uniform(key, settings.disk.sync_min, settings.disk.sync_max) + slower_by;
    // The slow sync may outlast its fault. World::delays_end() tells when its effect is over.
    if (slower_by > Duration{}) delays_end = std::max(delays_end, ends);
    const std::uint32_t slot = syncs.take();
    syncs[slot] = {.ticket = change.ticket,
                   .extent = {},
                   .begun = begun,
                   .incarnation = host.incarnation,
                   .own = {change.file, change.kind, change.error}};
    Event& done = queue.push(ends, EventKind::sync_done);
    done.slot = slot;
    done.node = address_of(id);
}

// Makes the changes that the sync covers durable, unless a fault lets it fail, and tells the
// server.
void World::State::end_file_sync(Host& host, const RunningSync& sync) {
    // A sync without a ticket has nobody who waits for its result. It fails only if the adapter has
    // already reported an error.
    const bool has_failed = sync.own.error != FileError::none ||
                            (sync.ticket != 0 && fail(host, DiskFails::Operation::sync));
    const FileSystemRecord::Sync covered{sync.own.kind, sync.own.file, sync.begun};
    if (has_failed)
        host.files->record.fail_sync(covered);
    else
        host.files->record.end_sync(covered);
    cause = record({.kind = has_failed ? Kind::file_error : Kind::file_synced,
                    .label = static_cast<std::uint8_t>(sync.own.kind),
                    .node = host.machine.id()},
                   {}, "");
    const InCall call(running, host);
    host.process->synced(0, sync.ticket, has_failed ? SyncResult::failed : SyncResult::durable);
}

void World::State::lose_power(Host& host, CrashStyle style) {
    const NodeId id = host.machine.id();
    const Key key = Key(settings.seed).with("power loss").with(id.value).with(host.incarnation);
    for (const auto& loss : host.files->record.lose_power({key, style, settings.disk.sector})) {
        const Seq event = record({.kind = Kind::file_lost,
                                  .label = static_cast<std::uint8_t>(loss.kind),
                                  .node = id,
                                  .a = loss.event,
                                  .b = static_cast<std::uint64_t>(loss.fate)},
                                 {}, loss.words);
        if (loss.fate == PowerLossEffect::posix && first_posix_loss == 0) first_posix_loss = event;
    }
}

// Returns a copy for a backup, which has only the synced changes.
std::shared_ptr<OwnFiles> World::State::durable_copy(const std::shared_ptr<OwnFiles>& files) {
    if (!files) return nullptr;
    auto copy = std::make_shared<OwnFiles>(*files);
    copy->record.lose_power({Key(0), CrashStyle::losing});
    return copy;
}

const FileTree* World::files_at_start(NodeId id) const {
    const Host& host = state_->host(id);
    if (!host.files) return nullptr;
    return host.is_up ? &host.files->at_start : &host.files->record.files();
}

Seq World::first_posix_loss() const {
    return state_->first_posix_loss;
}

}  // namespace whitewater::sim
