// An adapter that passes each call on to another one, and tells a CallTap about it.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "scenarios/failure/call_tap.hpp"
#include "scenarios/runner/guest_raft.hpp"

namespace whitewater::scenarios {

class GuestTap {
  public:
    // Both must outlive this object.
    GuestTap(const raft::guest::Adapter& real, const CallTap& tap);
    GuestTap(const GuestTap&) = delete;

    kv::ConsensusFactory factory() { return tapped_.factory(); }

  private:
    // The real adapter gets it as its harness, and the real harness as its server.
    struct Server : ww_harness {
        GuestTap* owner = nullptr;
        ww_harness* real_harness = nullptr;
        void* real_server = nullptr;
        NodeId id;
        std::vector<ww_member> first_members;
        std::string status;  // the latest one, in words
    };
    struct Message {
        std::string text;
        std::string words;
    };

    static ww_raft tapped(ww_raft functions);
    static void* start(ww_harness* harness, const ww_start* from);
    static void step(void* tapped, const ww_event* event);
    static void status(void* tapped, ww_status* status);
    static void send(ww_harness* tapped, const ww_message* given);
    static void tap_actions(ww_harness& harness);
    // Tells the tap, and returns the real harness.
    static ww_harness* told(ww_harness* tapped, CallPart::Kind kind, std::string text);

    const raft::guest::Adapter& real_;
    const CallTap& tap_;
    GuestRaft tapped_;
    std::deque<Server> servers_;  // all that ever started, because an adapter may keep its harness
    // By sender, receiver, and the hash of their bytes, which are all that a receiver gets.
    std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint64_t>, Message> sent_;
};

}  // namespace whitewater::scenarios
