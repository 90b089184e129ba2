// Stops a server that can't trust its files.
#pragma once

#include <string_view>

#include "raft/interface/consensus.hpp"
#include "raft/storage/meta_file.hpp"

namespace whitewater::raft {

// Halts the server, and leaves the reason in its log.
inline void refuse_to_start(const Corruption& corruption, Effects& effects) {
    const std::string_view reason = corruption.what;
    const std::size_t begin = effects.bytes.size();
    effects.bytes.append_range(reason);
    effects.add_rare().notes.push_back(range_from(begin, effects.bytes));
    effects.halted = true;
}

}  // namespace whitewater::raft
