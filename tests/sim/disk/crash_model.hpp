// An independent definition of the file images that a crash may leave.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/faults/fault.hpp"

namespace whitewater::sim {

struct ModelWrite {
    std::uint64_t offset = 0;
    Bytes bytes{};
};

// A file at the time of a crash: its durable bytes and its pending writes, oldest first.
struct ModelFile {
    Bytes durable{};
    std::vector<ModelWrite> pending{};

    Bytes with_everything() const;
    // Returns true if a crash of this style may leave exactly `image`.
    bool allows(CrashStyle style, const Bytes& image) const;
};

}  // namespace whitewater::sim
