// Tells the files that hold a server's state from others, such as LevelDB's text file `LOG`.
#pragma once

#include <set>
#include <string_view>
#include <vector>

namespace whitewater::kv {

// We can't read a store's format. But a file counts if the store syncs it, or changes it for a
// save. The paths must outlive this object.
class StatePaths {
  public:
    void note_start();
    void note_change(std::string_view path) { changed_.push_back(path); }
    void note_sync(std::string_view path) { paths_.insert(path); }
    // The store has reported a save as durable.
    void note_promise();

    // Returns true if this file, or any below this folder, may hold state. Only a path that the
    // store had used before some promise can be ruled out, because a new segment has had no save.
    bool may_hold_state(std::string_view path) const;

  private:
    std::set<std::string_view> paths_;
    std::set<std::string_view> from_openings_;  // changed while the store opened
    std::vector<std::string_view> changed_;     // since the latest promise or start
    bool has_promised_since_start_ = false;
};

}  // namespace whitewater::kv
