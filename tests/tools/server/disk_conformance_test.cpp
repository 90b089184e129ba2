// The simulated machine and the real one pass the same tests, through the interface that the
// replica uses.
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <csignal>

#include "sim/base/prng.hpp"
#include "tests/sim/world/world_harness.hpp"
#include "tests/tools/server/scratch_folder.hpp"
#include "tools/server/machine/real_machine.hpp"

namespace {

std::atomic<bool> syncs_fail = false;
std::atomic<int> syncs_made = 0;

}  // namespace

// Takes the place of the C library's function, because no test can make a real disk fail.
extern "C" int fdatasync(int descriptor) {
    ++syncs_made;
    return static_cast<int>(syscall(SYS_fdatasync, syncs_fail ? -1 : descriptor));
}

namespace whitewater::server::disk_conformance_test {
namespace {

using namespace std::string_literals;
using sim::SyncResult;
using sim::WriteResult;
using Syncs = std::vector<std::pair<sim::Ticket, SyncResult>>;

constexpr std::uint8_t file = 1;
constexpr std::uint64_t segment = 1'000;  // small, so that many writes cross a border

class Simulated {
  public:
    Simulated() {
        harness_.add(node(1),
                     {.synced = [this](sim::Machine&, std::uint8_t, sim::Ticket ticket,
                                       SyncResult result) { ended.emplace_back(ticket, result); }});
    }

    sim::Machine& machine() { return harness_.machine(node(1)); }
    void await_syncs(std::size_t) { harness_.run_for(seconds(1)); }
    void kill_and_restart() {
        inject(Crash{CrashStyle::keeping});
        inject(Restart{});
    }
    void fill_disk() { inject(DiskFull{}); }
    void fail_syncs() { inject(DiskFails{DiskFails::Operation::sync}); }
    void mend() { inject(DiskMends{}); }

    Syncs ended;

  private:
    void inject(const MachineFault& fault) {
        harness_.world().inject(sim::OnMachines{NodeSet::of(node(1)), fault});
    }

    sim::WorldHarness harness_;
};

class Real {
  public:
    Real() { kill_and_restart(); }
    ~Real() { mend(); }

    sim::Machine& machine() { return *machine_; }
    void await_syncs(std::size_t count) {
        while (ended.size() < count) loop_.run();
    }
    void kill_and_restart() {
        machine_.reset();
        directory_.emplace(folder_.path(), 1, node(1));
        machine_.emplace(host_, node(1));
        machine_->boot(std::make_unique<Listening>(*this),
                       std::make_unique<Disk>(loop_, *directory_, segment));
    }
    // The kernel refuses to make the last segment longer. REQUIRES: it is the only one.
    void fill_disk() {
        std::signal(SIGXFSZ, SIG_IGN);
        limit_files(machine().read(file).size());
    }
    void fail_syncs() { syncs_fail = true; }
    void mend() {
        limit_files(RLIM_INFINITY);
        syncs_fail = false;
    }
    const std::filesystem::path& path() const { return folder_.path(); }

    Syncs ended;

  private:
    struct Listening : sim::Process {
        explicit Listening(Real& its_owner) : owner(its_owner) {}
        void start() override {}
        void receive(NodeId, ByteView) override {}
        void timer_fired() override {}
        void synced(std::uint8_t, sim::Ticket ticket, SyncResult result) override {
            owner.ended.emplace_back(ticket, result);
            owner.loop_.stop();
        }
        Real& owner;
    };

    static void limit_files(rlim_t size) {
        rlimit limit{};
        getrlimit(RLIMIT_FSIZE, &limit);
        limit.rlim_cur = std::min(size, limit.rlim_max);
        setrlimit(RLIMIT_FSIZE, &limit);
    }

