// Has the words for each detail of a message.
#include <fmt/format.h>

#include <algorithm>

#include "kv/cluster/observers/phrases.hpp"
#include "kv/cluster/observers/fetch.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/event_formatter.hpp"

namespace whitewater::scenarios {

using kv::TraceDetail;

namespace {

// Returns the words for the entries that a message names, such as " up to entry 5 (term 2) after
// entry 3 (term 1), commit 3". It says as much as the message's details allow.
std::string entry_words(const sim::Record& sent, sim::Details details) {
    // `sent.a` is the index of the last entry that the message names. Only an AppendEntries has a
    // previous entry. A vote request or a fetch names the end of its sender's log.
    const auto last_term = details.find(TraceDetail::last_term);
    if (!last_term) return sent.a == 0 ? "" : fmt::format(" up to {}", sent.a);
    const std::string last = entry_text(sent.a, *last_term);
    const auto previous = details.find(TraceDetail::prev_index);
    if (!previous && sent.a == 0) return ", empty log";
    if (!previous) return (kv::last_term_of_fetch(sent, details) ? " after " : " up to ") + last;
    const std::uint64_t commit = details.find(TraceDetail::commit).value_or(0);
    // A heartbeat of etcd's raft names no entry, and doesn't send the log "from the start".
    if (sent.a == 0 && *previous == 0) return fmt::format(", commit {}", commit);
    const std::uint64_t previous_term = details.find(TraceDetail::prev_term).value_or(0);
    return fmt::format(
        "{} {}, commit {}", *previous >= sent.a ? "" : " up to " + last,
        *previous == 0 ? "from the start" : "after " + entry_text(*previous, previous_term),
        commit);
}

std::string chunk_words(sim::Details details) {
    const auto offset = details.find(TraceDetail::offset);
    if (!offset) return {};
    const std::uint64_t end = details.find(TraceDetail::end).value_or(0);
    if (const auto size = details.find(TraceDetail::size))
        return fmt::format(", bytes {} to {} of {}", *offset, end, *size);
    return fmt::format(" for offset {}: has {} bytes", *offset, end);
}

// Returns the words for a reply that has an outcome: yes or no, up to which entry, the reason of a
// refusal, and the hint at where to go on or whom to ask.
std::string answer_words(const sim::Record& sent, sim::Details details, const sim::Names& names) {
    const auto word = [&](TraceDetail key) {
        std::string text = word_or_number(names.of(static_cast<sim::DetailKey>(key)).words,
                                          details.find(key).value_or(0));
        std::replace(text.begin(), text.end(), '_', ' ');
        return text;
    };
    const bool has_reason = details.find(TraceDetail::reason).has_value();
    std::string text = word(TraceDetail::outcome);
    const std::uint64_t next = details.find(TraceDetail::next_index).value_or(0);
    const auto term = details.find(TraceDetail::conflict_term);
    // Only our own Raft gives a reason for a rejection.
    constexpr auto rejected = static_cast<std::uint64_t>(kv::MessageOutcome::rejected);
    if (!has_reason && details.find(TraceDetail::outcome) == rejected)
        return text + kv::rejection_phrase(sent.a, next, {term.value_or(0)});
    // Only a reply between servers shows its index. A reply to a client has an operation.
    if (sent.op == OperationId{} && sent.a != 0)
        text += fmt::format(" {} {}", has_reason ? "at" : "up to", sent.a);
    if (has_reason) text += ", " + word(TraceDetail::reason);
    if (term)
        text += fmt::format(" (it has term {} from {} on)", raft::Term{*term}, next);
    else if (next != 0)
        text += fmt::format(" (it ends at {})", next - 1);
    if (const NodeSet leader = details.nodes(TraceDetail::leader); !leader.is_empty())
        text += ", try " + names_of(leader);
    return text;
}

}  // namespace

std::string message_words(const sim::Record& sent, sim::Details details, const sim::Names& names) {
    const bool is_answer = details.find(TraceDetail::outcome).has_value();
    if (sent.op != OperationId{})
        return is_answer ? " -> " + answer_words(sent, details, names) : "";
    std::string term = sent.term == 0 ? "" : fmt::format(" term {}", raft::Term{sent.term});
    if (details.find(TraceDetail::retransmission)) term.insert(0, " (again)");
    if (is_answer) return term + ": " + answer_words(sent, details, names);
    return term + entry_words(sent, details) + chunk_words(details);
}

}  // namespace whitewater::scenarios
