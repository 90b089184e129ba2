// The tracks of Chrome's trace format, and lanes that keep overlapping slices apart.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::tools {

// The tracks of a node or client. `lanes` is the first of as many as overlapping slices need.
enum class Track : std::uint32_t { role = 1, messages, happenings, disk, lanes };

// The format identifies processes and threads by numbers that are unique in the file.
inline constexpr std::uint32_t scenario_process = max_addresses;
constexpr std::uint32_t process_of(NodeId id) {
    return id == nobody ? scenario_process : id.value;
}
inline constexpr std::uint32_t tracks_per_process = 4096;

// Gives each open slice of a process its own lane, because viewers require that the slices of a
// track nest.
class Lanes {
  public:
    std::uint32_t take(NodeId id) {
        std::vector<bool>& taken = taken_[id.value];
        std::uint32_t lane = 0;
        while (lane < taken.size() && taken[lane]) ++lane;
        if (lane == taken.size()) taken.push_back(false);
        taken[lane] = true;
        return lane;
    }
    void give_back(NodeId id, std::uint32_t lane) { taken_[id.value][lane] = false; }
    std::uint32_t most(NodeId id) const {
        const auto found = taken_.find(id.value);
        return found == taken_.end() ? 0 : static_cast<std::uint32_t>(found->second.size());
    }

  private:
    std::map<std::uint32_t, std::vector<bool>> taken_;
};

}  // namespace whitewater::tools
