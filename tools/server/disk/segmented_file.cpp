// Maps the offsets of a file to its segments.
#include "tools/server/disk/segmented_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

namespace whitewater::server {

namespace fs = std::filesystem;

SegmentedFile::SegmentedFile(const Descriptor& folder, std::string name, std::uint64_t segment_size)
    : folder_(folder), name_(std::move(name)), segment_size_(segment_size) {
    for (const fs::directory_entry& entry : fs::directory_iterator(folder.path())) {
        const std::string digits = entry.path().extension().string();
        std::uint32_t number = 0;
        if (!digits.empty()) std::from_chars(&digits[1], digits.data() + digits.size(), number);
        if (entry.path() != path_of(number)) continue;
        const auto segment = std::make_shared<Descriptor>(entry.path(), O_RDWR);
        segment->sync();
        // After a failed sync, Linux keeps pages that never reached the disk, and calls them clean.
        posix_fadvise(segment->number(), 0, 0, POSIX_FADV_DONTNEED);
        segments_[number] = segment;
    }
    folder_.sync();
}

fs::path SegmentedFile::path_of(std::uint64_t number) const {
    return folder_.path() / fmt::format("{}.{:06}", name_, number);
}

std::uint64_t SegmentedFile::size() const {
    if (segments_.empty()) return 0;
    const auto& [number, last] = *segments_.rbegin();
    return number * segment_size_ + std::min(last->size(), segment_size_);
}

Bytes SegmentedFile::read_from(std::uint64_t begin) const {
    const std::uint64_t end = std::max(size(), begin);
    Bytes bytes(end - begin);
    for (const auto& [number, segment] : segments_) {
        const std::uint64_t start = number * segment_size_;
        const std::uint64_t from = std::max(start, begin);
        const std::uint64_t to = std::min(start + segment_size_, end);
        if (from < to)
            segment->read(from - start, std::span(bytes).subspan(from - begin, to - from));
    }
    return bytes;
}

void SegmentedFile::write(std::uint64_t offset, ByteView bytes) {
    while (!bytes.empty()) {
        const std::uint64_t number = offset / segment_size_;
        if (!segments_.contains(number)) {
            segments_.emplace(number,
                              std::make_shared<Descriptor>(path_of(number), O_RDWR | O_CREAT));
            unsynced_.needs_folder = true;
        }
        const Segment& segment = segments_[number];
        if (unsynced_.segments.empty() || unsynced_.segments.back() != segment)
            unsynced_.segments.push_back(segment);
        const std::uint64_t within = offset % segment_size_;
        const std::size_t count = std::min(bytes.size(), segment_size_ - within);
        segment->write(within, bytes.first(count));
        bytes = bytes.subspan(count);
        offset += count;
    }
}

void SegmentedFile::truncate(std::uint64_t size) {
    if (size >= this->size()) return;
    const std::uint64_t last = size / segment_size_;
    while (!segments_.empty() && segments_.rbegin()->first > last)
        fs::remove(segments_.extract(segments_.rbegin()->first).mapped()->path());
    Segment& segment = segments_[last];
    if (!segment) segment = std::make_shared<Descriptor>(path_of(last), O_RDWR | O_CREAT);
    segment->truncate(size % segment_size_);
    segment->sync();
    folder_.sync();
}

std::vector<SegmentedFile::Unneeded> SegmentedFile::remove_before(std::uint64_t offset) {
    const std::uint64_t first_kept = offset / segment_size_;
    std::vector<Unneeded> unneeded;
    while (segments_.size() > 1 && segments_.begin()->first < first_kept) {
        unneeded.push_back({segments_.extract(segments_.begin()).mapped(), segment_size_});
        fs::remove(unneeded.back().segment->path());
    }
    if (segments_.contains(first_kept))
        unneeded.push_back({segments_[first_kept], offset % segment_size_});
    return unneeded;
}

SegmentedFile::Unsynced SegmentedFile::take_unsynced() {
    return std::exchange(unsynced_, {});
}

}  // namespace whitewater::server
