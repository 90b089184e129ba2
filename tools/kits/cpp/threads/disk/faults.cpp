// Decides which calls fail, and reports them.
#include <algorithm>
#include <threads/disk/faults.hpp>
#include <threads/endings.hpp>
#include <threads/scheduler.hpp>
#include <whitewater/store.hpp>

namespace ww::threads {

namespace {

// Returns true if the pattern matches the whole path. `*` stands for any characters.
bool matches(std::string_view pattern, std::string_view path) {
    std::size_t star = pattern.find('*');
    if (star == std::string_view::npos) return pattern == path;
    if (path.substr(0, star) != pattern.substr(0, star)) return false;
    path.remove_prefix(star);
    pattern.remove_prefix(star + 1);
    // The first match of a piece between two stars leaves the most room for the later pieces.
    while ((star = pattern.find('*')) != std::string_view::npos) {
        const std::size_t found = path.find(pattern.substr(0, star));
        if (found == std::string_view::npos) return false;
        path.remove_prefix(found + star);
        pattern.remove_prefix(star + 1);
    }
    return path.size() >= pattern.size() && path.substr(path.size() - pattern.size()) == pattern;
}

void report_failure(ww_file_change change, std::uint32_t flag) {
    change.error = flag;
    report_change(change);
    excuse_deliberate_endings();
}

}  // namespace

DiskFaults& disk_faults() {
    static auto* const only = new DiskFaults;
    return *only;
}

void report_change(ww_file_change change) {
    change.struct_size = sizeof change;
    scheduler().harness()->change_file(scheduler().harness(), &change);
}

void DiskFaults::announce(std::uint32_t whole_disk, const std::vector<FileFault>& of_files) {
    faults_.assign(1, {"", whole_disk});
    faults_.insert(faults_.end(), of_files.begin(), of_files.end());
    if ((whole_disk & WW_DISK_IS_FULL) == 0) has_filled_up_ = false;
    if ((whole_disk & WW_DISK_IS_DAMAGED) != 0) excuse_deliberate_endings();
}

// Returns the flag because of which a call of this kind fails, or 0. A flag that ends in _ONCE is
// used up then.
std::uint32_t DiskFaults::flag_that_hits(FileFault& fault, std::uint32_t kind) {
    std::uint32_t lasting = WW_SYNCS_FAIL;
    if (kind == WW_WRITE) lasting = WW_WRITES_FAIL;
    if (kind == WW_READ_FILE) lasting = WW_READS_FAIL;
    if ((fault.flags & lasting) != 0) return lasting;
    const std::uint32_t once = lasting << 1;  // as in whitewater.h
    if ((fault.flags & once) == 0) return 0;
    if (once == WW_READ_FAILS_ONCE) {
        if (spared_reads_[fault.pattern]++ < WW_READS_BEFORE_FAILURE(fault.flags)) return 0;
        spared_reads_.erase(fault.pattern);
    }
    fault.flags &= ~once;
    return once;
}

bool DiskFaults::fail(ww_file_change change, const std::string& path) {
    if (internal::is_inspecting_store) return false;
    for (FileFault& fault : faults_) {
        // A removed file has no path, so only the faults of the whole disk hit it.
        const bool is_of_whole_disk = &fault == &faults_.front();
        if (!is_of_whole_disk && (path.empty() || !matches(fault.pattern, path))) continue;
        if (const std::uint32_t flag = flag_that_hits(fault, change.kind)) {
            report_failure(change, flag);
            return true;
        }
    }
    return false;
}

bool DiskFaults::is_full() const {
    return (faults_[0].flags & WW_DISK_IS_FULL) != 0 && !internal::is_inspecting_store;
}

bool DiskFaults::fail_if_full(ww_file_change change) const {
    if (is_full()) report_failure(change, WW_DISK_IS_FULL);
    return is_full();
}

// The first write that makes a file grow on a full disk gets half of its new bytes, so it leaves a
// torn record.
long DiskFaults::bytes_that_fit(long size, long room) {
    if (!is_full() || size <= room) return size;
    if (has_filled_up_ || room < 0) return std::max(room, 0L);
    has_filled_up_ = true;
    return room + (size - room) / 2;
}

}  // namespace ww::threads
