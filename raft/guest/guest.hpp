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
#include "raft/guest/disk.hpp"
#include "raft/guest/envelope.hpp"
#include "raft/guest/harness.hpp"
#include "raft/guest/observer.hpp"

namespace whitewater::raft::guest {

// Appends `data` to `out`, and returns where it is.
inline ByteRange append(ByteView data, Bytes& out) {
    const auto begin = static_cast<std::uint32_t>(out.size());
    out.insert(out.end(), data.begin(), data.end());
    return {begin, static_cast<std::uint32_t>(out.size())};
}

// One server. Passes events to the adapter, and turns its actions into effects.
//
// A blocking save takes no time for the adapter, but the disk needs some. Until it is durable,
// the server is busy: its messages, its new role, and what it applied stay hidden, and its next
// events wait. So after a crash in the meantime, nobody knows more than the disk does.
class Guest final : public Consensus {
  public:
    // `adapter` must outlive the guest.
    Guest(Adapter& adapter, const Settings& settings);
    ~Guest() override;
    Guest(const Guest&) = delete;

    // Both throw ConsensusFailure if the server gives up or does something impossible.
    void start(LocalTime now, const DiskImage& disk, Effects& effects) override;
    void step(LocalTime now, const Input& input, Effects& effects) override;

    // Not used: Effects::applied says what to apply.
    Committed committed(Index index) const override;

  private:
    friend struct Harness;

    struct Event {
        std::uint32_t kind = 0;
        ByteView data = {};
        std::uint64_t id = 0;
        NodeId peer = nobody;
        MessageKind message = MessageKind::other;  // if it is a message
    };
    // An event that came while the server was busy, with its data.
    struct Waiting {
        Event event;
        Bytes data;
    };
    struct Save {
        Token token;
        std::uint64_t id = 0;  // 0: the adapter doesn't want to know when it is durable
    };
    struct Message {
        Outgoing outgoing;
        std::uint64_t after_save = 0;
    };
    struct CommandToApply {
        std::uint64_t index = 0;  // 0: the next one
        ByteRange command;
    };
    // The results of a call, besides saves and messages.
    struct Results {
        std::vector<CommandToApply> asked;  // not checked against the log yet
        std::vector<Refused> refused;
        std::vector<Applied> applied;
        std::vector<ReadAnswer> reads;
        Bytes commands;                  // the applied ones
        std::optional<Restore> restore;  // points into restored_
    };

    // -- guest.cpp: events
    void set_clock(LocalTime now);
    void boot();
    void accept(const Packet& packet);
    void accept(const Event& event);
    void accept(const Compact& state);
    void accept(const ChangeMembers& request);
    void deliver(const Event& event);
    static std::string_view word_for(const Event& event);
    void synced(const Synced& sync);
    void catch_up();
    void conclude(LocalTime now);
    bool is_busy() const { return busy_until_ > durable_; }

    // -- actions.cpp: what the adapter asks for during a call
    template <class Act>
    static void perform(ww_harness* harness, const char* function, Act act);
    void save(const ww_save& save);
    void send(const ww_message& message);
    Outgoing described(const ww_message& message);
    void apply(std::uint64_t index, ByteView command);
    void apply_commands();
    void apply_command(const CommandToApply& asked);
    void apply_others_up_to(Index end);
    void refuse(std::uint64_t id, NodeId leader);
    void serve_read(std::uint64_t id, Index index);
    void restore(Index index, ByteView state);
    void fail(std::string name, std::string variant, std::string sentence);

    // -- report.cpp: what becomes visible after a call
    ww_status status();
    void report();
    void reveal(const ww_status& status);
    void report_members(const ww_status& status);
    void place_commands();
    void release_messages();

    Adapter& adapter_;
    Settings settings_;
    std::unique_ptr<Harness> harness_;
    void* server_ = nullptr;
    std::vector<ww_member> members_;
    Disk disk_;
    Observer observer_;
    std::array<std::uint64_t, max_nodes + 1> sent_{};  // messages to each server
    std::optional<OrderedLinks> links_;                // if the adapter needs them
    std::optional<ConsensusFailure> failure_;

    std::int64_t clock_offset_ = 0;  // added to the machine's clock, so that it never goes back
    std::int64_t now_us_ = 0;
    std::int64_t lease_end_us_ = 0;
    std::int64_t tick_us_ = 0;  // when the server wants WW_TICK; 0: never

    Token durable_;
    Token busy_until_;             // the last blocking save
    std::deque<Save> saves_;       // that are not durable yet
    std::uint64_t last_save_ = 0;  // the last ID of a save
    std::uint64_t saved_ = 0;      // the ID to report with WW_SAVED; 0: none
    std::deque<Waiting> waiting_;

    std::vector<Observation> written_;  // what changed on disk during the call
    std::vector<Message> messages_;     // that were sent during the call
    Results results_;
    Index applied_;
    Snapshot restored_;
    Index offered_;       // the last index of WW_SNAPSHOT_TAKEN
    Index wanted_;        // the last index of take_snapshot()
    Index bootstrapped_;  // the last entry that was there before the first start
    Effects* effects_ = nullptr;
};

}  // namespace whitewater::raft::guest
