// Tests whole runs of a guest that keeps its own files.
#include <gtest/gtest.h>

#include "tests/scenarios/adapters/toy_store.hpp"

namespace whitewater::scenarios {
namespace {

std::string ids_in(const std::vector<Finding>& findings) {
    std::string ids;
    for (const Finding& finding : findings) ids += (ids.empty() ? "" : " ") + finding.id;
    return ids;
}

std::string toy_findings(const std::string& steps, ToyStore::Script script) {
    return ids_in(ToyStore::run(steps, std::move(script)).findings);
}

bool has_exemption(const RunResult& result, const std::string& id) {
    return exempt(result).contains(id + " ");
}

// Syncs only its first entry.
void append_lazily(ToyStore& store) {
    if (store.last == 0) return store.append();
    const std::uint64_t intent = store.intend(store.last + 1);
    store.write();
    store.settle(intent);
    store.acknowledge(store.last);
}

constexpr const char* toy_power_loss = "wait 250ms\ncrash n1\nrestart n1\nwait 50ms\n";

TEST(OwnStore, FindsItsSyncedEntriesAndIsCheckedForThem) {
    const RunResult result = ToyStore::run(toy_power_loss, {.tick = &ToyStore::append});
    EXPECT_EQ(ids_in(result.findings), "");
    EXPECT_FALSE(has_exemption(result, "not_checked.durable_state_recovered"));
    EXPECT_EQ(toy_findings(toy_power_loss, {.tick = append_lazily}),
              "storage.lost_entry durable_state_recovered.entries");
}

TEST(OwnStore, NeedsOnlyOneKnownIdForOneLoss) {
    RunOptions options;
    options.known = {"storage.lost_entry"};
    EXPECT_EQ(ids_in(ToyStore::run(toy_power_loss, {.tick = append_lazily}, options).findings),
              ended_by_known);
}

TEST(OwnStore, IsBlamedForItsLossAndNotForThePanicThatFollows) {
    const auto panics = [](ToyStore& store) {
        store.recover();
        if (store.incarnation == 2) throw std::runtime_error("log not found");
    };
    EXPECT_EQ(toy_findings(toy_power_loss, {panics, append_lazily}), "storage.lost_entry");
}

TEST(OwnStore, LosesNothingWithItsProcessButLaterWithThePower) {
    const std::string kill = "wait 250ms\nkill n1\nrestart n1\nwait 50ms\n";
    EXPECT_EQ(toy_findings(kill, {.tick = append_lazily}), "");
    EXPECT_EQ(toy_findings(kill + "crash n1\nrestart n1\n", {.tick = append_lazily}),
              "storage.lost_entry durable_state_recovered.entries");
}

TEST(OwnStore, PromisesNothingThatFollowsTheMomentOfItsCrash) {
    for (const std::string moment : {"before write #1", "after write #1"})
        EXPECT_EQ(toy_findings("wait 150ms\ncrash n1 " + moment + "\nwait 100ms\nrestart n1\n",
                               {.tick = append_lazily}),
                  "");
    EXPECT_EQ(toy_findings("wait 202ms\ncrash n1\nrestart n1\n", {.tick = &ToyStore::append}), "");
}

TEST(OwnStore, MayLoseWhatItRecoveredFromTheCacheUnlessItHasAcknowledgedThat) {
    const std::string steps = "wait 102ms\nkill n1\nrestart n1\nwait 10ms\ncrash n1\nrestart n1\n";
    EXPECT_EQ(toy_findings(steps, {.tick = &ToyStore::append}), "");
    const auto trusts_the_cache = [](ToyStore& store) {
        store.recover();
        if (store.incarnation == 2) store.acknowledge(1);
    };
    EXPECT_EQ(toy_findings(steps, {trusts_the_cache, &ToyStore::append}),
              "monotonic_term.decreased durable_state_recovered.entries");
}

TEST(OwnStore, HasAnEntryOnDiskOnlyWithItsOwnPromise) {
    const auto overtaken = [](ToyStore& store) {
        const std::uint64_t first = store.intend(1);
        store.intend(2);
        store.settle(first);
        store.acknowledge(2);
    };
    EXPECT_EQ(toy_findings("wait 150ms\n", {.tick = overtaken}),
              "persisted_before_sent.acknowledgement");
}

TEST(OwnStore, GoesOnWithoutAFailedEntryUnlessItAppendsToIt) {
    const auto script = [](std::uint64_t next) {
        return ToyStore::Script{.tick = [next](ToyStore& store) {
            store.append();
            store.settle(store.intend(2), "EIO");
            if (next != 0) store.settle(store.intend(next));
            store.acknowledge(2);
        }};
    };
    EXPECT_EQ(toy_findings("wait 150ms\n", script(0)), "persisted_before_sent.acknowledgement");
    EXPECT_EQ(toy_findings("wait 150ms\n", script(2)), "");
    EXPECT_EQ(toy_findings("wait 150ms\n", script(3)), "");
}

TEST(OwnStore, MayTakeBackAFailedEntryOnlyIfNobodyHasHeardOfIt) {
    const auto fails = [](std::uint64_t acknowledged) {
        const RunResult result = ToyStore::run("wait 150ms\n", {.tick = [=](ToyStore& store) {
                                                   store.append();
                                                   const std::uint64_t second = store.intend(2);
                                                   store.acknowledge(acknowledged);
                                                   store.settle(second, "EIO");
                                               }});
        return ids_in(result.findings) + ids_in(result.advice());
    };
    EXPECT_EQ(fails(1), "");
    EXPECT_TRUE(fails(2).contains("persisted_before_sent"));
}

TEST(OwnStore, MustReadWhatItHasPromised) {
    const auto reading = [](std::uint64_t term, const char* error) {
        return toy_findings("wait 150ms\n", {.tick = [=](ToyStore& store) {
                                store.append();
                                const ww_entry entry = ToyStore::entry_of(term);
                                store.harness->loaded(store.harness, 1,
                                                      term == 0 ? nullptr : &entry, error);
                            }});
    };
    EXPECT_EQ(reading(1, nullptr), "");
    EXPECT_EQ(reading(2, nullptr), "storage.wrong_read");
    EXPECT_EQ(reading(0, nullptr), "storage.wrong_read");
    EXPECT_EQ(reading(0, "bad frame 12"), "storage.cannot_read_bad_frame");
}

TEST(OwnStore, MayHaltOnlyAfterAnErrorOfItsDisk) {
    const auto halts = [](ToyStore& store) {
        if (store.faults != 0) store.fail_write();
        store.harness->halt(store.harness, "no luck");
    };
    const RunResult result = ToyStore::run(
        "disk n1 fails write for 200ms\nwait 150ms\nexpect n1 is down\nwait 100ms\nexpect n1 is "
        "follower\n",
        {.tick = halts});
    EXPECT_EQ(ids_in(result.findings), "");
    EXPECT_TRUE(has_exemption(result, "halted.disk_error"));
    EXPECT_EQ(toy_findings("wait 150ms\n", {.tick = halts}), "storage.halts_no_luck");
    EXPECT_EQ(toy_findings("wait 150ms\n", {.start = halts}), "storage.cannot_open_no_luck");
}

TEST(OwnStore, RestartsIfItHaltsOnlyAfterItsDiskWasRepaired) {
    const ToyStore::Script halts_late{.tick = [](ToyStore& store) {
        if (store.faults != 0) return store.fail_write();
        store.harness->halt(store.harness, "no luck");
    }};
    const std::string error = "disk n1 fails write once\nwait 150ms\n";
    EXPECT_EQ(toy_findings(error + "wait 100ms\nexpect n1 is down\n", halts_late), "");
    EXPECT_EQ(
        toy_findings(error + "disk n1 mends\nwait 100ms\nexpect n1 is follower\n", halts_late), "");
}

TEST(OwnStore, MustAcceptAppendsOnceItsDiskWorks) {
    const ToyStore::Script refuses{.tick = [](ToyStore& store) {
        if (store.faults != 0) store.fail_write();
        store.settle(store.intend(1), "sealed");
    }};
    EXPECT_EQ(toy_findings("disk n1 fails write\nwait 2s\n", refuses), "");
    EXPECT_EQ(toy_findings("disk n1 fails write once\nwait 2s\n", refuses),
              "storage.stuck_after_error_sealed");
    EXPECT_EQ(toy_findings("wait 2s\n", refuses), "storage.refuses_writes_sealed");
}

TEST(OwnStore, LearnsHowEachSyncHasEnded) {
    std::string ends;
    const auto tick = [](ToyStore& store) {
        store.write();
        store.report(WW_SYNC_DATA, [&](ww_file_change& change) { change.id = store.last; });
    };
    const auto note = [&ends](ToyStore&, const ww_event& event) {
        if (event.kind == WW_FILE_SYNCED)
            ends += std::to_string(event.id) + (event.peer == 1 ? " failed " : " ok ");
    };
    EXPECT_EQ(toy_findings("disk n1 fails sync once\nwait 250ms\n", {.tick = tick, .other = note}),
              "");
    EXPECT_EQ(ends, "1 failed 2 ok ");
}

TEST(OwnStore, GetsOnlyAdviceForWhatOnlyPosixLoses) {
    const std::string steps = std::string("disk posix on\n") + toy_power_loss;
    const RunResult result = ToyStore::run(steps, {.tick = &ToyStore::append});
    EXPECT_EQ(ids_in(result.findings), "");
    EXPECT_TRUE(ids_in(result.advice()).contains("storage.lost_term"));
    EXPECT_TRUE(has_exemption(result, "ended.run"));
    const auto syncs_its_folder = [](ToyStore& store) {
        append_lazily(store);
        store.report(WW_SYNC, [](ww_file_change& change) { change.file = 1; });
    };
    EXPECT_EQ(toy_findings(steps, {.tick = syncs_its_folder}),
              "storage.lost_entry durable_state_recovered.entries");
}

TEST(OwnStore, IsJudgedByThePromisesOfItsBackupAndByNoneAfterAWipe) {
    EXPECT_EQ(toy_findings("wait 250ms\nwipe n1\nrestart n1\n", {.tick = &ToyStore::append}), "");
    const std::string restore = "wait 250ms\nbackup n1\nwait 200ms\nrestore n1\nrestart n1\n";
    EXPECT_EQ(toy_findings(restore, {.tick = &ToyStore::append}), "");
    EXPECT_EQ(toy_findings(restore, {.tick = append_lazily}), "storage.lost_entry");
}

TEST(OwnStore, MayFinishItsWorkWhenItIsStopped) {
    const auto closes = [](ToyStore& store, const ww_event& event) {
        if (event.kind != WW_SHUT_DOWN) return;
        store.report(WW_SYNC);
        store.harness->leave(store.harness);
    };
    const std::string steps =
        "wait 250ms\nstop n1\nexpect n1 is down\nrestart n1\ncrash n1\nrestart n1\n";
    EXPECT_EQ(toy_findings(steps, {.tick = append_lazily, .other = closes}), "");
    EXPECT_EQ(toy_findings(steps, {.tick = append_lazily}), "stop.endless_shutdown");
}

TEST(Lenient, DoesNotForgiveAnEndlessShutdown) {
    EXPECT_EQ(toy_findings("lenient on\nwait 250ms\nstop n1\n", {.tick = &ToyStore::append}),
              "stop.endless_shutdown");
}

// The server ends at its next tick, which a frozen clock never brings.
TEST(Lenient, LiftsTheFaultsOfAServerThatCannotStop) {
    const auto findings_with = [](const std::string& setup) {
        bool is_closing = false;
        const auto tick = [&](ToyStore& store) {
            if (is_closing) store.harness->leave(store.harness);
        };
        const auto other = [&](ToyStore&, const ww_event& event) {
            is_closing = is_closing || event.kind == WW_SHUT_DOWN;
        };
        return toy_findings(setup + "wait 250ms\nclock n1 freezes\nstop n1\nexpect n1 is down\n",
                            {.tick = tick, .other = other});
    };
    EXPECT_EQ(findings_with("lenient on\n"), "");
    EXPECT_EQ(findings_with(""), "stop.endless_shutdown");
}

TEST(OwnStore, BlamesTheAdapterForAChangeThatItDidNotReport) {
    const std::vector<std::function<void(const std::filesystem::path&)>> changes = {
        [](const auto& folder) { std::ofstream(folder / "other") << 'x'; },
        [](const auto& folder) { std::ofstream(folder / "log") << 'x'; },
        [](const auto& folder) { resize_file(folder / "log", 2); },
        [](const auto& folder) { remove(folder / "log"); }};
    for (const auto& change : changes) {
        const auto tick = [&change](ToyStore& store) {
            store.append();
            change(store.folder);
        };
        EXPECT_EQ(toy_findings("wait 150ms\nkill n1\nrestart n1\n", {.tick = tick}),
                  "adapter.unobserved_change");
    }
}

TEST(OwnStore, RefusesImpossibleReports) {
    const std::vector<std::function<void(ToyStore&)>> mistakes = {
        [](ToyStore& store) { store.report(WW_WRITE); },
        [](ToyStore& store) { store.report(WW_UNLINK); },
        [](ToyStore& store) { store.report(99); },
        [](ToyStore& store) {
            store.report(WW_CREATE_FILE, [](auto& change) { change.name = "../log"; });
        },
        [](ToyStore& store) { store.settle(7); },
        &ToyStore::recover};
    for (const auto& mistake : mistakes)
        EXPECT_EQ(toy_findings("wait 150ms\n", {.tick = mistake}), "adapter.bad_argument");
}

TEST(OwnStore, HasOneRealFolderAtATimeAndNoneAfterTheRun) {
    std::vector<std::filesystem::path> folders;
    const auto start = [&folders](ToyStore& store) {
        for (const auto& earlier : folders) EXPECT_FALSE(exists(earlier));
        EXPECT_TRUE(exists(folders.emplace_back(store.folder)));
        store.recover();
        store.harness->warn(store.harness, "careful");
    };
    const RunResult result = ToyStore::run(toy_power_loss, {start, &ToyStore::append});
    ASSERT_EQ(folders.size(), 2U);
    EXPECT_FALSE(exists(folders.back()));
    EXPECT_EQ(texts_of(result.warnings), std::vector<std::string>{"the adapter says: careful"});
}

TEST(EndOfAProcess, KeepsAllWritesOfOurOwnRaft) {
    for (const std::string step : {"kill", "stop", "crash"}) {
        const RunResult result = play(
            "nodes 1\ndisk sync 50ms crash losing\nc1 put x 1 -> ok\nc1 put x 2\nwait 20ms\n"
            "isolate n1 from c1\n" +
            step + " n1\nrestart n1\nawait store of n1 holds x = 2 within 2s\n");
        EXPECT_EQ(result.verdict, step == "crash" ? Verdict::liveness : Verdict::passed)
            << complaint(result);
    }
}

TEST(EndOfAProcess, ReservesNoWord) {
    const std::string text =
        "let kill = n1\nlet rename = n2\nlet read = n3\nlet posix = n1\n"
        "kill kill\ncrash rename before rename #1\ndisk read fails read once\ndisk posix "
        "full\nstop read\n";
    const Scenario scenario = scenario_of(text);
    ASSERT_EQ(scenario.steps.size(), 9U);
    EXPECT_EQ(scenario.steps[5].text, "crash rename before rename #1");
    EXPECT_EQ(scenario_of(print(scenario)), scenario);
}

}  // namespace
}  // namespace whitewater::scenarios
