// Finds the operation with a given ID.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "kv/linearizability/history/probe_table.hpp"
#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

// Most files number their operations in the order of the calls. As long as each ID is a greater
// number than the one before, a new ID needs no search, and a recent one is found near the end. The
// first other ID turns the list into a hash table.
class IdIndex {
  public:
    // Returns the index of the operation with this ID.
    std::optional<std::uint32_t> find(std::string_view id,
                                      const std::vector<Logged>& operations) const;

    // Adds the operation that comes next in `operations`.
    //
    // REQUIRES: find(id, operations) returns nullopt.
    void add(std::string_view id, const std::vector<Logged>& operations);

  private:
    struct Numbered {
        std::uint64_t number;
        std::uint32_t index;
    };

    std::vector<Numbered> list_;  // ascending; empty once there is a table
    ProbeTable table_;
};

}  // namespace whitewater::linearizability
