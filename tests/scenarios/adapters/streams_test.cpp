// Tests streams as an adapter sees them, under each fault.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/scenarios/adapters/declared.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::streams_test {
namespace {

// n1 dials n2 at its start. From 100 ms on, it writes a digit every 10 ms, and then closes. The
// digit 3 has the kind append_entries.
struct Talker {
    static inline std::string heard_by[3];
    static inline std::function<void(ww_message&)> change;

    void act(std::uint32_t action, std::uint64_t stream, const std::string& data = "") const {
        ww_message message{};
        message.struct_size = sizeof message;
        message.to = 3 - id;
        message.kind = data == "3" ? WW_APPEND_ENTRIES : WW_PLAIN_MESSAGE;
        message.data = {data.data(), data.size()};
        message.stream = stream;
        message.stream_action = action;
        if (change) change(message);
        harness->send(harness, &message);
    }

    void step(const ww_event& event) {
        if (event.kind == WW_TICK) {
            ++written;
            act(written <= 9 ? WW_STREAM_WRITE : WW_STREAM_CLOSE, 1, std::to_string(written));
            next_tick_us = written <= 9 ? event.now_us + 10'000 : 0;
        }
        if (event.kind < WW_STREAM_CONNECT) return;
        constexpr const char* words[] = {"connect ", "accept ", "", " close", " reset", " timeout"};
        heard_by[id] += words[event.kind - WW_STREAM_CONNECT];
        if (event.kind == WW_STREAM_WRITE)
            heard_by[id] += as_text(raft::guest::view_of(event.data));
        if (event.kind == WW_STREAM_CONNECT) act(WW_STREAM_ACCEPT, event.id);
        if (event.kind == WW_STREAM_ACCEPT)
            next_tick_us = std::max<std::uint64_t>(event.now_us, 100'000);
    }

    ww_harness* harness;
    std::uint32_t id;
    int written = 0;
    std::uint64_t next_tick_us = 0;
};

// Returns what n1 and n2 have heard, or the ID of a finding.
std::string talk(const std::string& steps, std::function<void(ww_message&)> change = {}) {
    Talker::heard_by[1] = Talker::heard_by[2] = "";
    Talker::change = std::move(change);
    ww_raft raft = declaring(WW_SUPPORTS_STREAMS);
    raft.header_version = WW_HEADER_VERSION;
    raft.start = [](ww_harness* harness, const ww_start* from) -> void* {
        auto* const talker = new Talker{harness, from->id};
        if (from->id == 1 && from->incarnation == 1) talker->act(WW_STREAM_CONNECT, 1);
        return talker;
    };
    raft.step = [](void* self, const ww_event* event) { static_cast<Talker*>(self)->step(*event); };
    raft.status = [](void* self, ww_status* status) {
        status->role = WW_FOLLOWER;
        status->next_tick_us = static_cast<Talker*>(self)->next_tick_us;
    };
    raft.crash = [](void* self) { delete static_cast<Talker*>(self); };
    GuestRaft guest(raft);
    RunOptions options;
    options.raft.guest = &guest;
    options.raft.name = "talker";
    options.consensus = guest.factory();
    const RunResult result =
        play("nodes 2\nliveness off\nlimit 1000s\n" + steps + "wait 5s\n", options);
    if (!result.findings.empty()) return result.findings.front().id;
    return fmt::format("{}| {}", Talker::heard_by[1], Talker::heard_by[2]);
}

const std::string all_arrives = "accept | connect 123456789 close";
const std::string steady = "network latency 1ms\n";

TEST(Stream, ArrivesOnceAndInOrderOnABadNetwork) {
    for (int seed = 1; seed <= 30; ++seed)
        EXPECT_EQ(talk(fmt::format("seed {}\nnetwork latency 1ms..80ms loss 30% duplicate 30% "
                                   "reorder 50%\n",
                                   seed)),
                  all_arrives);
}

TEST(Stream, IsOnlyDelayedByFaultsThatKnowNoKinds) {
    for (const char* fault : {"isolate n2", "drop any from n1 to n2", "damage any from n1 to n2"}) {
        const std::string began = fmt::format("{}wait 115ms\n{}", steady, fault);
        EXPECT_EQ(talk(began + "\n"), "accept | connect 12") << fault;
        EXPECT_EQ(talk(began + " for 1s\n"), all_arrives) << fault;
    }
}

TEST(Stream, WaitsBehindAHeldWriteEvenIfThatIsRetried) {
    const std::string held = steady + "wait 50ms\nhold append_entries from n1 to n2\n";
    EXPECT_EQ(talk(held), "accept | connect 12");
    EXPECT_EQ(talk(held + "isolate n2 for 500ms\n"), "accept | connect 12");
    EXPECT_EQ(talk(held + "wait 1s\nheal\n"), all_arrives);
}

TEST(Stream, IsResetIfAMessageIsDroppedByItsKind) {
    EXPECT_EQ(talk(steady + "drop append_entries from n1 to n2\n"),
              "accept  reset| connect 12 reset");
}

TEST(Stream, IsResetAtOnceByAKillButOnlyByAWriteAfterAPowerLoss) {
    EXPECT_EQ(talk(steady + "wait 115ms\nkill n2\n"), "accept  reset| connect 12");
    EXPECT_EQ(talk(steady + "wait 115ms\ncrash n2\n"), "accept | connect 12");
    EXPECT_EQ(talk(steady + "wait 115ms\ncrash n2 for 1s\n"), "accept  reset| connect 12");
}

TEST(Stream, IsRefusedByAMachineWithoutItsProcessButWaitsForOneWithoutPower) {
    const std::string late = "network latency 10ms\nwait 1ms\n";
    EXPECT_EQ(talk(late + "kill n2 for 1s\n"), " reset| ");
    EXPECT_EQ(talk(late + "crash n2 for 1s\n"), all_arrives);
}

TEST(Stream, RepeatsADialWhoseAnswerIsLate) {
    const std::string cut = steady + "cut n2 -> n1 for 2s\nwait 1s\n";
    EXPECT_EQ(talk(cut), all_arrives);
    EXPECT_EQ(talk(cut + "crash n2 for 100ms\n"), " reset| connect ");
}

TEST(Stream, LosesTheStalledWritesOfAServerThatEnds) {
    EXPECT_EQ(talk(steady + "wait 115ms\nisolate n2 for 1s\nwait 50ms\ncrash n1 for 10ms\n"),
              "accept | connect 12");
}

TEST(Stream, TimesOutAsLateAsOnLinux) {
    const std::string cut = steady + "wait 115ms\nisolate n2\nwait ";
    EXPECT_EQ(talk(cut + "920s\nheal\n"), all_arrives);
    EXPECT_EQ(talk(cut + "930s\nheal\n"), "accept  timeout| connect 12 reset");
}

TEST(Stream, RefusesWrongActions) {
    const std::function<void(ww_message&)> mistakes[] = {
        [](ww_message& message) { message.stream_action = WW_STREAM_TIMEOUT; },
        [](ww_message& message) { message.stream_action = WW_STREAM_CONNECT; },
        [](ww_message& message) { message.after_save = 1; }};
    for (const auto& mistake : mistakes) EXPECT_EQ(talk("", mistake), "adapter.bad_argument");
}

}  // namespace
}  // namespace whitewater::scenarios::streams_test
