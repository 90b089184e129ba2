// Drives the safety checker with observations of scripted servers.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "raft/invariants/safety/safety.hpp"

namespace whitewater::raft {

inline constexpr NodeId n1 = node(1);
inline constexpr NodeId n2 = node(2);
inline constexpr NodeId n3 = node(3);
inline constexpr NodeId n4 = node(4);
inline constexpr NodeId n5 = node(5);

// A cluster of scripted servers and the checker that observes them. Each short method reports one
// observation of one server. The harness remembers logs and disks, so that hashes, tokens, and
// recoveries are right. The methods from sync() on report what a correct Raft would do.
class CheckerHarness {
  public:
    explicit CheckerHarness(std::uint32_t voters = 3)
        : safety(NodeSet::first(voters)), servers_(max_nodes + 1) {}

    SafetyChecker safety;

    void term(NodeId n, std::uint64_t term);
    void role(NodeId n, Role role);              // in its current term
    void voted(NodeId n, NodeId candidate);      // in its current term
    void send_vote(NodeId n, NodeId candidate);  // in its current term
    void send_vote(NodeId n, NodeId candidate, std::uint64_t term);
    void request(NodeId n, MessageKind kind, std::uint64_t term);  // to n1, or from n1 to n2
    void count_vote(NodeId n, NodeId voter);                       // in its current term
    void append(NodeId n, std::uint64_t term);                     // at the end of its log
    void append(NodeId n, std::uint64_t term, std::uint64_t command);
    void truncate(NodeId n, std::uint64_t from);
    void ack(NodeId n, NodeId leader, std::uint64_t match);  // in its current term
    void ack(NodeId n, NodeId leader, std::uint64_t match, std::uint64_t term);
    void match(NodeId n, NodeId follower, std::uint64_t match);
    void commit(NodeId n, std::uint64_t index);  // the entry that its log has there
    void apply(NodeId n, std::uint64_t index);   // likewise, with the state that its log leads to
    void apply(NodeId n, std::uint64_t index, std::uint64_t state);
    void begin_write(NodeId n);                       // of its term, vote, and log
    void end_write(NodeId n);                         // the oldest that is in progress
    void acknowledge(NodeId n, std::uint64_t index);  // to a client: the write in its log there
    void crash(NodeId n);
    void recover(NodeId n);                               // with what is on its disk
    void configure(NodeId n, const Configuration& next);  // appends it, and uses it
    void use(NodeId n, const Configuration& members, std::uint64_t index);  // of its entry
    void snapshot(NodeId n, ObservationKind kind, NodeId from, std::uint64_t index);  // from's log
    void hide(Evidence evidence);
    void observe(Observation o);

    // Writes everything to disk and waits for it.
    void sync(NodeId n);
    // Makes `n` the leader of `term` with its own vote and the vote of `voter`, both durable.
    void elect(NodeId n, std::uint64_t term, NodeId voter);
    // The voter enters the candidate's term, and sends a durable vote, which is counted.
    void vote_for(NodeId candidate, NodeId voter);
    // The follower enters the leader's term, saves its log, and acknowledges it.
    void catch_up(NodeId leader, NodeId follower);
    // Appends an entry to the leader's log and copies that log to the follower. Both have it on
    // disk before the follower acknowledges it.
    void replicate(NodeId leader, NodeId follower);

    // Returns the names of all checks that reported a violation, in the order of Check, each
    // followed by a space.
    std::string broken() const;
    // These return the IDs that were reported, each once and followed by a space.
    std::string failures() const;  // harm and hazards
    std::string advice() const;
    // Succeeds if `check` reported a violation whose sentence contains all these words, such as the
    // names of servers and entries. Whole sentences are in transcripts/violations.txt.
    ::testing::AssertionResult reports(Check check,
                                       std::initializer_list<std::string_view> words) const;
    // Returns the first violation of `check`, or nullptr if there is none.
    const Violation* first(Check check) const;

    // A test may change this to forge what a server reports next.
    struct State {
        Term term;
        NodeId vote;
        std::vector<EntryId> log;         // from index 1
        std::vector<std::uint64_t> hash;  // of the log up to each entry
    };
    State& memory(NodeId n) { return servers_[n.value].memory; }
    State& disk(NodeId n) { return servers_[n.value].disk; }
    Time now{0};

  private:
    struct Server {
        State memory;
        State disk;
        std::vector<State> writes;  // in progress
        std::uint64_t done = 0;     // the token of the last completed write
    };
    Observation of(NodeId n, ObservationKind kind) const;
    void append_hashed(NodeId n, EntryId entry, std::uint64_t hash);
    // Removes conflicting entries and appends missing ones, as AppendEntries does.
    void copy_log(NodeId from, NodeId to);

    std::vector<Server> servers_;
    std::uint64_t event_ = 0;
};

}  // namespace whitewater::raft
