// The frames of the pipe protocol (tools/docs/adapters.md): a letter, numbers, and byte strings.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/base/bytes.hpp"

namespace whitewater::tools {

// The version of the protocol, which both sides name in their hello. New fields and frames don't
// change it, because a program may insist on it. They come with a new WW_HEADER_VERSION.
inline constexpr std::uint64_t pipe_version = 1;

// Builds one frame after another in the same buffer.
class FrameWriter {
  public:
    // Begins a frame. end() must follow.
    void begin(char letter);
    void number(std::uint64_t value) { store_le(value, extend(8)); }
    void bytes(const void* data, std::size_t size);
    void end();

    ByteView frames() const { return {room_.data(), size_}; }
    void clear() { size_ = 0; }

  private:
    std::uint8_t* extend(std::size_t more) {
        size_ += more;
        if (size_ > room_.size()) room_.resize(2 * size_);
        return room_.data() + size_ - more;
    }

    Bytes room_;
    std::size_t size_ = 0;
    std::size_t begin_ = 0;
};

// Reads the fields of a frame. Fields that are missing at its end are 0 or empty.
class FrameReader {
  public:
    FrameReader(char letter, ByteView fields) : letter_(letter), rest_(fields) {}

    char letter() const { return letter_; }
    std::uint64_t number() {
        if (rest_.size() < 8) {
            ok_ = ok_ && rest_.empty();
            return 0;
        }
        const std::uint64_t value = load_le64(rest_.data());
        rest_ = rest_.subspan(8);
        return value;
    }
    std::uint32_t short_number() { return static_cast<std::uint32_t>(number()); }
    ByteView bytes();  // valid as long as the frame
    // Returns the number of items in a list, which each have at least one field.
    std::uint64_t count();

    bool is_at_end() const { return rest_.empty(); }
    // Returns false after a field was cut off.
    bool ok() const { return ok_; }

  private:
    char letter_;
    ByteView rest_;
    bool ok_ = true;
};

}  // namespace whitewater::tools
