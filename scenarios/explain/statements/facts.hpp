// The facts that a statement can cite. Each is a plain value that a trace confirms or refutes.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/interface/consensus.hpp"
#include "raft/interface/types.hpp"
#include "scenarios/explain/events/vocabulary.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// Describes events of one server. A field with its default value matches any event.
struct EventPattern {
    enum class Answer : std::uint8_t { any, yes, no };
    static constexpr std::uint64_t unlimited = std::numeric_limits<std::uint64_t>::max();

    // These return a copy of the pattern with one more condition. Only a second labeled() widens
    // it: then either label matches.
    template <class Label>
    EventPattern labeled(Label label) const {
        return where(&EventPattern::labels, labels | 1U << static_cast<unsigned>(label));
    }
    template <class Value>
    EventPattern where(Value EventPattern::* field, std::type_identity_t<Value> value) const {
        EventPattern narrower = *this;
        narrower.*field = value;
        return narrower;
    }
    // Requires that the event's peer is `other`.
    EventPattern with(NodeId other) const { return where(&EventPattern::peer, other); }
    // Requires a reply that says yes, or one that says no.
    EventPattern with_answer(Answer said) const { return where(&EventPattern::answer, said); }
    EventPattern in_term(std::uint64_t term) const;
    EventPattern term_at_least(std::uint64_t term) const {
        return where(&EventPattern::min_term, term);
    }
    // Requires that the event's log index is at least `index`.
    EventPattern index_at_least(std::uint64_t index) const;
    EventPattern at_index(std::uint64_t index) const;
    EventPattern of_entry(raft::EntryId entry) const;
    EventPattern of_operation(OperationId op) const { return where(&EventPattern::operation, op); }

    bool matches(const sim::Trace& trace, const sim::Record& event) const;

    sim::Kind kind{};
    NodeId node{};
    NodeId peer{};
    Answer answer{};
    std::uint64_t labels = 0;  // one bit for each label that matches
    OperationId operation{};
    std::uint64_t min_index = 0;
    std::uint64_t max_index = unlimited;
    std::uint64_t min_term = 0;
    std::uint64_t max_term = unlimited;
    std::uint64_t min_commit = 0;
    std::uint64_t previous_below = unlimited;  // an append's previous index must be lower
};

// These return a pattern for the messages of one kind that a server sends or receives, or for its
// other events of one kind.
EventPattern sends(NodeId server, raft::MessageKind kind);
EventPattern gets(NodeId server, raft::MessageKind kind);
EventPattern does(NodeId server, TraceKind kind);
EventPattern becomes(NodeId server, raft::Role role);
EventPattern wins(NodeId server, raft::Term term);

inline bool wins_election(const sim::Record& event) {
    return has_kind(event, TraceKind::role_changed) &&
           raft::Role{event.label} == raft::Role::leader;
}

// An event, with the contents of its message if it sends, delivers, or drops one.
struct CitedEvent {
    sim::Record record;
    std::string text;
    std::string request;  // of the event's operation, such as "put x 1"; empty if it has none
    std::vector<sim::Detail> details;
    std::string words;                      // the message, as its own Raft describes it
    std::optional<EventPattern> pattern{};  // what the statement takes the event for
};

// Says how many events after `after`, up to and including `until`, match the pattern.
struct EventCount {
    enum class Bound : std::uint8_t {
        exactly,
        at_least,
        majority,  // exactly, and their peers and the server itself are a majority at `until`
    };

    EventPattern pattern;
    sim::Seq after = 0;
    sim::Seq until = 0;
    std::uint64_t count = 0;
    Bound bound = Bound::exactly;
    // A sentence may print these, if they are set.
    std::optional<Duration> span{};
    std::optional<NodeSet> peers{};  // the other servers in the matching events
};

// These say that no such event, or at least one, lies after `after`, up to and including `until`.
inline EventCount none(const EventPattern& pattern, sim::Seq after, sim::Seq until) {
    return {pattern, after, until};
}
inline EventCount some(const EventPattern& pattern, sim::Seq after, sim::Seq until) {
    return {pattern, after, until, 1, EventCount::Bound::at_least};
}

// The state of a server after the event `moment`.
struct CitedState {
    // The entries of one term.
    struct Run {
        raft::Index first;
        raft::EntryId last;
        friend bool operator==(const Run&, const Run&) = default;
    };
    static constexpr std::size_t max_runs = 4;

    NodeId node;
    sim::Seq moment = 0;
    raft::Role role{};
    raft::Term term;
    NodeId vote;
    raft::Index last;
    raft::Index durable;
    raft::Index committed;
    // A sentence may print the last `max_runs` terms of the log, if this is set.
    std::optional<std::vector<Run>> log{};
    bool has_snapshot = false;
};

// Says whether a server had an entry after the event `moment`. While the server is down, its log is
// what it reads back when it restarts. If it never restarts, only the synced entries count.
struct EntryCopy {
    enum class Presence : std::uint8_t { absent, in_log, durable, not_durable };

    NodeId node;
    raft::EntryId entry;
    sim::Seq moment = 0;
    Presence presence{};
};

// The message with which a server panicked or exited, from the run's first finding.
struct ExitMessage {
    std::string text;
};

using CitedFact = std::variant<CitedEvent, EventCount, CitedState, EntryCopy, ExitMessage>;

}  // namespace whitewater::explain
