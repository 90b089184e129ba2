// The file `log` after it was truncated, torn, overwritten, or damaged.
#include "raft/storage/log_file.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

namespace whitewater::raft::log_file_test {
namespace {

// A file, and the state of the log after each of its records.
struct Written {
    LogFile file;
    Log log;
    Bytes bytes;
    std::vector<std::uint64_t> ends;    // the offset at which each record ends
    std::vector<std::uint64_t> hashes;  // the hash of the log after each record
    std::vector<Index> lasts;

    // Appends a record that replaces everything from `first` on by `count` entries of `term`.
    void record(Index first, int count, std::uint64_t term, std::string_view command) {
        if (first <= log.last().index) log.truncate_from(first);
        for (int i = 0; i < count; ++i) log.append({{term}, EntryKind::command, as_bytes(command)});
        Bytes out;
        Bytes room;
        const ByteView entries = log.gather(first, log.last().index, room);
        const FileWrite write = file.append({{{term}, node(1)}, first, entries, 0}, out);
        const auto end = static_cast<std::size_t>(write.offset) + out.size();
        bytes.resize(std::max(bytes.size(), end));
        std::ranges::copy(out, bytes.begin() + static_cast<std::ptrdiff_t>(write.offset));
        ends.push_back(end);
        hashes.push_back(log.hash_at(log.last().index));
        lasts.push_back(log.last().index);
    }
    void sync() { file.synced(file.end()); }
};

Written three_records() {
    Written w;
    w.record({1}, 2, 1, "one");
    w.record({3}, 3, 2, "two");
    w.record({4}, 1, 3, "in place of the last two");
    return w;
}

LogFile::Contents contents_of(ByteView bytes, std::uint64_t durable = 0) {
    auto read = LogFile::read(bytes, durable);
    EXPECT_TRUE(std::holds_alternative<LogFile::Contents>(read));
    if (const auto* contents = std::get_if<LogFile::Contents>(&read)) return *contents;
    return {};
}

bool is_corrupt(ByteView bytes, std::uint64_t durable = 0) {
    return std::holds_alternative<Corruption>(LogFile::read(bytes, durable));
}

TEST(LogFile, EmptyFileIsAnEmptyLog) {
    const LogFile::Contents contents = contents_of({});
    EXPECT_EQ(contents.log.last(), (EntryId{}));
    EXPECT_EQ(contents.hard_state, (HardState{}));
    EXPECT_EQ(contents.end.offset, 0U);
}

TEST(LogFile, LaterRecordReplacesEverythingFromItsFirstIndexOn) {
    const Written w = three_records();
    const LogFile::Contents contents = contents_of(w.bytes);
    EXPECT_EQ(contents.log.last(), (EntryId{{3}, {4}}));
    EXPECT_EQ(contents.log.id_at({3}), (EntryId{{2}, {3}}));
    EXPECT_EQ(contents.log.hash_at({4}), w.hashes.back());
    EXPECT_EQ(contents.hard_state, (HardState{{3}, node(1)}));
    EXPECT_EQ(contents.end.offset, w.bytes.size());
}

TEST(LogFile, TruncatedFileKeepsTheWholeRecords) {
    const Written w = three_records();
    for (std::size_t size = 0; size <= w.bytes.size(); ++size) {
        const LogFile::Contents contents = contents_of(ByteView(w.bytes).first(size));
        const auto whole = static_cast<std::size_t>(
            std::ranges::count_if(w.ends, [size](auto end) { return end <= size; }));
        EXPECT_EQ(contents.end.offset, whole == 0 ? 0 : w.ends[whole - 1]) << size;
        EXPECT_EQ(contents.log.last().index, whole == 0 ? Index{} : w.lasts[whole - 1]) << size;
        EXPECT_EQ(contents.log.hash_at(contents.log.last().index),
                  whole == 0 ? 0 : w.hashes[whole - 1])
            << size;
    }
}

TEST(LogFile, TornRecordEndsTheLogEvenIfALaterOneSurvived) {
    Written w = three_records();  // not synced, so a crash can leave any part of it
    std::fill_n(w.bytes.begin() + static_cast<std::ptrdiff_t>(w.ends[0]) + 8, 16, std::uint8_t{0});
    EXPECT_EQ(contents_of(w.bytes).end.offset, w.ends[0]);
}

TEST(LogFile, DamageOfADurableRecordIsCorruption) {
    Written w;
    w.record({1}, 2, 1, "one");
    w.record({3}, 1, 1, "two");
    w.sync();
    w.record({4}, 1, 1, "three");
    for (std::size_t at = 0; at < w.ends[1]; ++at) {
        Bytes damaged = w.bytes;
        damaged[at] ^= 0x10;
        EXPECT_TRUE(is_corrupt(damaged)) << at;
    }
}

// No later record says that the last one was durable. Only `meta` can.
TEST(LogFile, DamageOfTheLastRecordIsCorruptionOnlyIfMetaCallsItDurable) {
    Written w = three_records();
    w.sync();
    w.bytes.back() ^= 0x10;
    w.bytes[w.ends[1] + 60] ^= 0x10;
    EXPECT_EQ(contents_of(w.bytes).end.offset, w.ends[1]);
    EXPECT_TRUE(is_corrupt(w.bytes, w.file.durable()));
}

TEST(LogFile, MissingFileIsCorruptionIfMetaCallsItDurable) {
    EXPECT_TRUE(is_corrupt({}, 64));
    EXPECT_FALSE(is_corrupt({}, 0));
}

// Old records lie behind the current end of the log.
TEST(LogFile, RecordsOfAnEarlierIncarnationNeverComeBack) {
    Written w;
    w.record({1}, 1, 1, "kept");
    const std::size_t end = w.bytes.size();
    w.record({2}, 1, 1, "torn by the crash");
    w.record({3}, 1, 1, "survived it behind the gap");
    w.record({4}, 1, 1, "and so did this");
    w.bytes[end + 20] ^= 1;
    const LogFile::Contents after_crash = contents_of(w.bytes);
    ASSERT_EQ(after_crash.end.offset, end);

    // The new record has the size of the torn one, so the stale record starts exactly where the new
    // chain ends.
    Written next_incarnation;
    next_incarnation.file = LogFile(after_crash.end);
    next_incarnation.log = after_crash.log;
    next_incarnation.bytes = w.bytes;
    next_incarnation.record({2}, 1, 2, "TORN BY THE CRASH");
    ASSERT_EQ(next_incarnation.ends.back(), w.ends[1]);
    const LogFile::Contents contents = contents_of(next_incarnation.bytes);
    EXPECT_EQ(contents.log.last(), (EntryId{{2}, {2}}));
    EXPECT_EQ(contents.end.offset, w.ends[1]);
}

// A client can store anything, even a record of a log. After a torn record, the reader searches the
// remaining bytes for records and must not mistake the command for one, or the server never starts.
TEST(LogFile, RecordInsideACommandIsIgnored) {
    Written elsewhere;
    elsewhere.record({1}, 1, 1, "first");
    elsewhere.sync();
    const std::size_t begin = elsewhere.bytes.size();
    elsewhere.record({2}, 1, 1, "this says that the first was durable");
    Written w;
    w.record({1}, 1, 1, as_text(ByteView(elsewhere.bytes).subspan(begin)));
    w.bytes[20] ^= 1;
    EXPECT_EQ(contents_of(w.bytes).end.offset, 0U);
}

TEST(LogFile, ImpossibleRecordIsCorruption) {
    const auto with = [](HardState hard_state, std::uint64_t term) {
        LogFile file;
        Bytes entries;
        encode(Entry{{term}, EntryKind::noop, {}}, entries);
        Bytes bytes;
        file.append({hard_state, {1}, entries, 0}, bytes);
        return bytes;
    };
    EXPECT_FALSE(is_corrupt(with({{3}, node(63)}, 3)));
    EXPECT_TRUE(is_corrupt(with({{3}, node(64)}, 3))) << "a vote for no server";
    EXPECT_TRUE(is_corrupt(with({{3}, nobody}, 4))) << "an entry of a term still to come";
    EXPECT_TRUE(is_corrupt(with({{number_limit}, nobody}, 1)));
}

TEST(LogFile, RecordAfterAGapIsCorruption) {
    LogFile file;
    Log log(EntryId{{1}, {4}}, 0);
    log.append({{1}, EntryKind::noop, {}});
    Bytes bytes;
    file.append({{{1}, nobody}, {5}, log.slice({5}, 1).bytes, 0}, bytes);
    EXPECT_TRUE(is_corrupt(bytes));
}

// Any bytes can be read, and the log never has more entries than fit into them.
RC_GTEST_PROP(LogFile, SurvivesAnyBytes, (Bytes bytes)) {
    auto read = LogFile::read(bytes, 0);
    if (const auto* contents = std::get_if<LogFile::Contents>(&read))
        RC_ASSERT(contents->end.offset <= bytes.size());
}

}  // namespace
}  // namespace whitewater::raft::log_file_test
