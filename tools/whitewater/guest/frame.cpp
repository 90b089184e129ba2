// Writing and reading the fields of frames.
#include "tools/whitewater/guest/frame.hpp"

#include <algorithm>

namespace whitewater::tools {

void FrameWriter::begin(char letter) {
    begin_ = size_;
    extend(5)[4] = static_cast<std::uint8_t>(letter);
}

void FrameWriter::bytes(const void* data, std::size_t size) {
    number(size);
    std::copy_n(static_cast<const std::uint8_t*>(data), size, extend(size));
}

void FrameWriter::end() {
    store_le(static_cast<std::uint32_t>(size_ - begin_ - 4), room_.data() + begin_);
}

std::uint64_t FrameReader::count() {
    const std::uint64_t count = number();
    if (count <= rest_.size() / 8) return count;
    ok_ = false;
    return 0;
}

ByteView FrameReader::bytes() {
    const std::uint64_t size = number();
    if (size > rest_.size()) {
        ok_ = false;
        return {};
    }
    const ByteView result = rest_.first(static_cast<std::size_t>(size));
    rest_ = rest_.subspan(static_cast<std::size_t>(size));
    return result;
}

}  // namespace whitewater::tools
