// Reads and writes little-endian bytes, the form of all messages and files.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>
#include <type_traits>
#include <vector>

namespace whitewater {

using Bytes = std::vector<std::uint8_t>;
using ByteView = std::span<const std::uint8_t>;

inline ByteView as_bytes(std::string_view text) {
    return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}
inline std::string_view as_text(ByteView bytes) {
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

// Loads a number of `width` bytes. REQUIRES: width <= 8.
constexpr std::uint64_t load_le(const std::uint8_t* from, int width) {
    std::uint64_t value = 0;
    for (int i = 0; i < width; ++i) value |= static_cast<std::uint64_t>(from[i]) << (8 * i);
    return value;
}

// Loads a whole Word. On little-endian machines this is one instruction, which compilers don't make
// of the loop above.
template <class Word>
constexpr Word load_le(const std::uint8_t* from) {
    if (std::endian::native != std::endian::little || std::is_constant_evaluated())
        return static_cast<Word>(load_le(from, sizeof(Word)));
    Word word = 0;
    std::memcpy(&word, from, sizeof word);
    return word;
}
constexpr std::uint64_t load_le64(const std::uint8_t* from) {
    return load_le<std::uint64_t>(from);
}

// Loads the last `size` bytes of something. Overlapping loads avoid a loop. REQUIRES: size < 8.
constexpr std::uint64_t load_tail(const std::uint8_t* from, std::size_t size) {
    if (size == 0) return 0;
    if (size >= 4) {
        const std::uint64_t low = load_le<std::uint32_t>(from);
        const std::uint64_t high = load_le<std::uint32_t>(from + size - 4);
        return low | high << (8 * (size - 4));
    }
    const std::uint64_t first = from[0];
    const std::uint64_t middle = from[size / 2];
    const std::uint64_t last = from[size - 1];
    return first | middle << (8 * (size / 2)) | last << (8 * (size - 1));
}

// REQUIRES: `to` has room for `word`.
template <class Word>
void store_le(Word word, std::uint8_t* to) {
    if constexpr (std::endian::native == std::endian::little) {
        std::memcpy(to, &word, sizeof word);
    } else {
        for (std::size_t i = 0; i < sizeof word; ++i)
            to[i] = static_cast<std::uint8_t>(word >> (8 * i));
    }
}

// Appends fixed-width little-endian integers and length-prefixed byte strings to `out`.
class Writer {
  public:
    explicit Writer(Bytes& out) : out_(out) {
        if (out.capacity() == 0) out.reserve(64);
    }

    void u8(std::uint8_t v) { out_.push_back(v); }
    void u16(std::uint16_t v) { fixed(v); }
    void u32(std::uint32_t v) { fixed(v); }
    void u64(std::uint64_t v) { fixed(v); }
    // Appends a 32-bit length, then the bytes. REQUIRES: fewer than 2^32 bytes.
    void blob(ByteView v) {
        u32(static_cast<std::uint32_t>(v.size()));
        raw(v);
    }
    void raw(ByteView v) { out_.append_range(v); }

  private:
    template <class Word>
    void fixed(Word v) {
        std::uint8_t word[sizeof v];
        store_le(v, word);
        out_.insert(out_.end(), word, word + sizeof v);
    }

    Bytes& out_;
};

// Reads what Writer wrote. It never reads past the end. Instead it returns 0 or an empty view, and
// ok() stays false from then on, so a decoder checks it only once, at the end.
class Reader {
  public:
    explicit Reader(ByteView in) : in_(in) {}

    std::uint8_t u8() { return fixed<std::uint8_t>(); }
    std::uint16_t u16() { return fixed<std::uint16_t>(); }
    std::uint32_t u32() { return fixed<std::uint32_t>(); }
    std::uint64_t u64() { return fixed<std::uint64_t>(); }
    // Returns a view into the input.
    ByteView blob() { return raw(u32()); }
    ByteView raw(std::size_t size) {
        if (!take(size)) return {};
        return in_.subspan(at_ - size, size);
    }

    bool ok() const { return ok_; }
    bool at_end() const { return at_ == in_.size(); }
    std::size_t position() const { return at_; }
    std::size_t remaining() const { return in_.size() - at_; }

  private:
    bool take(std::size_t size) {
        if (!ok_ || size > in_.size() - at_) {
            ok_ = false;
            return false;
        }
        at_ += size;
        return true;
    }
    template <class Word>
    Word fixed() {
        if (!take(sizeof(Word))) return 0;
        return load_le<Word>(in_.data() + (at_ - sizeof(Word)));
    }

    ByteView in_;
    std::size_t at_ = 0;
    bool ok_ = true;
};

// Writes one word after the other. REQUIRES: the buffer has room for each.
class FixedWriter {
  public:
    explicit FixedWriter(std::uint8_t* to) : to_(to) {}

    void u8(std::uint8_t v) { *to_++ = v; }
    void u32(std::uint32_t v) { store(v); }
    void u64(std::uint64_t v) { store(v); }
    // Writes a 32-bit length, then the bytes. REQUIRES: fewer than 2^32 bytes.
    void blob(ByteView v) {
        u32(static_cast<std::uint32_t>(v.size()));
        raw(v);
    }
    void raw(ByteView v) {
        if (v.empty()) return;
        std::memcpy(to_, v.data(), v.size());
        to_ += v.size();
    }
    std::uint8_t* position() const { return to_; }  // of the next word

  private:
    template <class Word>
    void store(Word v) {
        store_le(v, to_);
        to_ += sizeof v;
    }

    std::uint8_t* to_;
};

// Extends `out` by `size` bytes and returns a writer for them. The writer is valid until `out`
// grows again.
inline FixedWriter appending(std::size_t size, Bytes& out) {
    const std::size_t begin = out.size();
    out.resize(begin + size);
    return FixedWriter(out.data() + begin);
}

// Copies bytes into a buffer that is used again and again. It begins with room for most messages.
inline void overwrite(Bytes& buffer, ByteView bytes) {
    if (buffer.capacity() == 0) buffer.reserve(200);
    buffer.clear();
    buffer.append_range(bytes);
}

// Reads one word after the other. REQUIRES: the buffer still has enough bytes for each.
class FixedReader {
  public:
    explicit FixedReader(const std::uint8_t* from) : from_(from) {}

    std::uint8_t u8() { return *from_++; }
    std::uint32_t u32() { return load<std::uint32_t>(); }
    std::uint64_t u64() { return load<std::uint64_t>(); }
    // Returns the address of the next word.
    const std::uint8_t* position() const { return from_; }

  private:
    template <class Word>
    Word load() {
        const Word word = load_le<Word>(from_);
        from_ += sizeof word;
        return word;
    }

    const std::uint8_t* from_;
};

}  // namespace whitewater
