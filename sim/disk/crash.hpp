// Which unsynced writes survive a crash.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/base/prng.hpp"
#include "sim/disk/file_image.hpp"
#include "sim/faults/fault.hpp"

namespace whitewater::sim {

// One unsynced write of a file.
struct PendingWrite {
    std::uint64_t offset = 0;
    ByteView bytes;
};

struct CrashDraw {
    Key key;  // made from the seed, the node, the number of its crash, and the file
    CrashStyle style{};
    std::uint64_t sector_size = 512;
};

// Applies the writes that survive a crash to the durable bytes of a file. `writes` are the pending
// writes, oldest first. Returns how many of their bytes survived.
//
// A page cache writes dirty sectors back at any time and in any order, so a crash can leave any mix
// of old and new sectors on the disk. Sectors are aligned. The styles are:
//
//   losing   No write survives.
//   keeping  Every write survives.
//   prefix   The writes up to some byte survive, in the order they were made. So at most one write
//            is torn, at its end. Half of the draws cut between two writes, before the first, or
//            after the last. The others cut at any byte.
//   any      In each sector, the oldest writes that touched it survive; how many is random. Within
//            the sector, each of them survives completely. Sectors are independent. So a write can
//            survive in one sector and not in another, and a later write can survive where an
//            earlier one is lost.
//   tearing  Like `any`, but the power failed while one sector was being written. That sector holds
//            the newest bytes up to a point inside the changed part, and durable bytes after it.
//            If no sector has two changed bytes, this is the same as `any`.
//   garbling Like `tearing`, but that sector holds random bytes, even where it was synced. Only an
//            append spares the bytes before it, on which write-ahead logs rely.
//
// Otherwise, synced bytes survive unless a later write touched them. The file ends with its last
// durable or surviving byte, and bytes before that which were never written read as zero.
std::uint64_t apply_survivors(FileImage& durable, const std::vector<PendingWrite>& writes,
                              const CrashDraw& draw);

}  // namespace whitewater::sim
