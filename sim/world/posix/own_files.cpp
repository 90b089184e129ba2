// Connects the files of a Raft's own storage code to the simulation's time, faults, and trace.
#include <algorithm>
#include <utility>

#include "sim/disk/file_system/file_record.hpp"
#include "sim/world/world_state.hpp"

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

// Returns true if the fault has a pattern, and that matches a name of the file.
bool names_file(const DiskFault& active, FileNumber number, const FileTree& files) {
    const auto* fails = std::get_if<DiskFails>(&active.fault);
    const FileTree::File* file = files.find(number);
    if (fails == nullptr || fails->files.is_empty() || file == nullptr) return false;
    if (number == root_folder) return matches_pattern(".", fails->files.c_str());
    return std::ranges::any_of(file->links, [&](const FileName& link) {
        return matches_pattern(files.path_of(link), fails->files.c_str());
    });
}

bool is_of_whole_disk(const DiskFault& active) {
    const auto* fails = std::get_if<DiskFails>(&active.fault);
    return fails == nullptr || fails->files.is_empty();
}

// Returns the fault that lets a call on this file fail with one of the `errors`, or the end of the
// list. As whitewater.h says, a fault of the whole disk comes first.
std::vector<DiskFault>::iterator fault_for(Host& host, FileNumber file,
                                           std::initializer_list<FileError> errors) {
    auto found = host.disk_faults.end();
    for (auto active = host.disk_faults.begin(); active != host.disk_faults.end(); ++active) {
        if (!std::ranges::contains(errors, file_error_of(active->fault))) continue;
        if (is_of_whole_disk(*active)) return active;
        if (found == host.disk_faults.end() &&
            names_file(*active, file, host.files->record.files()))
            found = active;
    }
    return found;
}

// Notes that a fault has made a file call fail. A server's code runs ahead of its blocking syncs in
// simulated time, so the fault may have ended before we learn of the call.
void note_failed_call(World::State& world, Host& host, const FileChange& failed) {
    const auto fault = fault_for(host, failed.file, {failed.error});
    if (fault != host.disk_faults.end()) return world.use_fault(host, fault);
    if (host.disk_error == 0) host.disk_error = world.recorder.last();
}

// Returns true if a fault lets the sync fail.
bool fail_file_sync(World::State& world, Host& host, FileNumber file) {
    const auto fault = fault_for(host, file, {FileError::syncs, FileError::one_sync});
    if (fault == host.disk_faults.end()) return false;
    world.use_fault(host, fault);
    return true;
}

// Draws how long a sync takes, and queues the event that ends it. Until then, a power loss can
// still lose the changes before the event `begun`.
void begin_file_sync(World::State& world, Host& host, const FileChange& change, Seq begun) {
    const NodeId id = host.machine.id();
    const Key key =
        Key(world.settings.seed).with("file sync").with(id.value).with(++host.file_syncs);
    const Duration slower_by = world.slow_down_sync(host);
    const Time ends = world.now +
                      uniform(key, world.settings.disk.sync_min, world.settings.disk.sync_max) +
                      slower_by;
    // The slow sync may outlast its fault. World::delays_end() tells when its effect is over.
    if (slower_by > Duration{}) world.delays_end = std::max(world.delays_end, ends);
    const std::uint32_t slot = world.syncs.take();
    world.syncs[slot] = {.ticket = change.ticket,
                         .extent = {},
                         .begun = begun,
                         .incarnation = host.incarnation,
                         .own = {change.file, change.kind, change.error}};
    Event& done = world.queue.push(ends, EventKind::sync_done);
    done.slot = slot;
    done.node = address_of(id);
}

}  // namespace

