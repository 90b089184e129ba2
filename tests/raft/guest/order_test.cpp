// The actions of a call take effect in their order, and the status fits in between.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "raft/guest/guest.hpp"
#include "tests/raft/guest/scripted_adapter.hpp"

namespace whitewater::raft::guest {
namespace {

using guest_tests::Script;

void send(ww_harness& harness, std::uint32_t kind, std::uint64_t term, std::uint64_t after = 0) {
    ww_message message{};
    message.struct_size = sizeof message;
    message.to = 2;
    message.kind = kind;
    message.term = term;
    message.after_save = after;
    harness.send(&harness, &message);
}

void append_configuration(ww_harness& harness, std::uint64_t id, std::uint64_t index) {
    const ww_entry entry{1, WW_CONFIGURATION, 0, {}};
    ww_save save{};
    save.struct_size = sizeof save;
    save.id = id;
    save.term = 1;
    save.first_index = index;
    save.entries = &entry;
    save.entry_count = 1;
    harness.save(&harness, &save);
}

// Writes down what the effects say, in the order in which a replica executes them.
class GuestOrder : public ::testing::Test {
  protected:
    void start(std::uint64_t needs = 0) {
        raft_ = guest_tests::adapter_for(script);
        raft_.needs = needs;
        raft_.supports = supports;
        Settings settings;
        settings.self = node(1);
        settings.voters = NodeSet::first(3);
        status.role = WW_FOLLOWER;
        status.match_index = matches_.data();
        guest_.emplace(adapter_.emplace(raft_), settings);
        guest_->start(LocalTime{1}, DiskImage{}, effects_);
    }

    // Returns what happens until the server blocks or has done everything.
    std::string call(const std::function<void(ww_harness&)>& act, Envelope envelope = {}) {
        script.step = [this, act](ww_harness& harness, const ww_event&) {
            const auto once = act;
            script.step = nullptr;
            once(harness);
        };
        Bytes packet;
        envelope.write(packet);
        return step(Packet{node(2), packet});
    }
    std::string end_sync() {
        const FileSync sync = syncs_.at(0);
        syncs_.pop_front();
        return step(Synced{sync.token, sync.file, SyncOutcome::durable});
    }

    // Makes it the leader of term 1, with one entry.
    void lead() {
        start();
        call([this](ww_harness& h) {
            Script::append(h, 0, 1, 1, "a");
            status.role = WW_LEADER;
            status.term = 1;
        });
        end_sync();
    }

    std::string step(const Input& input) {
        std::string story;
        guest_->step(LocalTime{2}, input, effects_);
        tell(story);
        while (effects_.has_more) {
            guest_->resume(effects_);
            tell(story);
        }
        return story;
    }

    Script script;
    ww_status& status = script.status;
    NodeSet counted_votes;
    std::uint64_t supports = WW_SUPPORTS_MEMBERSHIP;
    Index recounted;  // the last commit while the members were known

  private:
    void tell(std::string& story) {
        const auto add = [&story](const std::string& words) {
            if (!words.empty()) story += (story.empty() ? "" : ", ") + words;
        };
        for (const Observation& seen : effects_.observations) {
            add(words_for(seen));
            if (seen.kind == ObservationKind::vote_received) counted_votes.insert(seen.peer);
            if (seen.kind == ObservationKind::unreported &&
                seen.detail == static_cast<std::uint8_t>(Evidence::configurations))
                knows_members_ = false;
            if (seen.kind == ObservationKind::commit_advanced && knows_members_)
                recounted = seen.entry.index;
        }
        if (!effects_.writes.empty()) add("write");
        syncs_.insert(syncs_.end(), effects_.syncs.begin(), effects_.syncs.end());
        for (const Outgoing& message : effects_.messages)
            add(message.after > effects_.durable ? "hold"
                : message.precedes_save          ? "send early"
                                                 : "send");
        for (const Applied& each : effects_.applied)
            add(fmt::format("apply {}", each.entry.index.value));
        if (effects_.has_left) add("leave");
    }

    static std::string words_for(const Observation& seen) {
        const std::uint64_t index = seen.entry.index.value;
        const ObservationKind kind = seen.kind;
        if (kind == ObservationKind::role_changed) return name_of(seen.role);
        if (kind == ObservationKind::term_changed) return fmt::format("term {}", seen.term.value);
        if (kind == ObservationKind::appended) return fmt::format("append {}", index);
        if (kind == ObservationKind::truncated) return fmt::format("truncate {}", index);
        if (kind == ObservationKind::commit_advanced) return fmt::format("commit {}", index);
        if (kind == ObservationKind::configured) return fmt::format("members of {}", index);
        const bool is_about_acks = Evidence{seen.detail} == Evidence::acks_sent;
        return kind == ObservationKind::unreported && is_about_acks ? "acks unknown" : "";
    }

