// The saves of another Raft come back as they were, and its log reaches the trace.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "kv/cluster/observers/offline.hpp"
#include "raft/guest/harness/guest.hpp"
#include "scenarios/run/run.hpp"
#include "tests/raft/guest/scripted_adapter.hpp"

namespace whitewater::scenarios::kept_state_test {
namespace {

using guest_tests::Script;
using raft::guest::view_of;

RunResult run_alone(Script& script, const std::string& steps, RunOptions options = {}) {
    const ww_raft raft = guest_tests::adapter_for(script);
    raft::guest::Adapter adapter(raft);
    options.consensus = [&adapter](const raft::Settings& settings) {
        return std::make_unique<raft::guest::Guest>(adapter, settings);
    };
    return run(parse("nodes 1\nliveness off\n" + steps, "alone.scenario").value(), options);
}

std::string words_for(const ww_start& from) {
    std::string words = fmt::format("term {} vote {} snapshot {} log from {}:", from.term,
                                    from.voted_for, from.snapshot.index, from.first_index);
    for (const ww_entry& entry : std::span(from.entries, from.entry_count))
        words += fmt::format(" {}", entry.term);
    for (const ww_key& saved : std::span(from.keys, from.key_count))
        words += fmt::format(" {}={}", as_text(view_of(saved.key)), as_text(view_of(saved.value)));
    return words;
}

// Saves in the first life, and returns what the second one finds.
std::string found_after(const std::function<void(ww_harness&)>& save,
                        const std::string& crash = "wait 1s\ncrash n1\n", std::uint64_t seed = 1) {
    Script script;
    script.status.role = WW_FOLLOWER;
    script.status.next_tick_us = 100'000;
    script.step = [&](ww_harness& harness, const ww_event& event) {
        script.status.next_tick_us = 0;
        if (event.kind == WW_TICK) save(harness);
    };
    std::string found;
    script.start = [&](ww_harness&, const ww_start& from) { found = words_for(from); };
    RunOptions options;
    options.seed = seed;
    run_alone(script, crash + "restart n1\nwait 1ms\n", options);
    return found;
}

void save(ww_harness& harness, ww_save fields, const std::vector<ww_entry>& entries = {},
          const std::vector<ww_key>& keys = {}) {
    fields.struct_size = sizeof fields;
    fields.entries = entries.data();
    fields.entry_count = entries.size();
    fields.keys = keys.data();
    fields.key_count = keys.size();
    harness.save(&harness, &fields);
}

ww_save in_term(std::uint64_t term, std::uint64_t first_index = 0) {
    ww_save fields{};
    fields.term = term;
    fields.first_index = first_index;
    return fields;
}

ww_entry noop(std::uint64_t term) {
    return {term, WW_NOOP, 0, {}};
}

// Saves three entries, and a snapshot of the first two.
void save_a_snapshot(ww_harness& harness, std::uint32_t keeps_log) {
    save(harness, in_term(1, 1), {noop(1), noop(1), noop(1)}, {{{"k", 1}, {"v", 1}}});
    ww_save fields = in_term(1);
    fields.snapshot = {2, 1, harness.state(&harness, 2), {}};
    fields.keeps_log = keeps_log;
    save(harness, fields);
}

// n1 holds `old_entries` of term 1, and installs a snapshot up to entry 2 of term 2 that leaves
// them on its disk. It then saves `later` from index 3 on. Returns where the checkers see its log
// end after a restart.
std::uint64_t end_of_recovered_log(std::size_t old_entries, const std::vector<ww_entry>& later) {
    Script script;
    script.start = [&](ww_harness& harness, const ww_start& from) {
        if (from.incarnation > 1) return;
        save(harness, in_term(2, 1), {noop(2), noop(2)});
        const std::string state(as_text(view_of(harness.state(&harness, 2))));
        save(harness, in_term(2, 1), std::vector<ww_entry>(old_entries, noop(1)));
        ww_save installed = in_term(2);
        installed.snapshot = {2, 2, {state.data(), state.size()}, {}};
        installed.keeps_log = 1;
        save(harness, installed);
        if (!later.empty()) save(harness, in_term(2, 3), later);
    };
    sim::Trace trace;
    RunOptions options;
    options.trace = &trace;
    run_alone(script, "wait 50ms\ncrash n1\nrestart n1\n", options);
    kv::ObservationDecoder decoder(trace);
    std::uint64_t end = 0;
    for (const sim::Record& event : trace.records)
        if (const auto seen = decoder.observation(event);
            seen && seen->kind == raft::ObservationKind::recovered)
            end = seen->entry.index.value;
    return end;
}

TEST(GuestDisk, OnlyEntriesThatWereSavedAfterASnapshotContinueItOverOldOnes) {
    EXPECT_EQ(end_of_recovered_log(2, {noop(2)}), 3U);
    EXPECT_EQ(end_of_recovered_log(5, {noop(2), noop(2)}), 4U);
    EXPECT_EQ(end_of_recovered_log(5, {}), 2U);
    EXPECT_EQ(end_of_recovered_log(5, {noop(1)}), 2U);
}

TEST(GuestDisk, KeepsTheLastValueOfEachKey) {
    EXPECT_EQ(found_after([](ww_harness& h) {
                  save(h, in_term(1), {}, {{{"b", 1}, {"1", 1}}, {{"gone", 4}, {"1", 1}}});
                  save(h, in_term(1), {}, {{{"b", 1}, {"2", 1}}, {{"a", 1}, {"3", 1}}});
                  save(h, in_term(1), {}, {{{"gone", 4}, {}}});
                  Script::save(h, 0, 2, 1);
              }),
              "term 2 vote 1 snapshot 0 log from 1: a=3 b=2");
}

TEST(GuestDisk, CanCrashBetweenTwoSavesButNotWithinOne) {
    const auto two_saves = [](ww_harness& h) {
        save(h, in_term(1), {}, {{{"a", 1}, {"1", 1}}, {{"b", 1}, {"1", 1}}});
        save(h, in_term(2), {}, {{{"a", 1}, {"2", 1}}, {{"b", 1}, {"2", 1}}});
    };
    std::set<std::string> found;
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
        found.insert(found_after(two_saves, "crash n1 after write #2\nwait 1s\n", seed));
    EXPECT_EQ(found, (std::set<std::string>{"term 1 vote 0 snapshot 0 log from 1: a=1 b=1",
                                            "term 2 vote 0 snapshot 0 log from 1: a=2 b=2"}));
}

TEST(GuestDisk, DoesNotRepairATermOrAVoteThatWasTakenBack) {
    EXPECT_EQ(found_after([](ww_harness& h) {
                  Script::save(h, 0, 5, 1);
                  Script::save(h, 0, 5, 0);
              }),
              "term 5 vote 0 snapshot 0 log from 1:");
    EXPECT_EQ(found_after([](ww_harness& h) {
                  Script::save(h, 0, 5, 1);
                  save(h, in_term(3, 1), {noop(4), noop(2)});
              }),
              "term 3 vote 0 snapshot 0 log from 1: 4 2");
}

TEST(GuestDisk, CompactsTheLogWithTheSnapshotOrApartFromIt) {
    EXPECT_EQ(found_after([](ww_harness& h) { save_a_snapshot(h, 0); }),
              "term 1 vote 0 snapshot 2 log from 3: 1 k=v");
    EXPECT_EQ(found_after([](ww_harness& h) { save_a_snapshot(h, 1); }),
              "term 1 vote 0 snapshot 2 log from 1: 1 1 1 k=v");
    EXPECT_EQ(found_after([](ww_harness& h) {
                  save_a_snapshot(h, 1);
                  ww_save compaction = in_term(1);
                  compaction.compact_index = 1;
                  save(h, compaction);
              }),
              "term 1 vote 0 snapshot 2 log from 2: 1 1 k=v");
}

// Makes the server a cluster of one, which calls `applied` after each command.
void lead_alone(Script& script, const std::function<void(ww_harness&, std::uint64_t)>& applied) {
    script.status.role = WW_LEADER;
    script.status.term = 1;
    script.start = [](ww_harness& harness, const ww_start&) { Script::save(harness, 0, 1, 1); };
    script.step = [&script, applied](ww_harness& harness, const ww_event& event) {
        if (event.kind != WW_PROPOSE) return;
        const std::uint64_t index = ++script.status.commit_index;
        ww_save fields = in_term(1, index);
        fields.voted_for = 1;
        save(harness, fields, {{1, WW_COMMAND, 0, event.data}});
        harness.apply(&harness, index, event.data);
        applied(harness, index);
    };
}

constexpr const char* two_writes = "c1 put x 1 -> ok\nc1 put x 2 -> ok\nwait 1s\n";

// The checkers compare a snapshot with the state after its last entry.
TEST(GuestState, IncludesTheCommandsOfTheSameCall) {
    Script script;
    std::set<std::string> states;
    lead_alone(script, [&states](ww_harness& harness, std::uint64_t index) {
        ww_save fields = in_term(1);
        fields.voted_for = 1;
        fields.snapshot = {index, 1, harness.state(&harness, index), {}};
        states.emplace(as_text(view_of(fields.snapshot.state)));
        save(harness, fields);
    });
    const RunResult result = run_alone(script, two_writes);
    EXPECT_EQ(result.verdict, Verdict::passed) << result.findings.front().sentence;
    EXPECT_EQ(states.size(), 2U);
}

TEST(GuestState, IsRefusedForAnIndexThatIsNotTheAppliedOne) {
    Script script;
    lead_alone(script, [](ww_harness& harness, std::uint64_t) { harness.state(&harness, 1); });
    const RunResult result = run_alone(script, two_writes);
    ASSERT_FALSE(result.findings.empty());
    EXPECT_EQ(result.findings.front().id, "adapter.bad_argument");
}

TEST(GuestState, EntriesWithoutAnIndexAreRefused) {
    Script script;
    script.status.next_tick_us = 1'000;
    script.step = [](ww_harness& harness, const ww_event&) {
        save(harness, in_term(1), {noop(1)});
    };
    const RunResult result = run_alone(script, "wait 1s\n");
    ASSERT_FALSE(result.findings.empty());
    EXPECT_TRUE(result.findings.front().sentence.contains("To keep the log, give no entries"));
}

TEST(GuestState, AnEmptyCommandIsAFindingAndNoInternalError) {
    Script script;
    lead_alone(script, [](ww_harness&, std::uint64_t) {});
    script.step = [step = script.step](ww_harness& harness, ww_event event) {
        event.data = {};
        step(harness, event);
    };
    const RunResult result = run_alone(script, two_writes);
    ASSERT_FALSE(result.findings.empty());
    EXPECT_EQ(result.findings.front().id, "impossible_state.other_command");
}

// A follower that the test steps itself, and whose saves never end.
class GuestThatAppliesLate : public ::testing::Test {
  protected:
    GuestThatAppliesLate() {
        script.status.role = WW_FOLLOWER;
        script.status.term = 1;
        guest_.start(LocalTime{1}, raft::DiskImage{}, effects_);
    }

