// Tests whole runs in which a guest's own files are damaged, or fail one by one.
#include <gtest/gtest.h>

#include "raft/guest/own_files/promises.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "sim/trace/fault_events.hpp"
#include "tests/scenarios/adapters/toy_store.hpp"

namespace whitewater::scenarios::file_damage_test {
namespace {

void checks_its_log(ww_raft& raft) {
    raft.checked_log = "log";
    raft.supports |= WW_SUPPORTS_FILE_FAULTS;
}

void refuses_damage(ToyStore& store) {
    if ((store.faults & WW_DISK_IS_DAMAGED) == 0) return store.recover();
    store.harness->halt(store.harness, "bad checksum");
}

const ToyStore::Script careless{.tick = &ToyStore::append, .declare = checks_its_log};
const ToyStore::Script careful{refuses_damage, &ToyStore::append, {}, checks_its_log};

// n1 has three entries at that step.
std::string restart_after(const std::string& step) {
    return "wait 350ms\n" + step + "\ncrash n1\nrestart n1\nwait 50ms\n";
}

TEST(FileDamage, AServerMayRefuseToStart) {
    const RunResult result = ToyStore::run(
        restart_after("disk n1 loses end of \"log\" by 2") + "expect n1 is down\n", careful);
    EXPECT_EQ(result.verdict, Verdict::passed);
    EXPECT_TRUE(
        exemption_lines(result.exemptions)
            .contains("the halt of n1 with 'bad checksum' after 'log' lost its end, the bytes 1 "
                      "to 2, because a server with corrupt files may refuse to run"));
}

TEST(FileDamage, AServerThatGoesOnAfterAFlippedBitIsBlamed) {
    const RunResult result = ToyStore::run(restart_after("disk n1 rots log"), careless);
    ASSERT_FALSE(result.findings.empty());
    EXPECT_EQ(result.findings[0].id, "storage.wrong_entry");
    EXPECT_TRUE(result.findings[0].sentence.ends_with(" of 'log' flipped on n1 at 0.350s."));
}

TEST(FileDamage, AStoreIsNotBlamedForALossThatItCannotDetect) {
    const auto append_and_acknowledge = [](ToyStore& store) {
        store.append();
        store.acknowledge(store.last);
    };
    for (const auto& [step, words] :
         {std::pair{"disk n1 loses end of \"l*\"", "n1 lacks after 'log' lost its end"},
          std::pair{"disk n1 loses file \"*\"", "n1 lacks after the file 'log' vanished"}}) {
        const std::string steps = restart_after(step) + restart_after("");
        const RunResult result = ToyStore::run(steps, {.tick = append_and_acknowledge});
        EXPECT_EQ(result.verdict, Verdict::passed) << step;
        EXPECT_TRUE(exemption_lines(result.exemptions).contains(words)) << step;
    }
}

TEST(FileDamage, AnUndetectableLossExcusesNoLaterOne) {
    const auto forget_at_third_start = [](ToyStore& store) {
        if (store.incarnation == 3) {
            store.report(WW_RESIZE);
            std::filesystem::resize_file(store.folder / "log", 0);
        }
        store.recover();
    };
    const std::string steps = restart_after("disk n1 loses end of \"log\"") + restart_after("");
    const RunResult result = ToyStore::run(steps, {forget_at_third_start, &ToyStore::append});
    ASSERT_FALSE(result.findings.empty());
    EXPECT_EQ(result.findings[0].id, "storage.lost_term");
    EXPECT_FALSE(result.findings[0].sentence.contains("wiped"));
}

TEST(FileDamage, AStoreCanDetectAGapAMissingTermAndHalfARecord) {
    std::vector<ww_entry> entries(3, ToyStore::entry_of(2));
    const auto log_of = [&](std::uint64_t first, std::size_t count, std::uint64_t term) {
        return ww_save{
            sizeof(ww_save), 0, term, 0, first, entries.data(), count, {}, {}, 0, 0, 0, {}, 0};
    };
    raft::guest::Promises promises;
    promises.recovered(log_of(1, 3, 2));
    EXPECT_TRUE(promises.resembles_earlier_state(log_of(1, 2, 2)));
    EXPECT_FALSE(promises.resembles_earlier_state(log_of(2, 2, 2)));
    EXPECT_FALSE(promises.resembles_earlier_state(log_of(1, 3, 0)));
    entries[0].term = 1;  // the entry that a lost record had replaced
    EXPECT_TRUE(promises.resembles_earlier_state(log_of(1, 1, 1)));
    entries[1].data = {"half", 4};
    EXPECT_FALSE(promises.resembles_earlier_state(log_of(1, 2, 2)));
}

TEST(FileDamage, ALossNamesWhatHappenedWhileTheStoreOpened) {
    const auto sentence_after = [](std::uint32_t kind, std::uint32_t error) {
        const auto start = [=](ToyStore& store) {
            if (store.incarnation > 1) {
                store.report(kind, [=](ww_file_change& change) { change.error = error; });
                std::filesystem::resize_file(store.folder / "log", 0);
            }
            store.recover();
        };
        return ToyStore::run(restart_after(""), {start, &ToyStore::append}).findings.at(0).sentence;
    };
    EXPECT_TRUE(sentence_after(WW_RESIZE, 0).contains(", and it had emptied 'log' while"));
    EXPECT_TRUE(sentence_after(WW_READ_FILE, WW_READ_FAILS_ONCE)
                    .contains(", and a read of 'log' had failed"));
}

TEST(FileDamage, AStepThatMeetsNothingSaysWhy) {
    const auto complaint = [](const std::string& steps) {
        const RunResult result = ToyStore::run(steps, careless);
        return result.findings.empty() ? result.warnings.at(0).text : result.findings[0].sentence;
    };
    EXPECT_TRUE(complaint(restart_after("disk n1 loses file \"*.wal\""))
                    .ends_with("n1 had no such file; its files are 'log'"));
    EXPECT_TRUE(complaint(restart_after("disk n1 rots log in \"*.wal\""))
                    .contains("n1 had no such file among the checked ones, 'log'"));
    EXPECT_TRUE(complaint("wait 350ms\ndisk n1 rots log\n").ends_with("add 'crash' and 'restart'"));
    EXPECT_TRUE(complaint(restart_after("disk n1 rots meta")).ends_with("files of that kind"));
    EXPECT_TRUE(complaint("wait 150ms\ndisk n1 rots log\ncrash n1\n").contains("had no bytes in"));
}

TEST(FileDamage, AStoreMayReplaceItsSnapshotByItsLog) {
    const std::vector<ww_entry> entries(3, ToyStore::entry_of(1));
    ww_save log{};
    log.first_index = 1;
    log.entries = entries.data();
    log.entry_count = 3;
    ww_save snapshot{};
    snapshot.snapshot.index = 2;
    snapshot.snapshot.term = 1;
    snapshot.keeps_log = 1;
    raft::guest::Promises promises;
    promises.recovered(log);
    promises.keep(promises.intend(snapshot), snapshot);
    ww_save with_gap = log;
    with_gap.first_index = 2;
    with_gap.entry_count = 2;
    promises.allow_older_snapshot(with_gap);
    EXPECT_TRUE(promises.check(with_gap));
    EXPECT_TRUE(promises.check(log));
    promises.allow_older_snapshot(log);
    EXPECT_FALSE(promises.check(log));
}

TEST(FileDamage, AFaultOfSomeFilesReachesTheAdapterAndTheTrace) {
    const std::string step = R"(disk n1 fails read once #3 in "a \"b\"*")";
    std::string announced;
    ToyStore::Script script = careless;
    script.other = [&](ToyStore& store, const ww_event& event) {
        for (const ww_file_fault& fault : std::span(event.file_faults, event.file_fault_count))
            announced += fmt::format("{} {:x} {}", fault.pattern, fault.faults, store.faults);
    };
    sim::Trace trace;
    RunOptions options;
    options.trace = &trace;
    ToyStore::run(step + " just in case\nwait 1ms\nstop n1 just in case\n", script, options);
    EXPECT_EQ(announced, "a \"b\"* 20008 0");
    const auto fault = std::ranges::find_if(
        trace.records, [](const auto& event) { return event.kind == sim::Kind::fault_on; });
    EXPECT_EQ(sim::fault_as_step(trace, fault->seq), step);
}

// An adapter whose option `rot` lets its files rot.
class RottingGuest : public ::testing::Test {
  protected:
    static ww_raft declaration() {
        static const ww_option option{"rot", "off on"};
        ww_raft raft = declaring(WW_SUPPORTS_FILES | WW_SUPPORTS_SNAPSHOTS);
        raft.options = &option;
        raft.option_count = 1;
        raft.rot_option = "rot";
        raft.checked_log = "*.wal";
        raft.checked_snapshot = "*.snap";
        return raft;
    }
    std::string obstacle(const std::string& text) const {
        return guest.obstacle(scenario_of(text));
    }

