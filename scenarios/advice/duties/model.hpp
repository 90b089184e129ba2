// Follows the servers of a run, and counts how often each does or neglects a duty: something that
// it should do, such as answering a request.
#pragma once

#include <array>
#include <bitset>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "raft/invariants/judge/traits.hpp"
#include "scenarios/advice/budgets/counts.hpp"
#include "scenarios/advice/budgets/duty_table.hpp"
#include "scenarios/advice/duties/state.hpp"
#include "scenarios/language/setup.hpp"

namespace whitewater::scenarios::duties {

// The kinds of events that the watchers tell apart. Most are verbs whose subject is the server.
enum class Trigger : std::uint8_t {
    nothing,  // an event that is ignored
    other,    // an event that updates the model, but demands nothing of a server
    sends,
    gets,
    answers_client,
    gets_request,
    changes_role,
    changes_term,
    changes_members,
    votes,
    appends,
    commits,
    takes_snapshot,
    saves,
    writes,
};
Trigger trigger_of(const sim::Record& record);

// One event of the trace, prepared for the checks of a server's behavior.
struct TrackedEvent {
    Trigger what;
    const sim::Record& record;
    TrackedServer& server;
    TrackedMessage* message = nullptr;
    bool is_intact = false;       // the message is neither damaged, nor a copy, nor overtaken
    bool can_handle_now = false;  // it is intact, and no save or stall can be blocking the server
    raft::Configuration members{};

    bool is(Trigger trigger) const { return what == trigger; }
    // Returns true if the server receives a message whose kind the adapter doesn't name.
    bool gets_unknown_message() const {
        return is(Trigger::gets) && message->kind == MessageKind::other;
    }
};

// One occasion on which a duty applied to a server.
struct DutyCase {
    bool is_neglected = false;
};

// The time limit of an expectation that the server must meet without any delay.
inline constexpr Duration same_instant{};

// The state of all servers as the trace shows it, and the actions still expected of them.
class Model {
  public:
    Model(const Setup& setup, std::set<Feature> lacking, raft::Traits its_traits);

    // For each event, call advance_to() first. Then call read() and follow() if the event is at a
    // server, or follow_others() if it isn't.
    void advance_to(Time time);
    TrackedEvent read(Trigger what, const sim::Record& record, sim::Details details);
    void follow(const TrackedEvent& event);
    void follow_others(const sim::Record& record, sim::Details details);

    Time now() const { return now_; }
    sim::Seq seq() const { return seq_; }
    TrackedServer& operator[](NodeId id) { return servers_[id.value]; }
    bool has(Feature feature) const { return !lacking_.contains(feature); }
    bool is_reported(raft::Evidence what) const { return !unreported_[std::to_underlying(what)]; }
    // Returns the client's operation if it is a read that needs no entry.
    OperationId read_of(NodeId client) const { return reads_[client.value]; }
    bool is_current(NodeId client, OperationId op) const { return invoked_[client.value] == op; }
    // Returns the last event in which any server answered the client.
    sim::Seq answer_to(NodeId client) const { return answers_[client.value]; }
    bool is_faultless() const { return is_faultless_; }  // no fault has been injected so far
    bool has_seen_fetch() const { return has_seen_fetch_; }
    bool is_snapshot_wanted() const { return snapshot_wanted_; }

    // Returns true if no election timeout that began at `since` can have passed for the server.
    bool is_within_timeout(const TrackedServer& server, Time since) const;
    // Returns how long the server has certainly run undisturbed since `since`, by its own clock.
    Duration time_since(const TrackedServer& server, Time since) const;
    // Like time_since(), but counts only from the server's last sync, which may have blocked it.
    Duration free_time_since(const TrackedServer& server, Time since) const;
    // Returns true if no sync, stall, or other fault can be blocking the server now.
    bool is_unblocked(const TrackedServer& server) const {
        return server.syncs == 0 && server.disturbed_until <= now_;
    }
    // Returns true if the link has lately lost nothing. After a loss, a transport may drop messages
    // until it has reconnected.
    bool is_link_steady(const TrackedServer& server, NodeId other) const;
    // Returns true if the Raft has threads, and so sends its requests as RPCs. Those time out, and
    // may queue behind each other.
    bool uses_rpcs() const { return uses_rpcs_; }
    // Returns true if a transfer may be keeping the leader from other work.
    bool may_be_transferring(const TrackedServer& server) const;

