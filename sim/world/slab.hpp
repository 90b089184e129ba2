// A pool of reusable slots with small integers as names.
#pragma once

#include <cstdint>
#include <vector>

namespace whitewater::sim {

// A slot keeps its contents when it is given back, so buffers inside it are reused and a steady run
// allocates nothing. take() invalidates references into the slab.
template <class T>
class Slab {
  public:
    std::uint32_t take() {
        if (free_count_ > 0) return free_[--free_count_];
        slots_.emplace_back();
        free_.emplace_back();
        return static_cast<std::uint32_t>(slots_.size() - 1);
    }
    // REQUIRES: the slot is in use.
    void give_back(std::uint32_t slot) { free_[free_count_++] = slot; }

    T& operator[](std::uint32_t slot) { return slots_[slot]; }
    const T& operator[](std::uint32_t slot) const { return slots_[slot]; }

    // Returns all slots, including unused ones.
    std::vector<T>& all() { return slots_; }
    std::size_t in_use() const { return free_.size() - free_count_; }

  private:
    std::vector<T> slots_;
    std::vector<std::uint32_t> free_;  // a stack with room for all slots
    std::size_t free_count_ = 0;
};

}  // namespace whitewater::sim
