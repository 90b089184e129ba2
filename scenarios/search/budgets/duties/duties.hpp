// The duties of a server: what it should do beyond staying safe, so that its features work.
//
// Raft survives most mistakes. If a leader ignores its window, or a voter never sends a refusal, no
// property breaks. Each duty counts the cases in which a server had something to do, and those in
// which it didn't. They read only what an adapter of whitewater.h can report, too.
//
// A case counts only if no fault can excuse the server. So a duty that demands an action relies on
// what the server has certainly received. One that forbids an action considers everything that it
// may have received.
#pragma once

#include <array>

#include "scenarios/search/budgets/duties/model.hpp"

namespace whitewater::scenarios::duties {

// Each of these checks one area of a server's behavior. It sees an event before the model does.
void watch_labels(Model& at, const TrackedEvent& event);
void watch_candidates(Model& at, const TrackedEvent& event);
void watch_voters(Model& at, const TrackedEvent& event);
void watch_followers(Model& at, const TrackedEvent& event);
void watch_snapshots(Model& at, const TrackedEvent& event);
void watch_leaders(Model& at, const TrackedEvent& event);
void watch_requests(Model& at, const TrackedEvent& event);
void watch_clients(Model& at, const TrackedEvent& event);
// All watchers, in the order of their calls. watch_leaders() updates each Peer, and later ones rely
// on that.
inline constexpr std::array watchers = {watch_labels,    watch_candidates, watch_voters,
                                        watch_followers, watch_snapshots,  watch_leaders,
                                        watch_requests,  watch_clients};

void on_asked_to_change(Model& at, TrackedServer& s, const raft::ChangeMembers& request);
void on_asked_to_transfer(Model& at, TrackedServer& s, NodeId to);
// Checks the actions that are due by time alone, such as heartbeats. Call it about once per
// heartbeat.
void look_at_timers(Model& at, TrackedServer& s);
void look_at_election_timer(Model& at, TrackedServer& s);

}  // namespace whitewater::scenarios::duties
