// One server as the checkers know it from its observations.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "raft/core/configuration_log.hpp"
#include "raft/interface/observation.hpp"
#include "raft/interface/types.hpp"
#include "raft/invariants/safety/durable_state.hpp"
#include "raft/invariants/safety/term_runs.hpp"

namespace whitewater::raft {

struct CastVote {
    Term term;
    NodeId candidate;
};

// The votes that were sent to one candidate in the latest term in which it got any.
struct VotesForCandidate {
    Term term;
    NodeSet sent;
    NodeSet durable;  // those that were durable when they were sent
};

// The acknowledgements from one server to the leader in the leader's current term.
struct FollowerAcks {
    Index sent;     // the highest index that it acknowledged
    Index durable;  // the highest that was durable when it was acknowledged
    Index match;    // the leader's match index
};

// Grows on demand, because a table for all pairs of servers would slow down short runs.
class AcksByFollower {
  public:
    FollowerAcks operator[](NodeId id) const {
        return id.value < acks_.size() ? acks_[id.value] : FollowerAcks{};
    }
    FollowerAcks& operator[](NodeId id) {
        if (id.value >= acks_.size()) acks_.resize(id.value + 1);
        return acks_[id.value];
    }

  private:
    std::vector<FollowerAcks> acks_;
};

// A configuration that a server has used, and the event at which it switched to another.
struct FormerConfiguration {
    Configuration configuration;
    std::uint64_t used_until = 0;
};

struct ObservedServer {
    Role role{};
    NodeId self;
    Term term;
    Index commit;      // 0 after a restart, because neither index is persisted (§3.8)
    Index applied;     // likewise
    Index snapshot;    // the last index in its newest one
    Index loaded;      // the last index in the snapshot that it has loaded last
    TermRuns log;      // includes what the snapshot covers
    Index beyond_gap;  // the last entry that it appended after a gap. `log` ends before the gap
    Index promised;    // a leader may count on its copy of the log up to here

    // Its disk
    DurableState disk;
    Term written_term;           // of the latest write, durable or not
    NodeId written_vote;         // likewise
    Term started_in;             // the term that it found on its disk
    bool is_recovering = false;  // until the entry `recovering_to` is observed
    Index recovering_to;         // the last entry that it said it has recovered

    // Its members
    Configuration configuration;  // that it says it uses
    Index configured;             // the entry that `configuration` is from
    // The oldest first. A crash keeps them, because a follower may serve a read that this server
    // has confirmed.
    std::vector<FormerConfiguration> former_configurations;

    // As a voter and follower
    CastVote vote;       // the latest, durable or not
    CastVote vote_sent;  // the latest that a candidate may count: sent, or its own if it won
    Term followed_in;    // the latest term in which it followed another server

    // As a candidate
    Term asked_in;      // the latest term in which it asked for votes
    Term requested_in;  // the latest term in which it sent requests as a candidate or leader
    NodeSet counted;    // the votes that it has counted in its term
    VotesForCandidate votes;
    // A crash can take a candidate back to a term before that of `votes`.
    std::vector<VotesForCandidate> earlier_votes;

    // As a leader
    std::optional<Term> led_in;      // the latest term that it has led since it started
    std::optional<Term> elected_in;  // like `led_in`, but a restart keeps it, and `followers`
    Index sent_up_to;                // as the leader of that term
    AcksByFollower followers;

    // Keeps only what survives a crash: the durable term, and the latest vote that was durable or
    // sent. Any other vote is lost with the process, so the server may vote again.
    void lose_memory() {
        role = Role::follower;
        term = disk.term();
        commit = applied = beyond_gap = {};
        requested_in = asked_in = {};
        led_in.reset();
        counted = {};
        log.restart({});
        const bool has_sent_later_vote = vote_sent.term >= term && vote_sent.candidate != nobody;
        vote = has_sent_later_vote ? vote_sent : CastVote{term, disk.vote()};
    }

    // Removes the entry at `from` and all after it.
    void truncate(Index from) {
        log.truncate(from);
        disk.truncated(from);
    }

    // Switches to a configuration at this event.
    void use(const ConfigurationEntry& next, std::uint64_t event) {
        former_configurations.push_back({configuration, event});
        configuration = next.configuration;
        configured = next.id.index;
    }

    bool has_given_vote_in(Term t) const {
        return vote_sent.term == t && vote_sent.candidate != nobody;
    }

    bool leads_in(Term t) const { return role == Role::leader && term == t; }

    // Returns the votes that were sent to it in that term. The reference lasts until the next call.
    VotesForCandidate& votes_in(Term t) {
        if (t > votes.term) {
            earlier_votes.push_back(std::exchange(votes, {t, {}, {}}));
            std::erase_if(earlier_votes,
                          [this](const auto& old) { return old.term < disk.term(); });
        }
        if (t == votes.term) return votes;
        for (VotesForCandidate& each : earlier_votes)
            if (each.term == t) return each;
        return earlier_votes.emplace_back(VotesForCandidate{t, {}, {}});
    }
};

}  // namespace whitewater::raft
