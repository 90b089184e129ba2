// Writing and reading the four sectors of `meta`.
#include "raft/storage/meta_file.hpp"

#include <algorithm>
#include <array>

#include "sim/base/bytes.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft {

namespace {

// The place of the four sectors in the file.
struct SectorLayout {
    std::size_t begin = 0;
    std::size_t size = 0;
    std::size_t offset_of(std::size_t number) const { return begin + number * size; }
};
constexpr SectorLayout small_sectors{0, 512};
constexpr SectorLayout large_sectors{4'096, 4'096};

constexpr std::uint32_t meta_magic = 0x4154454DU;  // "META"
constexpr std::size_t record_size = 4 + 4 + 8 + 8 + 4 + 8;

enum class SectorState : std::uint8_t { blank, valid, damaged };
struct Sector {
    SectorState state = SectorState::blank;
    MetaFile::Contents contents;
};

constexpr std::size_t first_sector_of(std::uint64_t version) {
    return 2 * static_cast<std::size_t>(version % 2);
}

Sector read_sector(ByteView file, SectorLayout layout, std::size_t number) {
    const std::size_t begin = std::min(file.size(), layout.offset_of(number));
    const ByteView sector = file.subspan(begin, std::min(layout.size, file.size() - begin));
    static constexpr std::array<std::uint8_t, large_sectors.size> blank{};
    if (std::equal(sector.begin(), sector.end(), blank.begin())) return {};
    Sector result;
    result.state = SectorState::damaged;
    if (sector.size() < record_size) return result;
    FixedReader from(sector.data());
    const bool is_ours = from.u32() == meta_magic;
    const bool is_intact = from.u32() == checksum(sector.subspan(8, record_size - 8));
    if (!is_ours || !is_intact) return result;
    MetaFile::Contents& contents = result.contents;
    contents.version = from.u64();
    contents.hard_state.term = {from.u64()};
    contents.hard_state.vote = {from.u32()};
    contents.log_end = from.u64();
    const bool is_a_version = contents.version > 0 && contents.version < number_limit;
    if (is_a_version && is_possible(contents.hard_state)) result.state = SectorState::valid;
    return result;
}

}  // namespace

[[gnu::noinline]] FileWrite MetaFile::write(HardState hard_state, std::uint64_t log_end,
                                            Bytes& out) {
    ++version_;
    const SectorLayout layout = sector_ > small_sectors.size ? large_sectors : small_sectors;
    const std::size_t begin = out.size();
    out.resize(begin + 2 * layout.size);
    for (std::size_t copy = 0; copy < 2; ++copy) {
        std::uint8_t* sector = out.data() + begin + copy * layout.size;
        FixedWriter to(sector + 8);
        to.u64(version_);
        to.u64(hard_state.term.value);
        to.u32(hard_state.vote.value);
        to.u64(log_end);
        FixedWriter head(sector);
        head.u32(meta_magic);
        head.u32(checksum(ByteView(sector + 8, record_size - 8)));
    }
    return {FileId::meta, layout.offset_of(first_sector_of(version_)), range_from(begin, out)};
}

std::variant<MetaFile::Contents, Corruption> MetaFile::read(ByteView file) {
    Contents newest;
    bool is_lost = false;
    for (const SectorLayout layout : {small_sectors, large_sectors}) {
        const std::size_t second = first_sector_of(newest.version);  // where the second write goes
        bool has_begun_second = false;
        bool has_copy = false;
        for (const std::size_t number : {0U, 1U, 2U, 3U}) {
            const Sector sector = read_sector(file, layout, number);
            if (number / 2 == second / 2 && sector.state != SectorState::blank)
                has_begun_second = true;
            if (sector.state != SectorState::valid) continue;
            has_copy = true;
            if (sector.contents.version > newest.version) newest = sector.contents;
        }
        // Without a valid sector, a crash may have torn the first write. But if the second was
        // begun, the first was durable and is now lost. A copy in large sectors makes the small
        // ones needless.
        is_lost = !has_copy && (is_lost || has_begun_second);
    }
    if (is_lost) return Corruption{FileId::meta, 0, "no copy of term and vote is intact"};
    return newest;
}

std::vector<Range<std::uint64_t>> MetaFile::protected_offsets(ByteView file) {
    std::uint64_t version = 0;
    std::vector<Range<std::uint64_t>> copies;
    for (const SectorLayout layout : {small_sectors, large_sectors})
        for (const std::size_t number : {0U, 1U, 2U, 3U}) {
            const Sector copy = read_sector(file, layout, number);
            if (copy.state != SectorState::valid || copy.contents.version < version) continue;
            if (copy.contents.version > version) copies.clear();
            version = copy.contents.version;
            copies.emplace_back(layout.offset_of(number),
                                layout.offset_of(number) + record_size - 1);
        }
    if (copies.size() < 2) copies.clear();
    return copies;
}

}  // namespace whitewater::raft
