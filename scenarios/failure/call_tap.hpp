// Watches the calls to the Raft under test, for a report or a debugger. It doesn't change the run.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "raft/guest/whitewater.h"
#include "scenarios/runner/run.hpp"
#include "sim/trace.hpp"

namespace whitewater::scenarios {

// A call, or something that another Raft did during its server's latest call. What our own Raft
// does is in the trace.
struct CallPart {
    enum class Kind : std::uint8_t {
        call,
        change,   // of the server's disk or state
        message,  // that it sends
        remark,   // a line of its log
    };

    Kind kind{};
    NodeId node;
    sim::Seq after = 0;  // the latest event of the trace
    Time time;
    std::string text;   // empty for a call that this event describes
    std::string words;  // of a message, in the library's own words
};

class CallTap final : public sim::Sink {
  public:
    // Gets each call just before it is made, and each action at once. So it knows the last call of
    // a run that ends its process.
    using Listener = std::function<void(const CallPart&)>;

    // Changes the options of one run, which this object must outlive. Its events still go to
    // `options.recording`, or else to `options.trace`. REQUIRES: `options.trace` is set, and no
    // other tap exists.
    CallTap(RunOptions& options, Listener listener);
    CallTap(const CallTap&) = delete;

    void tell(CallPart::Kind kind, NodeId node, std::string text, std::string words = {}) const;

    void on_record(const sim::Record& record, std::string_view text) override;
    void on_details(sim::Details details) override { next_.on_details(details); }
    void on_fact(const sim::Fact& fact) override { next_.on_fact(fact); }
    void on_remark(sim::Seq last, std::string_view text) override { next_.on_remark(last, text); }

  private:
    Listener listener_;
    raft::Traits traits_;
    sim::Collector collector_;
    sim::Sink& next_;
    sim::Seq last_ = 0;
};

// An adapter that passes each call on to another one. It works while this object lives.
struct TappedAdapter {
    ww_raft functions;  // their start() is that of the latest tap; the one below is this tap's
    std::function<void*(ww_harness*, const ww_start*)> start;
    std::function<ww_bytes()> state_of_call;  // from state() in the present call; else empty
};

// The listener gets parts without their event and their time. `real` must outlive the result.
TappedAdapter tap_adapter(const ww_raft& real, CallTap::Listener listener);

// Returns a factory for servers of the guest that tell `tap` about each call and each action. Both
// must outlive the factory, and the factory must outlive its servers.
kv::ConsensusFactory tapped_guest(const GuestRaft& guest, const CallTap& tap);

}  // namespace whitewater::scenarios