    std::vector<std::uint64_t> matches_ = std::vector<std::uint64_t>(3);
    ww_raft raft_{};
    bool knows_members_ = true;
    std::optional<Adapter> adapter_;
    std::optional<Guest> guest_;
    Effects effects_;
    std::deque<FileSync> syncs_;
};

void vote_and_then_save(ww_harness& harness) {
    send(harness, WW_REQUEST_VOTE_REPLY, 0);
    Script::save(harness, 0, 0, 2);
    send(harness, WW_PLAIN_MESSAGE, 0);
}

TEST_F(GuestOrder, AMessageBeforeABlockingSaveLeavesBeforeIt) {
    start();
    EXPECT_EQ(call(vote_and_then_save), "send early, write");
    EXPECT_EQ(end_sync(), "send");
}

TEST_F(GuestOrder, AnAdapterCanAskForItsSavesToComeFirst) {
    start(WW_NEEDS_SAVES_FIRST);
    EXPECT_EQ(call(vote_and_then_save), "write");
    EXPECT_EQ(end_sync(), "send, send");
}

TEST_F(GuestOrder, ASaveBeginsOnlyWhenTheBlockingOneBeforeItHasEnded) {
    start();
    EXPECT_EQ(call([this](ww_harness& h) {
                  Script::save(h, 0, 1, 1);
                  Script::save(h, 0, 2, 1);
                  status.role = WW_CANDIDATE;
                  status.term = 2;
              }),
              "term 1, write");
    EXPECT_EQ(end_sync(), "term 2, write");
    EXPECT_EQ(end_sync(), "candidate");
}

TEST_F(GuestOrder, ACommandThatIsAppliedBeforeItsSaveIsAppliedBeforeIt) {
    lead();
    EXPECT_EQ(call([this](ww_harness& h) {
                  h.apply(&h, 1, {"a", 1});
                  h.apply(&h, 2, {"b", 1});
                  Script::append(h, 0, 2, 1, "b");
                  status.commit_index = 2;
              }),
              "commit 1, append 2, commit 2, apply 1, apply 2, write");
}

TEST_F(GuestOrder, ALeaderCommitsBeforeItStepsDown) {
    lead();
    EXPECT_EQ(call([this](ww_harness&) {
                  status.role = WW_FOLLOWER;
                  status.commit_index = 1;
              }),
              "commit 1, follower");
}

TEST_F(GuestOrder, ALeaderStepsDownBeforeItTakesEntriesOfAnotherOne) {
    lead();
    const auto replace = [this](ww_harness& h) {
        Script::append(h, 1, 1, 2, "b");
        status.role = WW_FOLLOWER;
        status.term = 2;
        status.commit_index = 1;
    };
    EXPECT_EQ(call(replace, {1, 1, {}, MessageKind::append_entries}),
              "follower, term 2, truncate 1, append 1, commit 1, write");
}

TEST_F(GuestOrder, NoMessageCarriesACommitThatTheCheckersDontKnow) {
    lead();
    EXPECT_EQ(call([this](ww_harness& h) {
                  send(h, WW_APPEND_ENTRIES, 1);
                  Script::append(h, 0, 2, 1, "b");
                  status.commit_index = 1;
              }),
              "commit 1, send early, append 2, write");
}

TEST_F(GuestOrder, AServerWhoseMessagesWaitForItsVoteLeadsOnceThatIsDurable) {
    start();
    EXPECT_EQ(call([this](ww_harness& h) {
                  Script::save(h, 1, 1, 1);
                  send(h, WW_APPEND_ENTRIES, 1, 1);
                  status.role = WW_LEADER;
                  status.term = 1;
              }),
              "term 1, write, hold");
    EXPECT_EQ(end_sync(), "leader");
}

TEST_F(GuestOrder, AVoteThatStillWaitsForTheServerIsNotCounted) {
    start();
    call([this](ww_harness& h) {
        Script::append(h, 0, 1, 1, "a");
        status.role = WW_LEADER;
        status.term = 1;
    });
    call([](ww_harness&) {}, {1, 1, Term{1}, MessageKind::request_vote_reply});
    EXPECT_EQ(end_sync(), "leader");
    EXPECT_EQ(counted_votes, NodeSet::of(node(1)));
}

TEST_F(GuestOrder, AReportShowsAStateThatTheCallOnlyPassesThrough) {
    start();
    EXPECT_EQ(call([this](ww_harness& h) {
                  status.role = WW_PRE_CANDIDATE;
                  h.report(&h);
                  status.role = WW_FOLLOWER;
              }),
              std::string(name_of(Role::pre_candidate)) + ", follower");
}

TEST_F(GuestOrder, MembersThatChangeWhenAWriteEndsComeFromThatWrite) {
    lead();
    EXPECT_EQ(call([](ww_harness& h) { append_configuration(h, 1, 2); }), "append 2, write");
    EXPECT_EQ(call([](ww_harness& h) { append_configuration(h, 2, 3); }), "append 3, write");
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    status.members = two.data();
    status.member_count = 2;
    EXPECT_EQ(end_sync(), "members of 2");
}

TEST_F(GuestOrder, ACommitBeyondMembersThatWereJustAppliedIsNotRecountedByTheOldOnes) {
    supports |= WW_APPLIES_MEMBERS;
    lead();
    call([this](ww_harness& h) {
        append_configuration(h, 1, 2);
        Script::append(h, 2, 3, 1, "b");
        status.commit_index = 1;
    });
    const std::vector<ww_member> one = {{1, 1}};
    const auto shrink = [&](ww_harness&) {
        status.members = one.data();
        status.member_count = 1;
        status.members_index = 2;
        status.commit_index = 3;
    };
    EXPECT_EQ(call(shrink), "commit 3, members of 2");
    EXPECT_EQ(recounted, Index{1});
}

TEST_F(GuestOrder, MembersReturnToTheOldOnesOnlyWithTheSaveThatRemovesTheirEntry) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    call([&](ww_harness& h) {
        append_configuration(h, 0, 2);
        status.members = two.data();
        status.member_count = 2;
    });
    end_sync();
    const auto replace = [this](ww_harness& h) {
        Script::save(h, 0, 2);
        Script::append(h, 0, 2, 2, "b");
        status.role = WW_FOLLOWER;
        status.term = 2;
        status.members = nullptr;
        status.member_count = 0;
    };
    EXPECT_EQ(call(replace, {1, 1, {}, MessageKind::append_entries}), "follower, term 2, write");
    EXPECT_EQ(end_sync(), "truncate 2, append 2, members of 0, write");
}

TEST_F(GuestOrder, MembersWhoseEntryWasRemovedDoNotWaitForALaterSave) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    status.members = two.data();
    status.member_count = 2;
    call([](ww_harness& h) { append_configuration(h, 0, 2); });
    end_sync();
    const auto replace = [this](ww_harness& h) {
        ww_save truncation{};
        truncation.struct_size = sizeof truncation;
        truncation.term = status.term = 2;
        truncation.first_index = 2;
        h.save(&h, &truncation);
        Script::append(h, 0, 2, 2, "b");
        status.role = WW_FOLLOWER;
        status.members = nullptr;
    };
    EXPECT_EQ(call(replace, {1, 1, {}, MessageKind::append_entries}),
              "follower, term 2, truncate 2, append 2, members of 0, write");
}

