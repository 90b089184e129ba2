// A save of a foreign Raft as bytes.
#pragma once

#include <optional>
#include <vector>

#include "raft/guest/whitewater.h"
#include "sim/base/bytes.hpp"

namespace whitewater::raft::guest {

// A save with its lists. Their bytes belong to somebody else.
struct ListedSave {
    ww_save fields{};
    std::vector<ww_entry> entries{};
    std::vector<ww_key> keys{};

    // The result is valid until this object changes.
    ww_save view() const;
};

// Appends everything but the ID to `out`.
void write_save(const ww_save& save, Bytes& out);

// The result points into `record`. Returns nullopt if that is malformed.
std::optional<ListedSave> read_save(ByteView record);

}  // namespace whitewater::raft::guest
