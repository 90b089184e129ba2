// The configurations that a server's snapshot and log contain.
#pragma once

#include <vector>

#include "raft/interface/configuration.hpp"
#include "raft/interface/types.hpp"

namespace whitewater::raft {

struct ConfigurationEntry {
    EntryId id;  // 0^0: the cluster began with it
    Configuration configuration;
    friend bool operator==(const ConfigurationEntry&, const ConfigurationEntry&) = default;
};

// The first one is committed, so there is always one to fall back on (§4.1).
class ConfigurationLog {
  public:
    explicit ConfigurationLog(const ConfigurationEntry& first) : entries_{first} {}

    const ConfigurationEntry& latest() const { return entries_.back(); }
    // Returns the one in force at `index`. REQUIRES: it isn't compacted.
    const ConfigurationEntry& at(Index index) const {
        auto found = entries_.rbegin();
        while (found + 1 != entries_.rend() && found->id.index > index) ++found;
        return *found;
    }

    void append(const ConfigurationEntry& entry) { entries_.push_back(entry); }
    void truncate_from(Index first) {
        while (entries_.size() > 1 && latest().id.index >= first) entries_.pop_back();
    }
    // Forgets those that were replaced up to `last`, and returns the one in force there.
    const ConfigurationEntry& compact_up_to(Index last) {
        entries_.erase(entries_.begin(), entries_.begin() + (&at(last) - entries_.data()));
        return entries_.front();
    }

  private:
    std::vector<ConfigurationEntry> entries_;
};

}  // namespace whitewater::raft
