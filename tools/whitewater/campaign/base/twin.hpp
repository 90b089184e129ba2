// An adapter whose servers run two versions of a Raft, until these answer a call differently.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>

#include "scenarios/failure/call_tap.hpp"
#include "scenarios/runner/guest_raft.hpp"
#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

// The actions of one version during a call.
struct CallAnswer {
    Words actions;
    std::string status;  // empty: it hasn't changed
    Words log;

    bool is_empty() const { return actions.empty() && status.empty(); }
};

struct TwinCall {
    NodeId server;
    std::string input;
    bool is_tick = false;
    CallAnswer change{};
    CallAnswer base{};
};

class TwinAdapter {
  public:
    // Says which versions get a call.
    enum class Turn : std::uint8_t {
        both,
        // A change may move deadlines. If only the change acts on a tick, the base's clock advances
        // until it acts, too. If the change doesn't act, the base doesn't get the tick.
        both_in_their_own_time,
        only_change,  // its server then has no twin
        only_base,    // because the change would end the process
    };

    // `turn` is asked before each call. Only one object may exist at a time. The Rafts must outlive
    // it.
    TwinAdapter(const scenarios::GuestRaft& change, const scenarios::GuestRaft& base,
                std::function<Turn()> turn);
    TwinAdapter(const TwinAdapter&) = delete;

    // Its servers act as those of the change do. They fail at the first difference.
    kv::ConsensusFactory factory() { return raft_.factory(); }
    const std::optional<TwinCall>& difference() const { return difference_; }

  private:
    struct Server;
    struct Side {
        const raft::guest::Adapter& adapter;
        scenarios::TappedAdapter tapped;
    };

    Side side_of(const scenarios::GuestRaft& raft, CallAnswer& answer);
    ww_raft functions() const;
    void* start(ww_harness* harness, const ww_start& from);
    void start_base(Server& server, ww_start from);
    void step(Server& server, const ww_event& event);
    void step_base(Server& server, ww_event event);
    void call(Server& server, const std::function<void()>& change,
              const std::function<void()>& base);

    std::function<Turn()> turn_;
    Turn present_turn_{};
    TwinCall call_;  // the present one
    Side change_;
    Side base_;
    scenarios::GuestRaft raft_;
    std::optional<TwinCall> difference_;
};

}  // namespace whitewater::tools
