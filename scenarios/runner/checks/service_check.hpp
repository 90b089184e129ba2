// The second part of a liveness phase: a cluster that has recovered must go on serving.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "raft/judge/table.hpp"
#include "scenarios/language/setup.hpp"
#include "scenarios/runner/checks/recovery_limit.hpp"
#include "scenarios/runner/exemption.hpp"
#include "scenarios/runner/verdict.hpp"

namespace whitewater::scenarios {

// The IDs of these checks' findings.
inline constexpr std::array<std::string_view, 9> service_ids{
    "recovery.outage_cut_off",     "recovery.outage_bad_links",   "recovery.outage_stalled_disk",
    "recovery.needs_check_quorum", "recovery.needs_pre_vote",     "recovery.cannot_lead",
    "recovery.cannot_serve",       "recovery.unanswered_request", "recovery.uncommitted_write"};

// It begins with a cluster that has converged. Then only one configuration is in force, and each
// voter has a log that can win, so it is clear what every Raft must achieve.
class ServiceCheck {
  public:
    virtual ~ServiceCheck() = default;

    // Call it before each event, and at least once per heartbeat. Returns true once it is over.
    virtual bool advance() = 0;
    // Returns a time at which advance() must be called even if no event happens before.
    virtual Time wakes_at() const = 0;

    // Lets it go on after a failure that doesn't count. Returns false if there is nothing more to
    // do.
    virtual bool resume() { return false; }

    std::optional<Finding> failure;
    std::vector<Exemption> exemptions;
};

// A smallest majority stays healthy and connected. The other members get the fault that
// `setup.liveness` names, and it never ends. The arguments must outlive the check.
std::unique_ptr<ServiceCheck> check_lasting_fault(const Setup& setup, kv::Cluster& cluster,
                                                  Patience patience);

// Each voter is elected in turn, and must serve. The arguments must outlive the check.
std::unique_ptr<ServiceCheck> check_each_voter(const Setup& setup, kv::Cluster& cluster,
                                               Patience patience);

// Each member must answer or refuse a read and a write. The arguments must outlive the check.
std::unique_ptr<ServiceCheck> check_each_member(const Setup& setup, kv::Cluster& cluster);

// A client reads the keys through each member. This never fails by itself, but lets the history
// show what a guest's own state machine has lost.
std::unique_ptr<ServiceCheck> read_back_keys(const Setup& setup, kv::Cluster& cluster);

// The last write that the leader took in its term must commit by the deadline. Unlike the others,
// this check comes right after the repairs, because the next write would hide its failure.
std::unique_ptr<ServiceCheck> check_open_write(kv::Cluster& cluster, Time deadline);

// Starts the check that `setup.liveness` asks for. Returns null if there is none.
inline std::unique_ptr<ServiceCheck> service_check(const Setup& setup, kv::Cluster& cluster,
                                                   Patience patience) {
    if (setup.liveness <= LivenessScope::off) return nullptr;
    return setup.liveness == LivenessScope::each_voter
               ? check_each_voter(setup, cluster, patience)
               : check_lasting_fault(setup, cluster, patience);
}

}  // namespace whitewater::scenarios
