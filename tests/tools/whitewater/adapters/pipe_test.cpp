// Tests that the pipe carries each field of whitewater.h, with a harness that only takes notes.
#include "scenarios/adapters/pipe_protocol/pipe.hpp"

#include <fmt/format.h>

#include "raft/guest/adapter.hpp"
#include "tests/tools/whitewater/adapters/support.hpp"

namespace whitewater::tools::pipe_test {
namespace {

using adapters::open_pipe;
using raft::guest::bytes_of;
using raft::guest::view_of;

const char* const version_2 = R"(
assert read() == b"H" + pack((1, 15))
write("H", 1, "mine", "2.0", 1024, 4, 0, 0, 2, 5, 20, [("storage", "sync async")], [(4, 3, 2)])
since_version_3 = (0, 0, 0, 0, "", [], 0, 0, 14, [], 0, 1)
assert read().endswith(pack((11, 12, 13, [("commit", "7")], ["async"], 1, *since_version_3)))
write("D")
read()
write("S", 1, 2, 0, 0, [], (0, 0, "", ""), [("a", "b"), ("c", "")], 1, 9)
write("M", 2, 10, 0, "data", 3, 4, 0, "MsgApp", 5, 6, 7, 8)
write("P", 4, 1, 2, 0, 0, 0, [], [], [], 0, 21)
write("Q", 30)
write("N", read()[9:])
write("G")
write("D", 1, 0, 3)
read()
)";

const ww_raft* adapter = nullptr;
void* server = nullptr;
std::string notes;

void note_status(ww_harness*, const ww_status* status) {
    notes += fmt::format("status {} {} {}; ", status->role, status->term, status->members_index);
}

ww_harness note_taker() {
    ww_harness harness{};
    harness.save = [](ww_harness*, const ww_save* save) {
        for (const ww_key& key : std::span(save->keys, save->key_count))
            notes += fmt::format("{}={} ", as_text(view_of(key.key)), as_text(view_of(key.value)));
        notes += fmt::format("save {} {}; ", save->keeps_log, save->compact_index);
    };
    harness.send = [](ww_harness*, const ww_message* m) {
        notes += fmt::format("{} {} {} {} {} {}; ", m->text, m->kind, m->last_term, m->prev_index,
                             m->prev_term, m->commit_index);
    };
    harness.report_status = note_status;
    harness.state = [](ww_harness*, std::uint64_t index) {
        notes += fmt::format("state {}; ", index);
        return bytes_of(as_bytes("the state"));
    };
    harness.log = [](ww_harness*, const char* line) { notes += fmt::format("log {}; ", line); };
    harness.leave = [](ww_harness*) { notes += "leave; "; };
    return harness;
}

TEST(Pipe, CarriesAllOfVersion2) {
    const Result<const ww_raft*> opened = open_pipe(python_program(version_2));
    ASSERT_TRUE(bool(opened)) << to_text(opened.errors().front());
    adapter = opened.value();
    EXPECT_EQ(adapter->obeys, 5U);
    EXPECT_EQ(adapter->min_heartbeat_interval_ms, 20U);
    ASSERT_EQ(adapter->quorum_count, 1U);
    EXPECT_EQ(adapter->quorums[0].to_commit, 2U);

    const ww_key key{bytes_of(as_bytes("commit")), bytes_of(as_bytes("7"))};
    const char* const option = "async";
    ww_start from{};
    from.batch = 11;
    from.inflight = 12;
    from.chunk = 13;
    from.snapshot_every = 14;
    from.forces_cluster = 1;
    from.keys = &key;
    from.options = &option;
    from.key_count = from.option_count = from.is_recorded = 1;
    ww_harness harness = note_taker();
    server = adapter->start(&harness, &from);
    const ww_event event{};
    adapter->step(server, &event);
    ww_status status{};
    adapter->status(server, &status);
    note_status(&harness, &status);
    adapter->crash(server);
    EXPECT_EQ(notes,
              "a=b c= save 1 9; MsgApp 10 5 6 7 8; status 4 2 21; state 30; log the state; leave; "
              "status 1 3 0; ");
    ASSERT_EQ(adapter->option_count, 1U);
    EXPECT_STREQ(adapter->options[0].values, "sync async");  // also after the second hello
    EXPECT_FALSE(bool(open_pipe("true")));                   // this ends the program
}

TEST(Pipe, RefusesABadHello) {
    const std::pair<std::string, const char*> cases[] = {
        {"write('H', 1, 'mine', '', 1024 + 2048)", "only one of WW_SUPPORTS_PRE_VOTE"},
        {"write('H', 1, 'mine', '', 0, 0, 0, 0, 99, 0, 0, [], [], 7)", "use a newer Whitewater"},
        {"write('H', 1, 'mine', '', 0, 0, 0, 0, 2, 0, 0, [], [], 'disk')", "files_option needs"},
        {"print('starting up')", "wrote \"starting up\" to its standard output"}};
    for (const auto& [hello, words] : cases) {
        const CommandResult result = result_of(
            run_command, {short_scenario(), "--raft-command", python_program("read()\n" + hello)});
        EXPECT_EQ(result.code, 2);
        EXPECT_HAS(result.err, words);
    }
}

TEST(Pipe, RefusesMoreMembersOfASnapshotThanTheFrameHolds) {
    const CommandResult result =
        with_program("write('S', 0, 1, 0, 0, [], (0, 0, '', ''), [], 0, 0, 2**60); read()");
    EXPECT_HAS(result.out, "a frame 'S' that is cut off");
}

TEST(Pipe, RefusesASecondEndOfAnAnswer) {
    const CommandResult result = with_program(R"(os.write(1, b'\1\0\0\0D' * 2); read())");
    EXPECT_HAS(result.out, "wrote a frame 'D' after 'D'");
    EXPECT_HAS(result.out, "  id: adapter.protocol\n");
}

TEST(Pipe, AcceptsALateLineOfTheLog) {
    const CommandResult result =
        with_program(R"(while os.write(1, b'\1\0\0\0D\1\0\0\0N'): read())");
    EXPECT_EQ(result.code, 4) << result.out;  // it only elects nobody
}

// The program has version 1, and only its report shows that it leads without any vote.
TEST(Pipe, CarriesAReportDuringTheStart) {
    const std::string rest = "write('D', 1, 0, 1); read()";
    const std::string save = "while True: write('S', 0, 1); ";
    EXPECT_EQ(with_program(save + rest).code, 4);
    EXPECT_EQ(with_program(save + "write('P', 4, 0, 1); " + rest).code, 1);
}

// The first four bytes of a short line look like the size of a frame that never comes.
TEST(Pipe, QuotesStrayOutputOfAnyLength) {
    for (const std::string line : {"7", "foo", "became leader"}) {
        const CommandResult result =
            with_program("print('" + line + "', flush=True)\nwrite('D')\nread()");
        EXPECT_EQ(result.code, 1);
        EXPECT_HAS(result.out, "wrote \"" + line + "\" to its standard output");
    }
}

}  // namespace
}  // namespace whitewater::tools::pipe_test
