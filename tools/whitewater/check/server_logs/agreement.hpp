// The facts on which all servers must agree, whatever the order of their events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "tools/whitewater/check/server_logs/verdict_builder.hpp"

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
    // A leadership ended. The leader had appended all entries after `base` up to `last`.
    void add_leadership(const ServerEvent& elected, raft::Index base, raft::Index last);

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
        raft::Index base;
        raft::Index last;
        std::size_t appends;                     // the number of those before its end
        const CommittedEntry* needed = nullptr;  // the last entry up to `last` that it must have
    };
    // Server, index, the number of earlier appends, and the entry's term.
    using Append = std::tuple<std::uint32_t, raft::Index, std::size_t, raft::Term>;

    void find_needed_entries();
    void state_machine_safety(const CommittedEntry& known, const CommittedEntry& entry);
    void leader_completeness(const Leadership& leader);

    VerdictBuilder& verdict_;
    std::map<raft::Term, const ServerEvent*> leaders_;  // the first of each term
    std::map<raft::EntryId, KnownEntry> entries_;
    std::map<raft::Index, CommittedEntry> committed_;
    std::vector<Leadership> leaderships_;
    std::vector<Append> appends_;  // a copy of the log for each leadership would take more
};

}  // namespace whitewater::tools
