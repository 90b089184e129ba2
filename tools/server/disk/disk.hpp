// The real disk of a server. Its files hold the same bytes as those of a simulated one.
#pragma once

#include <future>

#include "tools/server/disk/data_directory.hpp"
#include "tools/server/disk/segmented_file.hpp"
#include "tools/server/net/event_loop.hpp"
#include "tools/server/report/histogram.hpp"

namespace boost::asio {
class thread_pool;
}

namespace whitewater::server {

// The functions mean what they mean in sim::Machine. They throw std::system_error if the disk
// fails. Syncs run on a thread of their own, so the server goes on while it waits for them.
class Disk {
  public:
    static constexpr std::uint64_t usual_segment_size = 64U << 20U;

    Disk(EventLoop& loop, DataDirectory& directory, std::uint64_t segment_size);
    // Waits for the sync in progress, and drops the others. None of them reports its end.
    ~Disk();

    void write(std::uint8_t file, std::uint64_t offset, ByteView bytes);
    // The event loop calls this at the end of a sync. `error` is empty if it has succeeded.
    using Synced = std::function<void(const std::string& error)>;
    void sync(std::uint8_t file, Synced synced);
    void discard(std::uint8_t file, std::uint64_t before);
    std::uint64_t discarded(std::uint8_t file) const;
    void truncate(std::uint8_t file, std::uint64_t size);
    Bytes read(std::uint8_t file) const;

    const Histogram& sync_times() const { return sync_times_; }

    // Throws Refusal if Raft could not recover from the files, or would miss something that was
    // durable. Changes nothing.
    void verify() const;

  private:
    struct Sync {
        SegmentedFile::Unsynced unsynced;
        std::uint64_t log_end = 0;  // 0: it is of another file
        Synced synced;
        LocalTime began = steady_now();
    };

    std::string perform(const Sync& sync) const;
    std::uint64_t synced_log_end() const;

    EventLoop& loop_;
    DataDirectory& directory_;
    Descriptor synced_;  // how much of the log is known to be durable
    std::vector<SegmentedFile> files_;
    std::uint64_t log_end_ = 0;  // of the last write
    Histogram sync_times_;
    std::future<void> freeing_;  // the space of discarded segments
    std::shared_ptr<bool> is_alive_ = std::make_shared<bool>(true);
    // One thread, so syncs end in their order. It is last, because it uses the members above.
    std::unique_ptr<boost::asio::thread_pool> thread_;
};

}  // namespace whitewater::server
