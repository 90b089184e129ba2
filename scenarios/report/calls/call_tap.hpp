// Watches the calls to the Raft under test, for a report or a debugger. It doesn't change the run.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <unordered_map>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "scenarios/run/run.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// One item in the list of calls: a call to a server's Raft, or an action of a guest (another
// library) during such a call. The actions of our own Raft are events of the trace instead.
struct CallPart {
    enum class Kind : std::uint8_t {
        call,
        change,   // a change of the server's disk or state
        message,  // a message that the server sends
        remark,   // a line that the server logs
    };

    // The parts that the list of calls, or the comparison with a base, treats specially.
    enum class Topic : std::uint8_t {
        other,
        tick,
        traffic,  // a message that leaves or arrives, or a write or sync that succeeds
        status,
        stall,
        crash,
        file_error,
    };

    Kind kind{};
    NodeId node;
    sim::Seq after = 0;  // the number of the last trace event before this item
    Time time;
    std::string text;   // empty if the event `after` already describes the call
    std::string words;  // the library's own description of a message
    Topic topic{};
};

class CallTap final : public sim::Sink {
  public:
    // A function that gets each call just before it is made, and each action at once. It therefore
    // sees the last call even if that call kills the process.
    using Listener = std::function<void(const CallPart&)>;

    // Installs the tap in the options of one run, which this object must outlive. The run's events
    // still go to `options.recording`, or else to `options.trace`. REQUIRES: `options.trace` is
    // set, and no other tap exists.
    CallTap(RunOptions& options, Listener listener);
    CallTap(const CallTap&) = delete;

    // Passes a call or an action to the listener, with the current event and time.
    void tell(CallPart part) const;

    void on_record(const sim::Record& record, std::string_view text) override;
    void on_details(sim::Details details) override { next_.on_details(details); }
    void on_fact(const sim::Fact& fact) override { next_.on_fact(fact); }
    void on_remark(sim::Seq last, std::string_view text) override { next_.on_remark(last, text); }

  private:
    Listener listener_;
    sim::Collector collector_;
    sim::Sink& next_;
    sim::Seq last_ = 0;
};

// Describes the calls to the servers of one guest, and their actions, in words.
class GuestTap {
  public:
    // `listener` gets the parts without event numbers and times.
    explicit GuestTap(CallTap::Listener listener) : listener_(std::move(listener)) {}
    GuestTap(const GuestTap&) = delete;

    // Returns the watcher for one start of a server. This object must outlive it.
    std::unique_ptr<raft::guest::CallWatcher> watch_server();

  private:
    class Watcher;
    struct SentMessage {
        std::string text;
        std::string words;  // the library's own
    };

    CallTap::Listener listener_;
    // The messages of all servers, so that a delivery can be described like its sending.
    std::unordered_map<std::uint64_t, SentMessage> sent_;
};

}  // namespace whitewater::scenarios
