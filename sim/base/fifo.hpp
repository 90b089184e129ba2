// A queue whose elements are contiguous in memory.
#pragma once

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

namespace whitewater {

// Removing elements from the front of a vector moves all others each time. Here they move only when
// at least half of the memory is free, so each element moves O(1) times on average. A queue that
// stays short allocates nothing.
template <class T>
class Fifo {
  public:
    bool empty() const { return begin() == end(); }
    std::size_t size() const { return elements_.size() - removed_; }

    // Pointers to elements are valid until the next change.
    T* begin() { return elements_.data() + removed_; }
    T* end() { return elements_.data() + elements_.size(); }
    const T* begin() const { return elements_.data() + removed_; }
    const T* end() const { return elements_.data() + elements_.size(); }

    // REQUIRES: at < size().
    T& operator[](std::size_t at) { return begin()[at]; }
    const T& operator[](std::size_t at) const { return begin()[at]; }
    // REQUIRES: !empty().
    T& front() { return *begin(); }
    const T& front() const { return *begin(); }
    T& back() { return elements_.back(); }
    const T& back() const { return elements_.back(); }

    // REQUIRES: at + count <= size().
    std::span<const T> subspan(std::size_t at, std::size_t count) const {
        return {begin() + at, count};
    }

    void push_back(const T& element) { elements_.push_back(element); }
    void push_back(T&& element) { elements_.push_back(std::move(element)); }
    void append(std::span<const T> added) { elements_.append_range(added); }
    // REQUIRES: !empty().
    void pop_back() { elements_.pop_back(); }
    // Removes the first `count` elements. REQUIRES: count <= size().
    void pop_front(std::size_t count = 1) {
        removed_ += count;
        if (empty()) return clear();
        if (removed_ >= fewest_to_reclaim && removed_ >= size()) reclaim();
    }
    void clear() {
        elements_.clear();
        removed_ = 0;
    }

  private:
    static constexpr std::size_t fewest_to_reclaim = 32;

    [[gnu::noinline]] void reclaim() {
        elements_.erase(elements_.begin(),
                        elements_.begin() + static_cast<std::ptrdiff_t>(removed_));
        removed_ = 0;
    }

    std::vector<T> elements_;  // the first `removed_` are no longer in the queue
    std::size_t removed_ = 0;
};

}  // namespace whitewater
