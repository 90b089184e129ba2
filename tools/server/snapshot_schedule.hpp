// Decides when a real server takes a snapshot. It does nothing else in that time, so timing
// matters.
#pragma once

#include <cstdint>

#include "tools/server/machine/config.hpp"

namespace whitewater::server {

// A snapshot is due after `snapshot-every` entries, or earlier if they take much memory. But a
// large store waits until the log is twice as large as the store itself (§5.1.3). Each server waits
// a little longer than the one before, so that a majority goes on working.
class SnapshotSchedule {
  public:
    static constexpr std::uint64_t large_log = 64U << 20U;
    static constexpr std::uint64_t large_store = 4U << 20U;

    SnapshotSchedule(const Config& config, NodeId self)
        : every_(config.snapshot_every),
          percent_(100 + (self.value - 1) * 50 / config.members().size()) {}

    void applied(std::uint64_t bytes) {
        ++entries_;
        bytes_ += bytes + 100;  // about what the log adds to an entry
    }
    void restart() { entries_ = bytes_ = 0; }

    bool is_due(std::uint64_t store_size) const {
        const std::uint64_t bytes = bytes_ * 100 / percent_;
        if (store_size >= large_store && bytes < 2 * store_size) return false;
        return entries_ * 100 / percent_ >= every_ || bytes >= large_log;
    }

  private:
    std::uint64_t every_;
    std::uint64_t percent_;
    std::uint64_t entries_ = 0;  // since the last snapshot
    std::uint64_t bytes_ = 0;
};

}  // namespace whitewater::server
