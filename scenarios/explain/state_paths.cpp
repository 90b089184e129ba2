// Collects the paths that a store syncs, or changes for its saves.
#include "scenarios/explain/state_paths.hpp"

#include <algorithm>
#include <string>

namespace whitewater::kv {

void StatePaths::note_start() {
    changed_.clear();
    has_promised_since_start_ = false;
}

// The trace doesn't show where the opening of a store ends. LevelDB writes to `LOG` while it opens,
// and then to `3.log` for the first save. So only the last change before that promise counts.
void StatePaths::note_promise() {
    if (!changed_.empty()) {
        const auto first = has_promised_since_start_ ? changed_.begin() : changed_.end() - 1;
        paths_.insert(first, changed_.end());
        from_openings_.insert(changed_.begin(), first);
    }
    changed_.clear();
    has_promised_since_start_ = true;
}

bool StatePaths::may_hold_state(std::string_view path) const {
    const std::string folder = std::string(path) + '/';
    return !from_openings_.contains(path) ||
           std::any_of(paths_.begin(), paths_.end(), [&](std::string_view known) {
               return known == path || known.starts_with(folder);
           });
}

}  // namespace whitewater::kv
