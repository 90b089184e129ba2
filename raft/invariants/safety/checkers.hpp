// The checks, one method for each, and what they remember of the cluster.
#pragma once

#include <fmt/format.h>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/core/configuration_log.hpp"
#include "raft/interface/observation.hpp"
#include "raft/invariants/safety/entries.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/ledger.hpp"
#include "raft/invariants/safety/observed_server.hpp"
#include "raft/invariants/safety/safety.hpp"
#include "sim/base/ids.hpp"

namespace whitewater::raft {

// The values that the servers' own state machines have reported for numbered sequences, such as
// etcd's revisions, and the progress of each subscriber, such as a watch.
struct Sequences {
    // The first report of a position, which all later ones must match.
    struct FirstSeen {
        NodeId by;
        std::uint64_t hash = 0;
        std::string shown;  // the value, as messages print it
        std::uint64_t event = 0;
    };
    struct Subscriber {
        // The position in the sequence that the subscriber must get next; 0: any.
        std::uint64_t next = 0;
        std::uint64_t event = 0;  // the event of the subscriber's latest delivery; 0: none
    };
    using Name = std::pair<std::string, std::uint64_t>;  // a sequence, and a position or subscriber

    std::map<Name, FirstSeen> positions;
    // Each server's subscribers, such as watches. A restart removes them.
    std::map<NodeId, std::map<Name, Subscriber>> subscribers;
};

struct ViolationDetails {
    std::string sentence;
    const char* variant = "";  // follows the name of the check in the ID, so it never changes
    std::vector<NodeId> involved;
    std::vector<EntryId> entries{};
    std::uint64_t earlier_event = 0;  // the one that it conflicts with; 0: none or unknown
    std::string danger{};        // follows the sentence, unless the judge finds that there is none
    bool is_about_read = false;  // see Violation::is_about_read

    ViolationDetails about_read(bool is_read) && {
        is_about_read = is_read;
        return std::move(*this);
    }
    ViolationDetails with_danger(std::string text) && {
        danger = std::move(text);
        return std::move(*this);
    }
};

// Returns the end of a violation's text, with a space before it: the danger, or why there is none.
inline std::string outlook(Excuse excuse, std::string_view danger = {}) {
    if (!excuse.empty()) return fmt::format(" That is harmless {}.", excuse);
    return danger.empty() ? "" : fmt::format(" {}", danger);
}

// Implements SafetyChecker with two kinds of methods. A method named after an event, such as
// voted(), runs the checks that the event concerns and then records the event. A method named after
// a check compares, reports a violation if there is one, and changes nothing else. It forgives
// nothing: it names the facts, and raft/invariants/judge/table.cpp decides.
class Checkers {
  public:
    explicit Checkers(const Configuration& first)
        : configurations_{{{}, first}}, servers_(max_nodes + 1) {
        for (NodeId id : NodeSet::first(max_nodes)) {
            server(id).self = id;
            server(id).configuration = first;
        }
    }

    // Sets the time and event number of the violations that are found from now on.
    void set_event(Time now, std::uint64_t event) {
        now_ = now;
        event_ = event;
    }
    void observe(const Observation& o);
    void sent(const SentMessage& message);
    enum class Access : std::uint8_t { write, read };
    void acknowledged(EntryId entry, NodeId by, Access access);
    void crashed(ObservedServer& server);
    void converged(NodeSet nodes);
    void read_covers_writes(const ServedRead& read);
    void read_is_confirmed(const ServedRead& read);
    void requested(const MemberRequest& request);
    void members_as_requested(const ConfigurationEntry& committed);
    void agreed_observations(const SequenceItem& item);
    bool is_committed(const ObservedServer& s, EntryId entry) const;
    Index first_entries() const { return first_entries_.index; }
    std::string known_cause_of(Symptom symptom) const {
        return ledger_.known_cause_of(symptom, observed());
    }
    void link_violations();
    Causes causes() const;

    ObservedServer& server(NodeId id) { return servers_[id.value]; }
    Findings& findings() { return ledger_.findings; }
    Traits& traits() { return ledger_.traits; }
    Quorums& quorums() { return quorums_; }
    std::uint64_t comparisons(Check check) const {
        return is_skipped(check) ? 0 : comparisons_[std::to_underlying(check)];
    }

