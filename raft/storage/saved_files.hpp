// A server's files in memory, such as those that it finds when it starts for the first time.
#pragma once

#include <array>
#include <vector>

#include "raft/interface/consensus.hpp"
#include "raft/interface/types.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft {

struct SavedFiles : std::array<Bytes, file_count> {  // by FileId
    std::uint64_t log_begin = 0;                     // as in DiskImage
};

// The result points into `files`.
DiskImage image_of(const SavedFiles& files);

// Writes `bytes` where `write` says. The file grows if necessary.
void apply(const FileWrite& write, ByteView bytes, SavedFiles& files);

// Cuts the file `log` if the effects of start() say so.
void cut_log(const Effects& effects, SavedFiles& files);

// Returns the files of a server that has saved `term` without a vote, and a log whose entries have
// the terms `log`. The entries are no-ops, so an index and a term always stand for the same entry.
// REQUIRES: the terms never decrease, and none is greater than `term`.
SavedFiles files_with(Term term, const std::vector<Term>& log);

}  // namespace whitewater::raft
