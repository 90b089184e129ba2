// A simulated file and a real temporary file pass the same tests. A failed sync is missing, because
// only a privileged process can make a real one fail.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <fstream>
#include <iterator>

#include "sim/base/prng.hpp"
#include "tests/sim/world_harness.hpp"

namespace whitewater::sim {
namespace {

using namespace std::string_literals;

enum class Health : std::uint8_t { good, full, failing };

class SimulatedFile {
  public:
    SimulatedFile() { harness_.add(node(1)); }

    // Returns false if the write fails.
    bool write(std::uint64_t offset, const std::string& text, Health health = Health::good) {
        if (health == Health::full) inject(DiskFull{});
        if (health == Health::failing) inject(DiskFails{DiskFails::Operation::write});
        const WriteResult result = harness_.machine(node(1)).write(0, offset, as_bytes(text));
        inject(DiskMends{});
        return result == WriteResult::written;
    }
    void sync_and_reopen() {
        harness_.machine(node(1)).sync(0, 1);
        harness_.run_for(seconds(1));
        inject(Crash{CrashStyle::losing});
        inject(Restart{});
    }
    std::string read() { return std::string(as_text(harness_.machine(node(1)).read(0))); }

  private:
    void inject(const MachineFault& fault) {
        harness_.world().inject(OnMachines{NodeSet::of(node(1)), fault});
    }

    WorldHarness harness_;
};

// The kernel makes the writes fail: by a limit on the size of files, or for lack of write access.
class RealFile {
  public:
    RealFile() : descriptor_(mkstemp(path_.data())) {}
    ~RealFile() {
        close(descriptor_);
        unlink(path_.c_str());
    }
    RealFile(const RealFile&) = delete;

    bool write(std::uint64_t offset, const std::string& text, Health health = Health::good) {
        reopen(health == Health::failing ? O_RDONLY : O_RDWR);
        rlimit usual{};
        getrlimit(RLIMIT_FSIZE, &usual);
        const rlimit full{read().size(), usual.rlim_max};
        const auto handler = std::signal(SIGXFSZ, SIG_IGN);
        if (health == Health::full) setrlimit(RLIMIT_FSIZE, &full);
        const ssize_t written =
            pwrite(descriptor_, text.data(), text.size(), static_cast<off_t>(offset));
        setrlimit(RLIMIT_FSIZE, &usual);
        std::signal(SIGXFSZ, handler);
        return written == static_cast<ssize_t>(text.size());
    }
    void sync_and_reopen() {
        EXPECT_EQ(fsync(descriptor_), 0);
        reopen(O_RDWR);
    }
    std::string read() const {
        std::ifstream file(path_, std::ios::binary);
        return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
    }

  private:
    void reopen(int access) {
        close(descriptor_);
        descriptor_ = open(path_.c_str(), access);
    }

    std::string path_ = ::testing::TempDir() + "whitewater_disk_XXXXXX";
    int descriptor_;
};

template <class File>
class DiskConformance : public ::testing::Test {};
using Files = ::testing::Types<SimulatedFile, RealFile>;
TYPED_TEST_SUITE(DiskConformance, Files, );

TYPED_TEST(DiskConformance, LaterWritesWinAndHolesReadAsZeros) {
    TypeParam file;
    EXPECT_TRUE(file.write(2, "abc"));
    EXPECT_TRUE(file.write(3, "X"));
    EXPECT_EQ(file.read(), "\0\0aXc"s);
    file.sync_and_reopen();
    EXPECT_EQ(file.read(), "\0\0aXc"s);
}

TYPED_TEST(DiskConformance, AFailedWriteChangesNothing) {
    TypeParam file;
    file.write(0, "abc");
    EXPECT_FALSE(file.write(1, "XYZ", Health::failing));
    file.sync_and_reopen();
    EXPECT_EQ(file.read(), "abc");
}

TYPED_TEST(DiskConformance, AFullDiskWritesUpToTheEndOfTheFile) {
    TypeParam file;
    file.write(0, "abc");
    EXPECT_TRUE(file.write(0, "ABC", Health::full));
    EXPECT_FALSE(file.write(2, "xyz", Health::full));
    EXPECT_FALSE(file.write(9, "!", Health::full));
    EXPECT_EQ(file.read(), "ABx");
    EXPECT_TRUE(file.write(3, "d"));
}

TEST(SimulatedAndRealFile, AgreeOnRandomWrites) {
    SimulatedFile simulated;
    RealFile real;
    for (std::uint64_t i = 0; i < 200; ++i) {
        const Key key = Key(1).with(i);
        const std::uint64_t offset = uniform(key.with("offset"), 20 * i, 30 * i);
        const std::string text(uniform(key.with("size"), 1, 700), static_cast<char>('a' + i % 26));
        const auto health = static_cast<Health>(uniform(key.with("health"), 0, 2));
        ASSERT_EQ(simulated.write(offset, text, health), real.write(offset, text, health)) << i;
        if (i % 50 == 49) {
            simulated.sync_and_reopen();
            real.sync_and_reopen();
        }
        ASSERT_EQ(simulated.read(), real.read()) << i;
    }
}

}  // namespace
}  // namespace whitewater::sim
