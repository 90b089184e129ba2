// The duties of a server: what it should do beyond staying safe, so that its features work.
//
// Raft survives most mistakes. If a leader ignores its window, or a voter never sends a refusal, no
// property breaks. Each duty counts the cases in which a server had something to do, and those in
// which it didn't. They read only what an adapter of whitewater.h can report, too.
//
// A case counts only if no fault can excuse the server. So a duty that demands an action relies on
// what the server has certainly received. One that forbids an action considers everything that it
// may have received.
//
// A watcher counts a case in one of two ways. If the event itself shows the outcome, the watcher
// calls Model::count_done(), count_neglected(), or count_case(). If the server still has to act,
// the watcher calls Model::expect() with a time limit and a test, and the model counts the case
// later. For example, n2 gets an append at 1.200 s, and must answer at once. With a heartbeat of
// 50 ms, that means within 12.5 ms. If n2 syncs until 1.204 s, its time runs from then. If it is
// paused or crashes first, the case doesn't count. table.hpp lists all duties.
#pragma once

#include <array>

#include "scenarios/advice/duties/model.hpp"

namespace whitewater::scenarios::duties {

// Each of these checks one area of a server's behavior. It sees an event before the model does.
void watch_labels(Model& model, const TrackedEvent& event);
void watch_candidates(Model& model, const TrackedEvent& event);
void watch_voters(Model& model, const TrackedEvent& event);
void watch_followers(Model& model, const TrackedEvent& event);
void watch_snapshots(Model& model, const TrackedEvent& event);
void watch_leaders(Model& model, const TrackedEvent& event);
void watch_requests(Model& model, const TrackedEvent& event);
void watch_clients(Model& model, const TrackedEvent& event);
// All watchers, in the order of their calls. watch_leaders() updates each Peer, and later ones rely
// on that.
inline constexpr std::array watchers = {watch_labels,    watch_candidates, watch_voters,
                                        watch_followers, watch_snapshots,  watch_leaders,
                                        watch_requests,  watch_clients};

// These tell the model of a request of the administrator, just before the server gets it.
void on_asked_to_change(Model& model, TrackedServer& server, const raft::ChangeMembers& request);
void on_asked_to_transfer(Model& model, TrackedServer& server, NodeId to);
// Checks the actions that are due by time alone, such as heartbeats. Call it about once per
// heartbeat.
void look_at_timers(Model& model, TrackedServer& server);
void look_at_election_timer(Model& model, TrackedServer& server);

}  // namespace whitewater::scenarios::duties
