// Tests what explanations and events say about a guest's own files.
#include "scenarios/explain/file_story.hpp"

#include <gtest/gtest.h>

#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/events/file_words.hpp"
#include "sim/disk/file_system/file_record.hpp"

namespace whitewater::scenarios {
namespace {

class FileStoryTest : public ::testing::Test {
  protected:
    using enum FileChange::Kind;
    using enum sim::PowerLossEffect;

    FileStoryTest() {
        trace.schema = sim::simulator_schema();
        trace.findings = {{.name = "storage", .servers = {NodeId{1}}}};
    }
    sim::Seq add(sim::Record event, std::string_view text = {}) {
        event.seq = trace.records.size() + 1;
        event.node = {1};
        trace.records.push_back(event);
        if (!text.empty()) trace.add_text(event.seq, text);
        return event.seq;
    }
    sim::Seq call(FileChange::Kind kind, std::string_view path) {
        return add({.kind = sim::Kind::file_call, .label = static_cast<std::uint8_t>(kind), .b = 5},
                   path);
    }
    sim::Seq end(sim::Seq begun, sim::Kind kind) {
        return add({.cause = begun, .kind = kind, .label = trace.records[begun - 1].label});
    }
    sim::Seq crash(CrashStyle style) {
        return add({.kind = sim::Kind::crash, .label = static_cast<std::uint8_t>(style)});
    }
    std::string lose(sim::Seq change, sim::PowerLossEffect fate = lost) {
        add({.kind = sim::Kind::file_lost,
             .label = trace.records[change - 1].label,
             .a = change,
             .b = static_cast<std::uint64_t>(fate)},
            trace.text_of(change));
        return explain::file_loss_sentence(trace, trace.records.back());
    }
    std::string rows() const {
        std::string text;
        for (const auto& row : explain::file_story(trace).rows)
            text += (row.follows_gap ? "... " : "") + row.words + "|" + row.fate + "\n";
        return text;
    }
    std::string shown(sim::Seq event) const {
        return explain::EventFormatter(trace).describe(trace.records[event - 1]);
    }

