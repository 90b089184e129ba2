// A foreign Raft behind whitewater.h, as an implementation of Consensus.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/consensus.hpp"
#include "raft/guest/adapter.hpp"
#include "raft/guest/call.hpp"
#include "raft/guest/disk.hpp"
#include "raft/guest/envelope.hpp"
#include "raft/guest/harness.hpp"
#include "raft/guest/observer.hpp"
#include "raft/guest/reporter.hpp"

namespace whitewater::raft::guest {

// Appends `data` to `out`, and returns where it is.
inline ByteRange append(ByteView data, Bytes& out) {
    const auto begin = static_cast<std::uint32_t>(out.size());
    out.insert(out.end(), data.begin(), data.end());
    return {begin, static_cast<std::uint32_t>(out.size())};
}

inline ByteView part_of(ByteView bytes, ByteRange range) {
    return bytes.subspan(range.begin, range.end - range.begin);
}

class Folder;
class OwnSnapshots;
class OwnStore;
class StatusFilter;
// Builds a real folder with these files. Throws ConsensusFailure if it can't.
using FolderMaker = std::shared_ptr<Folder> (*)(const sim::FileTree&);

// One server. Passes events to the adapter, and turns its actions into effects.
//
// It records the actions of a call, and then plays them in their order. A blocking save takes no
// time for the adapter, but the disk needs some. Until it is durable, the later actions and the
// next events wait, so a crash in the meantime prevents them. They wait for a slow state machine in
// the same way, unless the adapter applies late by itself.
class Guest final : public Consensus {
  public:
    // `adapter` must outlive the guest. Only one with files needs `make_folder`.
    Guest(Adapter& adapter, const Settings& settings, FolderMaker make_folder = nullptr);
    ~Guest() override;
    Guest(const Guest&) = delete;

    // These throw ConsensusFailure if the server gives up or does something impossible.
    void start(LocalTime now, const DiskImage& disk, Effects& effects) override;
    void step(LocalTime now, const Input& input, Effects& effects) override;
    void resume(Effects& effects) override;
    bool shut_down(LocalTime now, Effects& effects) override;

    void attach(const StateMachine& machine) override {
        state_machine_ = &machine;
        reporter_.attach(machine);
    }
    std::string stacks() const override;

    // Not used: Effects::applied says what to apply.
    Committed committed(Index index) const override;

  private:
    friend struct Harness;
    friend class OwnStore;

    struct Event {
        std::uint32_t kind = 0;
        ByteView data = {};
        std::uint64_t id = 0;
        NodeId peer = nobody;
        MessageKind message = MessageKind::other;  // if it is a message
        Envelope::Claim claim{};
        Term vote{};  // the term in which the message grants one
    };
    // An event that came while the server was busy, with its data.
    struct Waiting {
        Event event;
        Bytes data;
        EntryId configured;  // the configuration that the server was known to use then
    };
    struct Save {
        Token token;
        std::uint64_t id = 0;  // 0: the adapter doesn't want to know when it is durable
        Index last;            // of the log
    };
    struct Original {  // a message that the server may retransmit
        std::uint64_t hash = 0;
        std::uint64_t after_save = 0;
    };
    // The reason why an applied command is not the next one in the log.
    struct Mismatch {
        const char* variant = "";
        std::string sentence;
    };

    // n1's store has lost its snapshot, and the library panics in the same call because it misses
    // entries. The loss is the bug.
    template <class CallOfAdapter>
    auto with_first_failure(CallOfAdapter call) {
        try {
            return call();
        } catch (const ConsensusFailure&) {
            if (failure_ && failure_->name == "storage") throw ConsensusFailure(*failure_);
            throw;
        }
    }

    // -- starting.cpp
    void boot();
    void warn_of_promoted_learners();

    // -- guest.cpp: events
    void set_clock(LocalTime now);
    void accept(const Packet& packet);
    void accept(const Event& event);
    void accept(const Propose& proposal);
    void accept(const Compact& state);
    bool has_applied(Index index) const;
    bool is_early_state_due() const;
    void accept(const ChangeMembers& request);
    void deadline_passed();
    void deliver(const Event& event);
    void call_step(const Event& event);
    std::uint64_t told_apply_delay_us() const;
    std::uint32_t told_disk_faults() const;
    static std::string_view word_for(const Event& event);
    void begin_call();
    void end_call();
    void synced(const Synced& sync);
    void go_on();
    void conclude();
    bool is_blocked() const;
    bool is_recovering() const;
    bool is_busy() const { return is_blocked() || played_ < call_.actions.size(); }
    const ww_status& latest_status() const { return call_.statuses[call_.status_count - 1].fields; }

    // -- planning.cpp: changes of members
    Configuration reported_members() const;
    void deliver_next_step(const Event& request);
    void retire_if_removed();

