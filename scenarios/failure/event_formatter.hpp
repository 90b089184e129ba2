// Describes the events of a trace in words.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/judge/traits.hpp"
#include "sim/trace.hpp"
#include "sim/trace/names.hpp"

namespace whitewater::scenarios {

// Decides at which level of detail events of a kind are shown.
enum class Importance : std::uint8_t {
    milestone,        // always
    standard,         // at the standard level
    unless_repeated,  // likewise, but not if an equal message was sent before, as in a heartbeat
    with_peer,        // likewise, but only if it names a peer, which a cleared vote does not
    minor,            // only among all events, because other events imply it
};

// The words for one kind of event. They may contain placeholders: {node}, {peer}, {label}, {term},
// {a}, {b}, {text}, {op}, {value} (of a result), {other} (the peer, unless it is the node itself),
// {entry} (a and term), {last_entry} (a and b), {message}, {step}, {until}, and {write} (that is
// now durable). A part in [brackets] is left out if a value in it is 0, nobody, or empty. Then
// [one|other] becomes "other".
struct Phrase {
    std::string_view kind;  // its name in the schema, with _ instead of spaces
    Importance importance = Importance::standard;
    std::string_view words;
};

// Returns the phrase for a kind, or null if there is none.
const Phrase* phrase_for(std::string_view kind);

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

// A change of state in words: "n2 role" went from "candidate" to "leader".
struct FactWords {
    std::string field;
    std::string before;
    std::string after;
};

// Describes the events of one trace. Keeps a reference to it.
class EventFormatter {
  public:
    explicit EventFormatter(const sim::Trace& trace);

    const sim::Names& names() const { return names_; }
    // Returns the name of the event's kind in the schema; empty if it has none.
    std::string_view kind_of(const sim::Record& record) const {
        return names_.kinds().word(static_cast<std::uint64_t>(record.kind));
    }
    Importance importance(const sim::Record& record) const;
    // Returns true if the standard level shows the event. Messages don't count, because that
    // depends on earlier ones.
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
    // Returns null for an unknown kind.
    const Phrase* phrase_of(const sim::Record& record) const;
    Value value(std::string_view placeholder, const sim::Record& record) const;
    enum class Naming : std::uint8_t { words_only, with_client };
    Value operation(const sim::Record& record, Naming naming) const;
    std::string value_read(const sim::Record& record) const;
    std::string finished_write(const sim::Record& record) const;
    std::string message(const sim::Record& record) const;
    Value expand(std::string_view words, const sim::Record& record) const;
    std::string expand_part(std::string_view part, const sim::Record& record) const;
    std::string by_schema(const sim::Record& record) const;

    const sim::Trace& trace_;
    sim::Names names_;
    raft::Traits traits_;
    std::vector<const Phrase*> phrases_;                 // by kind; null if there is none
    std::map<OperationId, sim::Seq> operations_;         // the event of each request
    std::vector<std::pair<sim::Seq, sim::Seq>> writes_;  // the end and the beginning of each
    sim::Seq liveness_phase_ = ~sim::Seq{0};             // its first event
};

// Returns the words that follow the kind of the message, such as " term 2: refused, already voted".
// Without details, as in old traces and those of other Rafts, it says only the term and the index.
std::string message_words(const sim::Record& sent, sim::Details details, const sim::Names& names);

}  // namespace whitewater::scenarios
