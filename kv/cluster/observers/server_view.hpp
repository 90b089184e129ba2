// The state of one server, as its observations describe it.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/interface/observation.hpp"
#include "raft/invariants/safety/term_runs.hpp"
#include "sim/base/fifo.hpp"

namespace whitewater::kv {

constexpr bool is_campaigning(raft::Role role) {
    return role == raft::Role::pre_candidate || role == raft::Role::candidate;
}

struct ServerState {
    bool is_up = false;
    raft::Role role = raft::Role::follower;
    raft::Term term;
    NodeId vote;
    NodeId leader;        // the leader it follows, or itself; nobody: unknown
    raft::Index last;     // last entry of its log
    raft::Index durable;  // last entry on its disk
    raft::Index committed;
    raft::Index applied;
    std::uint64_t hash = 0;  // of its store
    // The true time at which it starts an election if it hears nothing until then; 0: no election
    // timer is running, or it is unknown. Only known in runs that record a trace. If a fault
    // changes the server's clock, this stays as it was until the server's next step.
    Time deadline;
};

// Follows a server's observations. After a crash, it keeps the last known state with `is_up` false.
// After the restart, it holds what the server recovered.
class ServerView : public ServerState {
  public:
    // A snapshot stands for the first entries of `applied_log`.
    void follow(const raft::Observation& said, const raft::TermRuns& applied_log = {});
    void went_down();

    // Returns the term of the log entry at `index`, even if a snapshot has replaced it; 0 if there
    // is none.
    raft::Term term_at(raft::Index index) const { return log_.term_at(index); }
    raft::EntryId entry_at(raft::Index index) const { return {term_at(index), index}; }
    raft::EntryId last_entry() const { return entry_at(last); }
    const raft::TermRuns& log() const { return log_; }
    // Returns the index at which its log ended when it became leader.
    raft::Index inherited() const { return inherited_; }

  private:
    struct Write {  // a write to disk that is not durable yet
        raft::Token token;
        raft::Index last;
    };

    void truncate(raft::Index from);
    void load_snapshot(const raft::Observation& said, const raft::TermRuns& applied_log);

    raft::TermRuns log_;
    raft::Index inherited_;
    Fifo<Write> writes_;  // by increasing token
};

// The views of all servers of a cluster.
class ServerViews {
  public:
    ServerView& operator[](NodeId id) { return views_[id.value]; }
    const ServerView& operator[](NodeId id) const { return views_[id.value]; }
    void follow(const raft::Observation& said);

  private:
    void follow_survivor(const raft::Observation& said);

    std::vector<ServerView> views_{max_addresses};
    raft::TermRuns applied_;        // for each index, the first entry that any server applied
    raft::TermRuns survivors_log_;  // before the latest forced cluster
};

}  // namespace whitewater::kv