    const ww_raft raft = declaration();
    const GuestRaft guest{raft};
};

TEST_F(RottingGuest, NeedsItsOptionForRotAndADeclarationForErrorsOfOneFile) {
    EXPECT_TRUE(obstacle("disk n1 rots log\n").contains("unless you set its option 'rot'"));
    EXPECT_EQ(obstacle("option rot on\ndisk n1 rots log\n"), "");
    EXPECT_EQ(obstacle("disk n1 loses file \"*\"\n"), "");
    EXPECT_TRUE(obstacle("disk n1 fails sync in \"*\"\n").starts_with("line 1, "));
}

TEST_F(RottingGuest, GetsRotFromTheSwarmOnlyWithThatOption) {
    Swarm swarm;
    fit_to_guest(swarm, guest);
    int logs = 0;
    int snapshots = 0;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm);
        const std::string text = print(scenario);
        const auto has = [&](const char* words) { return text.contains(words); };
        EXPECT_TRUE(scenario.setup.options.contains("rot") || !has(" rots ")) << seed;
        EXPECT_FALSE(has(" loses ") || has(" in \"")) << seed;
        logs += has("rots log") ? 1 : 0;
        snapshots += has("rots snapshot") ? 1 : 0;
    }
    EXPECT_GT(logs, 40);
    EXPECT_GT(snapshots, 40);
}

TEST(FileDamage, ItsStepsKeepLosesFreeAndRefuseABadPattern) {
    const std::string text = print(scenario_of(
        "let loses = n1\nlet file = n2\ncrash loses file\ndisk loses loses file \"\\t#\"\n"));
    EXPECT_TRUE(text.contains(R"(loses loses file "\t#")")) << text;
    for (const std::string& pattern :
         std::vector<std::string>{"log", "\"\"", "\"/log\"", "\"a\\x00\"", "\"log\" by 0",
                                  '"' + std::string(120, 'x') + '"'})
        EXPECT_FALSE(parse("disk n1 loses end of " + pattern + "\n", "bad")) << pattern;
}

}  // namespace
}  // namespace whitewater::scenarios::file_damage_test