// Returns the machine's files, which the first call creates, and its active disk faults as bits.
// The library makes real file calls, so its adapter must know beforehand which of them to fail.
OwnDisk SimulatedMachine::own_disk() {
    if (!host_.files) {
        using enum FileSystemRecord::Model;
        host_.files = std::make_shared<OwnFiles>(
            OwnFiles{FileSystemRecord(world_.settings.disk.is_posix ? posix : journal)});
    }
    OwnDisk disk{
        &host_.files->record.files(), 0, &host_.files->memo, {}, host_.damage, host_.files->cuts};
    for (const DiskFault& active : host_.disk_faults) {
        auto error = std::to_underlying(file_error_of(active.fault));
        const auto* fails = std::get_if<DiskFails>(&active.fault);
        constexpr unsigned shift_of_read_count = 16;  // see OwnDisk::errors
        // If several faults of the whole disk wait for their n-th read, the first sets the count.
        if (is_of_whole_disk(active) && (disk.errors & error) != 0) continue;
        if (fails != nullptr && fails->nth > 1)
            error |= static_cast<std::uint32_t>(fails->nth - 1) << shift_of_read_count;
        if (is_of_whole_disk(active))
            disk.errors |= error;
        else
            disk.file_faults.push_back({fails->files, error});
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
                .label = std::to_underlying(change.kind),
                .node = id,
                .a = change.offset,
                .b = change.data.size()},
               {}, words);
    if (has_error) note_failed_call(*this, host, change);
    if (change.is_sync()) return begin_file_sync(*this, host, change, event);
    if (has_error) return;
    if (!settings.checked_files.empty()) host.files->history.change(change, event, files.files());
    files.change(change, event, now, words);
}

// Makes the changes that the sync covers durable, unless a fault lets it fail, and tells the
// server.
[[gnu::noinline]] void World::State::end_file_sync(Host& host, const RunningSync& sync) {
    // A sync without a ticket has nobody who waits for its result. It fails only if the adapter has
    // already reported an error.
    const bool has_failed = sync.own.error != FileError::none ||
                            (sync.ticket != 0 && fail_file_sync(*this, host, sync.own.file));
    const FileSystemRecord::Sync covered{sync.own.kind, sync.own.file, sync.begun};
    cause = record({.kind = has_failed ? Kind::file_error : Kind::file_synced,
                    .label = std::to_underlying(sync.own.kind),
                    .node = host.machine.id()},
                   {}, "");
    if (has_failed) {
        host.files->record.fail_sync(covered);
        host.files->history.fail_sync(covered.file, covered.begun);
    } else {
        host.files->record.end_sync(covered);
        host.files->history.end_sync(covered.file, {covered.begun, cause});
    }
    const InCall call(running, &host);
    host.process->synced(0, sync.ticket, has_failed ? SyncResult::failed : SyncResult::durable);
}

void World::State::lose_power(Host& host, CrashStyle style) {
    const NodeId id = host.machine.id();
    const Key key = Key(settings.seed).with("power loss").with(id.value).with(host.incarnation);
    host.files->history.lose_power();
    for (const auto& loss : host.files->record.lose_power({key, style, settings.disk.sector})) {
        const Seq event = record({.kind = Kind::file_lost,
                                  .label = std::to_underlying(loss.kind),
                                  .node = id,
                                  .a = loss.event,
                                  .b = static_cast<std::uint64_t>(loss.fate)},
                                 {}, loss.words);
        if (loss.fate == PowerLossEffect::posix && first_posix_loss == 0) first_posix_loss = event;
    }
}

std::shared_ptr<OwnFiles> durable_copy(const std::shared_ptr<OwnFiles>& files) {
    if (!files) return nullptr;
    auto copy = std::make_shared<OwnFiles>(*files);
    copy->record.lose_power({Key(0), CrashStyle::losing});
    copy->history.lose_power();
    return copy;
}

const FileTree* World::files_at_start(NodeId id) const {
    if (!machines().contains(id)) return nullptr;  // an earlier one has failed at its first start
    const Host& host = state_->host(id);
    if (!host.files) return nullptr;
    return host.is_up ? &host.files->at_start : &host.files->record.files();
}

Seq World::first_posix_loss() const {
    return state_->first_posix_loss;
}

}  // namespace whitewater::sim
