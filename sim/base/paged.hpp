// A sequence that grows without moving its elements, because it stores them in pages.
#pragma once

#include <bit>
#include <cstddef>
#include <utility>
#include <vector>

namespace whitewater {

// For data that grows until the run ends. A vector would copy everything each time it doubles, into
// memory that the system has to clear first. Only the first page moves while it grows, because most
// sequences stay small. References to elements of later pages stay valid until cut() removes them.
template <class T>
class Paged {
  public:
    // Visits the elements in order. Elements added after end() was called aren't visited.
    class Iterator {
      public:
        using value_type = T;
        using difference_type = std::ptrdiff_t;

        Iterator() = default;
        Iterator(const Paged& of, std::size_t at) : of_(&of), at_(at) {}
        const T& operator*() const { return (*of_)[at_]; }
        Iterator& operator++() {
            ++at_;
            return *this;
        }
        void operator++(int) { ++at_; }
        bool operator==(const Iterator&) const = default;

      private:
        const Paged* of_ = nullptr;
        std::size_t at_ = 0;
    };

    std::size_t size() const {
        return empty() ? 0 : (pages_.size() - 1) * per_page + pages_.back().size();
    }
    bool empty() const { return pages_.empty(); }

    // REQUIRES: at < size().
    T& operator[](std::size_t at) { return pages_[at / per_page][at % per_page]; }
    const T& operator[](std::size_t at) const { return pages_[at / per_page][at % per_page]; }
    // REQUIRES: !empty().
    T& back() { return pages_.back().back(); }
    const T& back() const { return pages_.back().back(); }

    Iterator begin() const { return {*this, 0}; }
    Iterator end() const { return {*this, size()}; }

    void push_back(T element) {
        if (empty() || pages_.back().size() == per_page) {
            pages_.emplace_back();
            pages_.back().reserve(pages_.size() > 1 ? per_page : per_page / 16);
        }
        pages_.back().push_back(std::move(element));
    }

    // Keeps the first `size` elements. REQUIRES: size <= size().
    void cut(std::size_t size) {
        pages_.resize((size + per_page - 1) / per_page);
        if (size % per_page > 0) pages_.back().resize(size % per_page);
    }

    // Returns the number of elements that satisfy `is_before`, by binary search.
    // REQUIRES: these elements come before all others.
    template <class IsBefore>
    std::size_t count_before(IsBefore is_before) const {
        std::size_t before = 0;    // all elements below this index satisfy it
        std::size_t end = size();  // no element from this index on does
        while (before < end) {
            const std::size_t middle = before + (end - before) / 2;
            if (is_before((*this)[middle]))
                before = middle + 1;
            else
                end = middle;
        }
        return before;
    }

  private:
    static constexpr std::size_t page_bytes = 16'384;
    static constexpr std::size_t per_page =
        sizeof(T) < page_bytes ? std::bit_floor(page_bytes / sizeof(T)) : 1;

    std::vector<std::vector<T>> pages_;  // all but the last are full; the last isn't empty
};

}  // namespace whitewater
