// Runs servers of our own Raft with lost, delayed, and duplicated messages and with crashes, and
// checks them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/safety/safety.hpp"
#include "raft/server.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::raft {

// This is not the simulator, only a list of packets, disks that sync at some time, and a random
// choice of what happens next. The same seed gives the same schedule.
class RandomSchedule {
  public:
    struct Options {
        std::uint32_t servers = 3;
        std::uint64_t seed = 1;
        Switch pre_vote = Switch::off;
        EvidenceSet missing = {};  // the checker doesn't get the observations of this evidence
    };
    explicit RandomSchedule(const Options& options);

    // Runs `events` random events. Stops early if a property breaks.
    void run(std::uint32_t events);
    // Restarts stopped servers, delivers all messages, and makes a few writes. If the servers
    // converge, checks the final state and returns true.
    bool settle();

    SafetyChecker safety;

  private:
    struct PacketInFlight {
        NodeId from;
        NodeId to;
        Bytes bytes;
    };
    struct Waiting {
        Outgoing message;
        Bytes bytes;
    };
    struct Sync {
        FileSync request;
        Bytes covers;  // the file when the sync was requested
    };
    struct Member {
        NodeId self;
        Settings settings;
        std::optional<Server> server;  // nullopt while it is down
        std::array<Bytes, file_count> written;
        std::array<Bytes, file_count> durable;
        std::vector<Sync> syncs;
        std::vector<Waiting> waiting;
        std::vector<EntryId> proposed;  // not yet applied
        Effects effects;
        Index applied;
        std::uint64_t state = 0;
    };

    std::uint64_t draw(std::uint64_t below);
    Member& draw_member();
    void run_event();
    void deliver(std::size_t position);
    void time_out(Member& m);
    void sync_one(Member& m);
    void propose(Member& m);
    void crash(Member& m);
    void restart(Member& m);
    void step(Member& m, const Input& input);
    void carry_out(Member& m);
    void send_ready_messages(Member& m, Token durable);
    void send(Member& m, const Waiting& waiting);
    void apply(Member& m, Index to);
    void observe(const Observation& o);

    EvidenceSet missing_;
    std::vector<Member> members_;
    std::vector<PacketInFlight> in_flight_;
    LocalTime now_{};
    Key key_;
    std::uint64_t draws_ = 0;
    std::uint64_t event_ = 0;
};

// A schedule has neither membership changes nor leases. See membership_test.cpp for these checks.
inline constexpr std::array beyond_schedules{Check::overlapping_quorums,
                                             Check::one_change_at_a_time,
                                             Check::latest_configuration, Check::exclusive_lease};

}  // namespace whitewater::raft