    ScratchFolder folder_;
    EventLoop loop_;
    Tracer tracer_{folder_.path(), {}, 0};
    Host host_{loop_, tracer_, {}};
    std::optional<DataDirectory> directory_;
    std::optional<RealMachine> machine_;
};

template <class Kind>
class Driver : public Kind {
  public:
    bool write(std::uint64_t offset, const std::string& text) {
        return this->machine().write(file, offset, as_bytes(text)) == WriteResult::written;
    }
    SyncResult sync() {
        const std::size_t count = this->ended.size() + 1;
        this->machine().sync(file, count);
        this->await_syncs(count);
        return this->ended.at(count - 1).second;
    }
    std::string read() { return std::string(as_text(this->machine().read(file))); }
};

template <class Kind>
class DiskConformance : public ::testing::Test, protected Driver<Kind> {};
using Kinds = ::testing::Types<Simulated, Real>;
TYPED_TEST_SUITE(DiskConformance, Kinds, );

TYPED_TEST(DiskConformance, LaterWritesWinAndHolesReadAsZeros) {
    EXPECT_EQ(this->read(), "");
    EXPECT_TRUE(this->write(2, "abc"));
    EXPECT_TRUE(this->write(3, "X"));
    EXPECT_TRUE(this->write(3 * segment, "z"));
    const std::string expected = "\0\0aXc"s + std::string(3 * segment - 5, '\0') + "z";
    EXPECT_EQ(this->read(), expected);
    EXPECT_EQ(this->sync(), SyncResult::durable);
    this->kill_and_restart();
    EXPECT_EQ(this->read(), expected);
    EXPECT_TRUE(this->machine().read(0).empty());
}

TYPED_TEST(DiskConformance, SyncsEndLaterAndInOrder) {
    for (const sim::Ticket ticket : {7U, 3U}) {
        this->write(ticket, "x");
        this->machine().sync(file, ticket);
    }
    EXPECT_TRUE(this->ended.empty());
    this->await_syncs(2);
    EXPECT_EQ(this->ended, (Syncs{{7, SyncResult::durable}, {3, SyncResult::durable}}));
}

TYPED_TEST(DiskConformance, ASyncDoesNotReportToTheNextProcess) {
    this->write(0, "x");
    this->machine().sync(file, 99);
    this->kill_and_restart();
    this->sync();
    EXPECT_EQ(this->ended, (Syncs{{1, SyncResult::durable}}));
}

TYPED_TEST(DiskConformance, AFailedSyncIsReported) {
    this->write(0, "abc");
    this->sync();
    this->write(3, "d");
    this->fail_syncs();
    EXPECT_EQ(this->sync(), SyncResult::failed);
    this->mend();
    this->kill_and_restart();
    EXPECT_EQ(this->read().substr(0, 3), "abc");
}

TYPED_TEST(DiskConformance, AFullDiskWritesUpToTheEndOfTheFile) {
    this->write(0, "abc");
    this->fill_disk();
    const std::vector<bool> results{this->write(0, "ABC"), this->write(2, "xyz"),
                                    this->write(9, "!")};
    this->mend();
    EXPECT_EQ(results, (std::vector{true, false, false}));
    EXPECT_EQ(this->read(), "ABx");
    EXPECT_TRUE(this->write(3, "d"));
}

TYPED_TEST(DiskConformance, DiscardingKeepsOffsetsAndSurvivesARestart) {
    this->write(0, std::string(2 * segment + 10, 'a') + "rest");
    this->sync();
    this->machine().discard(file, 2 * segment + 10);
    this->machine().discard(file, 5);
    this->kill_and_restart();
    EXPECT_EQ(this->machine().discarded(file), 2 * segment + 10);
    this->write(2 * segment + 10, "b");
    EXPECT_EQ(this->read(), "best");
}

TYPED_TEST(DiskConformance, TruncatedBytesNeverComeBack) {
    this->write(0, std::string(3 * segment, 'a'));
    this->sync();
    this->kill_and_restart();
    this->machine().truncate(file, 2);
    this->kill_and_restart();
    this->write(2 * segment, "b");
    EXPECT_EQ(this->read(), "aa" + std::string(2 * segment - 2, '\0') + "b");
}

template <class Kind>
void act(Driver<Kind>& disk, Key key) {
    const std::uint64_t begin = disk.machine().discarded(file);
    const std::uint64_t size = disk.read().size();
    const std::uint64_t offset = begin + uniform(key.with("offset"), size / 2, size);
    const std::uint64_t action = uniform(key.with("action"), 0, 9);
    if (action < 7) {
        const auto letter = static_cast<char>('a' + action);
        disk.write(offset + 200 * action, std::string(uniform(key.with("size"), 1, 2'500), letter));
        return;
    }
    disk.sync();
    if (action == 7) return disk.machine().discard(file, offset);
    disk.kill_and_restart();
    if (action == 8) disk.machine().truncate(file, offset);
}

TEST(SimulatedAndRealDisk, AgreeOnRandomActions) {
    Driver<Simulated> simulated;
    Driver<Real> real;
    for (std::uint64_t i = 0; i < 300; ++i) {
        act(simulated, Key(1).with(i));
        act(real, Key(1).with(i));
        ASSERT_EQ(simulated.machine().discarded(file), real.machine().discarded(file)) << i;
        ASSERT_EQ(simulated.read(), real.read()) << i;
    }
    EXPECT_FALSE(std::filesystem::exists(real.path() / "log.000000"));
}

// A killed process loses nothing that it has written, so only this test notices a missing sync.
TEST(RealDisk, SyncsEachChangedSegmentAndTheFolderOfANewOne) {
    Driver<Real> real;
    const auto syncs_for = [&real](std::uint64_t offset, const std::string& text) {
        syncs_made = 0;
        real.write(offset, text);
        real.sync();
        return syncs_made.load();
    };
    EXPECT_EQ(syncs_for(0, "a"), 2);
    EXPECT_EQ(syncs_for(1, "b"), 1);
    EXPECT_EQ(syncs_for(segment - 1, "cd"), 3);
}

}  // namespace
}  // namespace whitewater::server::disk_conformance_test
