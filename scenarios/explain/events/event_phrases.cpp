// Holds the phrases for all kinds of events.
#include "scenarios/explain/events/event_phrases.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/events/vocabulary.hpp"

namespace whitewater::explain {

namespace {

constexpr std::array phrases = {
    EventPhrase{"timer_fired", Importance::minor, "{node} timer fires", "{node}'s timer fires"},
    EventPhrase{"send", Importance::unless_repeated, "{node} -> {peer} {message}",
                "{node} sends {label} to {peer}[ ({content})]"},
    EventPhrase{"deliver", Importance::minor, "{node} <- {peer} {message}[, copy {b}]",
                "{node} receives {label} from {peer}[ ({content})][, duplicate {b}]"},
    EventPhrase{"drop", Importance::unless_repeated, "{node} -x {peer} {message} lost: {b}",
                "{label} from {node} to {peer} is lost[ ({content})]: {b_meaning}"},
    EventPhrase{"disk_write", Importance::minor, "{node} writes {b} bytes of {label} at {a}",
                "{node} writes {b} bytes to its {label} file without syncing yet"},
    EventPhrase{"sync_begun", Importance::minor, "{node} begins to sync {label}",
                "{node} begins to sync its {label} file"},
    EventPhrase{"sync_done", Importance::minor, "{node} has synced {label}: {a} bytes are durable",
                "{node} has synced its {label} file: {a} bytes are durable"},
    EventPhrase{"sync_failed", Importance::milestone, "{node} fails to sync {label}",
                "{node} fails to sync its {label} file"},
    EventPhrase{"disk_lost", Importance::milestone,
                "{node} had {a} unsynced bytes of {label}: {b} survive the crash",
                "{node} [keeps {b} of|loses all] {a} unsynced bytes of its {label} file"},
    EventPhrase{"file_call", Importance::minor, "{node} begins an {call} {text}"},
    EventPhrase{"file_synced", Importance::minor, "{node} has synced {synced}"},
    EventPhrase{"file_error", Importance::milestone, "{node} fails in its {call} {text}"},
    EventPhrase{"file_lost", Importance::standard,
                "{node} loses its {call} {text} (event {a}): {b_meaning}"},
    EventPhrase{"file_damaged", Importance::milestone, "{node} has corruption in {text}"},
    EventPhrase{"boot", Importance::milestone,
                "{node} boots[, incarnation {a}][, {version} version]",
                "{node} starts[ with the {version} version]"},
    EventPhrase{"crash", Importance::milestone, "{node} crashes, {label}",
                "{node} crashes, and {label_meaning}"},
    EventPhrase{"pause", Importance::milestone, "{node} pauses"},
    EventPhrase{"resume", Importance::milestone, "{node} resumes"},
    EventPhrase{"fault_on", Importance::milestone, "fault begins: {text}"},
    EventPhrase{"fault_off", Importance::milestone, "fault ends: {text}"},
    EventPhrase{"clock_changed", Importance::milestone,
                "{node} clock is off by {a}us, drifts by {b}ppm",
                "{node}'s clock is [off by {offset}|right], and [drifts by {b} ppm|doesn't drift]"},
    EventPhrase{"recovered", Importance::milestone,
                "{node} recovers in term {term}[, its vote for {peer}][, log up to {last_entry}]"},
    EventPhrase{"role", Importance::milestone,
                "{node} becomes {label} in term {term}[, following {other}]",
                "{node} becomes {label}[ of {other}] in term {term}"},
    EventPhrase{"term", Importance::standard, "{node} enters term {term}"},
    EventPhrase{"vote", Importance::with_peer,
                "{node} [votes for {peer}|has no vote] in term {term}"},
    EventPhrase{"vote_received", Importance::standard,
                "{node} counts the vote of {peer} in term {term}"},
    EventPhrase{"append", Importance::standard, "{node} appends {entry}",
                "{node} appends {entry}[ with {held}]"},
    EventPhrase{"proposed", Importance::minor, "{node} appends {op} to its log as {entry}",
                "{node}, as leader, appends [{held}|a new session] to its log as entry {a}"},
    EventPhrase{"truncate", Importance::milestone, "{node} truncates its log from {a}",
                "{node} removes {removed} and any later entries"},
    EventPhrase{"commit", Importance::standard, "{node} commits up to {a} in term {term}",
                "{node} sets its commit index to {a}"},
    EventPhrase{"apply", Importance::minor, "{node} applies {entry}",
                "{node} applies {entry}[ with {held}]"},
    EventPhrase{"snapshot_taken", Importance::standard, "{node} saves a snapshot up to {entry}"},
    EventPhrase{"snapshot_loaded", Importance::milestone,
                "{node} loads a snapshot up to {entry}[ from {sender}]"},
    EventPhrase{"restored", Importance::minor, "{node} restores its store as of {entry}"},
    EventPhrase{"configured", Importance::standard,
                "{node} uses the configuration {text}[ of {entry}]"},
    EventPhrase{"members", Importance::milestone, "members: {text}[, committed as {entry}]"},
    EventPhrase{"requested", Importance::milestone, "request: {text}"},
    EventPhrase{"transferring", Importance::milestone,
                "{node} [begins to transfer its leadership to {peer}|gives up its transfer]"},
    EventPhrase{"leased", Importance::standard, "{node} [has a lease {until}|gives up its lease]"},
    EventPhrase{"overloaded", Importance::standard, "{node} is overloaded and refuses a command"},
    EventPhrase{"stall", Importance::standard, "{node} stalls a thread for {a}us"},
    EventPhrase{"observed", Importance::standard, "{node} observes {observation}"},
    EventPhrase{"replaced", Importance::milestone, "{node} returns with another disk"},
    EventPhrase{"forced", Importance::milestone, "a new cluster begins with the disk of {node}"},
    EventPhrase{"match", Importance::minor, "{node} notes that {peer} matches up to {a}",
                "{node} believes that {peer}'s log matches up to entry {a}"},
    EventPhrase{"persisting", Importance::minor,
                "{node} begins to persist term {term}, [vote for {peer}|no vote], log up to {a}"},
    EventPhrase{"persisted", Importance::minor, "{node} has persisted [{write}|its writes]"},
    EventPhrase{"vote_sent", Importance::minor,
                "{node} has sent its vote to {peer} in term {term}"},
    EventPhrase{"ack_sent", Importance::minor, "{node} has acknowledged up to {a} to {peer}",
                "{node} acknowledges entries up to {a} to {peer}"},
    EventPhrase{"read_confirmed", Importance::minor, "{node} may serve reads at {a} in term {term}",
                "{node} may serve reads at index {a} in term {term}"},
    EventPhrase{"ignored", Importance::standard, "{node} ignores a message[ from {peer}]: {label}"},
    EventPhrase{"unreported", Importance::milestone, "{node} does not report: {label}"},
    EventPhrase{"invoke", Importance::standard, "{node} asks[ {peer}]: {op}",
                "{node} calls {op}[ on {peer}]"},
    EventPhrase{"result", Importance::standard,
                "{node} hears[ from {peer}]: {op} -> {label}[ {value}][ at {entry}]",
                "{whose_op} ends with: {label}[ {value}][, from {peer}]"},
    EventPhrase{"read_served", Importance::standard, "{node} serves {op} at {a}",
                "{node} serves {op} from its store, which has applied [entry {a}|nothing]"},
    EventPhrase{"step", Importance::milestone, "step: {step}[ (line {a})]", "{step}"},
    EventPhrase{"converged", Importance::milestone, "all servers agree"},
    EventPhrase{"violation", Importance::milestone, "VIOLATION {text}", "violation of {text}"},
};

// Phrases that replace the usual one of a kind: for one label ("crash killed"), or for a Raft whose
// log is hidden ("hidden commit").
constexpr std::array label_phrases = {
    EventPhrase{"hidden recovered", Importance::minor, "{node} begins to recover"},
    EventPhrase{"hidden commit", Importance::minor, "{node} reports the commit index {a}"},
    EventPhrase{"hidden apply", Importance::minor, "{node} reports the applied index {a}"},
    EventPhrase{"hidden configured", Importance::minor, "{node} reports the members {text}"},
    EventPhrase{"hidden members", Importance::milestone, "members: {text}"},
    EventPhrase{"hidden unreported", Importance::minor, "{node} does not report: {label}"},
    EventPhrase{"append loaded", Importance::standard, "{node} has {entry} after the snapshot"},
    EventPhrase{"apply duplicate", Importance::standard, "{node} skips {entry} as a retry"},
    EventPhrase{"apply outdated", Importance::standard, "{node} skips {entry} as an old retry"},
    EventPhrase{"apply expired", Importance::standard,
                "{node} skips {entry}: its session has expired"},
    EventPhrase{"crash killed", Importance::milestone, "{node} goes down without a power loss"},
    EventPhrase{"crash stopped", Importance::milestone, "{node} has shut down"},
    EventPhrase{"file_call create", Importance::standard, "{node} creates {text}"},
    EventPhrase{"file_call create_folder", Importance::standard,
                "{node} creates the folder {text}"},
    EventPhrase{"file_call link", Importance::standard, "{node} links a file as {text}"},
    EventPhrase{"file_call unlink", Importance::standard, "{node} removes {text}"},
    EventPhrase{"file_call rename", Importance::standard, "{node} renames {text}"},
    EventPhrase{"file_call write", Importance::minor, "{node} writes {b} bytes to {text} at {a}"},
    EventPhrase{"file_call resize", Importance::standard, "{node} sets the size of {text} to {a}"},
    EventPhrase{"file_damaged bit", Importance::milestone,
                "{node} has a corrupt file: bit {b} of byte {a} of {text} flips"},
    EventPhrase{"file_damaged end", Importance::milestone,
                "{node} has a corrupt file: {text} loses its last {b} bytes, from byte {a} on"},
    EventPhrase{"file_damaged file", Importance::milestone,
                "{node} has a corrupt file: {text} vanishes"},
    EventPhrase{"file_error sync", Importance::milestone, "{node} fails to sync {synced}"},
    EventPhrase{"file_error sync_data", Importance::milestone, "{node} fails to sync {synced}"},
};

using WordMeaning = std::pair<std::string_view, std::string_view>;
constexpr std::array word_meanings = {
    WordMeaning{"loss", "random loss"},
    WordMeaning{"cut", "the link is cut"},
    WordMeaning{"down", "the receiver is down"},
    WordMeaning{"rule", "a fault dropped it"},
    WordMeaning{"losing", "loses all unsynced writes"},
    WordMeaning{"keeping", "its disk keeps all unsynced writes"},
    WordMeaning{"prefix", "its disk keeps only the first unsynced writes"},
    WordMeaning{"any", "its disk keeps any part of its unsynced writes"},
    WordMeaning{"tearing", "a write may be torn"},
    WordMeaning{"garbling", "a sector may hold garbage"},
    WordMeaning{"lost", "no sync had saved it"},
    WordMeaning{"torn", "only a part of it survives"},
    WordMeaning{"zeroed", "the file has grown, but holds zeros there"},
    WordMeaning{"sync_failed", "its sync had failed"},
    WordMeaning{"posix", "only POSIX allows this loss"},
};

}  // namespace

const EventPhrase* phrase_for(std::string_view kind) {
    std::span<const EventPhrase> table = phrases;
    if (kind.contains(' ')) table = label_phrases;
    const auto found = std::ranges::find(table, kind, &EventPhrase::kind);
    return found == table.end() ? nullptr : &*found;
}

std::string_view meaning_of_word(std::string_view word) {
    for (const auto& [known, meaning] : word_meanings)
        if (known == word) return meaning;
    return word;
}

// Has the words for each detail of a message.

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
    const std::uint64_t commit = details.number(TraceDetail::commit);
    // A heartbeat of etcd's raft names no entry, and doesn't send the log "from the start".
    if (sent.a == 0 && *previous == 0) return fmt::format(", commit {}", commit);
    const std::uint64_t previous_term = details.number(TraceDetail::prev_term);
    return fmt::format(
        "{} {}, commit {}", *previous >= sent.a ? "" : " up to " + last,
        *previous == 0 ? "from the start" : "after " + entry_text(*previous, previous_term),
        commit);
}

std::string chunk_words(sim::Details details) {
    const auto offset = details.find(TraceDetail::offset);
    if (!offset) return {};
    const std::uint64_t end = details.number(TraceDetail::end);
    if (const auto size = details.find(TraceDetail::size))
        return fmt::format(", bytes {} to {} of {}", *offset, end, *size);
    return fmt::format(" for offset {}: has {} bytes", *offset, end);
}

// Returns the words for a reply that has an outcome: yes or no, up to which entry, the reason of a
// refusal, and the hint at where to go on or whom to ask.
std::string answer_words(const sim::Record& sent, sim::Details details, const sim::Names& names) {
    const auto word = [&](TraceDetail key) {
        std::string text =
            word_or_number(names.of(static_cast<sim::DetailKey>(key)).words, details.number(key));
        std::ranges::replace(text, '_', ' ');
        return text;
    };
    const bool has_reason = details.find(TraceDetail::reason).has_value();
    std::string text = word(TraceDetail::outcome);
    const std::uint64_t next = details.number(TraceDetail::next_index);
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

}  // namespace whitewater::explain
