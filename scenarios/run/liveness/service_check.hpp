// The second part of a liveness phase: a cluster that has recovered must go on serving.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "raft/invariants/judge/table.hpp"
#include "scenarios/language/setup.hpp"
#include "scenarios/run/liveness/recovery_limit.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

// The IDs of the findings that a recovered cluster has stopped serving.
inline constexpr std::array<std::string_view, 9> service_ids{
    "recovery.outage_cut_off",     "recovery.outage_bad_links",   "recovery.outage_stalled_disk",
    "recovery.needs_check_quorum", "recovery.needs_pre_vote",     "recovery.cannot_lead",
    "recovery.cannot_serve",       "recovery.unanswered_request", "recovery.uncommitted_write"};

// A check that a recovered cluster keeps serving. It begins after convergence, when only one
// configuration is in force and each voter's log can win. So it is clear what every Raft must
// achieve.
class ServiceCheck {
  public:
    virtual ~ServiceCheck() = default;

    // Does the check's next work, and returns true once the check is over. Call it before each
    // event, and at least once per heartbeat.
    virtual bool advance() = 0;
    // Returns a time at which advance() must be called even if no event happens before.
    virtual Time wakes_at() const { return Time::never(); }

    // Continues the check after a failure that doesn't count against the Raft. Returns false if
    // nothing is left to do.
    virtual bool resume() { return false; }

    std::optional<Finding> failure;
    std::vector<Exemption> exemptions;
};

// Returns a check in which a smallest majority must serve, while the other members have the fault
// that `setup.liveness` names. The fault never ends. The arguments must outlive the check.
std::unique_ptr<ServiceCheck> check_lasting_fault(const Setup& setup, kv::Cluster& cluster,
                                                  Patience patience);

// Returns a check that elects each voter in turn, and makes it serve. The arguments must outlive
// it.
std::unique_ptr<ServiceCheck> check_each_voter(const Setup& setup, kv::Cluster& cluster,
                                               Patience patience);

// Returns a check that each member answers or refuses a read and a write. The arguments must
// outlive it.
std::unique_ptr<ServiceCheck> check_each_member(const Setup& setup, kv::Cluster& cluster);

// Returns a check that reads the run's keys through each member. It fails only if no server answers
// for a key. The reads go into the history, where they reveal writes that a guest's state machine
// has lost.
std::unique_ptr<ServiceCheck> read_back_keys(const Setup& setup, kv::Cluster& cluster,
                                             Patience patience);

// Returns a check that the last write which the leader accepted in its term commits by the
// deadline. Unlike the others, it runs right after the repairs, because the next write would hide a
// failure.
std::unique_ptr<ServiceCheck> check_open_write(kv::Cluster& cluster, Time deadline);

class LivenessPhase;

// Returns a check that the logs converge by the deadline of `phase`, whose clients haven't started.
// It also runs before the next write. `phase` must outlive it.
std::unique_ptr<ServiceCheck> check_idle_recovery(LivenessPhase& phase, kv::Cluster& cluster);

// A write and a read that the first client sends directly to one server. So a failure is never bad
// luck in finding the leader, and a deposed server that still calls itself leader doesn't count
// against the Raft.
class ServiceProbe {
  public:
    // An operation has failed after `timeout`. REQUIRES: the cluster has a client, and executes no
    // event after this object is gone.
    ServiceProbe(kv::Cluster& cluster, Key key, Duration timeout)
        : cluster_(cluster), key_(key), timeout_(timeout) {}
    ServiceProbe(const ServiceProbe&) = delete;

    // Starts a write and then a read, unless an earlier one is open or has only just failed.
    void ask(NodeId server);
    // Returns true if the write and the read have both been answered, and resets that state.
    bool take_success();
    // Returns true if a write has been answered since the last success.
    bool has_written() const { return has_written_; }

  private:
    void submit(NodeId server, kv::Request request);

    kv::Cluster& cluster_;
    Key key_;
    Duration timeout_;
    Time next_try_;  // Time::never() while an operation is open
    std::uint64_t operations_ = 0;
    bool has_written_ = false;
    bool has_read_ = false;
    bool has_failed_ = false;  // any operation so far
};

}  // namespace whitewater::scenarios
