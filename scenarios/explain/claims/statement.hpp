// Defines sentences about a server's decision, whose names and numbers all come from checkable
// facts.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <variant>
#include <vector>

#include "scenarios/explain/claims/claim.hpp"

namespace whitewater::kv {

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
    EventPattern where(std::uint64_t EventPattern::*field, std::uint64_t value) const;
    // Requires that the event's peer is `other`.
    EventPattern with(NodeId other) const;
    // Requires a reply that says yes, or one that says no.
    EventPattern with_answer(Answer required) const;
    EventPattern in_term(std::uint64_t term) const;
    // Requires that the event's log index is at least `index`.
    EventPattern index_at_least(std::uint64_t index) const;

    bool matches(const sim::Trace& trace, const sim::Record& event) const;

    sim::Kind kind{};
    NodeId node{};
    NodeId peer{};
    Answer answer{};
    std::uint64_t labels = 0;  // one bit for each label that matches
    std::uint64_t operation = 0;
    std::uint64_t min_index = 0;
    std::uint64_t min_term = 0;
    std::uint64_t max_term = unlimited;
    std::uint64_t min_commit = 0;
    std::uint64_t previous_below = unlimited;  // an append's previous index must be lower
};

// An event that a statement cites, with the contents of its message if it sends, delivers, or drops
// one.
struct CitedEvent {
    EventClaim event;
    std::vector<sim::Detail> details;
    std::string words;  // the message, as its own Raft describes it
};

// A claim that exactly `count` events after `after`, up to `until`, match the pattern. With a count
// of 0, it says that something never happened.
struct EventCount {
    EventPattern pattern;
    sim::Seq after = 0;
    sim::Seq until = 0;
    Duration span{};
    std::uint64_t count = 0;
    NodeSet peers{};           // the other servers in the matching events
    bool is_majority = false;  // also asserts that `peers` and the server are a majority
};

// The message with which a server panicked or exited, from the run's first finding.
struct ExitMessage {
    std::string text;
};

// One piece of evidence for a Statement, which is_confirmed() can check against the trace.
using CitedFact = std::variant<CitedEvent, KnowledgeClaim, EventCount, ExitMessage>;

// Sentences about the event `seq`, as a template and the evidence that fills it in. In `form`,
// "{1.node}" stands for a field of cited_facts[1]. statement.cpp lists the fields.
struct Statement {
    sim::Seq seq = 0;
    std::string form{};
    std::vector<CitedFact> cited_facts{};
    std::string gist{};  // the template of a one-sentence summary, filled in from `cited_facts`
    // A sentence about what a correct server does instead. Without one, the statement blames
    // nobody, and is only the place to start.
    std::string rule{};

    // Appends the template `more`, in which {0} is the first of `its_facts`. REQUIRES: there are
    // at most ten of those.
    Statement& add(const char* more, std::initializer_list<CitedFact> its_facts = {});
    // Sets the event that the summary describes, which a report marks.
    Statement& about(sim::Seq event) {
        seq = event;
        return *this;
    }
    Statement& with_rule(const char* its_rule) {
        rule = its_rule;
        return *this;
    }
    // Sets the template of the summary.
    Statement& with_summary(const char* its_gist) {
        gist = its_gist;
        return *this;
    }
};

// Returns the statement's text, with all placeholders filled in.
std::string words_of(const Statement& statement);
// Returns the statement's own event, followed by the others that it cites.
std::vector<sim::Seq> events_in(const Statement& statement);

// Describes a message: "an append of entry 3 (after entry 2 of term 1, commit index 2)".
std::string message_phrase(const CitedEvent& message);
// Describes a log: "held entries 1 to 3 (term 1) and 4 (term 2)".
std::string log_phrase(const std::vector<KnowledgeClaim::Run>& log);

}  // namespace whitewater::kv