    // Returns the indexes that the state machine applies after that call.
    std::string call(const std::function<void(ww_harness&)>& act) {
        script.step = [this, act](ww_harness& harness, const ww_event& event) {
            if (event.kind == WW_MESSAGE) act(harness);
            if (event.kind == WW_SNAPSHOT_TAKEN) offered.push_back(event.id);
        };
        Bytes packet;
        raft::guest::Envelope{}.write(packet);
        return step(raft::Packet{node(2), packet});
    }

    std::string step(const raft::Input& input) {
        std::string applied;
        for (guest_.step(LocalTime{2}, input, effects_);; guest_.resume(effects_)) {
            for (const raft::Applied& command : effects_.rare().applied)
                applied += std::to_string(command.entry.index.value);
            if (!effects_.rare().has_more) return applied;
        }
    }

    void attach(const raft::StateMachine& machine) { guest_.attach(machine); }

    // Saves four entries, of which 1 and 3 are commands. Then a snapshot up to 9 replaces them.
    void save_a_log_and_a_snapshot() {
        call([this](ww_harness& h) {
            ww_save fields = in_term(1, 1);
            fields.id = 1;
            const ww_entry command{1, WW_COMMAND, 0, {"a", 1}};
            save(h, fields, {command, {1, WW_CONFIGURATION, 0, {}}, command, noop(1)});
            const raft::Snapshot state =
                raft::guest::SealedState::seal({{9}, {}, 0}, raft::Log({{1}, {9}}, 0), {});
            fields = in_term(1);
            fields.id = 2;
            fields.snapshot = {9, 1, raft::guest::bytes_of(state.bytes()), {}};
            save(h, fields);
            script.status.commit_index = 9;
        });
    }