    sim::Trace trace;
};

TEST_F(FileStoryTest, ANameNeedsALaterSyncOfItsOwnFolder) {
    call(sync, "d");
    const sim::Seq change = call(rename, "d/a -> d/b");
    call(sync, ".");
    EXPECT_EQ(lose(change),
              "'d/a' was renamed to 'd/b', but its folder was never synced after that. The power "
              "loss undid that.");
    call(sync, "d");
    EXPECT_EQ(lose(change, posix),
              "'d/a' was renamed to 'd/b', but the sync of its folder had not finished. The power "
              "loss undid that in a way that only POSIX allows.");
}

TEST_F(FileStoryTest, FollowsAWriteThroughRenamesToItsSync) {
    const sim::Seq change = call(write, "d/a");
    const std::string start = "'d/a' got 5 bytes at offset 0, but the ";
    call(rename, "d -> e");
    call(sync, "d/a");
    EXPECT_EQ(
        lose(change, torn),
        start +
            "file was never synced after that. The power loss left only a part of that change.");
    const sim::Seq begun = call(sync_data, "e/a");
    EXPECT_EQ(lose(change, zeroed), start +
                                        "sync of the file had not finished. The power loss left "
                                        "the file longer, but with zeros in place of the data.");
    EXPECT_EQ(shown(end(begun, sim::Kind::file_error)), "n1 fails to sync e/a");
    EXPECT_EQ(shown(end(call(sync, "e/a"), sim::Kind::file_synced)), "n1 has synced e/a");
    EXPECT_TRUE(lose(change, sync_failed).starts_with(start + "sync of the file failed. After"));
}

TEST_F(FileStoryTest, GroupsWritesOnlyIfTheyShareTheirFate) {
    for (int i = 0; i < 100; ++i) call(write, "log");
    crash(CrashStyle::any);
    for (sim::Seq change = 41; change <= 100; ++change) lose(change);
    EXPECT_EQ(rows(),
              "wrote 200 bytes to 'log' in 40 calls|\nwrote 300 bytes to 'log' in 60 "
              "calls|lost\nlost power|\n");
    const auto losses = explain::file_story(trace).losses;
    ASSERT_EQ(losses.size(), 1U);
    EXPECT_TRUE(losses[0].text.ends_with(" It also hit 59 other changes."));
}

TEST_F(FileStoryTest, KeepsAnEarlyErrorAndMarksTheGap) {
    end(call(sync, "log"), sim::Kind::file_error);
    for (int i = 0; i < 100; ++i) call(create, std::to_string(i));
    EXPECT_TRUE(rows().starts_with("called fsync on 'log'|failed\n"));
    EXPECT_TRUE(rows().contains("created '2'|\n... created '96'"));
}

TEST_F(FileStoryTest, AFailedAppendIsNeitherATruncationNorAPromise) {
    const auto remove_from = [this](std::uint64_t index) {
        add({.kind = static_cast<sim::Kind>(kv::TraceKind::truncated), .a = index});
        add({.kind = static_cast<sim::Kind>(kv::TraceKind::persisting), .term = 1, .a = index - 1});
    };
    call(create, "log");
    add({.kind = static_cast<sim::Kind>(kv::TraceKind::recovered), .a = 3});
    for (int i = 0; i < 3; ++i) remove_from(3);
    EXPECT_EQ(rows(),
              "created 'log'|\nbegan to remove the entries from 3 on|\n"
              "promised term 1 and its log up to entry 2|\nfailed to append entry 3|\n");
}

TEST_F(FileStoryTest, SkipsALostFileThatWasRemovedAnyway) {
    lose(call(create, "probe"));
    EXPECT_EQ(explain::file_story(trace).losses.size(), 1U);
    lose(call(unlink, "probe"));
    EXPECT_EQ(explain::file_story(trace).losses.size(), 0U);
}

TEST_F(FileStoryTest, NamesAnUnfinishedReplacementAndNoLossOfAnEarlierCrash) {
    const sim::Seq change = call(write, "log");
    crash(CrashStyle::any);
    lose(change, zeroed);
    add({.kind = static_cast<sim::Kind>(kv::TraceKind::recovered)});
    const sim::Seq removal = call(unlink, "meta");
    crash(CrashStyle::killed);
    const auto losses = explain::file_story(trace).losses;
    ASSERT_EQ(losses.size(), 1U);
    EXPECT_EQ(losses[0].events.front(), removal);
    EXPECT_EQ(rows(),
              "wrote 5 bytes to 'log' at offset 0|zeroed in an earlier crash\nlost power|\n"
              "removed 'meta'|not replaced\nended without a power loss|\n");
    call(rename, "new -> meta");
    crash(CrashStyle::killed);
    EXPECT_TRUE(explain::file_story(trace).losses.empty());
}

TEST_F(FileStoryTest, ALostTermIsNotBlamedOnAnotherFile) {
    trace.findings[0].id = "storage.lost_term";
    call(write, "meta");
    add({.kind = static_cast<sim::Kind>(kv::TraceKind::persisting), .term = 1});
    lose(call(write, "log"));
    EXPECT_TRUE(explain::file_story(trace).losses.empty());
    lose(call(write, "meta"), torn);
    EXPECT_EQ(explain::file_story(trace).losses.size(), 1U);
}

TEST_F(FileStoryTest, ALossIsNotBlamedOnAFileThatNoSaveHasChanged) {
    const sim::Seq folder = call(create_folder, "db");
    const sim::Seq diary = call(write, "db/LOG");
    const sim::Seq term = call(write, "db/3.log");
    add({.kind = static_cast<sim::Kind>(kv::TraceKind::persisting), .term = 1});
    const sim::Seq new_segment = call(write, "db/4.log");
    crash(CrashStyle::losing);
    for (const sim::Seq change : {diary, folder, term, new_segment}) lose(change);
    std::vector<sim::Seq> blamed;
    for (const explain::Sentence& loss : explain::file_story(trace).losses)
        blamed.push_back(loss.events[1]);
    EXPECT_EQ(blamed, (std::vector{folder, term, new_segment}));
}

TEST_F(FileStoryTest, DamageComesFirstUnlessAnEarlierStartHasMetIt) {
    add({.kind = sim::Kind::boot, .a = 1});
    const sim::Seq change = call(write, "log");
    crash(CrashStyle::losing);
    lose(change);
    add({.kind = sim::Kind::file_damaged, .a = 42, .b = 5}, "log");
    add({.kind = sim::Kind::boot, .a = 2});
    EXPECT_EQ(explain::file_story(trace).losses.front().text,
              "While the server was down, bit 5 of byte 42 of 'log' flipped.");
    crash(CrashStyle::killed);
    add({.kind = sim::Kind::boot, .a = 3});
    EXPECT_EQ(explain::file_story(trace).losses.front().events[1], change);
}

TEST_F(FileStoryTest, TheEndOfAProcessIsNoPowerLoss) {
    call(sync, "log");
    EXPECT_EQ(shown(crash(CrashStyle::killed)), "n1 goes down without a power loss");
    EXPECT_EQ(shown(crash(CrashStyle::stopped)), "n1 has shut down");
    EXPECT_EQ(rows(),
              "called fsync on 'log'|unfinished\nended without a power loss|\nshut down|\n");
}

TEST_F(FileStoryTest, APanicConcernsTheFilesOnlyAfterACrashOrAnError) {
    trace.findings[0].name = "exit";
    call(create, "log");
    EXPECT_EQ(rows(), "");
    crash(CrashStyle::keeping);
    EXPECT_EQ(rows(), "created 'log'|\nlost power|\n");
    trace.findings[0].name = "election_safety";
    EXPECT_EQ(rows(), "");
}

TEST_F(FileStoryTest, SurvivesOddNamesAndADamagedTrace) {
    const sim::Seq change = call(FileChange::Kind{200}, "{a}\x1b");
    const std::string words = lose(change, sim::PowerLossEffect{200}) + shown(change);
    add({.kind = sim::Kind::file_lost, .a = 999});
    EXPECT_TRUE(words.starts_with("'{a}"));
    EXPECT_FALSE((words + rows()).contains('\x1b'));
}

}  // namespace
}  // namespace whitewater::scenarios
