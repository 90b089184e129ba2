// Reads and writes fixed-width little-endian words without bounds checks, for hot code.
#pragma once

#include <cstdint>
#include <cstring>

#include "sim/base/bytes.hpp"

namespace whitewater {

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
