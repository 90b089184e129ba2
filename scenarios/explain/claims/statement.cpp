// Matches events against patterns, and fills in the templates of sentences that blame a server.
#include "scenarios/explain/claims/statement.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "kv/cluster/observers/phrases.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "scenarios/explain/claims/messages.hpp"
#include "sim/base/check.hpp"

namespace whitewater::kv {

namespace {

// Describes an append whose last entry is `last`, as in "an append of entry 3 (after entry 2 of
// term 1, commit index 2)". Without details, which some Rafts don't report, it names only that
// entry.
std::string append_phrase(std::uint64_t last, sim::Details details) {
    // The last index is 0 if the append names no entry at all.
    if (details.is_empty())
        return last == 0 ? "a heartbeat" : fmt::format("an append up to entry {}", last);
    const std::uint64_t previous = details.find(TraceDetail::prev_index).value_or(0);
    const std::uint64_t commit = details.find(TraceDetail::commit).value_or(0);
    if (last == 0 && previous == 0) return fmt::format("a heartbeat with commit index {}", commit);
    std::string text = "an empty append (";
    if (last == previous + 1) text = fmt::format("an append of entry {} (", last);
    if (last > previous + 1)
        text = fmt::format("an append of entries {} to {} (", previous + 1, last);
    if (previous != 0)
        text += fmt::format("after entry {} of term {}, ", previous,
                            raft::Term{details.find(TraceDetail::prev_term).value_or(0)});
    return text + fmt::format("commit index {})", commit);
}

std::string vote_phrase(const sim::Record& message, sim::Details details) {
    const auto kind = static_cast<raft::MessageKind>(message.label);
    const char* vote = kind < raft::MessageKind::pre_vote ? "vote" : "pre-vote";
    if (!is_request(kind)) {
        if (details.is_empty()) return fmt::format("a reply about a {}", vote);
        return fmt::format("a {} {} in term {}", is_refusal(details) ? "refused" : "granted", vote,
                           raft::Term{message.term});
    }
    std::string text = fmt::format("a request for a {} in term {}", vote, raft::Term{message.term});
    if (const auto term = details.find(TraceDetail::last_term))
        text += fmt::format(" (last entry {} of term {})", message.a, raft::Term{*term});
    return text;
}

std::string field_of(const CitedEvent& cited, std::string_view field) {
    const sim::Record& event = cited.event.record;
    if (field == "node") return name_of(event.node);
    if (field == "peer") return name_of(event.peer);
    if (field == "index") return std::to_string(event.a);
    if (field == "term") return raft::term_text({event.term});
    if (field == "time") return to_text(event.time);
    if (field == "text") return '"' + cited.event.text + '"';
    if (field == "request") return quoted_request(cited.event.request);
    CHECK(field == "message");
    return message_phrase(cited);
}

// Returns the text for a placeholder, such as "{1.role}", that refers to a server's state.
std::string field_of(const KnowledgeClaim& state, std::string_view field) {
    if (field == "node") return name_of(state.node);
    if (field == "commit") return std::to_string(state.committed.value);
    if (field == "log")
        return log_phrase(state.log) +
               (state.snapshot.value == 0 ? "" : ", counting those in its snapshot");
    // Templates are literals in our own code, so an unknown field is a bug, and not bad input.
    CHECK(field == "role");
    if (state.role == raft::Role::leader) return fmt::format("the leader of term {}", state.term);
    // n1 votes for itself in term 2, and waits for that save. A trace of another Raft shows it as a
    // candidate only afterwards, so "follower" could be false.
    if (state.role == raft::Role::follower && state.vote == state.node)
        return fmt::format("a server that had voted for itself in term {}", state.term);
    return fmt::format("a {} in term {}", spaced(raft::name_of(state.role)), state.term);
}

std::string field_of(const EventCount& counted, std::string_view field) {
    if (field == "node") return name_of(counted.pattern.node);
    if (field == "peer") return name_of(counted.pattern.peer);
    if (field == "index") return std::to_string(counted.pattern.min_index);
    if (field == "span") return span_text(counted.span);
    if (field == "servers") return list_of(counted.peers | NodeSet::of(counted.pattern.node));
    CHECK(field == "times");
    return counted.count == 1 ? "once" : fmt::format("{} times", counted.count);
}

std::string field_of(const ExitMessage& words, std::string_view /*field*/) {
    return '"' + words.text + '"';
}

}  // namespace

EventPattern EventPattern::where(std::uint64_t EventPattern::*field, std::uint64_t value) const {
    EventPattern narrower = *this;
    narrower.*field = value;
    return narrower;
}

EventPattern EventPattern::with(NodeId other) const {
    EventPattern narrower = *this;
    narrower.peer = other;
    return narrower;
}

EventPattern EventPattern::with_answer(Answer required) const {
    EventPattern narrower = *this;
    narrower.answer = required;
    return narrower;
}

EventPattern EventPattern::in_term(std::uint64_t term) const {
    return where(&EventPattern::min_term, term).where(&EventPattern::max_term, term);
}

EventPattern EventPattern::index_at_least(std::uint64_t index) const {
    return where(&EventPattern::min_index, index);
}

// Returns true if the event meets every condition of this pattern. Conditions on a message's
// contents are looked up in the details of its `send` event.
bool EventPattern::matches(const sim::Trace& trace, const sim::Record& event) const {
    if (event.kind != kind || (node != nobody && event.node != node)) return false;
    if (peer != nobody && event.peer != peer) return false;
    constexpr unsigned label_bits = 64;
    const bool has_label = event.label < label_bits && (labels >> event.label & 1U) != 0;
    // `labels` has one bit for each label that matches. Without any bit, all labels match.
    if (labels != 0 && !has_label) return false;
    if (operation != 0 && event.op.value != operation) return false;
    if (event.a < min_index || event.term < min_term || event.term > max_term) return false;
    const sim::Details details = trace.details_of(event.msg);
    // A fetch, with which a follower pulls entries, says neither yes nor no. But one that names an
    // entry of the leader's own term counts as a yes, because the leader has all of those.
    const bool has_answer =
        details.find(TraceDetail::outcome) || last_term_of_fetch(event, details) == event.term;
    if (answer != Answer::any && (!has_answer || is_refusal(details) != (answer == Answer::no)))
        return false;
    return details.find(TraceDetail::commit).value_or(0) >= min_commit &&
           details.find(TraceDetail::prev_index).value_or(0) < previous_below;
}

// Appends the template `more`, and renumbers its placeholders. After two earlier pieces of
// evidence, "{0.node}" becomes "{2.node}". A number stays one character, so 10 is ':', which
// follows '9' in ASCII.
Statement& Statement::add(const char* more, std::initializer_list<CitedFact> its_facts) {
    const int shift = static_cast<int>(cited_facts.size());
    for (const char c : std::string_view(more)) {
        const bool is_fact_number = form.ends_with('{');
        form += is_fact_number ? static_cast<char>(c + shift) : c;
    }
    for (const CitedFact& fact : its_facts) cited_facts.push_back(fact);
    return *this;
}

// Returns a noun phrase for the cited message, such as "a snapshot up to entry 7", for use in a
// sentence that blames a server. An unknown kind of message is quoted in its Raft's own words.
std::string message_phrase(const CitedEvent& message) {
    using enum raft::MessageKind;
    const sim::Record& event = message.event.record;
    const sim::Details details{std::span(message.details)};
    const auto kind = static_cast<raft::MessageKind>(event.label);
    // The first four kinds are the requests for votes and pre-votes, and their replies.
    if (kind <= pre_vote_reply) return vote_phrase(event, details);
    if (kind == append_entries) return append_phrase(event.a, details);
    if (kind == install_snapshot) return fmt::format("a snapshot up to entry {}", event.a);
    if (kind == request)
        return (is_final_label(message.event.request) ? "" : "the request ") +
               quoted_request(message.event.request);
    // A fetch has the kind append_entries_reply, so it must be recognized before the real replies.
    if (const auto term = last_term_of_fetch(event, details))
        return event.a == 0
                   ? "a fetch from the start of the log"
                   : fmt::format("a fetch after entry {} of term {}", event.a, raft::Term{*term});
    if (kind == append_entries_reply && !details.is_empty()) {
        if (is_refusal(details)) return "a rejection";
        return event.a == 0 ? "a heartbeat reply"
                            : fmt::format("an acknowledgment up to entry {}", event.a);
    }
    return fmt::format("the message \"{}\"", message.words.empty() ? spaced(raft::name_of(kind))
                                                                   : shortened(message.words));
}

// Returns the statement's text, followed by its rule. Each placeholder, such as "{1.node}", is
// replaced by that field of the cited fact with that number.
std::string words_of(const Statement& statement) {
    std::string text;
    std::string_view rest = statement.form;
    for (std::size_t open = rest.find('{'); open != std::string_view::npos; open = rest.find('{')) {
        const std::size_t close = rest.find('}', open);
        // Three characters precede the field: the brace, the number, and the dot. Statement::add()
        // keeps each number to one character.
        const std::string_view field = rest.substr(open + 3, close - open - 3);
        text += rest.substr(0, open);
        const auto fact_number = static_cast<std::size_t>(rest[open + 1] - '0');
        text += std::visit([&](const auto& fact) { return field_of(fact, field); },
                           statement.cited_facts.at(fact_number));
        rest.remove_prefix(close + 1);
    }
    text.append(rest);
    return statement.rule.empty() ? text : text + " " + statement.rule;
}

std::vector<sim::Seq> events_in(const Statement& statement) {
    std::vector<sim::Seq> events{statement.seq};
    for (const CitedFact& fact : statement.cited_facts) {
        const auto* cited = std::get_if<CitedEvent>(&fact);
        if (cited == nullptr) continue;
        const sim::Seq seq = cited->event.record.seq;
        if (std::find(events.begin(), events.end(), seq) == events.end()) events.push_back(seq);
    }
    return events;
}

}  // namespace whitewater::kv
