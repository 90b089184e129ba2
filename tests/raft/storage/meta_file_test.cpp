// The file `meta`: the last term and vote survive a torn write and a bad sector.
#include "raft/storage/meta_file.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace whitewater::raft::meta_file_test {
namespace {

constexpr std::size_t sector = 512;

void write_to(Bytes& file, MetaFile& meta, HardState hard_state) {
    Bytes out;
    const FileWrite write = meta.write(hard_state, 7, out);
    const auto offset = static_cast<std::size_t>(write.offset);
    file.resize(std::max(file.size(), offset + out.size()));
    std::ranges::copy(out, file.begin() + static_cast<std::ptrdiff_t>(offset));
}

HardState term(std::uint64_t value) {
    return {{value}, node(2)};
}

// Writes the versions 1 to n; the term equals the version.
Bytes versions(std::uint64_t n) {
    Bytes file;
    MetaFile meta;
    for (std::uint64_t v = 1; v <= n; ++v) write_to(file, meta, term(v));
    return file;
}

// Returns the version in the file; 0 if there is none; -1 if the file is corrupt.
std::int64_t version_in(ByteView file) {
    const auto read = MetaFile::read(file);
    if (std::holds_alternative<Corruption>(read)) return -1;
    const auto& contents = std::get<MetaFile::Contents>(read);
    if (contents.version > 0) {
        EXPECT_EQ(contents.hard_state, term(contents.version));
        EXPECT_EQ(contents.log_end, 7U);
    }
    return static_cast<std::int64_t>(contents.version);
}

void damage(Bytes& file, std::size_t number) {
    file.at(number * sector + 20) ^= 0x40;
}

TEST(MetaFile, ReadsTheNewestVersion) {
    EXPECT_EQ(version_in({}), 0);
    for (int v = 1; v <= 6; ++v) EXPECT_EQ(version_in(versions(static_cast<std::uint64_t>(v))), v);
}

TEST(MetaFile, TornWriteLeavesThePreviousVersion) {
    for (std::uint64_t v = 2; v <= 5; ++v) {
        const Bytes before = versions(v - 1);
        const Bytes after = versions(v);
        const std::size_t begin = (v % 2) * 2 * sector;
        for (std::size_t kept = 0; kept <= 2 * sector; ++kept) {
            Bytes torn = before;
            torn.resize(std::max(before.size(), begin + kept));
            std::copy_n(after.begin() + static_cast<std::ptrdiff_t>(begin), kept,
                        torn.begin() + static_cast<std::ptrdiff_t>(begin));
            const std::int64_t version = version_in(torn);
            EXPECT_TRUE(version == static_cast<std::int64_t>(v) ||
                        version == static_cast<std::int64_t>(v - 1))
                << v << " torn after " << kept << " bytes reads as " << version;
        }
    }
}

TEST(MetaFile, TornFirstWriteLeavesNothing) {
    const Bytes file = versions(1);
    for (std::size_t kept = 0; kept < file.size(); ++kept) {
        const std::int64_t version = version_in(ByteView(file).first(kept));
        EXPECT_TRUE(version == 0 || version == 1) << kept;
    }
}

TEST(MetaFile, OneBadSectorNeverRestoresAnOldVote) {
    for (std::uint64_t v = 1; v <= 6; ++v) {
        const Bytes file = versions(v);
        for (std::size_t number = 0; number < file.size() / sector; ++number) {
            Bytes damaged = file;
            if (damaged[number * sector] == 0) continue;  // never written
            damage(damaged, number);
            EXPECT_EQ(version_in(damaged), static_cast<std::int64_t>(v)) << number;
        }
    }
}

TEST(MetaFile, FileWithoutAnIntactSectorIsCorrupt) {
    Bytes file = versions(4);
    for (std::size_t number = 0; number < 4; ++number) damage(file, number);
    EXPECT_EQ(version_in(file), -1);
}

// Returns the file with garbage in `count` sectors of 4 KiB.
Bytes garbled(Bytes file, std::ptrdiff_t first, std::ptrdiff_t count) {
    file.resize(std::size_t{5} * 4'096);
    std::fill_n(file.begin() + first * 4'096, count * 4'096, 0xA5);
    return file;
}

TEST(MetaFile, MovesToLargeSectorsOfWhichAnyOneMayBeLost) {
    for (const std::uint64_t old : {0U, 1U, 2U, 3U}) {
        Bytes file = versions(old);
        MetaFile meta(old, 4'096);
        for (std::uint64_t v = old + 1; v <= old + 3; ++v) {
            const auto version = static_cast<std::int64_t>(v);
            write_to(file, meta, term(v));
            for (const int lost : {0, 1, 2, 3, 4})
                EXPECT_EQ(version_in(garbled(file, lost, 1)), version);
            EXPECT_EQ(version_in(garbled(file, v % 2 == 0 ? 1 : 3, 2)), version - 1)
                << "a torn write";
        }
        EXPECT_EQ(version_in(garbled(file, 1, 4)), -1) << "the small sectors are outdated";
    }
}

TEST(MetaFile, RejectsImpossibleContents) {
    const auto is_believed = [](std::uint64_t version, HardState hard_state) {
        Bytes file;
        MetaFile meta(version - 1);
        write_to(file, meta, hard_state);
        const auto read = MetaFile::read(file);
        const auto* contents = std::get_if<MetaFile::Contents>(&read);
        return contents != nullptr && contents->version == version;
    };
    EXPECT_TRUE(is_believed(1, {{1}, node(63)}));
    EXPECT_FALSE(is_believed(1, {{1}, node(64)})) << "a vote for no server";
    EXPECT_FALSE(is_believed(1, {{number_limit}, nobody}));
    EXPECT_TRUE(is_believed(number_limit - 1, {{1}, nobody}));
    EXPECT_FALSE(is_believed(number_limit, {{1}, nobody}));
}

}  // namespace
}  // namespace whitewater::raft::meta_file_test
