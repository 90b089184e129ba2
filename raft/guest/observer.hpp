// Derives observations from the state that a foreign Raft reports after each call.
#pragma once

#include <array>
#include <bitset>
#include <vector>

#include "raft/guest/whitewater.h"
#include "raft/log.hpp"
#include "raft/observation.hpp"
#include "raft/output.hpp"

namespace whitewater::raft::guest {

// Convert between our configurations and those of whitewater.h.
std::vector<ww_member> members_of(const Configuration& configuration);
Configuration configuration_of(std::span<const ww_member> members);

// Compares each ww_status with the one before. A caller reports in this order: who the server is,
// what it wrote, and what it knows. In another order, a leader that steps down and then truncates
// its log would look like a leader that removes its own entries.
class Observer {
  public:
    Observer(NodeId self, const Configuration& first);

    // Reports what the server found on disk, which is everything up to the end of the log.
    void recovered(HardState found, const Log& log);

    // Remembers that a vote for this server arrived.
    void got_vote(NodeId voter, Term term);

    // Reports a new term or role.
    void term(Term term);
    void role(const ww_status& status);

    // Reports a change that the disk noticed.
    void wrote(Observation observation);
    void persisted(Token token);

    // Reports the commit index, the match indexes, and the votes. Ignores the commit index up to
    // `bootstrapped`, because those entries were committed before the run.
    void knowledge(const ww_status& status, const Log& log, Index bootstrapped);

    // Reports a new configuration, which is from `entry`.
    void configuration(const ww_status& status, EntryId entry);
    // Returns true if it has reported that its last configuration is committed.
    bool is_settled() const { return commit_ >= configured_.index; }

    // Reports that nobody can observe this.
    void missing(Evidence evidence);

    Role role() const { return role_; }

    // Moves the observations since the last call to the end of `out`.
    void take(std::vector<Observation>& out);

  private:
    Observation& observe(ObservationKind kind);
    void matches(const ww_status& status);
    void votes(const ww_status& status);
    void count_remaining_votes();
    void count_vote(NodeId voter);
    void members(const ww_status& status);

    NodeId self_;
    Configuration first_;
    Configuration configuration_;
    EntryId configured_;
    std::vector<NodeId> members_;  // the status has one match index and one vote for each
    Index loaded_;                 // the end of the last snapshot that replaced its log
    Role role_ = Role::follower;
    Term term_;
    NodeId leader_;
    Index commit_;
    std::array<Index, max_nodes + 1> match_{};  // by server, while this one leads
    NodeSet votes_;                             // that this candidate has counted
    NodeSet arrived_votes_;                     // in the term `arrived_votes_of_`
    Term arrived_votes_of_;
    std::bitset<evidence_count> missing_;
    std::vector<Observation> seen_;
};

}  // namespace whitewater::raft::guest
