// Writes and reads columns of numbers, in which small numbers take few bytes.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "sim/base/bytes.hpp"

namespace whitewater::sim {

// Encodes the difference `to - from` as an unsigned number that is small if the difference is: 0,
// -1, 1, -2, 2 become 0, 1, 2, 3, 4. REQUIRES: both are below 2^62.
constexpr std::uint64_t zigzag_difference(std::uint64_t from, std::uint64_t to) {
    const std::uint64_t difference = to - from;
    return (difference << 1) ^ (0 - (difference >> 63));
}
// Returns `to`. Wraps around if `zigzag` is damaged.
constexpr std::uint64_t apply_zigzag(std::uint64_t from, std::uint64_t zigzag) {
    return from + ((zigzag >> 1) ^ (0 - (zigzag & 1)));
}

// Writes a column.
class ColumnWriter {
  public:
    void byte(std::uint8_t value) {
        if (size_ == bytes_.size()) grow(1);
        bytes_[size_++] = value;
    }
    void bytes(ByteView value) {
        if (value.size() > bytes_.size() - size_) grow(value.size());
        std::copy(value.begin(), value.end(), bytes_.begin() + static_cast<std::ptrdiff_t>(size_));
        size_ += value.size();
    }
    // Writes seven bits per byte, the lowest first. The top bit is set if more bytes follow.
    void varint(std::uint64_t value) {
        if (bytes_.size() - size_ < 10) grow(10);
        std::uint8_t* to = bytes_.data() + size_;
        for (; value >= 0x80; value >>= 7) *to++ = static_cast<std::uint8_t>(value | 0x80);
        *to++ = static_cast<std::uint8_t>(value);
        size_ = static_cast<std::size_t>(to - bytes_.data());
    }
    // Writes nothing for 0. Returns whether it wrote something.
    bool varint_unless_0(std::uint64_t value) {
        if (value >= 0x80) {
            varint(value);
            return true;
        }
        if (size_ == bytes_.size()) grow(1);
        bytes_[size_] = static_cast<std::uint8_t>(value);
        size_ += value != 0 ? 1 : 0;
        return value != 0;
    }
    ByteView view() const { return ByteView(bytes_).first(size_); }

    // Removes the bytes but keeps the memory.
    void clear() { size_ = 0; }

  private:
    // The vector always has its full size, because push_back() took twice as long.
    void grow(std::size_t more) { bytes_.resize(std::max<std::size_t>(4'096, 2 * size_ + more)); }

    Bytes bytes_;  // longer than the column
    std::size_t size_ = 0;
};

// Reads a column. A read past the end returns 0 and makes is_used_up() false for good.
class ColumnReader {
  public:
    ColumnReader() = default;
    explicit ColumnReader(ByteView bytes) : bytes_(bytes) {}

    std::uint8_t byte() {
        if (at_ == bytes_.size()) {
            is_good_ = false;
            return 0;
        }
        return bytes_[at_++];
    }
    // Most numbers take one byte, and this much is short enough to be inlined.
    std::uint64_t varint() {
        if (at_ < bytes_.size() && bytes_[at_] < 0x80) return bytes_[at_++];
        return long_varint();
    }
    ByteView bytes(std::uint64_t size) {
        if (size > bytes_.size() - at_) {
            is_good_ = false;
            return {};
        }
        at_ += static_cast<std::size_t>(size);
        return bytes_.subspan(at_ - static_cast<std::size_t>(size), static_cast<std::size_t>(size));
    }
    // Marks the column as damaged because its last value makes no sense.
    void reject() { is_good_ = false; }

    std::size_t size() const { return bytes_.size(); }
    bool is_good() const { return is_good_; }
    // Returns whether everything was read, nothing past the end, and no value was rejected.
    bool is_used_up() const { return is_good_ && at_ == bytes_.size(); }

  private:
    [[gnu::noinline]] std::uint64_t long_varint() {
        std::uint64_t value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            const std::uint64_t next = byte();
            value |= (next & 0x7F) << shift;
            if (next < 0x80) return value;
        }
        is_good_ = false;  // an eleventh byte
        return 0;
    }

    ByteView bytes_;
    std::size_t at_ = 0;
    bool is_good_ = true;
};

}  // namespace whitewater::sim
