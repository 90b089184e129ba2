// One server behind whitewater.h: how the core's inputs and outputs look in C.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/core/raft.hpp"
#include "raft/guest/whitewater.h"
#include "tests/dialects/outbox.hpp"
#include "tests/dialects/saves.hpp"
#include "tests/dialects/spoken.hpp"

namespace whitewater::dialects {

// A call of the harness can hold several steps of the core. It does what a correct library would,
// and no more: if the core lets a message leave too early, it does leave too early.
class Server {
  public:
    Server(ww_harness* harness, const ww_start& from) : Server(harness, from, Found(from)) {}

    void step(const ww_event& event);
    void status(ww_status& out);

  private:
    struct KeptMessage {
        NodeId from;
        Bytes bytes;
    };

    Server(ww_harness* harness, const ww_start& from, Found found);

    bool keeps(const ww_event& event) const;
    void handle(const ww_event& event);
    void receive(NodeId from, ByteView bytes);
    void propose(std::uint64_t id, ByteView command);
    void finish();
    std::optional<raft::Event> next_step();
    bool may_compact(raft::Index index) const;
    void leave_if_removed();

    // actions.cpp
    void run(const raft::Event& event);
    void step_core(const raft::Event& event);
    void commit_in_memory();
    void act();
    void answer_reads();
    void apply();
    void report();
    void report_status();
    void replay_first_members(const ww_start& from);

    ww_harness* harness_;
    raft::Settings settings_;
    raft::Raft raft_;
    Memory memory_;
    Saves saves_;
    Outbox outbox_;
    raft::Output output_;
    LocalTime now_;
    raft::Index applied_;
    bool must_restore_ = false;  // the core has installed a snapshot
    std::vector<raft::ReadAnswer> reads_;

    // For habits
    raft::Index recovered_;             // the last entry of the snapshot that it started with
    raft::Index led_up_to_;             // its commit index at the last early tick
    std::uint64_t snapshot_every_ = 0;  // it takes the harness's first offer as its pace
    raft::Index early_commit_;
    raft::Token leads_until_;  // its status says so until this write is durable
    bool is_unsaved_ = false;  // its first entries are only in memory
    std::vector<KeptMessage> kept_;
    LocalTime chores_due_ = LocalTime::never();
    bool was_member_ = false;  // of a committed configuration

    // The status points to these.
    std::vector<ww_member> members_;
    std::array<std::uint64_t, max_nodes + 1> match_{};
    std::array<std::uint8_t, max_nodes + 1> votes_received_{};
    raft::Configuration listed_;  // in members_
    NodeSet votes_;
};

}  // namespace whitewater::dialects
