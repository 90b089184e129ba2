// Reads and writes across pages.
#include "sim/disk/file_image.hpp"

#include <algorithm>

namespace whitewater::sim {

[[gnu::noinline]] void FileImage::write(std::uint64_t offset, ByteView bytes) {
    if (bytes.empty() || offset + bytes.size() <= begin_) return;
    if (offset < begin_)
        return write(begin_, bytes.subspan(static_cast<std::size_t>(begin_ - offset)));
    if (offset > size_) write(size_, Bytes(static_cast<std::size_t>(offset - size_)));
    size_ = std::max(size_, offset + bytes.size());
    const std::uint64_t first = begin_ / page_size;
    while ((first + pages_.size()) * page_size < size_)
        pages_.emplace_back(new Page);  // make_unique would clear it
    while (!bytes.empty()) {
        Page& page = *pages_[static_cast<std::size_t>(offset / page_size - first)];
        const auto begin = static_cast<std::size_t>(offset % page_size);
        const std::size_t size = std::min(bytes.size(), page_size - begin);
        std::copy_n(bytes.begin(), size, page.begin() + static_cast<std::ptrdiff_t>(begin));
        bytes = bytes.subspan(size);
        offset += size;
    }
}

Bytes FileImage::bytes() const {
    Bytes all;
    const auto total = static_cast<std::size_t>(size_ - begin_);
    all.reserve(total);
    auto from = static_cast<std::size_t>(begin_ % page_size);
    for (const std::unique_ptr<Page>& page : pages_) {
        const ByteView part =
            ByteView(*page).subspan(from, std::min(page_size - from, total - all.size()));
        all.append_range(part);
        from = 0;
    }
    return all;
}

void FileImage::discard_before(std::uint64_t offset) {
    if (offset <= begin_) return;
    const std::uint64_t count =
        std::min<std::uint64_t>(offset / page_size - begin_ / page_size, pages_.size());
    pages_.erase(pages_.begin(), pages_.begin() + static_cast<std::ptrdiff_t>(count));
    begin_ = offset;
    size_ = std::max(size_, offset);
}

void FileImage::truncate(std::uint64_t size) {
    size_ = size;
    pages_.resize(std::min(
        pages_.size(),
        static_cast<std::size_t>((size + page_size - 1) / page_size - begin_ / page_size)));
}

}  // namespace whitewater::sim
