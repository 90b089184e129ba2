// The faults of the simulated disk. Nothing is answered within a call, so Whitewater announces them
// with each event, and the kit lets the server's calls fail.
#pragma once

#include <whitewater.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace ww::threads {

// A ww_file_fault that owns its pattern.
struct FileFault {
    std::string pattern;
    std::uint32_t flags = 0;
};

class DiskFaults {
  public:
    // Replaces the faults by those of an event. `whole_disk` is its `disk_faults`.
    void announce(std::uint32_t whole_disk, const std::vector<FileFault>& of_files);

    // Returns true if a fault hits this write, read, or blocking sync of the file at a relative
    // path. It then reports the call as failed.
    bool fail(ww_file_change change, const std::string& path);

    bool is_full() const;
    // Returns true if the disk is full, and then reports the call as failed.
    bool fail_if_full(ww_file_change change) const;
    // Returns how many bytes of a write fit. `room` of them lie within the file, which is negative
    // if the write begins after the file's end.
    long bytes_that_fit(long size, long room);

  private:
    std::uint32_t flag_that_hits(FileFault& fault, std::uint32_t kind);

    std::vector<FileFault> faults_{{"", 0}};  // the first one is that of the whole disk
    // By pattern, the reads that have succeeded while a fault waits for its n-th one.
    std::map<std::string, std::uint32_t> spared_reads_;
    bool has_filled_up_ = false;  // a write was short since the disk became full
};

DiskFaults& disk_faults();

// Tells Whitewater of a call on the simulated disk.
void report_change(ww_file_change change);

}  // namespace ww::threads
