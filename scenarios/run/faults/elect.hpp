// Makes one node the leader, for the step `elect`, by means that work for every Raft.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Never tells the consensus what to do. While it runs, the network drops whatever could keep
// another leader in office or elect one: the other nodes can only answer the candidate. The
// candidate's clock jumps forward for a moment, so that its election timeout expires. All of this
// ends when the node leads. The faults of other steps stay as they are.
//
// As in a leadership transfer (§3.10), a candidate whose log is behind first gets the missing
// entries from a leader. But if the cluster has no leader when the step begins, no other node may
// become one, so the candidate must win with the log that it has.
class Campaign {
  public:
    // `cluster` must outlive the campaign, and the candidate must be a server.
    Campaign(kv::Cluster& cluster, const Setup& setup, NodeId candidate, Duration within);

    // Call it before each event. Returns true once the candidate leads.
    bool advance();
    // Returns the time at which advance() must be called even if no event happens before.
    Time wakes_at() const;
    Time deadline() const { return deadline_; }
    NodeId candidate() const { return candidate_; }

    // Ends the faults of the campaign.
    void end();

    // Says why the candidate can't win now: "it is down". Returns an empty string if it can.
    std::string obstacle() const;

  private:
    NodeSet others() const { return cluster_.servers() - NodeSet::of(candidate_); }
    NodeSet reachable() const;
    NodeSet ahead_among(NodeSet voters) const;
    NodeSet in_later_terms() const;
    bool leads() const;
    bool keeps_up() const;
    bool is_outranked() const;
    bool is_outrun() const;
    bool is_behind() const;
    bool knows_leader(NodeSet voters) const;
    std::string log_ends(NodeSet ahead) const;
    void begin();
    void drop_fetches();
    void expire_election_timeout();
    bool ignores_clock_steps() const;
    void step_clock();
    void end(std::vector<std::uint64_t>& faults);

    kv::Cluster& cluster_;
    const Setup& setup_;
    NodeId candidate_;
    Time began_;
    Time deadline_;
    sim::Seq cause_;                     // the step
    bool can_catch_up_;                  // some leader can send it the entries that it lacks
    std::vector<std::uint64_t> faults_;  // of the network that are active
    std::vector<std::uint64_t> clock_steps_;
    raft::Role role_{};  // the candidate's role and term, and since when it has them
    raft::Term term_;
    Time since_;
    Time kept_up_;  // when a majority was last in no later term than the candidate
    Time next_try_ = Time::never();
    Duration pause_;                        // from one try to the next
    std::optional<std::uint64_t> fetches_;  // that the candidate had sent at the last try
    bool drops_fetches_ = false;
};

// Returns how long a campaign may take if the step doesn't say so.
Duration campaign_bound(const Setup& setup);

}  // namespace whitewater::scenarios
