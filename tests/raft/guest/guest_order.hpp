// A fixture that tells in which order the actions of a scripted adapter take effect.
#pragma once

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "raft/guest/harness/guest.hpp"
#include "tests/raft/guest/scripted_adapter.hpp"

namespace whitewater::raft::guest {

// Writes down what the effects say, in the order in which a replica executes them.
class GuestOrder : public ::testing::Test, StateMachine {
  protected:
    using Script = guest_tests::Script;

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
        guest_->attach(*this);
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
        guest_->step(now, input, effects_);
        tell(story);
        while (effects_.rare().has_more) {
            guest_->resume(effects_);
            tell(story);
        }
        return story;
    }

    Script script;
    LocalTime now{2};
    bool are_commits_true = true;
    ww_status& status = script.status;
    NodeSet counted_votes;
    Index highest_match;
    std::uint64_t supports = WW_SUPPORTS_MEMBERSHIP;
    Index recounted;  // the last commit while the members were known

  private:
    State state_after(const std::optional<Restore>& /*restore*/,
                      const std::vector<Committed>& /*entries*/) const override {
        return {};
    }
    bool is_committed(EntryId /*entry*/) const override { return are_commits_true; }

    void tell(std::string& story) {
        const auto add = [&story](const std::string& words) {
            if (!words.empty()) story += (story.empty() ? "" : ", ") + words;
        };
        for (const Observation& seen : effects_.observations) {
            add(words_for(seen));
            if (seen.kind == ObservationKind::vote_received) counted_votes.insert(seen.peer);
            if (seen.kind == ObservationKind::match_advanced)
                highest_match = std::max(highest_match, seen.entry.index);
            if (seen.kind == ObservationKind::unreported &&
                seen.detail == static_cast<std::uint8_t>(Evidence::configurations))
                knows_members_ = false;
            if (seen.kind == ObservationKind::commit_advanced && knows_members_)
                recounted = seen.entry.index;
        }
        if (!effects_.writes.empty()) add("write");
        syncs_.append_range(effects_.syncs);
        for (const Outgoing& message : effects_.messages) {
            if (message.after > effects_.durable)
                add("hold");
            else
                add(message.precedes_save ? "send early" : "send");
        }
        for (const Applied& applied : effects_.rare().applied)
            add(fmt::format("apply {}", applied.entry.index.value));
        if (effects_.rare().has_left) add("leave");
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
        if (kind != ObservationKind::unreported) return "";
        if (Evidence{seen.detail} == Evidence::changes) return "changes unknown";
        return Evidence{seen.detail} == Evidence::acks_sent ? "acks unknown" : "";
    }

    std::vector<std::uint64_t> matches_ = std::vector<std::uint64_t>(3);
    ww_raft raft_{};
    bool knows_members_ = true;
    std::optional<Adapter> adapter_;
    std::optional<Guest> guest_;
    Effects effects_;
    std::deque<FileSync> syncs_;
};

}  // namespace whitewater::raft::guest
