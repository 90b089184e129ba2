// Keeps the syncs whose results Whitewater hasn't sent yet.
#include <cerrno>
#include <optional>
#include <threads/descriptor.hpp>
#include <threads/disk/faults.hpp>
#include <threads/disk/syncs.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

bool are_syncs_in_background = false;
std::uint64_t last_sync_id = 0;

// By ID. Each result lies on the stack of the thread that waits for it.
std::map<std::uint64_t, std::optional<long>*>& awaited_results() {
    static auto* const results = new std::map<std::uint64_t, std::optional<long>*>;
    return *results;
}

}  // namespace

long await_sync(ww_file_change sync, const std::string& path) {
    if (!are_syncs_in_background) {
        if (disk_faults().fail(sync, path)) return after_retry(-EIO);
        report_change(sync);
        return 0;
    }
    std::optional<long> result;
    sync.id = ++last_sync_id;
    awaited_results()[sync.id] = &result;
    report_change(sync);
    while (!result) scheduler().block(&result);
    return *result;
}

void sync_in_background() {
    are_syncs_in_background = true;
}

void end_sync(const ww_event& event) {
    std::optional<long>* const result = awaited_results().extract(event.id).mapped();
    const bool has_failed = event.peer != 0;
    if (has_failed) excuse_deliberate_endings();
    *result = has_failed ? -EIO : 0;
    scheduler().wake(result);
}

}  // namespace ww::threads
