// Before a start, the disk tells damage at the end of the log from a write that a crash has torn.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "raft/storage/log_file.hpp"
#include "tests/tools/server/scratch_folder.hpp"
#include "tools/server/disk/disk.hpp"

namespace whitewater::server::disk_verify_test {
namespace {

class DiskBeforeAStart : public ::testing::Test {
  protected:
    // Appends a record that, like the last one of any log, no later record vouches for.
    void append() {
        Bytes bytes;
        const raft::LogFile::Record record{.hard_state = {}, .first = {1}, .entries = {}};
        const std::uint64_t offset = records_.append(record, bytes).offset;
        disk_->write(log_file, offset, bytes);
    }
    void sync() {
        disk_->sync(log_file, [this](const std::string& error) {
            EXPECT_EQ(error, "");
            loop_.stop();
        });
        loop_.run();
    }
    std::uint64_t log_end() const { return records_.end(); }
    void cut(const char* name, std::uint64_t size) {
        std::filesystem::resize_file(folder_.path() / name, size);
    }
    // Opens the files again. Returns "" if the server may start.
    std::string refusal() {
        disk_.emplace(loop_, directory_, Disk::usual_segment_size);
        try {
            disk_->verify();
            return "";
        } catch (const Refusal& refused) {
            return refused.what();
        }
    }

  private:
    static constexpr auto log_file = static_cast<std::uint8_t>(raft::FileId::log);

    ScratchFolder folder_;
    EventLoop loop_;
    DataDirectory directory_{folder_.path(), 1, node(1)};
    std::optional<Disk> disk_{std::in_place, loop_, directory_, Disk::usual_segment_size};
    raft::LogFile records_;
};

TEST_F(DiskBeforeAStart, AcceptsATornRecordThatWasNeverSynced) {
    append();
    sync();
    append();
    cut("log.000000", log_end() - 1);
    EXPECT_EQ(refusal(), "");
}

TEST_F(DiskBeforeAStart, RefusesATornRecordThatWasSynced) {
    append();
    const std::uint64_t intact = log_end();
    append();
    sync();
    cut("log.000000", log_end() - 1);
    const std::string words =
        fmt::format("intact only up to byte {}, but {} bytes were durable", intact, log_end());
    EXPECT_PRED_FORMAT2(::testing::IsSubstring, words, refusal());
}

// Nobody syncs the file `synced`, so a power failure may tear it.
TEST_F(DiskBeforeAStart, IgnoresATornFileSynced) {
    append();
    sync();
    cut("synced", 3);
    cut("log.000000", log_end() - 1);
    EXPECT_EQ(refusal(), "");
}

}  // namespace
}  // namespace whitewater::server::disk_verify_test
