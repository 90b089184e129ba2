// Tests how a Guest treats the actions of its adapter, step by step.
#include "raft/guest/harness/guest.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/raft/guest/scripted_adapter.hpp"

namespace whitewater::raft::guest::guest_test {
namespace {

using guest_tests::Script;

class GuestTest : public ::testing::Test {
  protected:
    void start() {
        raft_ = guest_tests::adapter_for(script_);
        raft_.needs = needs_;
        adapter_.emplace(raft_);
        Settings settings;
        settings.self = node(1);
        settings.voters = NodeSet::first(3);
        guest_.emplace(*adapter_, settings);
        guest_->start(LocalTime{1'000}, DiskImage{}, effects_);
    }
    void step(const Input& input, std::int64_t us = 2'000) {
        guest_->step(LocalTime{us}, input, effects_);
    }
    // Returns a message without content.
    Packet packet_from(std::uint32_t server) {
        message_.clear();
        Envelope{1, 1, {}}.write(message_);
        return {node(server), message_};
    }
    // Ends the first sync that is in progress.
    void end_sync() {
        ASSERT_FALSE(syncs_.empty());
        const FileSync sync = syncs_.front();
        syncs_.erase(syncs_.begin());
        step(Synced{sync.token, sync.file, SyncOutcome::durable});
        note_syncs();
    }
    void note_syncs() { syncs_.append_range(effects_.syncs); }
    bool observed(ObservationKind kind) const {
        return std::ranges::contains(effects_.observations, kind, &Observation::kind);
    }
    // Returns the failure that the next packet causes; empty if there is none.
    std::string failure_of(const std::function<void(ww_harness&)>& act) {
        script_.step = [act](ww_harness& harness, const ww_event&) { act(harness); };
        try {
            step(packet_from(2));
        } catch (const ConsensusFailure& failure) {
            return failure.name + ": " + failure.sentence;
        }
        return {};
    }

    Script script_;
    std::uint64_t needs_ = 0;
    ww_raft raft_{};
    std::optional<Adapter> adapter_;
    std::optional<Guest> guest_;
    Effects effects_;
    std::vector<FileSync> syncs_;
    Bytes message_;
};

TEST_F(GuestTest, RefusesACallWithTooManyActions) {
    start();
    const auto logging = [](std::uint64_t lines) {
        return [lines](ww_harness& harness) {
            for (std::uint64_t i = 0; i < lines; ++i) harness.log(&harness, "");
        };
    };
    EXPECT_EQ(failure_of(logging(most_actions)), "");
    EXPECT_EQ(failure_of(logging(most_actions)), "") << "each call counts by itself";
    EXPECT_TRUE(failure_of(logging(most_actions + 1)).contains("limit of 1000000 actions"));
}

// The sizes are wrong, so the guest would crash if it copied anything.
TEST_F(GuestTest, RefusesACallWithTooMuchBeforeItCopiesThat) {
    const ww_bytes huge{"", most_bytes + 1};
    ww_entry entry{};
    entry.data = huge;
    const ww_key key{huge, {}};
    const auto saving = [&](std::size_t entries, std::size_t keys) {
        ww_save save{};
        save.struct_size = sizeof save;
        save.first_index = 1;
        save.entries = &entry;
        save.entry_count = entries;
        save.keys = &key;
        save.key_count = keys;
        return [save](ww_harness& harness) { harness.save(&harness, &save); };
    };
    const std::function<void(ww_harness&)> acts[] = {
        [&](ww_harness& harness) { harness.apply(&harness, 1, huge); },
        [&](ww_harness& harness) { harness.restore(&harness, 1, {"", SIZE_MAX}); },
        [&](ww_harness& harness) {
            ww_message message{};
            message.struct_size = sizeof message;
            message.to = 2;
            message.data = huge;
            harness.send(&harness, &message);
        },
        saving(1, 0),
        saving(most_actions, 0),
        saving(0, 1),
    };
    for (const auto& act : acts) {
        guest_.reset();
        start();
        EXPECT_EQ(failure_of(act).find("too much: n1: one call of the adapter exceeds"), 0U);
    }
}

TEST_F(GuestTest, DeliversEventsAndEndsWithACrash) {
    start();
    step(packet_from(2));
    step(ReadRequest{{1}});
    guest_.reset();
    EXPECT_EQ(script_.calls, (std::vector<std::string>{"start", "step 2", "step 5", "crash"}));
}

TEST_F(GuestTest, HidesARoleUntilItsBlockingSaveIsDurable) {
    start();
    script_.step = [this](ww_harness& harness, const ww_event&) {
        Script::save(harness, 0, 1, 1);
        Script::send(harness, 2);
        script_.status.role = WW_CANDIDATE;
        script_.status.term = 1;
    };
    step(packet_from(2));
    note_syncs();
    EXPECT_FALSE(observed(ObservationKind::role_changed));
    EXPECT_TRUE(observed(ObservationKind::voted));
    EXPECT_TRUE(effects_.messages.empty());

    script_.step = nullptr;
    step(packet_from(3));  // has to wait
    EXPECT_EQ(script_.calls.size(), 2U);
    end_sync();
    EXPECT_TRUE(observed(ObservationKind::role_changed));
    EXPECT_EQ(effects_.messages.size(), 1U);
    ASSERT_TRUE(effects_.rare().has_more);
    guest_->resume(effects_);
    EXPECT_EQ(script_.calls.size(), 3U);
}

TEST_F(GuestTest, ReportsASaveOnceItIsDurable) {
    start();
    script_.step = [](ww_harness& harness, const ww_event& event) {
        if (event.kind == WW_MESSAGE) Script::append(harness, 7, 1, 1, "x");
        if (event.kind == WW_SAVED) {
            EXPECT_EQ(event.id, 7U);
        }
    };
    step(packet_from(2));
    note_syncs();
    EXPECT_TRUE(observed(ObservationKind::appended));
    end_sync();
    EXPECT_EQ(script_.calls.back(), "step 3");
}

TEST_F(GuestTest, KeepsTheServersClockFromGoingBack) {
    std::vector<std::uint64_t> times;
    script_.step = [&times](ww_harness&, const ww_event& event) { times.push_back(event.now_us); };
    start();
    step(packet_from(2), 5'000);
    step(packet_from(2), 3'000);
    step(packet_from(2), 3'500);
    EXPECT_EQ(times, (std::vector<std::uint64_t>{5'000, 5'000, 5'500}));
}

TEST_F(GuestTest, NamesWhatAnAdapterDoesWrong) {
    start();
    const auto failure = [this](const std::function<void(ww_harness&)>& act) {
        start();
        return failure_of(act);
    };
    const auto starts_with = [](const std::string& text, const std::string& begin) {
        return text.substr(0, begin.size()) == begin ? begin : text;
    };
    const std::string adapter = "adapter: n1: ";
    const auto send_to_itself = [](ww_harness& h) { Script::send(h, 1); };
    EXPECT_EQ(starts_with(failure(send_to_itself), adapter), adapter);
    const auto wait_for_nothing = [](ww_harness& h) { Script::send(h, 2, 9); };
    EXPECT_EQ(starts_with(failure(wait_for_nothing), adapter), adapter);
    const auto fail = [](ww_harness& h) { h.fail(&h, "no memory"); };
    EXPECT_EQ(failure(fail), "failure: n1: no memory");
    const auto vote_for_a_client = [](ww_harness& h) { Script::save(h, 1, 1, 99); };
    EXPECT_EQ(starts_with(failure(vote_for_a_client), adapter), adapter);
    const auto apply_nothing = [](ww_harness& h) { h.apply(&h, 1, {"x", 1}); };
    EXPECT_EQ(starts_with(failure(apply_nothing), "impossible state: "), "impossible state: ");
}

TEST_F(GuestTest, AppliesEachCommandInOrder) {
    start();
    script_.step = [](ww_harness& harness, const ww_event&) {
        Script::append(harness, 1, 1, 1, "a");
        Script::append(harness, 2, 2, 1, "b");
        harness.apply(&harness, 0, {"a", 1});
        harness.apply(&harness, 2, {"b", 1});
    };
    step(packet_from(2));
    ASSERT_EQ(effects_.rare().applied.size(), 2U);
    EXPECT_EQ(effects_.rare().applied[1].entry, (EntryId{{1}, {2}}));
    EXPECT_EQ(as_text(effects_.view(effects_.rare().applied[1].command)), "b");
}

TEST_F(GuestTest, AcceptsACommandThatIsAppliedBeforeItIsSaved) {
    start();
    script_.step = [](ww_harness& harness, const ww_event&) {
        harness.apply(&harness, 1, {"a", 1});
        Script::append(harness, 1, 1, 1, "a");
    };
    step(packet_from(2));
    EXPECT_EQ(effects_.rare().applied.size(), 1U);
}

TEST_F(GuestTest, ReadsAnOlderVersionOfAStruct) {
    start();
    script_.step = [](ww_harness& harness, const ww_event&) {
        ww_save save{};
        save.struct_size = offsetof(ww_save, first_index);
        save.term = 3;
        save.first_index = 99;  // not part of that version
        harness.save(&harness, &save);
    };
    step(packet_from(2));
    EXPECT_TRUE(observed(ObservationKind::persisting));
    EXPECT_FALSE(observed(ObservationKind::appended));
}

TEST(OrderedLinksTest, DropMessagesThatWereOvertakenOrComeTwice) {
    OrderedLinks links;
    const Envelope first{1, 1, {}};
    const Envelope second{1, 2, {}};
    EXPECT_TRUE(links.accept(node(1), second));
    EXPECT_FALSE(links.accept(node(1), second));
    EXPECT_FALSE(links.accept(node(1), first));
    const Envelope after_a_restart{2, 1, {}};
    EXPECT_TRUE(links.accept(node(1), after_a_restart));
}

TEST(AdapterTest, RefusesWhatItCannotUse) {
    Script script;
    ww_raft raft = guest_tests::adapter_for(script);
    EXPECT_EQ(Adapter::problem_with(&raft), "");
    raft.header_version = WW_HEADER_VERSION + 1;
    EXPECT_NE(Adapter::problem_with(&raft), "");
    raft = guest_tests::adapter_for(script);
    raft.step = nullptr;
    EXPECT_NE(Adapter::problem_with(&raft), "");
    EXPECT_NE(Adapter::problem_with(nullptr), "");
}

}  // namespace
}  // namespace whitewater::raft::guest::guest_test
