// Puts the calls to another Raft into words, for calls.txt and for the comparison with a base.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <unordered_map>
#include <utility>

#include "raft/guest/call_watcher.hpp"
#include "scenarios/report/calls/call_tap.hpp"

namespace whitewater::scenarios {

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
