// An adapter whose servers run two versions of a Raft, until these answer a call differently.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/report/calls/guest_tap.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "tools/whitewater/support/output/words.hpp"

namespace whitewater::tools {

// The actions of one version during a call.
struct VersionAnswer {
    std::vector<std::string> actions;
    std::string status;  // the server's new status; empty if it hasn't changed
    std::vector<std::string> log;
    bool has_crashed = false;  // one of the actions reports a crash

    bool is_empty() const { return actions.empty() && status.empty(); }
};

// One input to a server, and what each version did with it.
struct ComparedCall {
    NodeId server;
    std::string input;
    bool is_tick = false;
    VersionAnswer change{};
    VersionAnswer base{};
};

class SideBySideAdapter {
  public:
    // Which of the two versions get the next call.
    enum class Turn : std::uint8_t {
        both,
        // Both, but timers may fire at different times. If only the changed version acts on a tick,
        // the old one's clock advances until it acts, too. If the changed one doesn't act, the old
        // one doesn't get the tick.
        both_ignoring_timing,
        only_change,  // a server that starts in this way never runs the old version
        only_base,    // only the old version, because the changed one would crash in this call
    };

    // `turn` is asked before each call. Only one object may exist at a time. The Rafts must outlive
    // it.
    SideBySideAdapter(const scenarios::GuestRaft& change, const scenarios::GuestRaft& base,
                      std::function<Turn()> turn);
    SideBySideAdapter(const SideBySideAdapter&) = delete;

    // Returns the function that creates servers. They act as the changed version does, and throw
    // raft::ConsensusFailure at the first call that the old version answers differently.
    kv::ConsensusFactory factory();
    const std::optional<ComparedCall>& difference() const { return difference_; }

  private:
    struct Server;
    struct Side {
        const raft::guest::Adapter& adapter;
        scenarios::GuestTap tap;
    };

    void note_of_change(const scenarios::CallPart& part);
    ww_raft functions() const;
    void* start(ww_harness* harness, const ww_start& from);
    void start_base(Server& server, ww_start from);
    void step(Server& server, const ww_event& event);
    void step_base(Server& server, ww_event event);
    void call(Server& server, const std::function<void()>& change,
              const std::function<void()>& base);

    std::function<Turn()> turn_;
    Turn current_turn_{};
    ComparedCall call_;  // the call in progress
    Side change_;
    Side base_;
    scenarios::GuestRaft raft_;
    std::optional<ComparedCall> difference_;
};

}  // namespace whitewater::tools
