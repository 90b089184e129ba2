// Merging the journals of real servers: order, crashes, lost messages, and what is left out.
#include <gtest/gtest.h>

#include "kv/store/trace_schema.hpp"
#include "kv/store/transaction.hpp"
#include "tools/importers/journals/merge.hpp"

namespace whitewater::tools::journals_test {
namespace {

using sim::Kind;

// The journal of one start of one of two servers. It begins with a boot at `at`.
class Written {
  public:
    Written(std::uint32_t server, std::uint64_t start, std::int64_t at)
        : header_{1, node(server), 2, start, "nodes 2\n"}, writer(header_) {
        timeline_.recorder.attach(&writer);
        add(at, {.kind = Kind::boot});
    }

    std::uint64_t add(std::int64_t at, sim::Record event, std::string_view text = {}) {
        timeline_.now = {1'000'000'000 + at};
        if (event.node == nobody) event.node = header_.server;
        return sim::message_id(header_.start, timeline_.record(std::move(event), text));
    }
    void call(std::int64_t at, const kv::Action& action) {
        add(at,
            {.kind = static_cast<Kind>(kv::TraceKind::invoke),
             .node = sim::client_of(header_.server, 500),
             .op = {static_cast<std::uint64_t>(at)}},
            encode(kv::only(action)));
    }
    importers::JournalFile file() const {
        return {"j", sim::read_journal(writer.bytes(), "j").value()};
    }

  private:
    sim::JournalHeader header_;
    sim::Timeline timeline_;

  public:
    sim::JournalWriter writer;
};

// Returns the events and the remarks of the trace, or the error. Leaves out the faults.
std::string merged(const std::vector<importers::JournalFile>& files) {
    const Result<importers::MergedTrace> result = importers::merge_journals(files, Time::never());
    if (!result) return result.errors().front().message;
    const sim::Trace& trace = result.value().trace;
    std::string text;
    for (const sim::Record& event : trace.records) {
        if (event.kind == Kind::fault_on) continue;
        for (const sim::Schema::KindRow& row : trace.schema.kinds)
            if (row.kind == event.kind) text += name_of(event.node) + " " + row.name;
        const std::string_view words = trace.text_of(event.seq);
        text += fmt::format("{}{}; ", words.empty() ? "" : " ", words);
    }
    for (const std::string& remark : result.value().remarks) text += remark.substr(0, 37);
    return text;
}

TEST(Journals, AMessageArrivesAfterItLeavesEvenIfTheClocksDiffer) {
    Written one(1, 1, 0);
    Written two(2, 1, 1);
    const std::uint64_t sent = one.add(9'000, {.kind = Kind::send, .peer = node(2)});
    one.add(9'500, {.kind = Kind::timer_fired});
    two.add(5, {.kind = Kind::deliver, .peer = node(1), .msg = sent});
    EXPECT_EQ(merged({one.file(), two.file()}),
              "n1 boot; n2 boot; n1 send; n2 deliver; n2 crash; n1 timer_fired; n1 crash; "
              "the clocks of the servers differ by 8");
}

TEST(Journals, TheEndOfOneIsACrashUnlessItsServerRuns) {
    Written one(1, 1, 0);
    one.add(3, {.kind = Kind::send, .peer = node(2)});
    std::vector<importers::JournalFile> files{one.file(), Written(2, 1, 1).file(),
                                              Written(2, 2, 9).file()};
    files[0].is_open = files[2].is_open = true;
    EXPECT_EQ(merged(files), "n1 boot; n2 boot; n2 crash; n1 send; n1 drop; n2 boot; ");
}

TEST(Journals, TheTraceEndsWhereOneIsIncomplete) {
    Written one(1, 1, 0);
    Written two(2, 1, 1);
    two.add(5, {.kind = Kind::deliver, .peer = node(1), .msg = sim::message_id(1, 2)});
    EXPECT_EQ(merged({one.file(), two.file()}),
              "n1 boot; n1 crash; n2 boot; the trace ends at 0.000s, because the");
    one.writer.end_early();
    EXPECT_EQ(merged({one.file(), two.file()}), "n1 boot; the trace ends at 0.000s, because the");
}

TEST(Journals, NoneMayBeMissing) {
    const importers::JournalFile one = Written(1, 1, 0).file();
    EXPECT_EQ(merged({one}).substr(0, 39), "the journal of start 1 of n2 is missing");
    EXPECT_EQ(merged({one, Written(1, 3, 5).file(), Written(2, 1, 0).file()}).substr(0, 39),
              "the journal of start 2 of n1 is missing");
    EXPECT_EQ(merged({one, one}), "this journal is given twice");
}

TEST(Journals, AKeyThatARangeMayDeleteIsLeftOut) {
    Written one(1, 1, 0);
    one.call(2, {kv::Put{"a", "1"}});
    one.call(3, {kv::Put{"x", "1"}});
    one.call(4, {kv::Delete{{"a", "b"}}});
    EXPECT_EQ(merged({one.file(), Written(2, 1, 1).file()}),
              "n1 boot; n2 boot; n2 crash; c1 invoke put x 1; n1 crash; c1 result; "
              "left out 2 operations: a trace has on");
}

TEST(Journals, CanBeCutOffAnywhereAfterTheHeader) {
    Written one(1, 1, 0);
    const std::size_t with_boot = one.writer.bytes().size();
    one.call(2, {kv::Put{"a", "1"}});
    const ByteView bytes = one.writer.bytes();
    EXPECT_FALSE(sim::read_journal(bytes.first(9), "j"));
    for (std::size_t size = with_boot; size < bytes.size(); ++size)
        EXPECT_EQ(sim::read_journal(bytes.first(size), "j").value().events.records.size(), 1U);
}

TEST(Journals, OfAnotherVersionAreRefusedAsSuch) {
    const Written one(1, 1, 0);
    Bytes bytes(one.writer.bytes().begin(), one.writer.bytes().end());
    bytes[7] = 3;
    const Result<sim::Journal> journal = sim::read_journal(bytes, "j");
    ASSERT_FALSE(journal);
    EXPECT_TRUE(journal.errors()[0].message.contains("in version 3 of the format"));
}

}  // namespace
}  // namespace whitewater::tools::journals_test