    void count_comparison(Check check) { ++comparisons_[std::to_underlying(check)]; }
    // Reports a violation of `check` to the judge. Calls `describe` for the details only if they
    // will be kept. As `cold` functions, these keep the sentences out of the checks' own code.
    template <class Describe>
    void report(Check check, Describe describe) {
        report_with(check, {}, describe);
    }
    template <class Describe>
    [[gnu::cold, gnu::noinline]] void report_with(Check check, Facts facts, Describe describe) {
        const std::optional<Excuse> excuse = ledger_.excuse_for(check, facts);
        if (!excuse) return;
        report(check, *excuse, [&] {
            ViolationDetails details = describe();
            details.sentence += outlook(*excuse, details.danger);
            return details;
        });
    }
    // The same for a violation that has been judged.
    template <class Describe>
    void report(Check check, Excuse excuse, Describe describe) {
        if (!ledger_.wants(check, excuse)) return;
        const TermNotation notation(ledger_.traits);
        ledger_.add(violation_at_event(check, describe()), excuse, observed());
    }

  private:
    struct Election {
        Term term;
        NodeId leader;
        TermRuns log;  // the leader's log when it was elected, without the committed part
        std::uint64_t event = 0;
    };
    struct UnprovenLeader {
        NodeId leader;
        Term term;
        bool is_repeated = false;  // it led that term before a restart, too
        Facts facts{};             // about that restart
    };
    // A write that succeeded according to the server that answered the client.
    struct AcknowledgedWrite {
        EntryId entry;
        Term term;        // of that server
        Access access{};  // a read counts, too, if it went through the log
    };
    // The state machine after some index, as the first server that reached it reported it.
    struct KnownState {
        std::uint64_t hash = 0;
        NodeId first_server;
    };

    // The part of the old cluster that the first start of a forced one is compared with.
    struct OldCluster {
        NodeId survivor;
        TermRuns log;  // on the survivor's disk
        EntryTable entries;
        Index recorded;  // that disk recorded the log as committed up to here
        Index kept{};    // the new log has been seen to equal `log` up to here
    };

    // -- forced_cluster.cpp
    void forced(const Observation& o);
    void observe_in_forced_cluster(const Observation& o);
    void inherit(const Observation& o);
    void inherit_committed(Index last);
    void log_matching_of_survivor(const Observation& o);
    void durability_of_survivor();
    bool members_as_requested_since_force(NodeId by, const Configuration& used);

    // -- elections.cpp: terms, votes, leaders
    void term_changed(ObservedServer& s, Term term);
    void role_changed(ObservedServer& s, const Observation& o);
    void elected(ObservedServer& s);
    void election_safety(const ObservedServer& s);
    void election_safety_of_restart(const ObservedServer& s, Term term, Facts facts);
    void quorum_recount_of_votes(ObservedServer& s);
    void quorum_recount_of_sizes(const ObservedServer& s);
    void quorum_recount_of_own_vote(const UnprovenLeader& unproven, NodeId listener);
    void voted(ObservedServer& s, CastVote vote);
    void vote_once_per_term(const ObservedServer& s, CastVote vote);
    void keeps_saved_vote(const ObservedServer& s, CastVote written);
    bool is_for_winner(CastVote vote) const;
    bool may_have_sent_vote(const ObservedServer& s, Term term);
    void vote_received(ObservedServer& s, NodeId voter, Term term);
    void counts_votes_sent(ObservedServer& s, NodeId voter, Term term);
    void monotonic_term(const ObservedServer& s, Term term);
    void monotonic_term_on_disk(const ObservedServer& s, Term term);

    // -- elections.cpp: leaders whose own vote isn't on disk
    bool has_own_vote(const ObservedServer& s, Term term) const;
    void prove_election(ObservedServer& s);
    void heard_from_leader(Term term, NodeId listener);
    void forget_unproven_elections(const ObservedServer& s);

