// The model of the cluster that all checks share: its servers, elections, commits, and members.
#pragma once

#include <cstdint>
#include <optional>
#include <ranges>
#include <vector>

#include "raft/invariants/safety/entries.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/observed_server.hpp"
#include "raft/invariants/safety/quorums.hpp"

namespace whitewater::raft {

struct ObservedElection {
    Term term;
    NodeId leader;
    TermRuns log;  // the leader's log when it was elected, without the committed part
    std::uint64_t event = 0;
};

// The cluster as its observations have shown it so far. The model reports nothing, and it counts
// quorums itself instead of believing a server.
class ObservedCluster {
  public:
    // `findings` says which evidence is missing, and must outlive the model.
    ObservedCluster(const Configuration& first, const Findings& findings);

    Time now;
    std::uint64_t event = 0;

    std::vector<ObservedServer> servers;      // by node
    std::vector<ObservedElection> elections;  // the first of each term, sorted by term

    EntryTable entries;
    EntryId first_entries;         // the last of those that each new server writes by itself
    TermRuns committed;            // the committed log, as the leaders that committed it had it
    TermRuns committed_in;         // for each index, the term in which it was committed
    bool has_acked_entry = false;  // some server has sent an acknowledgement with an index

    std::vector<ConfigurationEntry> configurations;  // all that any log ever had, sorted by ID
    std::vector<EntryId> configurations_in_doubt;    // those whose members we have only guessed
    Quorums quorums;
    bool is_forced = false;  // an operator has made this cluster from one survivor of another

    ObservedServer& server(NodeId id) { return servers[id.value]; }
    const ObservedServer& server(NodeId id) const { return servers[id.value]; }

    // Elections

    // Records that the server has won its term, unless that term has had a winner before.
    void add_election(const ObservedServer& s);
    // Returns the first election of that term, or nullptr if there was none.
    const ObservedElection* election_in(Term term) const;
    bool is_for_winner(CastVote vote) const;

    // Entries

    // Records an entry that a server has written alone, if it continues the first entries.
    void add_entry_without_leader(EntryId entry);
    EntryId leaders_entry(Term term, Index index) const;
    // Returns a log that has the last entry of a snapshot, or else the committed one.
    const TermRuns& log_up_to(EntryId last) const;
    NodeSet holders_of(EntryId entry) const;  // in memory or on disk
    NodeSet durable_holders(EntryId entry, NodeSet among) const;

    // Members

    const ConfigurationEntry& configuration_at(const TermRuns& log, Index index) const;
    const Configuration& configuration_of(const ObservedServer& s) const {
        return configuration_at(s.log, s.log.last().index).configuration;
    }
    const Configuration& saved_by(const ObservedServer& s) const {
        return configuration_at(s.disk.log(), s.disk.last()).configuration;
    }
    // Returns the configuration whose voters the server has to count.
    const Configuration& counted_by(const ObservedServer& s) const;
    bool is_majority_for(const ObservedServer& s, NodeSet nodes) const;
    // Returns true if `test` accepts a configuration that the server has used since that event, or
    // may be using without having said so.
    template <class Test>
    bool has_used(const ObservedServer& s, std::uint64_t since, Test test) const {
        if (test(s.configuration) || test(configuration_of(s))) return true;
        for (const FormerConfiguration& former : std::views::reverse(s.former_configurations)) {
            if (former.used_until < since) break;
            if (test(former.configuration)) return true;
        }
        return false;
    }
    std::vector<ConfigurationEntry> configurations_without(EntryId entry) const;
    // Returns the voters of the committed configuration at this index, and of all later ones.
    NodeSet voters_from(Index index) const;

    // Commits

    EntryId committed_at(Index index) const { return entry_at(committed, index); }
    // Returns the voters whose durable copy of the entry this leader may count.
    NodeSet confirmed_copies(const ObservedServer& s, EntryId entry) const;
    // Returns true if copies at these servers suffice to commit the entry at this index.
    bool can_commit(NodeSet holders, Index index) const;
    bool is_committed(const ObservedServer& s, EntryId entry) const;
    std::optional<Term> term_of_commit(const ObservedServer& s, EntryId entry) const;

  private:
    bool had_quorum_in_its_term(EntryId entry) const;
    bool is_with_all_voters(const ObservedServer& s, EntryId entry) const;

    const Findings* findings_;
};

}  // namespace whitewater::raft
