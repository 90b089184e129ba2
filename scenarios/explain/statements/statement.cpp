// Fills in the templates of statements from the facts that they cite.
#include "scenarios/explain/statements/statement.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "scenarios/explain/statements/messages.hpp"
#include "sim/base/check.hpp"

namespace whitewater::explain {

namespace {

// Describes an append whose last entry is `last`, as in "an append of entry 3 (after entry 2 of
// term 1, commit index 2)". Without details, which some Rafts don't report, it names only that
// entry.
std::string append_phrase(std::uint64_t last, sim::Details details) {
    // The last index is 0 if the append names no entry at all.
    if (details.is_empty())
        return last == 0 ? "a heartbeat" : fmt::format("an append up to entry {}", last);
    const std::uint64_t previous = details.number(TraceDetail::prev_index);
    const std::uint64_t commit = details.number(TraceDetail::commit);
    if (last == 0 && previous == 0) return fmt::format("a heartbeat with commit index {}", commit);
    std::string text = "an empty append (";
    if (last == previous + 1) text = fmt::format("an append of entry {} (", last);
    if (last > previous + 1)
        text = fmt::format("an append of entries {} to {} (", previous + 1, last);
    if (previous != 0)
        text += fmt::format("after entry {} of term {}, ", previous,
                            raft::Term{details.number(TraceDetail::prev_term)});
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
    const sim::Record& event = cited.record;
    if (field == "node") return name_of(event.node);
    if (field == "peer") return name_of(event.peer);
    if (field == "index") return std::to_string(event.a);
    if (field == "term") return raft::term_text({event.term});
    if (field == "entry") return kv::name(entry_of(event));
    if (field == "operation") return kv::operation_text(event.node, cited.request);
    if (field == "time") return to_text(event.time);
    if (field == "text") return '"' + cited.text + '"';
    if (field == "request") return kv::quoted_request(cited.request);
    CHECK(field == "message");
    return message_phrase(cited);
}

// Describes a log: "held entries 1 to 3 (term 1) and 4 (term 2)".
std::string log_phrase(const std::vector<CitedState::Run>& log) {
    if (log.empty()) return "was empty";
    std::vector<std::string> runs;
    for (const auto& [first, last] : log) {
        const std::string from = first == last.index ? "" : fmt::format("{} to ", first.value);
        runs.push_back(fmt::format("{}{} (term {})", from, last.index.value, last.term));
    }
    return fmt::format("{} {} {}", log.front().first.value == 1 ? "held" : "ended with",
                       log.front().first == log.back().last.index ? "entry" : "entries",
                       kv::joined(runs));
}

// Returns the text for a placeholder, such as "{1.role}", that refers to a server's state.
std::string field_of(const CitedState& state, std::string_view field) {
    if (field == "node") return name_of(state.node);
    if (field == "term") return raft::term_text(state.term);
    if (field == "durable") return std::to_string(state.durable.value);
    if (field == "commit") return std::to_string(state.committed.value);
    if (field == "log")
        return log_phrase(state.log.value()) +
               (state.has_snapshot ? ", counting those in its snapshot" : "");
    // Templates are literals in our own code, so an unknown field is a bug, and not bad input.
    CHECK(field == "role");
    if (state.role == raft::Role::leader) return fmt::format("the leader of term {}", state.term);
    // n1 votes for itself in term 2, and waits for that save. A trace of another Raft shows it as a
    // candidate only afterwards, so "follower" could be false.
    if (state.role == raft::Role::follower && state.vote == state.node)
        return fmt::format("a server that had voted for itself in term {}", state.term);
    return fmt::format("a {} in term {}", kv::spaced(raft::name_of(state.role)), state.term);
}

std::string field_of(const EventCount& counted, std::string_view field) {
    if (field == "node") return name_of(counted.pattern.node);
    if (field == "peer") return name_of(counted.pattern.peer);
    if (field == "index") return std::to_string(counted.pattern.min_index);
    if (field == "span") return span_text(counted.span.value());
    if (field == "servers")
        return list_of(counted.peers.value() | NodeSet::of(counted.pattern.node));
    CHECK(field == "times");
    return counted.count == 1 ? "once" : fmt::format("{} times", counted.count);
}

std::string field_of(const EntryCopy& copy, std::string_view field) {
    return field == "node" ? name_of(copy.node) : kv::name(copy.entry);
}

std::string field_of(const ExitMessage& words, std::string_view /*field*/) {
    return '"' + words.text + '"';
}

// Replaces each placeholder, such as "{1.node}", by that field of the fact with that digit.
std::string filled_from(std::span<const CitedFact> facts, std::string_view form) {
    std::string text;
    for (std::size_t open = form.find('{'); open != std::string_view::npos; open = form.find('{')) {
        const std::size_t close = form.find('}', open);
        // Three characters precede the field: the brace, the digit, and the dot.
        const std::string_view field = form.substr(open + 3, close - open - 3);
        const auto number = static_cast<std::size_t>(form[open + 1] - '0');
        CHECK(number < facts.size());
        text += form.substr(0, open);
        text += std::visit([&](const auto& fact) { return field_of(fact, field); }, facts[number]);
        form.remove_prefix(close + 1);
    }
    return text.append(form);
}

}  // namespace

DEFINE_SPECIAL_MEMBERS(Statement);

Statement::Statement(sim::Seq event, Topic its_topic) : seq(event), topic(its_topic) {}

Statement& Statement::add(const char* form, std::initializer_list<CitedFact> its_facts) {
    for (const CitedFact& fact : its_facts) cite(fact);
    return say(filled_from(its_facts, form));
}

Statement& Statement::say(std::string_view words) {
    text += words;
    return *this;
}

Statement& Statement::cite(CitedFact fact) {
    facts.push_back(std::move(fact));
    return *this;
}

Statement& Statement::about(sim::Seq event) {
    seq = event;
    return *this;
}

Statement& Statement::with_rule(const char* its_rule) {
    is_mistake = true;
    rule = its_rule;
    return *this;
}

Statement& Statement::with_summary(const char* form) {
    gist = filled_from(facts, form);
    return *this;
}

Statement& Statement::as_mistake(std::string its_gist) {
    is_mistake = true;
    gist = std::move(its_gist);
    return *this;
}

Statement& Statement::as_mistake_from(const char* form) {
    return as_mistake(filled_from(facts, form));
}

std::vector<sim::Seq> Statement::events() const {
    std::vector<sim::Seq> events{seq};
    for (const CitedFact& fact : facts) {
        const auto* cited = std::get_if<CitedEvent>(&fact);
        if (cited != nullptr && !std::ranges::contains(events, cited->record.seq))
            events.push_back(cited->record.seq);
    }
    return events;
}

// Returns a noun phrase for the cited message, such as "a snapshot up to entry 7", for use in a
// sentence that blames a server. An unknown kind of message is quoted in its Raft's own words.
std::string message_phrase(const CitedEvent& message) {
    using enum raft::MessageKind;
    const sim::Record& event = message.record;
    const sim::Details details{std::span(message.details)};
    const auto kind = static_cast<raft::MessageKind>(event.label);
    // The first four kinds are the requests for votes and pre-votes, and their replies.
    if (kind <= pre_vote_reply) return vote_phrase(event, details);
    if (kind == append_entries) return append_phrase(event.a, details);
    if (kind == install_snapshot) return fmt::format("a snapshot up to entry {}", event.a);
    if (kind == request)
        return (kv::is_final_label(message.request) ? "" : "the request ") +
               kv::quoted_request(message.request);
    // A fetch has the kind append_entries_reply, so it must be recognized before the real replies.
    if (const auto term = kv::last_term_of_fetch(event, details))
        return event.a == 0
                   ? "a fetch from the start of the log"
                   : fmt::format("a fetch after entry {} of term {}", event.a, raft::Term{*term});
    if (kind == append_entries_reply && !details.is_empty()) {
        if (is_refusal(details)) return "a rejection";
        return event.a == 0 ? "a heartbeat reply"
                            : fmt::format("an acknowledgment up to entry {}", event.a);
    }
    return fmt::format("the message \"{}\"", message.words.empty() ? kv::spaced(raft::name_of(kind))
                                                                   : kv::shortened(message.words));
}

}  // namespace whitewater::explain