    // Counts one occasion on which the duty applied to the server, and whether it was neglected.
    void count_case(Duty duty, const TrackedServer& server, DutyCase outcome);
    void count_done(Duty duty, const TrackedServer& server) {
        count_case(duty, server, {.is_neglected = false});
    }
    void count_neglected(Duty duty, const TrackedServer& server) {
        count_case(duty, server, {.is_neglected = true});
    }
    // Expects `is_done` to become true before the server has been unblocked for `within`, and
    // counts a good or a bad case. If a fault disturbs the server before then, it counts nothing.
    void expect(Duty duty, const TrackedServer& server, Duration within,
                std::function<bool()> is_done);
    // Like expect(), but a change of the server's role, term, or configuration also meets the
    // expectation.
    template <class Test>
    void expect_in_role(Duty duty, const TrackedServer& server, Duration within, Test is_done) {
        expect(duty, server, within, [&server, seq = seq_, is_done] {
            return server.last_state_change > seq || is_done();
        });
    }
    // Expects the server to change its role, term, or configuration at once.
    void expect_state_change(Duty duty, const TrackedServer& server) {
        expect_in_role(duty, server, immediate_limit, [] { return false; });
    }
    // Returns the cases so far, in the order of `table`.
    const auto& counts() const { return counts_; }

    const RaftSettings& raft;
    const raft::Traits traits;
    const NodeSet machines;
    // The time for an immediate action: enough to batch, but less than a heartbeat.
    const Duration immediate_limit;
    const Duration heartbeat_limit;  // the time for an action that may wait for a heartbeat

    const Duration longest_round;  // the longest round trip, with a sync on each side

  private:
    struct Expectation {
        Duty duty;
        const TrackedServer* server;
        Time began;
        Duration within;
        std::function<bool()> is_done;
    };

    struct SlowApplying {
        NodeSet servers;
        Duration by;
    };

    void disturb_slow_servers();
    void judge(Expectation& expectation);
    void count_at(Duty duty, NodeId server, Time time, DutyCase outcome);
    void read_sent(TrackedEvent& event, sim::Details details);
    void read_delivered(TrackedEvent& event);
    void follow_sent(const TrackedEvent& event);
    void follow_delivered(const TrackedEvent& event);
    void follow_machine(const sim::Record& record, TrackedServer& server);
    void follow_state(const TrackedEvent& event, TrackedServer& server);
    void follow_log(const sim::Record& record, TrackedServer& server);
    void add_peers(TrackedServer& server, NodeSet added) const;

    bool is_faultless_;
    bool has_seen_fetch_ = false;
    const raft::Configuration first_members_;
    std::set<Feature> lacking_;
    const bool uses_rpcs_ = has(Feature::threads) && !has(Feature::own_raft);
    std::bitset<raft::evidence_count> unreported_;
    Time now_;
    sim::Seq seq_ = 0;
    std::vector<TrackedServer> servers_;
    std::deque<TrackedMessage> messages_;
    std::vector<TrackedMessage*> by_seq_;
    TrackedMessage to_client_;
    std::set<std::uint64_t> damage_faults_;  // the ordinals of the `damage` faults in force
    std::map<std::uint64_t, SlowApplying> slow_applying_;  // by the number of the fault
    bool snapshot_wanted_ = false;                         // the administrator has asked for one
    std::array<OperationId, max_addresses> invoked_{};
    std::array<OperationId, max_addresses> reads_{};
    std::array<sim::Seq, max_addresses> answers_{};
    // The expectations begun at this instant; most are met within it.
    std::vector<Expectation> new_expectations_;
    std::multimap<Time, Expectation> open_expectations_;
    std::array<Count, table.size()> counts_{};
};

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
