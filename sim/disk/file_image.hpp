// The bytes of a file, stored in pages.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "sim/base/bytes.hpp"

namespace whitewater::sim {

// The file ends with the last byte ever written. Bytes that were never written read as zero. Pages
// let a log grow to megabytes without being copied, as a vector would be.
class FileImage {
  public:
    std::uint64_t size() const { return size_; }
    void write(std::uint64_t offset, ByteView bytes);
    Bytes bytes() const;  // from begin() on
    // Frees the bytes before `offset`. Later writes to them have no effect.
    void discard_before(std::uint64_t offset);
    // REQUIRES: begin() <= size <= size().
    void truncate(std::uint64_t size);
    std::uint64_t begin() const { return begin_; }

  private:
    static constexpr std::size_t page_size = 4'096;
    using Page = std::array<std::uint8_t, page_size>;

    std::vector<std::unique_ptr<Page>> pages_;  // the first one contains begin_
    std::uint64_t begin_ = 0;
    std::uint64_t size_ = 0;
};

}  // namespace whitewater::sim