    // -- logs.cpp: what logs contain
    void appended(ObservedServer& s, const Observation& o);
    void truncated(ObservedServer& s, Index from);
    void remove_from(ObservedServer& s, Index from);
    void record_entry(const ObservedServer& s, EntryId entry, std::uint64_t prefix);
    void log_matching_of_prefix(const ObservedServer& s, EntryId entry, std::uint64_t prefix);
    std::string leadership_of(const ObservedServer& s) const;
    void leader_append_only(const ObservedServer& s, Index from);
    void log_matching(EntryId entry, const KnownEntry& reported, const KnownEntry& known,
                      Facts facts);
    bool contiguous_log(ObservedServer& s, EntryId entry);
    void contiguous_log_of_terms(const ObservedServer& s, EntryId entry);
    bool is_lacked_by_later_leader(const ObservedServer& s, EntryId entry) const;
    void removes_only_conflicts(ObservedServer& s, Index from);
    void keeps_committed(ObservedServer& s, Index from);
    void keeps_promised_entries(ObservedServer& s);

    // -- commits.cpp: what is committed
    void commit_advanced(ObservedServer& s, const Observation& o);
    void extend_committed(const ObservedServer& s, EntryId entry, Term in);
    void leader_completeness_at_election(const ObservedServer& s);
    void leader_completeness_at_commit(const ObservedServer& s, EntryId entry, Term in);
    NodeSet confirmed_copies(const ObservedServer& s, EntryId entry) const;
    void quorum_recount_of_acknowledgements(const ObservedServer& s, EntryId entry, Facts facts);
    void commits_own_term_only(const ObservedServer& s, EntryId entry, Facts facts);
    void leader_commits_first(const ObservedServer& s, EntryId entry);
    bool commit_within_log(const ObservedServer& s, EntryId entry);
    void monotonic_commit(const ObservedServer& s, Index index);

    // -- commits.cpp: what is committed in fact
    // Returns the term in which this entry of the server's log was committed. Returns nullopt if it
    // isn't committed, or if the committed log reaches its index already.
    std::optional<Term> term_of_commit(const ObservedServer& s, EntryId entry) const;
    Facts facts_of_commit(const ObservedServer& s, EntryId entry);
    // Adds the entry to the committed log if it is committed, although nobody has said so.
    void discover_commit(const ObservedServer& s, EntryId entry);
    void discover_committed_changes(const ObservedServer& s, EntryId before);
    bool had_quorum_in_its_term(EntryId entry) const;
    bool is_with_all_voters(const ObservedServer& s, EntryId entry) const;
    // Returns the configurations with which a candidate that lacks the entry may stand.
    std::vector<ConfigurationEntry> configurations_without(EntryId entry) const;
    NodeSet holders_of(EntryId entry) const;  // in memory or on disk

    // -- states.cpp: what is applied
    void applied(ObservedServer& s, const Observation& o);
    bool state_machine_safety_of_commits(const ObservedServer& s, EntryId entry);
    void state_machine_safety_of_order(const ObservedServer& s, Index index, Facts facts);
    bool state_machine_safety_of_entries(const ObservedServer& s, EntryId entry);
    void state_machine_safety_of_states(const ObservedServer& s, Index index, std::uint64_t hash);
    void apply_within_commit(const ObservedServer& s, Index index);
    void agreed_observations_of_subscriber(const SequenceItem& item);

    // -- promises.cpp: requests, votes, and acknowledgements that were sent
    void vote_sent(ObservedServer& s, const Observation& o);
    void ack_sent(ObservedServer& s, const Observation& o);
    void match_advanced(ObservedServer& s, const Observation& o);
    bool persisted_before_sent_of_vote(const ObservedServer& s, const Observation& o);
    bool persisted_before_sent_of_ack(const ObservedServer& s, const Observation& o);
    EntryId leaders_entry(Term term, Index index) const;
    Facts facts_of_late_ack(const ObservedServer& s, const Observation& o);
    bool persisted_before_sent_of_request(const ObservedServer& s, const SentMessage& request);
    void match_is_acknowledged(const ObservedServer& s, NodeId follower, Index match);
    void monotonic_match(const ObservedServer& s, NodeId follower, Index match);

