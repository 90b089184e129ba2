// Encodes a guest's save as bytes, and decodes it.
#pragma once

#include <optional>
#include <vector>

#include "raft/guest/whitewater.h"
#include "sim/base/bytes.hpp"

namespace whitewater::raft::guest {

// A ww_save that owns its arrays, but not the bytes that their elements point to.
struct ListedSave {
    ww_save fields{};
    std::vector<ww_entry> entries{};
    std::vector<ww_key> keys{};

    // Returns a ww_save that points into this object, and is valid until it changes.
    ww_save view() const;
};

// Appends all fields of the save except its ID and its snapshot's members to `out`.
void write_save(const ww_save& save, Bytes& out);

// Decodes a save, which then points into `record`. Returns nullopt if the record is malformed.
std::optional<ListedSave> read_save(ByteView record);

}  // namespace whitewater::raft::guest
