// Writes on the event loop, syncs on a thread, and the checks before a start.
#include "tools/server/disk/disk.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <thread>

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "raft/storage/saved_files.hpp"
#include "raft/storage/storage.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::server {

namespace {

constexpr std::array<const char*, raft::file_count> file_names{"meta", "log", "snapshot"};
constexpr auto log_file = static_cast<std::uint8_t>(raft::FileId::log);

Bytes with_checksum(std::uint64_t number) {
    Bytes bytes;
    Writer to(bytes);
    to.u64(number);
    to.u32(checksum(bytes));
    return bytes;
}

// Freeing a whole segment at once holds up all syncs of the file system for a tenth of a second.
// A file system without holes frees each segment when it is closed.
void free_gently(const std::vector<SegmentedFile::Unneeded>& parts, std::future<void> earlier) {
    constexpr off_t page = 4'096;
    constexpr off_t step = 2 << 20;
    earlier = {};  // waits for it
    for (const auto& [segment, size] : parts) {
        const off_t end = static_cast<off_t>(size) / page * page;
        for (off_t at = lseek(segment->number(), 0, SEEK_DATA); at >= 0 && at < end; at += step) {
            if (fallocate(segment->number(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, at,
                          std::min(step, end - at)) != 0)
                return;
            if (end - at > step) std::this_thread::sleep_for(std::chrono::milliseconds(10));
        }
    }
}

// The file `synced` is older than all others.
std::filesystem::path synced_file(const DataDirectory& directory) {
    std::filesystem::path path = directory.path() / "synced";
    if (!exists(path) && exists(directory.path() / "meta.000000"))
        throw directory.damage("the file 'synced' is missing");
    return path;
}

}  // namespace

Disk::Disk(EventLoop& loop, DataDirectory& directory, std::uint64_t segment_size)
    : loop_(loop), directory_(directory), synced_(synced_file(directory), O_RDWR | O_CREAT) {
    for (const char* name : file_names) files_.emplace_back(directory.folder(), name, segment_size);
    thread_ = std::make_unique<boost::asio::thread_pool>(1);
}

Disk::~Disk() {
    *is_alive_ = false;
}

void Disk::write(std::uint8_t file, std::uint64_t offset, ByteView bytes) {
    files_.at(file).write(offset, bytes);
    if (file == log_file) log_end_ = offset + bytes.size();
}

void Disk::sync(std::uint8_t file, Synced synced) {
    Sync job{files_.at(file).take_unsynced(), file == log_file ? log_end_ : 0, std::move(synced)};
    boost::asio::post(*thread_, [this, job = std::move(job)]() mutable {
        const std::string error = perform(job);
        loop_.post([this, is_alive = is_alive_, done = std::move(job), error] {
            if (!*is_alive) return;
            sync_times_.add(steady_now() - done.began);
            done.synced(error);
        });
    });
}

// The manifest comes first, so that no reader begins in a segment that is gone.
void Disk::discard(std::uint8_t file, std::uint64_t before) {
    if (before <= discarded(file)) return;
    Manifest manifest = directory_.manifest();
    manifest.discarded.at(file) = before;
    directory_.save(manifest);
    freeing_ = std::async(std::launch::async, free_gently, files_.at(file).remove_before(before),
                          std::move(freeing_));
}

std::uint64_t Disk::discarded(std::uint8_t file) const {
    return directory_.manifest().discarded.at(file);
}

void Disk::truncate(std::uint8_t file, std::uint64_t size) {
    files_.at(file).truncate(size);
}

Bytes Disk::read(std::uint8_t file) const {
    return files_.at(file).read_from(discarded(file));
}

// -- The thread -----------------------------------------------------------------------------------

// Damage to the last records of a log looks like a write that a crash has torn. The file `synced`
// tells the two apart. It isn't synced itself, so after a power failure it may say too little.
std::string Disk::perform(const Sync& sync) const {
    try {
        for (const SegmentedFile::Segment& segment : sync.unsynced.segments) segment->sync();
        if (sync.unsynced.needs_folder) directory_.folder().sync();
        if (sync.log_end > 0) synced_.write(0, with_checksum(sync.log_end));
        return "";
    } catch (const std::system_error& error) {
        return error.what();
    }
}

// -- Before a start -------------------------------------------------------------------------------

std::uint64_t Disk::synced_log_end() const {
    Bytes bytes(with_checksum(0).size());
    synced_.read(0, bytes);
    const std::uint64_t end = Reader(bytes).u64();
    return bytes == with_checksum(end) ? end : 0;
}

void Disk::verify() const {
    raft::SavedFiles files;
    for (std::uint8_t file = 0; file < raft::file_count; ++file) {
        if (files_[file].size() > discarded(file) + (std::uint64_t{16} << 30U))
            throw directory_.damage(fmt::format("the last segment of '{}' is far beyond the others",
                                                file_names.at(file)));
        files[file] = read(file);
    }
    files.log_begin = discarded(log_file);
    const auto found = raft::recover(raft::image_of(files));
    if (const auto* corruption = std::get_if<raft::Corruption>(&found))
        throw directory_.damage(
            fmt::format("in the file '{}' at byte {}, {}",
                        file_names.at(static_cast<std::size_t>(corruption->file)),
                        corruption->offset, corruption->what));
    const std::uint64_t end = std::get<raft::Recovered>(found).log_end.offset;
    if (end < synced_log_end())
        throw directory_.damage(
            fmt::format("the file 'log' is intact only up to byte {}, but {} bytes were durable",
                        end, synced_log_end()));
}

}  // namespace whitewater::server
