// The bugs that this program can plant in its own Raft and key-value store, to prove that it finds
// them.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

namespace whitewater::bugs {

// Each bug is a small diff, scenarios/library/bugs/NAME.bug. The build weaves all of them into a
// second copy of the sources (see weave/weave.cpp). A program has them only if it links that copy,
// with the CMake target `planted_bugs`. In any other program, names() is empty.
std::span<const std::string_view> names();

// Returns true if names() contains `name`.
bool is_known(std::string_view name);

// Plants one bug for as long as this object lives. Only one bug can be planted at a time, and it
// affects all servers of the process.
class Planted {
  public:
    // Plants nothing if the name is empty. A bug that is already planted then stays, and gets its
    // memory back in the end, so one run can take place within another.
    // REQUIRES: the name is empty, or is_known(name) and no other bug is planted.
    explicit Planted(std::string_view name);
    ~Planted();
    Planted(const Planted&) = delete;
    Planted& operator=(const Planted&) = delete;

  private:
    std::vector<std::byte> outer_memory_;  // empty if no bug was planted before
};

}  // namespace whitewater::bugs