    // -- harness.cpp and actions.cpp: record what the adapter asks for during a call
    template <class Act>
    static void perform(ww_harness* harness, const char* function, Demand demand, Act act);
    bool admit(Demand demand);
    ww_save checked(ww_save save);
    OwnStore& own_store();
    void save(ww_save save);
    void send(const ww_message& message);
    std::optional<Original> original_of(const ww_message& message);
    void refuse(std::uint64_t id, NodeId leader);
    void serve_read(std::uint64_t id, Index index);
    void report();
    void report(const ww_status& status);
    void note(std::string_view line);
    void stall(std::uint64_t duration_us, std::string_view place);
    void fail(std::string name, std::string variant, std::string sentence);
    void fail(const ww_crash& crash);

    // -- applying.cpp: what it applies
    void apply(std::uint64_t index, ByteView command);
    std::optional<Mismatch> find_entries();
    void require_entries();
    std::optional<Mismatch> find_entry(Call::Applying& applying);
    std::optional<Mismatch> find_entry_in(const Log& log, Call::Applying& applying);
    Index skip_others(const Log& log, Index end) const;
    Call::Part apply_others_up_to(const Log& log, Index end);
    void apply_others(Index end);
    void restore(Index index, ByteView state);
    ByteView state_at(Index index);

    // -- state/own_state.cpp: a state machine of its own
    bool has_own_state() const { return adapter_.supports(WW_OWN_STATE); }
    Guest& with_our_state();
    void answer(const ww_answer& given);
    void observe(const ww_observation& given);
    void say(std::variant<OwnAnswer, SequenceItem> said);
    void play_said(std::size_t position);
    void follow_own_applied(Index applied);

    // -- state/hidden_log.cpp: a whole server
    bool hides_log() const { return adapter_.supports(WW_HIDDEN_LOG); }
    void start_hidden();
    void show_hidden(const ww_status& status);

    // -- playback.cpp: lets the actions take effect
    void play();
    bool begins_to_wait(const Call::Action& action);
    void play(const Call::Saving& saving);
    void play(const Call::Sending& sending);
    void play(const Call::Restoring& restoring);
    void play(const Call::Applying& applying);
    void play(const Refused& refused);
    void play(const ReadAnswer& answer);
    void play(const Call::Reporting& reporting);
    bool has_open_commit() const;
    void follow_commit();
    void place_commands(Call::Part changes);
    ByteRange copy_out(ByteRange range);

    Adapter& adapter_;
    Settings settings_;
    std::unique_ptr<Harness> harness_;
    void* server_ = nullptr;
    std::vector<ww_member> members_;
    Disk disk_;
    FolderMaker make_folder_;
    std::unique_ptr<OwnStore> store_;  // null unless the server keeps its own files
    bool stays_member_ = false;  // it halts or shuts down, so Call::leaves only ends its process
    std::unique_ptr<OwnSnapshots> own_snapshots_;  // null unless it has its own state
    std::unique_ptr<StatusFilter> filter_;
    Observer observer_;
    Call call_;
    std::size_t played_ = 0;  // the count of its actions that have taken effect
    Reporter reporter_{adapter_, call_, disk_, observer_};
    const StateMachine* state_machine_ = nullptr;
    std::array<std::uint64_t, max_nodes + 1> sent_{};  // messages to each server
    std::optional<OrderedLinks> links_;                // if the adapter needs them
    std::vector<Original> originals_;                  // only with WW_RETRANSMITS
    std::optional<ConsensusFailure> failure_;
    bool has_formed_ = false;  // it has called formed()

    LocalTime machine_now_;
    std::int64_t clock_offset_ = 0;  // added to the machine's clock, so that it never goes back
    std::int64_t now_us_ = 0;
    std::int64_t lease_end_us_ = 0;
    std::int64_t tick_us_ = 0;          // when the server wants WW_TICK; 0: never
    std::int64_t applies_at_us_ = 0;    // a slow state machine blocks it until then; 0: it doesn't
    bool has_applied_in_call_ = false;  // or has begun to wait for that
    std::int64_t next_retirement_us_ = 0;
    NodeId successor_;  // of the latest try to retire

    bool may_follow_commit_ = false;  // a call or a save has ended since follow_commit()
    Token durable_;
    Token blocked_until_;          // the last blocking save
    std::deque<Save> saves_;       // that are not durable yet
    std::uint64_t last_save_ = 0;  // the last ID of a save
    std::uint64_t awaited_ = 0;    // the highest ID that a message waits for
    std::uint64_t saved_ = 0;      // the ID to report with WW_SAVED; 0: none
    std::deque<Waiting> waiting_;

    std::vector<std::size_t> unplaced_;  // the call's Applying actions that have no entry yet
    Index applied_;                      // including the actions that haven't taken effect
    Index last_command_;
    Index said_applied_;  // in its last status
    Snapshot restored_;
    Snapshot asked_state_;                 // the latest result of state()
    std::optional<Snapshot> early_state_;  // waits until the server has applied its index
    Index offered_;                        // the last index of WW_SNAPSHOT_TAKEN
    Index wanted_;                         // the last index of take_snapshot()
    Effects* effects_ = nullptr;
};

}  // namespace whitewater::raft::guest
