// The bytes that the crash style `garbling` destroys, and those that it spares.
#include <gtest/gtest.h>

#include "sim/disk/disk.hpp"

namespace whitewater::sim::garbling_test {
namespace {

// Writes 100 bytes at `offset` of a file of 10,000, and returns the first and last garbled offset.
Range<std::size_t> garbage_after_write(std::uint64_t offset, std::uint64_t sector) {
    Disk disk(1, node(1), {.sector = sector});
    disk.install(0, Bytes(10'000, 7));
    disk.write(0, offset, Bytes(100, 7));
    disk.crash(CrashStyle::garbling);
    const Bytes bytes = disk.read(0);
    return {as_text(bytes).find_first_not_of('\7'), as_text(bytes).find_last_not_of('\7')};
}

TEST(Garbling, DestroysTheWholeSectorOfAnOverwrite) {
    EXPECT_EQ(garbage_after_write(5'000, 512), Range<std::size_t>(4'608, 5'119));
    EXPECT_EQ(garbage_after_write(5'000, 4'096), Range<std::size_t>(4'096, 8'191));
}

TEST(Garbling, SparesTheBytesBeforeAnAppend) {
    EXPECT_EQ(garbage_after_write(10'000, 4'096), Range<std::size_t>(10'000, 10'099));
}

}  // namespace
}  // namespace whitewater::sim::garbling_test