TEST_F(GuestOrder, ACommitThatOnlyTheNewVotersCanMakeFollowsTheirEntry) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    const std::vector<ww_member> three = {{1, 1}, {2, 1}, {3, 1}};
    const std::vector<std::uint64_t> matches = {2, 0, 2};
    status.members = two.data();
    status.member_count = 2;
    call([](ww_harness& h) { append_configuration(h, 1, 2); });
    status.members = three.data();
    status.member_count = 3;
    status.match_index = matches.data();
    status.commit_index = 2;
    EXPECT_EQ(call([](ww_harness& h) { append_configuration(h, 2, 3); }),
              "append 3, members of 3, commit 2, write");
}

TEST_F(GuestOrder, ARequestThatWaitedWhileTheMembersChangedIsDropped) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    call([](ww_harness& h) {
        Script::append(h, 0, 2, 1, "b");
        append_configuration(h, 0, 3);
    });
    const ChangeMembers request{Configuration(NodeSet::first(3))};
    step(request);
    end_sync();
    end_sync();
    EXPECT_EQ(script.calls.back(), "step 6");

    call([&](ww_harness& h) {
        Script::append(h, 0, 4, 1, "c");
        append_configuration(h, 0, 5);
        status.members = two.data();
        status.member_count = 2;
    });
    step(request);
    end_sync();
    end_sync();
    EXPECT_EQ(script.calls.back(), "step 2");
}

TEST_F(GuestOrder, AnUnknownMessageMattersOnlyIfItActsAsAnAcknowledgement) {
    lead();
    const Envelope unknown{1, 1, {}, MessageKind::other, Envelope::Claim::unknown};
    EXPECT_EQ(call([](ww_harness&) {}, unknown), "");
    EXPECT_EQ(call([this](ww_harness&) { status.commit_index = 1; }, unknown),
              "acks unknown, commit 1");
}

TEST_F(GuestOrder, AServerThatLeavesDoesNothingAfterThat) {
    lead();
    EXPECT_EQ(call([this](ww_harness& h) {
                  send(h, WW_APPEND_ENTRIES, 1);
                  status.commit_index = 1;
                  h.leave(&h);
                  send(h, WW_APPEND_ENTRIES, 1);
              }),
              "commit 1, send, leave");
}

}  // namespace
}  // namespace whitewater::raft::guest
