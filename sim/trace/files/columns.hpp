// Writes and reads columns of numbers, in which small numbers take few bytes.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/base/hash.hpp"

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
        std::ranges::copy(value, bytes_.begin() + static_cast<std::ptrdiff_t>(size_));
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

// Encodes the numbers of a chunk. Small ones become differences, and each wide one, such as a hash,
// is stored once.

// The first wide number. Wide numbers are unrelated to the numbers around them, so a chunk stores
// each once, in a column of its own, and refers to its position there. The codes of all other
// numbers stay below 2^53, so a reader in JavaScript doesn't need big integers for them.
inline constexpr std::uint64_t first_wide_number = std::uint64_t{1} << 48;

// Finds the positions of a chunk's wide numbers, with a hash table that is at most half full.
class WidePositions {
  public:
    struct Found {
        std::uint64_t position = 0;
        bool is_new = false;
    };
    // Returns the position of `number`, which is the next one if it is new. REQUIRES: number != 0.
    Found find_or_add(std::uint64_t number) {
        if (2 * (count_ + 1) > slots_.size()) grow();
        Slot& slot = slot_of(number);
        if (slot.number == number) return {slot.position, false};
        slot = {number, count_++};
        return {slot.position, true};
    }

    void clear() {
        std::ranges::fill(slots_, Slot{});
        count_ = 0;
    }

  private:
    struct Slot {
        std::uint64_t number = 0;  // 0: empty
        std::uint64_t position = 0;
    };

    Slot& slot_of(std::uint64_t number) {
        const std::size_t mask = slots_.size() - 1;
        std::size_t at = mix(number) & mask;
        while (slots_[at].number != 0 && slots_[at].number != number) at = (at + 1) & mask;
        return slots_[at];
    }
    void grow() {
        std::vector<Slot> before(slots_.empty() ? 64 : 2 * slots_.size());
        before.swap(slots_);
        for (const Slot& slot : before)
            if (slot.number != 0) slot_of(slot.number) = slot;
    }

    std::vector<Slot> slots_;
    std::uint64_t count_ = 0;
};

// Writes each number as a code that depends on its likely value:
//   0              the likely value (often omitted, because the event's mask says so)
//   1 + 2 × z      differs from the likely value (from 0 if that is wide) by the difference z
//   2 × reference  a wide number
//
// A reference is
//   1              the next wide number of the chunk, which has no reference yet
//   2 + z          the one whose position differs by z from the column's last reference
class NumberWriter {
  public:
    // `wide` is the column for the wide numbers, 8 bytes each.
    explicit NumberWriter(ColumnWriter& wide) : wide_(wide) {}

    // A column and the position of its last reference.
    struct Column {
        ColumnWriter& codes;
        std::uint64_t last = 0;
    };

    // Writes nothing if `value` is the likely one. Returns whether it wrote something.
    bool number(Column& column, std::uint64_t likely, std::uint64_t value) {
        if (value == likely) return false;
        if (value >= first_wide_number) {
            column.codes.varint(2 * reference(column, value));
        } else {
            const std::uint64_t from = likely >= first_wide_number ? 0 : likely;
            column.codes.varint(1 + 2 * zigzag_difference(from, value));
        }
        return true;
    }

    // Writes a reference to `value`, even if it is small, and nothing for 0. Returns whether it
    // wrote something. Use it for IDs.
    bool name(Column& column, std::uint64_t value) {
        if (value == 0) return false;
        column.codes.varint(reference(column, value));
        return true;
    }

    // Starts the next chunk. The caller clears the columns.
    void clear() { positions_.clear(); }

  private:
    std::uint64_t reference(Column& column, std::uint64_t value) {
        const auto [position, is_new] = positions_.find_or_add(value);
        const std::uint64_t last = std::exchange(column.last, position);
        if (!is_new) return 2 + zigzag_difference(last, position);
        for (int i = 0; i < 8; ++i) wide_.byte(static_cast<std::uint8_t>(value >> (8 * i)));
        return 1;
    }

    ColumnWriter& wide_;
    WidePositions positions_;
};

// Reads what NumberWriter wrote. Returns 0 for an invalid code and rejects its column.
class NumberReader {
  public:
    explicit NumberReader(ColumnReader& wide) : wide_(wide) {}

    struct Column {
        ColumnReader& codes;
        std::uint64_t last = 0;
    };

    std::uint64_t number(Column& column, std::uint64_t likely) {
        const std::uint64_t code = column.codes.varint();
        if (code == 0) return likely;
        if (code % 2 == 0) return referred(column, code / 2);
        return apply_zigzag(likely >= first_wide_number ? 0 : likely, code / 2);
    }

    std::uint64_t name(Column& column) {
        const std::uint64_t reference = column.codes.varint();
        return reference == 0 ? 0 : referred(column, reference);
    }

  private:
    std::uint64_t referred(Column& column, std::uint64_t reference) {
        if (reference == 1) {
            column.last = known_.size();
            known_.push_back(load_le64(wide_.bytes(8)));
            return known_.back();
        }
        column.last = apply_zigzag(column.last, reference - 2);
        if (column.last < known_.size()) return known_[column.last];
        column.codes.reject();
        return 0;
    }
    // Returns 0 if the column was too short, which it remembers.
    static std::uint64_t load_le64(ByteView bytes) {
        return bytes.size() == 8 ? whitewater::load_le64(bytes.data()) : 0;
    }

    ColumnReader& wide_;
    std::vector<std::uint64_t> known_;
};

}  // namespace whitewater::sim
