// The facts on which all servers must agree, whatever the order of their events.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "raft/safety/term_runs.hpp"
#include "tools/whitewater/traces/server_logs/verdict_builder.hpp"

namespace whitewater::tools {

// Once one of these facts is true, it stays true: who led a term, what an entry contains, and what
// is committed. So two servers can be compared although nobody knows which event came first.
class Agreement {
  public:
    explicit Agreement(VerdictBuilder& verdict) : verdict_(verdict) {}

    // A server became leader.
    void add_leader(const ServerEvent& event);
    // A server appended an entry after one of term `parent` (0: unknown).
    void add_entry(const ServerEvent& event, raft::Term parent);
    // A server knows that `entry` is committed, because it advanced its commit index or applied it.
    void add_committed(const ServerEvent& event, raft::EntryId entry);
    // A leadership ended. `log` is the known part of the leader's log at that time.
    void add_leadership(const ServerEvent& elected, const raft::TermRuns& log);

    // Compares the leaders' logs with what is committed. Call it once, after all events.
    void finish();

  private:
    struct KnownEntry {
        const ServerEvent* event;  // the first
        raft::Term parent;
        std::optional<std::uint64_t> data;
    };
    struct CommittedEntry {
        const ServerEvent* event;  // the first
        raft::EntryId entry;
        raft::Term by;  // it was committed in this term or earlier
        std::optional<std::uint64_t> data;
        std::optional<std::uint64_t> state;
    };
    struct Leadership {
        const ServerEvent* elected;
        raft::TermRuns log;
    };
    void state_machine_safety(const CommittedEntry& known, const CommittedEntry& entry);
    void leader_completeness(const Leadership& leader);

    VerdictBuilder& verdict_;
    std::map<raft::Term, const ServerEvent*> leaders_;  // the first of each term
    std::map<raft::EntryId, KnownEntry> entries_;
    std::map<raft::Index, CommittedEntry> committed_;
    std::vector<Leadership> leaderships_;
};

}  // namespace whitewater::tools
