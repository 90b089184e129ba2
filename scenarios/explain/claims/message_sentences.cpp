// Sentences about messages: what one says, what a fault did to many, and who refuses whom.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>

#include "kv/cluster/observers/phrases.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "scenarios/explain/claims/messages.hpp"
#include "scenarios/explain/claims/sentences.hpp"

namespace whitewater::kv {

using raft::EntryId;
using raft::Index;
using raft::MessageKind;
using raft::Term;
using sim::Record;

namespace {

// Returns `words[number]`, or "" if a damaged trace has a number out of range.
template <std::size_t size>
const char* word_at(const std::array<const char*, size>& words, std::uint64_t number) {
    return number < size ? words[static_cast<std::size_t>(number)] : "";
}

// Returns ", because ...", or an empty string.
const char* reason_of_refusal(std::uint64_t refusal) {
    return word_at(std::array{"", ", because the request was from an earlier term",
                              ", because the vote of that term was given",
                              ", because the candidate's log was behind",
                              ", because the candidate's log ended before the voter had joined",
                              ", because the log ended before the previous entry",
                              ", because the log had another term at the previous entry"},
                   refusal);
}

const char* reason_to_ignore(std::uint64_t reason) {
    return word_at(
        std::array{" as malformed", " as outdated", " as outdated",
                   ", because the sender was no member", ", because a leader had just been heard",
                   ", because the term had another leader",
                   ", because they would replace committed entries"},
        reason);
}

std::string kind_of(const Record& sent) {
    return spaced(raft::name_of(static_cast<MessageKind>(sent.label)));
}

// Describes the contents of an append: its entries, the entry before them, and the commit index.
std::string entries_in(const Record& sent, sim::Details details) {
    const auto number = [&](TraceDetail key) { return details.find(key).value_or(0); };
    const std::uint64_t previous = number(TraceDetail::prev_index);
    const EntryId last{Term{number(TraceDetail::last_term)}, Index{sent.a}};
    std::string entries = "no entries";
    if (sent.a > previous)
        entries = sent.a == previous + 1 ? name(last) : "entries up to " + name(last);
    if (sent.a == 0 && previous == 0)
        return fmt::format("carried no entries, and commit index {}", number(TraceDetail::commit));
    const EntryId before{Term{number(TraceDetail::prev_term)}, Index{previous}};
    return fmt::format("carried {}, {}, and commit index {}", entries,
                       previous == 0 ? "from the start of the log" : "to follow " + name(before),
                       number(TraceDetail::commit));
}

std::string answer_in(const Record& sent, sim::Details details) {
    const bool is_ack = static_cast<MessageKind>(sent.label) == MessageKind::append_entries_reply;
    if (!is_refusal(details))
        return is_ack && sent.a != 0 ? fmt::format("accepted the log up to entry {}", sent.a)
                                     : "said yes";
    const std::uint64_t next = details.find(TraceDetail::next_index).value_or(0);
    const Term term{details.find(TraceDetail::conflict_term).value_or(0)};
    // Only our own Raft gives a reason for a rejection.
    if (is_ack && !details.find(TraceDetail::reason))
        return "was a rejection" + rejection_phrase(sent.a, next, term);
    return fmt::format("{}{}{}", is_ack ? "was a rejection" : "said no",
                       reason_of_refusal(details.find(TraceDetail::reason).value_or(0)),
                       next == 0 ? "" : fmt::format(", with the hint to go on at entry {}", next));
}

// Returns the words that follow "That message" in a sentence, such as "said yes". Returns an empty
// string if the trace has no contents for the message.
std::string contents_of(const Record& sent, sim::Details details) {
    const auto number = [&](TraceDetail key) { return details.find(key).value_or(0); };
    const auto kind = static_cast<MessageKind>(sent.label);
    // `sent.a` is the last index that the message names; 0 if it names none.
    const EntryId last{Term{number(TraceDetail::last_term)}, Index{sent.a}};
    if (details.is_empty()) return sent.a == 0 ? "" : fmt::format("named entry {}", sent.a);
    if (details.find(TraceDetail::outcome)) return answer_in(sent, details);
    if (kind == MessageKind::append_entries) return entries_in(sent, details);
    if (last_term_of_fetch(sent, details))
        return sent.a == 0 ? "asked for the whole log"
                           : "asked for the entries after " + name(last);
    if (kind == MessageKind::install_snapshot)
        return fmt::format("carried bytes {} to {} of {} of a snapshot up to {}",
                           number(TraceDetail::offset), number(TraceDetail::end),
                           number(TraceDetail::size), name(last));
    if (kind == MessageKind::install_snapshot_reply)
        return fmt::format("confirmed {} bytes", number(TraceDetail::end));
    // The other messages with details are requests for a vote or a pre-vote (see fill_details()).
    return sent.a == 0 ? "offered an empty log" : "offered a log that ended with " + name(last);
}

std::string subject_of(const MessageClaim& claim) {
    const Record& sent = claim.sent;
    if (claim.use == MessageClaim::Use::trigger) return "That message";
    const bool is_fetch =
        last_term_of_fetch(sent, sim::Details{std::span(claim.details)}).has_value();
    const std::string message =
        fmt::format("({}, term {})", is_fetch ? "fetch" : kind_of(sent), raft::Term{sent.term});
    if (claim.use == MessageClaim::Use::sent)
        return fmt::format("{}'s last message of its kind to {} {}", name_of(sent.node),
                           name_of(sent.peer), message);
    return fmt::format("The last message of its kind that {} had from {} {}", name_of(sent.peer),
                       name_of(sent.node), message);
}

// Returns a clause on what became of a waiting server's requests to `peers`, such as "n2 and n3
// were down". All of `peers` have the outcome of `answer`.
std::string fate_of(MessageKind kind, const WaitClaim::Answer& answer, NodeSet peers) {
    const std::string names = list_of(peers);
    switch (answer.fate) {
        case WaitClaim::Answer::Fate::lost:
            if (answer.reason != static_cast<std::uint8_t>(sim::DropCause::down))
                return "those to " + names + " were lost";
            return fmt::format("{} {} down", names, peers.size() == 1 ? "was" : "were");
        case WaitClaim::Answer::Fate::ignored:
            return fmt::format("{} ignored them{}", names, reason_to_ignore(answer.reason));
        case WaitClaim::Answer::Fate::refused:
            return fmt::format("{} refused in the end{}", names, reason_of_refusal(answer.reason));
        case WaitClaim::Answer::Fate::granted:
            if (kind == MessageKind::request) return names + " answered";
            // A follower also says yes to a snapshot that it ignores.
            if (kind == MessageKind::install_snapshot) return names + " answered";
            return names + (is_replication(kind) ? " accepted at least one" : " said yes");
        case WaitClaim::Answer::Fate::answered:
            return names + " answered";
        case WaitClaim::Answer::Fate::silent:
            break;
    }
    return "no reply to those came from " + names;
}

// Sums up a node's requests of one kind, as in "asked for votes 12 times: n2 refused; n3 was down".
// Peers with the same outcome share a clause. A client's requests are added up, because it asks one
// server at a time. A server asks all peers at once, so its highest count is given.
std::string requests_phrase(const WaitClaim::Requests& requests) {
    std::uint64_t count = 0;
    std::string outcomes;
    NodeSet described;
    for (const WaitClaim::Answer& answer : requests.answers) {
        count = requests.kind == MessageKind::request ? count + answer.sent
                                                      : std::max(count, answer.sent);
        NodeSet alike;
        for (const WaitClaim::Answer& other : requests.answers)
            if (other.fate == answer.fate && other.reason == answer.reason)
                alike.insert(other.peer);
        if (described.contains(answer.peer)) continue;
        outcomes += (outcomes.empty() ? "" : "; ") + fate_of(requests.kind, answer, alike);
        described = described | alike;
    }
    // The phrases are in the order of MessageKind.
    const char* verb = word_at(std::array{"asked for votes", "", "asked for pre-votes", "",
                                          "sent entries or heartbeats", "", "sent a snapshot", "",
                                          "", "sent a request", "", "", "asked for a read index"},
                               static_cast<std::uint64_t>(requests.kind));
    if (count == 1) return fmt::format("{} once: {}", verb, outcomes);
    const bool is_uneven =
        requests.kind != MessageKind::request &&
        std::any_of(requests.answers.begin(), requests.answers.end(),
                    [count](const auto& answer) { return answer.sent != count; });
    const bool is_per_server = requests.kind != MessageKind::request && requests.answers.size() > 1;
    return fmt::format("{} {}{} times{}: {}", verb, is_uneven ? "up to " : "", count,
                       is_per_server ? " per server" : "", outcomes);
}

}  // namespace

std::string sentence(const MessageClaim& claim) {
    std::string contents = contents_of(claim.sent, sim::Details(std::span(claim.details)));
    if (!claim.text.empty())
        contents += fmt::format("{} \"{}\"", contents.empty() ? "read" : ", or in its own words,",
                                claim.text);
    if (contents.empty() && claim.use != MessageClaim::Use::trigger) contents = "named no entry";
    std::string text = contents.empty() ? "" : fmt::format("{} {}.", subject_of(claim), contents);
    if (claim.sender_crashed != 0)
        text += fmt::format("{}{} had crashed since it sent it.", text.empty() ? "" : " ",
                            name_of(claim.sent.node));
    return text;
}

std::string sentence(const TrafficClaim& claim) {
    const std::string example =
        fmt::format("{} from {} to {}", kind_of(claim.example), name_of(claim.example.node),
                    name_of(claim.example.peer));
    if (claim.fate == TrafficClaim::Fate::late)
        return fmt::format("The slowest message on these links took {} ({}).",
                           span_text(claim.took), example);
    const char* fate = claim.fate == TrafficClaim::Fate::lost ? "lost" : "duplicated";
    // Another fault on the same links may have hit some of them.
    if (claim.count == 1)
        return fmt::format("A message on these links was {} ({}).", fate, example);
    return fmt::format("At least {} messages on these links were {} (the first: {}).", claim.count,
                       fate, example);
}

std::string sentence(const WaitClaim& claim) {
    std::string text =
        fmt::format("In the last {}, {} ", span_text(claim.span), name_of(claim.node));
    if (claim.requests.empty()) text += "never asked for votes";
    for (const WaitClaim::Requests& requests : claim.requests)
        text += (&requests == &claim.requests.front() ? "" : ". It ") + requests_phrase(requests);
    return text + ".";
}

}  // namespace whitewater::kv
