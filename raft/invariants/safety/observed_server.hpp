// One server as the checkers know it from its observations.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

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

// The latest messages that a server has received from each other one. Grows on demand, too.
class Receipts {
  public:
    // Two numbers of events.
    struct Latest {
        std::uint64_t received = 0;
        std::uint64_t sent = 0;
    };

    void note(NodeId sender, Latest message) {
        if (sender.value >= latest_.size()) latest_.resize(sender.value + 1);
        Latest& latest = latest_[sender.value];
        latest = {message.received, std::max(latest.sent, message.sent)};
    }

    // Returns the senders of messages that have arrived after the event, or were even sent after
    // it.
    NodeSet since(std::uint64_t event, std::uint64_t Latest::* moment) const {
        NodeSet senders;
        for (std::uint32_t sender = 1; sender < latest_.size(); ++sender)
            if (latest_[sender].*moment > event) senders.insert(node(sender));
        return senders;
    }

  private:
    std::vector<Latest> latest_;
};

// The messages that entitle a server with pre-vote to begin a new term.
struct ElectionPermits {
    struct Message {
        std::uint64_t sent = 0;  // the event
        bool may_grant = false;
        bool may_transfer = false;
    };
    std::vector<Message> messages;  // those that were sent to the server, the oldest first

    NodeSet pre_votes;  // the servers whose grant it has received since it last changed its term
    std::uint64_t since = 0;    // the event of that change
    bool is_successor = false;  // it has received a TimeoutNow, and not begun a term since

    void receive(NodeId sender, std::uint64_t sent);
};

// A configuration that a server has used, and the event at which it switched to another.
struct FormerConfiguration {
    Configuration configuration;
    std::uint64_t used_until = 0;
};

// An entry that a server has promised to keep and then removed. Its next write must put it back.
struct OwedEntry {
    EntryId entry;            // the last such entry; 0^0: there is none
    std::uint64_t event = 0;  // of the removal
};

struct ObservedServer {
    Role role{};
    NodeId self;
    Term term;
    Index commit;    // 0 after a restart, because neither index is persisted (§3.8)
    Index applied;   // likewise
    Index snapshot;  // the last index in its newest one
    TermRuns log;    // includes what the snapshot covers
    DurableState disk;
    Configuration configuration;  // that it says it uses
    Time lease_end;

    CastVote vote;     // the latest, durable or not
    Term repeated_in;  // the latest term that began with the same vote as the one before
    CastVote
        vote_sent;  // the latest that a candidate may count: sent, or its own if it was elected
    VotesForCandidate votes;
    Term requested_in;  // the latest term in which it sent requests as a candidate or leader

    EntryId must_recover;        // the last entry that its disk must still have after a crash
    bool is_recovering = false;  // until the entry `recovering_to` is observed
    Index recovering_to;         // the last entry that it said it has recovered

    AcksByFollower followers;  // while this server leads

    Term written_term{};  // of the latest write, durable or not
    Term asked_in{};      // the latest term in which it asked for votes
    Term followed_in{};   // the latest term in which it followed another server
    Term started_in{};    // the term that it found on its disk
    Term lease_term{};
    std::optional<Term> led_in{};  // the latest term that it has led since it started
    NodeSet counted{};             // the votes that it has counted in its term
    // A crash can take a candidate back to a term before that of `votes`.
    std::vector<VotesForCandidate> earlier_votes{};

    Index promised{};     // a leader may count on its copy of the log up to here
    EntryId must_keep{};  // like `must_recover`, but promised, too
    OwedEntry owed_to_leader{};
    OwedEntry owed_as_committed{};
    Index beyond_gap{};  // the last entry that it appended after a gap. `log` ends before the gap

    NodeId written_vote{};             // with `written_term`
    std::optional<Term> elected_in{};  // like `led_in`, but a restart keeps it, and `followers`
    Index sent_up_to{};                // as the leader of that term
    // The term of each recent vote for another server, and the last entry of that candidate.
    std::vector<std::pair<Term, EntryId>> supported{};
    bool has_started = false;
    // Its last durable term, while it has a later one from a write that it never saw end.
    std::optional<Term> certain_term{};
    // Its latest fetch in a term that had no leader yet, and the durable entry that this named.
    std::pair<Term, EntryId> early_fetch{};
    Index configured{};                // the entry that `configuration` is from
    std::optional<Term> refused_in{};  // the latest term in which it refused a vote or a pre-vote
    bool began_term_as_voter = false;  // by the members that it used then

    // A crash keeps these three, because a follower may serve a read that this server has
    // confirmed.
    Receipts receipts{};
    std::uint64_t led_until = 0;  // the event at which it last stopped leading
    std::vector<FormerConfiguration> former_configurations{};  // the oldest first

    // The latest term whose leader has handed over to it, and had it as a learner then.
    std::optional<Term> chosen_as_learner_in{};
    Index loaded{};  // the last index in the snapshot that it has loaded last

    bool has_pre_vote = false;  // its latest start had that setting
    ElectionPermits permits{};

    bool has_given_vote_in(Term t) const {
        return vote_sent.term == t && vote_sent.candidate != nobody;
    }

    bool owes_entries() const {
        return owed_to_leader.entry.index != Index{} || owed_as_committed.entry.index != Index{};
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
