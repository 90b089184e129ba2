// The words for each kind of event, in the terminal, in reports, and in the page.
#pragma once

#include <cstdint>
#include <string_view>

namespace whitewater::explain {

// Decides at which level of detail events of a kind are shown.
enum class Importance : std::uint8_t {
    milestone,        // shown at every level
    standard,         // shown at the standard level of detail
    unless_repeated,  // at the standard level, unless it repeats a message, as heartbeats do
    with_peer,        // at the standard level, if it names a peer; a cleared vote names none
    minor,            // only among all events, because other events imply it
};

// The words for one kind of event. They may contain placeholders: {node}, {peer}, {label}, {term},
// {a}, {b}, {text}, {op}, {value} (of a result), {other} (the peer, unless it is the node itself),
// {entry} (a and term), {last_entry} (a and b), {message}, {step}, {until}, {version}, and {write}
// (that is now durable). A part in [brackets] is left out if a value in it is 0, nobody, or empty.
// Then [one|other] becomes "other". Own files have {call} ("write to") and {synced} (a path).
struct EventPhrase {
    std::string_view kind;  // its name in the schema, with _ instead of spaces
    Importance importance = Importance::standard;
    std::string_view words;
    // A full sentence for places with more room; empty if `words` is a sentence already. It may
    // also use {content} (of a message), {held} (the operation in the entry), {removed} (the first
    // truncated entry), {offset} (of a clock), {whose_op} (always with its client),
    // {label_meaning}, and {b_meaning}.
    std::string_view sentence{};
};

// Returns the phrase for a kind, or for a kind and a label ("crash killed"). Returns null if there
// is none.
const EventPhrase* phrase_for(std::string_view kind);

// Returns what a word of a trace means, such as "the link is cut" for "cut". Returns the word
// itself if it needs no explanation.
std::string_view meaning_of_word(std::string_view word);

}  // namespace whitewater::explain