    // -- snapshots.cpp: what snapshots contain
    void snapshot_taken(ObservedServer& s, const Observation& o);
    void snapshot_loaded(ObservedServer& s, const Observation& o);
    // Returns a log that has the last entry of a snapshot, or else the committed one.
    const TermRuns& log_up_to(EntryId last) const;
    void restored(ObservedServer& s, const Observation& o);
    bool state_machine_safety_of_snapshots(const ObservedServer& s, EntryId last);
    void state_machine_safety_of_contents(const ObservedServer& s, const Observation& o);
    void snapshot_members(const ObservedServer& s, const Observation& o);
    const ConfigurationEntry* known_configuration_at(EntryId last) const;
    void forget_what_snapshots_cover();

    // -- recovery.cpp: writes, crashes, and restarts
    void persisting(ObservedServer& s, const Observation& o);
    void persisted(ObservedServer& s, Token token);
    void recovered(ObservedServer& s, const Observation& o);
    void recovered_entry(ObservedServer& s, const Observation& o);
    void finish_recovery_if_complete(ObservedServer& s);
    void durable_state_recovered(const ObservedServer& s, CastVote vote);
    void durable_state_recovered(const ObservedServer& s);

    // -- durability.cpp: writes that were acknowledged to clients
    void note_committed(EntryId entry, Access access);
    AcknowledgedWrite last_to_require_of(const ObservedServer& s) const;
    void resolve_uncommitted_writes();
    void durability_at_election(const ObservedServer& s);
    void durability_at_acknowledgement(const AcknowledgedWrite& write);
    void durability_at_convergence(const ObservedServer& s);
    void acknowledged_before_durable(EntryId entry, NodeId by, Access access);
    NodeSet durable_holders(EntryId entry, NodeSet among) const;
    std::string remaining_copies(EntryId entry) const;

    // -- configurations.cpp: who the members are
    void configured(ObservedServer& s, const Observation& o);
    void replaced(ObservedServer& s);
    void overlapping_quorums(const ObservedServer& s, const Configuration& before);
    void one_change_at_a_time(const ObservedServer& s, EntryId entry, EntryId before);
    void one_change_at_a_time_of_terms(const ObservedServer& s, EntryId entry,
                                       const Configuration& before);
    bool may_use_earlier_entry(const ObservedServer& s, EntryId entry) const;
    bool has_leader_with(EntryId entry) const;
    bool uses_removed_configuration(const ObservedServer& s) const;
    void latest_configuration(const ObservedServer& s, Facts facts);
    // Returns the configuration whose voters the server has to count.
    const Configuration& counted_by(const ObservedServer& s) const;
    bool is_majority_for(const ObservedServer& s, NodeSet nodes) const;
    // Returns true if `test` accepts a configuration that the server has used since that event, or
    // may be using without having said so.
    template <class Test>
    bool has_used(const ObservedServer& s, std::uint64_t since, Test test) const {
        if (test(s.configuration) || test(configuration_of(s))) return true;
        const std::vector<FormerConfiguration>& former = s.former_configurations;
        for (auto used = former.rbegin(); used != former.rend() && used->used_until >= since;
             ++used)
            if (test(used->configuration)) return true;
        return false;
    }
    const Configuration& saved_by(const ObservedServer& s) const {
        return configuration_at(s.disk.log(), s.disk.last()).configuration;
    }
    const ConfigurationEntry& configuration_at(const TermRuns& log, Index index) const;
    const Configuration& configuration_of(const ObservedServer& s) const {
        return configuration_at(s.log, s.log.last().index).configuration;
    }

    // -- configurations.cpp: committed_configuration
    const ConfigurationEntry* unapplied_change(const ObservedServer& s) const;
    void committed_configuration_at_election(const ObservedServer& s);
    void committed_configuration_at_change(const ObservedServer& s, EntryId entry);

    // -- elections.cpp: entries_from_winner
    void entries_from_winner(ObservedServer& s, const SentMessage& message);

    // -- pre_votes.cpp
    void sent_with_pre_vote(ObservedServer& s, const SentMessage& message);
    void enters_term(ObservedServer& s, Term term);
    void pre_vote_first(const ObservedServer& s, Term term);
    NodeId leader_with_majority(const ObservedServer& other_than) const;

    // -- reads.cpp: read_is_confirmed
    NodeSet leaders_behind(const ServedRead& read) const;
    bool has_confirmed(const ObservedServer& leader, NodeSet senders, std::uint64_t since) const;

