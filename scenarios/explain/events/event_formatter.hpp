// Describes the events of a trace in words.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/invariants/judge/traits.hpp"
#include "scenarios/explain/events/event_context.hpp"
#include "scenarios/explain/events/event_phrases.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// Returns true if the event is the delivery or the loss of a message.
inline bool ends_message(const sim::Record& record) {
    return record.kind == sim::Kind::deliver || record.kind == sim::Kind::drop;
}

// Returns the word for a number; empty if it has none. `words` may be null.
inline std::string_view word_in(const sim::WordList* words, std::uint64_t value) {
    return words == nullptr ? std::string_view() : words->word(value);
}

// Returns the word for a number or, if it has none, the number.
std::string word_or_number(const sim::WordList* words, std::uint64_t value);

// Returns "entry 4 (term 3)". A term of 0 is unknown.
std::string entry_text(std::uint64_t index, std::uint64_t term);

// Describes an `observed` event, such as `"put x" at position 3 of 'revision'`.
std::string observation_phrase(std::uint64_t position, std::string_view text, sim::Details details);

// A change of state in words: "n2 role" went from "candidate" to "leader".
struct FactWords {
    std::string field;
    std::string before;
    std::string after;
};

// Describes the events of one trace. Keeps a reference to it.
class EventFormatter {
  public:
    // The style of a description: "n2 <- n1 append_entries", or "n2 receives append entries from
    // n1".
    enum class Wording : std::uint8_t { brief, sentences };

    explicit EventFormatter(const sim::Trace& trace, Wording wording = Wording::brief);

    // Reads the records that the trace holds now. Call it after loading each part of a long trace
    // (see sim/trace/files/parts.hpp).
    void follow_next_part() { context_.follow(trace_); }

    const sim::Names& names() const { return names_; }
    // Returns the name of the event's kind in the schema; empty if it has none.
    std::string_view kind_of(const sim::Record& record) const {
        return names_.kinds().word(static_cast<std::uint64_t>(record.kind));
    }
    Importance importance(const sim::Record& record) const;
    // Returns true if the event is shown at the standard level of detail. Returns false for sends
    // and drops, which are shown only if they don't repeat an earlier message.
    bool is_notable(const sim::Record& record) const;
    // Returns a description such as "n2 <- n1 append_entries" or "n1 becomes leader in term 2".
    std::string describe(const sim::Record& record) const;
    // Returns the lines that another Raft logged during the event, or its words for a message.
    std::vector<std::string> remarks(const sim::Record& record) const;
    // Returns true for the event of a message whose kind the guest doesn't name.
    bool is_unknown_message(const sim::Record& record) const;
    // Returns the description without the node: "<- n1 append_entries".
    std::string describe_at_node(const sim::Record& record) const;
    FactWords describe(const sim::Fact& fact) const;

  private:
    struct Value {
        std::string text;
        bool is_blank = false;
    };
    // Returns the phrase for the event, or null if its kind is unknown.
    const EventPhrase* phrase_of(const sim::Record& record) const;
    Value value(std::string_view placeholder, const sim::Record& record) const;
    Value sentence_value(std::string_view placeholder, const sim::Record& record) const;
    enum class Naming : std::uint8_t { words_only, with_client, with_other_client };
    Value operation(const sim::Record& record, Naming naming) const;
    std::string value_read(const sim::Record& record) const;
    Value subject(std::string_view words, const sim::Record& record) const;
    std::string content(const sim::Record& record) const;
    Value expand(std::string_view words, const sim::Record& record) const;
    std::string expand_part(std::string_view part, const sim::Record& record) const;
    std::string by_schema(const sim::Record& record) const;

    const sim::Trace& trace_;
    Wording wording_;
    sim::Names names_;
    raft::Traits traits_;
    std::vector<const EventPhrase*> phrases_;  // by kind; null if there is none
    EventContext context_;
};

// Returns the words that follow the kind of the message, such as " term 2: refused, already voted".
// Without details, as in old traces and those of other Rafts, it says only the term and the index.
std::string message_words(const sim::Record& sent, sim::Details details, const sim::Names& names);

}  // namespace whitewater::explain
