// Derives observations from the state that a foreign Raft reports after each call.
#pragma once

#include <array>
#include <bitset>
#include <optional>
#include <span>
#include <vector>

#include "raft/core/log.hpp"
#include "raft/core/output.hpp"
#include "raft/guest/bookkeeping/envelope.hpp"
#include "raft/guest/whitewater.h"
#include "raft/interface/observation.hpp"

namespace whitewater::raft::guest {

// Convert between our configurations and those of whitewater.h.
std::vector<ww_member> members_of(const Configuration& configuration);
Configuration configuration_of(std::span<const ww_member> members);

// Compares each ww_status with the one before. The Reporter decides in which order.
class Observer {
  public:
    Observer(NodeId self, const Configuration& first);

    // Reports what the server found on disk, which is everything up to the end of the log.
    void recovered(HardState found, const Log& log);

    // Remembers that a vote for this server arrived.
    void got_vote(NodeId voter, Term term);

    // Remembers what the event that the server gets now may promise.
    void got_event(NodeId from, MessageKind kind, Envelope::Claim claim);
    // Reports the evidence that the description of a message lacks.
    void sends(const Outgoing& message, Envelope::Claim claim);

    // Reports a new term or role.
    void term(Term term);
    void role(const ww_status& status);
    void step_down();

    // Reports a change that the disk noticed.
    void wrote(Observation observation);
    void persisted(Token token);

    // Reports the commit index, the match indexes, and the votes. Ignores the commit index up to
    // `bootstrapped`, because those entries were committed before the run.
    void knowledge(const ww_status& status, const Log& log, Index bootstrapped);
    // Reports only the commit index.
    void commit(Index index, const Log& log, Index bootstrapped) {
        commit_part(index, index, log, bootstrapped);
    }
    // Reports the part of the commit index `whole` that counts so far.
    void commit_part(Index index, Index whole, const Log& log, Index bootstrapped);

    // Reports a new configuration, which is from `entry`.
    void configuration(const ww_status& status, EntryId entry);
    // Returns true if it has reported that its last configuration is committed.
    bool is_settled() const { return commit_ >= configured_.index; }

    // Reports that nobody can observe this.
    void missing(Evidence evidence);

    NodeId self() const { return self_; }
    // These return what it has reported last.
    Role role() const { return role_; }
    Term term() const { return term_; }
    Index commit() const { return commit_; }
    EntryId configured() const { return configured_; }
    bool uses_members_of(const ww_status& status) const {
        return configuration_ == configuration_in(status);
    }

    // Returns the members in the status, or the first ones if it lists none.
    Configuration configuration_in(const ww_status& status) const;

    // Moves the observations since the last call to the end of `out`.
    void take(std::vector<Observation>& out);

  private:
    Observation& observe(ObservationKind kind);
    void matches(const ww_status& status);
    void votes(const ww_status& status);
    void count_remaining_votes();
    void count_vote(NodeId voter);
    void relies_on_unknown_message(Evidence promise);
    std::span<const ww_member> members(const ww_status& status) const;

    NodeId self_;
    Configuration first_;
    std::vector<ww_member> first_members_;
    Configuration configuration_;
    EntryId configured_;
    Index loaded_;  // the end of the last snapshot that replaced its log
    Role role_ = Role::follower;
    Term term_;
    NodeId leader_;
    Index commit_;
    std::array<Index, max_nodes + 1> match_{};  // by server, while this one leads
    NodeSet votes_;                             // that this candidate has counted
    NodeSet arrived_votes_;                     // in the term `arrived_votes_of_`
    Term arrived_votes_of_;
    // A message of an unknown kind makes evidence missing only if it may have had the effect of a
    // vote or an acknowledgement. These are the senders of both kinds in this term.
    NodeSet unknown_from_;
    NodeSet acknowledged_by_;
    bool is_event_unknown_ = false;
    std::optional<MessageKind> last_unknown_;  // the last such message since the server started
    // Since it started, the server has got a described message that a vote or an acknowledgement
    // can answer.
    bool has_vote_request_ = false;
    bool has_leader_request_ = false;
    std::bitset<evidence_count> missing_;
    std::vector<Observation> seen_;
};

}  // namespace whitewater::raft::guest
