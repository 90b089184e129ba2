// The frames between this program and Whitewater. tools/docs/formats.md describes them.
#pragma once

#include <whitewater.h>

#include <cstdint>
#include <string_view>
#include <vector>

namespace ww::threads {

// Moves the pipe away from standard input and output, which the server may use.
void open_pipe();

// A frame from Whitewater. Fields beyond its end are 0 or empty.
class FrameReader {
  public:
    // Sends what was written, and waits for the next frame. Exits if Whitewater has closed the
    // pipe.
    FrameReader();
    FrameReader(FrameReader&&) = default;  // a copy would refer to the bytes of the original

    char letter() const { return bytes_.front(); }
    std::uint64_t number();
    ww_bytes bytes();  // valid as long as this frame

    // Reads the next fields in their order.
    template <class... Fields>
    void read(Fields&... fields) {
        (read_one(fields), ...);
    }

  private:
    void read_one(std::uint64_t& field) { field = number(); }
    void read_one(std::uint32_t& field) { field = static_cast<std::uint32_t>(number()); }
    void read_one(ww_bytes& field) { field = bytes(); }

    std::vector<char> room_;
    std::string_view bytes_;
    std::size_t position_ = 1;
};

// A frame to Whitewater, which ends with this object. It never allocates, so the server's heap is
// the same whether or not the run is recorded.
class FrameWriter {
  public:
    explicit FrameWriter(char letter);
    FrameWriter(const FrameWriter&) = delete;
    FrameWriter& operator=(const FrameWriter&) = delete;
    ~FrameWriter();

    FrameWriter& operator<<(std::uint64_t number);
    FrameWriter& operator<<(ww_bytes bytes);
    FrameWriter& operator<<(std::string_view text) {
        return *this << ww_bytes{text.data(), text.size()};
    }

  private:
    std::size_t beginning_;
};

// A frame has an empty text for a null pointer.
inline const char* or_empty(const char* text) {
    return text == nullptr ? "" : text;
}

// Sends what was written, and exits. It prints the message, if there is one.
[[noreturn]] void exit_program(std::string_view message = {});

}  // namespace ww::threads
