// Finds the failed read or the truncation that may explain a loss.
#include "raft/guest/own_files/opening.hpp"

#include <fmt/format.h>

#include "sim/base/printable.hpp"

namespace whitewater::raft::guest {

void StoreOpening::note(const ww_file_change& change) {
    if (change.kind == WW_READ_FILE && unreadable_ == 0) unreadable_ = change.file;
    if (change.kind == WW_RESIZE && change.offset == 0 && emptied_ == 0) emptied_ = change.file;
    // A store that finds `log.tmp` of an earlier start empties it only to write it again.
    if (change.kind == WW_WRITE && change.file == emptied_) emptied_ = 0;
}

std::string StoreOpening::remark() const {
    if (const std::string path = path_of(unreadable_); !path.empty())
        return fmt::format(", and a read of '{}' had failed while it opened", path);
    if (const std::string path = path_of(emptied_); !path.empty())
        return fmt::format(", and it had emptied '{}' while it opened", path);
    return {};
}

// Returns "" for a file that this start has created.
std::string StoreOpening::path_of(std::uint64_t file) const {
    for (const ww_file& listed : found_)
        if (listed.number == file) return printable(listed.path);
    return {};
}

}  // namespace whitewater::raft::guest
