// Statements: sentences about a decision, whose servers and numbers all come from checkable facts.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <variant>
#include <vector>

#include "kv/explanation/claims/claim.hpp"

namespace whitewater::kv {

// Describes events of one server. A field with its default value matches any event.
struct EventPattern {
    enum class Answer : std::uint8_t { any, yes, no };
    static constexpr std::uint64_t unlimited = std::numeric_limits<std::uint64_t>::max();

    // These return a narrower pattern. A second labeled() adds an alternative.
    template <class Label>
    EventPattern labeled(Label label) const {
        return where(&EventPattern::labels, labels | 1U << static_cast<unsigned>(label));
    }
    EventPattern where(std::uint64_t EventPattern::*field, std::uint64_t value) const;
    EventPattern with(NodeId other) const;
    EventPattern saying(Answer said) const;
    EventPattern in_term(std::uint64_t term) const;
    EventPattern reaching(std::uint64_t index) const;

    bool matches(const sim::Trace& trace, const sim::Record& event) const;

    sim::Kind kind{};
    NodeId node{};
    NodeId peer{};
    Answer answer{};
    std::uint64_t labels = 0;  // one bit for each
    std::uint64_t operation = 0;
    std::uint64_t min_index = 0;
    std::uint64_t min_term = 0;
    std::uint64_t max_term = unlimited;
    std::uint64_t min_commit = 0;
    std::uint64_t previous_below = unlimited;  // the index before the entries of an append
};

// The trace has this event. If it sends, brings, or loses a message, these are its contents.
struct CitedEvent {
    EventClaim event;
    std::vector<sim::Detail> details;
    std::string words;  // of the message's Raft
};

// Exactly `count` events match after the event `after`, up to `until`. With 0, that is an omission.
struct EventCount {
    EventPattern pattern;
    sim::Seq after = 0;
    sim::Seq until = 0;
    Duration span{};
    std::uint64_t count = 0;
    NodeSet peers{};           // of these events
    bool is_majority = false;  // with the server itself, in its configuration; false: not claimed
};

// The run's first finding says that a server stopped with these words.
struct LastWords {
    std::string text;
};

using Ground = std::variant<CitedEvent, KnowledgeClaim, EventCount, LastWords>;

// In `form`, "{1.node}" stands for a field of grounds[1]. statement.cpp lists the fields.
struct Statement {
    sim::Seq seq = 0;
    std::string form{};
    std::vector<Ground> grounds{};
    std::string gist{};  // a form for one short sentence, which numbers the grounds as `form` does

    // Appends a form, which numbers its own grounds from 0. REQUIRES: it has at most ten.
    Statement& add(const char* more, std::initializer_list<Ground> its_grounds = {});
    Statement& in_short(const char* its_gist) {
        gist = its_gist;
        return *this;
    }
};

std::string words_of(const Statement& statement);
// Returns the statement's own event, followed by the others that it cites.
std::vector<sim::Seq> events_in(const Statement& statement);

// Returns "an append of entry 3 (after entry 2 of term 1, commit index 2)".
std::string message_phrase(const CitedEvent& message);
// Returns "held entries 1 to 3 (term 1) and 4 (term 2)".
std::string log_phrase(const std::vector<KnowledgeClaim::Run>& log);
// Returns ", and its commit index was 3".
std::string commit_clause(raft::Index committed);

}  // namespace whitewater::kv