    // -- reads.cpp: exclusive_lease
    void leased(ObservedServer& s, Time end);
    void exclusive_lease_at_commit(const ObservedServer& s, Term in);
    void exclusive_lease_of_holders(const ObservedServer& s);

    // -- checkers.cpp
    ObservedCluster observed() const;
    bool has(EvidenceSet evidence) const { return ledger_.findings.has(evidence); }
    bool is_skipped(Check check) const { return ledger_.findings.is_skipped(check); }
    // Returns the first election of that term, or nullptr if there was none.
    const Election* election_in(Term term) const;
    EntryId committed_at(Index index) const { return {committed_.term_at(index), index}; }
    Violation violation_at_event(Check check, ViolationDetails details);

    std::vector<ConfigurationEntry> configurations_;  // all that any log ever had, sorted by ID
    std::vector<EntryId> configurations_in_doubt_;
    std::set<EntryId> changes_;            // all configuration entries, even with unknown members
    NodeSet lease_holders_;                // past and present
    std::vector<ObservedServer> servers_;  // by node
    EntryTable entries_;
    TermRuns committed_;     // the committed log, as the leaders that committed it had it
    TermRuns committed_in_;  // for each index, the term in which it was committed
    IndexTable<KnownState> states_;
    std::vector<Election> elections_;       // by term
    std::vector<UnprovenLeader> unproven_;  // nearly always none
    Term highest_term_;                     // of any server so far
    Quorums quorums_;
    Index last_acknowledged_;                     // the last committed entry that was acknowledged
    Index last_written_;                          // the same without reads
    std::vector<AcknowledgedWrite> uncommitted_;  // acknowledged, but not committed so far

    EntryId first_entries_;  // the last of those that each new server writes by itself
    std::optional<MemberRequest>
        requested_;  // the first members and all requests, once there is one
    Sequences sequences_;
    Ledger ledger_;
    std::array<std::uint64_t, check_count> comparisons_{};
    Time now_;
    std::uint64_t event_ = 0;
    bool is_forced_ = false;
    bool has_acked_entry_ = false;  // some server has sent an acknowledgement with an index
    std::optional<OldCluster> old_cluster_;  // until the survivor has shown its log
};

// Deliberately doesn't ask Configuration::is_met_by(), so that a mistake there can't hide itself.
inline bool is_majority(NodeSet nodes, const Configuration& of) {
    const auto has_most_of = [nodes](NodeSet set) { return (nodes & set).size() * 2 > set.size(); };
    return has_most_of(of.new_voters()) && (!of.is_joint() || has_most_of(of.old_voters()));
}

inline bool have_same_voters(const Configuration& a, const Configuration& b) {
    return a.new_voters() == b.new_voters() && a.old_voters() == b.old_voters();
}

// Returns "n1, n2 and n3", or "n1 and n2 (old) and n3 (new)".
inline std::string voters_in(const Configuration& c) {
    if (!c.is_joint()) return list_of(c.voters());
    return fmt::format("{} (old) and {} (new)", list_of(c.old_voters()), list_of(c.new_voters()));
}

inline EntryId entry_at(const TermRuns& log, Index index) {
    return {log.term_at(index), index};
}

// Returns the name of an entry for sentences, to follow the word "entry": "7 (term 3)".
inline std::string text(EntryId entry) {
    return fmt::format("{} (term {})", entry.index.value, entry.term);
}

// Returns "ended with entry 7 (term 3)", or "was empty".
inline std::string end_of(const TermRuns& log) {
    const EntryId last = log.last();
    if (last.index == Index{}) return "was empty";
    // The term is unknown if the log has no entries after its base.
    if (last.term == Term{}) return fmt::format("ended at index {}", last.index.value);
    return "ended with entry " + text(last);
}

// Returns "only n1 and n2", or "none".
inline std::string only(NodeSet nodes) {
    return nodes.is_empty() ? "none" : "only " + list_of(nodes);
}

// Returns "a vote for n2", or "no vote".
inline std::string vote_for(NodeId candidate) {
    return candidate == nobody ? "no vote" : "a vote for " + name_of(candidate);
}

}  // namespace whitewater::raft