    Script script;
    std::vector<std::uint64_t> offered;

  private:
    static raft::Settings first_of_three() {
        raft::Settings settings;
        settings.self = node(1);
        settings.voters = NodeSet::first(3);
        return settings;
    }

    ww_raft raft_ = guest_tests::adapter_for(script);
    raft::guest::Adapter adapter_{raft_};
    raft::guest::Guest guest_{adapter_, first_of_three()};
    raft::Effects effects_;
};

TEST_F(GuestThatAppliesLate, GetsNoSnapshotBeforeItHasAppliedTheIndex) {
    call([this](ww_harness& h) {
        ww_save fields = in_term(1, 1);
        fields.id = 1;
        save(h, fields, {noop(1), noop(1)});
        script.status.commit_index = 2;
        script.status.applied_index = 1;
    });
    step(raft::Compact{{2}, {}, 0});
    EXPECT_TRUE(offered.empty());
    call([this](ww_harness&) { script.status.applied_index = 2; });
    EXPECT_EQ(offered, std::vector<std::uint64_t>{2});
}

TEST_F(GuestThatAppliesLate, MayApplyOlderEntriesBeforeItRestoresASavedSnapshot) {
    save_a_log_and_a_snapshot();
    EXPECT_EQ(call([](ww_harness& h) { h.apply(&h, 1, {"a", 1}); }), "1");
    EXPECT_EQ(call([](ww_harness& h) { h.apply(&h, 0, {"a", 1}); }), "23");
}

TEST_F(GuestThatAppliesLate, MayTakeAnOlderSnapshotBeforeItRestoresASavedOne) {
    struct : raft::StateMachine {
        State state_after(const std::optional<raft::Restore>&,
                          const std::vector<raft::Committed>&) const override {
            return {};
        }
    } const machine;
    attach(machine);
    save_a_log_and_a_snapshot();
    call([](ww_harness& h) {
        h.apply(&h, 1, {"a", 1});
        const auto taken = raft::guest::SealedState::open(view_of(h.state(&h, 2)), {2});
        EXPECT_EQ(taken.contents.last(), (raft::EntryId{{1}, {2}}));
        EXPECT_EQ(taken.configured, (raft::EntryId{{1}, {2}}));
    });
}

TEST_F(GuestThatAppliesLate, MayGoOnFromAnOlderSnapshotThatItDoesNotKeep) {
    save_a_log_and_a_snapshot();
    const auto goes_back = [](ww_harness& h) {
        const raft::Snapshot state =
            raft::guest::SealedState::seal({{6}, {}, 0}, raft::Log({{1}, {6}}, 0), {});
        h.restore(&h, 6, raft::guest::bytes_of(state.bytes()));
        ww_save fields = in_term(1, 7);
        fields.id = 3;
        save(h, fields, {noop(1), {1, WW_COMMAND, 0, {"b", 1}}});
        h.apply(&h, 8, {"b", 1});
    };
    EXPECT_EQ(call(goes_back), "78");
}

TEST_F(GuestThatAppliesLate, MustRestoreASavedSnapshotBeforeItAppliesLaterEntries) {
    save_a_log_and_a_snapshot();
    call([](ww_harness& h) { Script::append(h, 3, 10, 1, "b"); });
    try {
        call([](ww_harness& h) { h.apply(&h, 0, {"b", 1}); });
        FAIL() << "it was applied";
    } catch (const raft::ConsensusFailure& failure) {
        EXPECT_EQ(failure.variant, "not_restored");
    }
}

TEST(GuestLog, IsInTheTraceAndChangesNothingElse) {
    const auto run_with = [](const char* line, sim::Trace* trace) {
        Script script;
        lead_alone(script, [line](ww_harness& harness, std::uint64_t index) {
            harness.log(&harness, line);
            harness.log(&harness, line == nullptr ? nullptr : std::to_string(index).c_str());
        });
        RunOptions options;
        options.trace = trace;
        return run_alone(script, two_writes, options).fingerprint;
    };
    sim::Trace trace;
    EXPECT_EQ(run_with("applied", &trace), run_with(nullptr, nullptr));
    std::vector<std::string> logged;
    for (const sim::Record& event : trace.records)
        if (event.kind == sim::Kind::deliver && event.node == node(1))
            logged.emplace_back(trace.text_of(event.seq));
    EXPECT_EQ(logged, (std::vector<std::string>{"applied\n1", "applied\n2"}));
}

TEST(GuestLog, KeepsTheLinesBeforeAFailure) {
    Script script;
    script.start = [](ww_harness& harness, const ww_start&) {
        harness.log(&harness, "last words");
        harness.fail(&harness, "no memory");
    };
    sim::Trace trace;
    RunOptions options;
    options.trace = &trace;
    EXPECT_EQ(run_alone(script, "wait 1s\n", options).verdict, Verdict::safety);
    EXPECT_EQ(trace.texts.at(0).text, "last words");
}

}  // namespace
}  // namespace whitewater::scenarios::kept_state_test
