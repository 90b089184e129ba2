// Fills in the placeholders of the phrases for events.
#include "scenarios/explain/events/event_formatter.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "kv/cluster/observers/membership.hpp"
#include "scenarios/explain/events/file_words.hpp"
#include "scenarios/explain/events/vocabulary.hpp"
#include "sim/base/check.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"
#include "sim/trace/files/json_text.hpp"

namespace whitewater::explain {

using sim::Fact;
using sim::Names;
using sim::WordList;

namespace {

// Formats small negative numbers with a sign, and hashes in hexadecimal.
std::string number_text(std::uint64_t value) {
    std::string text;
    sim::append_number(text, value);
    std::erase(text, '"');
    return text;
}

}  // namespace

std::string entry_text(std::uint64_t index, std::uint64_t term) {
    if (term == 0) return fmt::format("entry {}", index);
    return fmt::format("entry {} (term {})", index, raft::Term{term});
}

std::string observation_phrase(std::uint64_t position, std::string_view text,
                               sim::Details details) {
    const std::size_t space = text.find(' ');
    std::string words = details.find(TraceDetail::progress)
                            ? "progress up to"
                            : fmt::format("\"{}\" at", text.substr(space + 1));
    words += fmt::format(" position {} of '{}'", position, text.substr(0, space));
    if (const auto subscriber = details.find(TraceDetail::subscriber))
        words += fmt::format(", for subscriber {}", *subscriber);
    return words;
}

std::string word_or_number(const WordList* words, std::uint64_t value) {
    const std::string_view word = word_in(words, value);
    return word.empty() ? number_text(value) : printable(word);
}

EventFormatter::EventFormatter(const sim::Trace& trace, Wording wording)
    : trace_(trace),
      wording_(wording),
      names_(trace.schema),
      traits_(kv::traits_in(trace)),
      phrases_(256, nullptr) {
    for (const sim::Schema::KindRow& row : trace.schema.kinds)
        phrases_[std::to_underlying(row.kind)] = phrase_for(replace_all(row.name, " ", "_"));
    context_.follow(trace);
}

// Returns the phrase that describes the event, or null if its kind is unknown. A special phrase
// replaces the usual one for a Raft whose log is hidden, for some kinds of crashes and file calls,
// and for an applied entry that had no effect.
const EventPhrase* EventFormatter::phrase_of(const Record& record) const {
    const EventPhrase* const phrase = phrases_[std::to_underlying(record.kind)];
    if (phrase == nullptr) return nullptr;
    if (traits_.hides_log)
        if (const auto* variant = phrase_for(fmt::format("hidden {}", phrase->kind)))
            return variant;
    if (phrase->kind == "crash" || phrase->kind == "apply" || phrase->kind.starts_with("file_")) {
        const std::string_view label = word_in(names_.of(record.kind).label.words, record.label);
        if (const auto* variant = phrase_for(fmt::format("{} {}", phrase->kind, label)))
            return variant;
    }
    // The trace lists the entries that a server keeps beside a new snapshot as appended.
    if (phrase->kind == "append" && context_.subject_of(record.seq) != nullptr)
        return phrase_for("append loaded");
    return phrase;
}

Importance EventFormatter::importance(const Record& record) const {
    if (context_.is_help_of_elect(record)) return Importance::minor;
    const bool is_between_servers = record.msg != 0 && record.op == OperationId{};
    if (traits_.hides_log && (is_between_servers || record.kind == sim::Kind::file_call))
        return Importance::minor;
    const EventPhrase* const phrase = phrase_of(record);
    return phrase == nullptr ? Importance::standard : phrase->importance;
}

bool EventFormatter::is_notable(const Record& record) const {
    const Importance level = importance(record);
    return level == Importance::milestone || level == Importance::standard ||
           (level == Importance::with_peer && record.peer != nobody);
}

std::string EventFormatter::describe(const Record& record) const {
    const EventPhrase* const phrase = phrase_of(record);
    const raft::TermNotation notation(traits_);
    if (phrase == nullptr) return by_schema(record);
    const bool is_brief = wording_ == Wording::brief || phrase->sentence.empty();
    return expand(is_brief ? phrase->words : phrase->sentence, record).text;
}

std::vector<std::string> EventFormatter::remarks(const Record& record) const {
    const EventPhrase* const phrase = phrase_of(record);
    if (trace_.raft.empty() || !is_node(record.node) || phrase == nullptr ||
        phrase->kind == "observed" || phrase->words.contains("{text}"))
        return {};
    if (record.kind == sim::Kind::send && is_unknown_message(record)) return {};
    std::vector<std::string> lines;
    for (const std::string_view line : lines_of(trace_.text_of(record.seq)))
        lines.push_back(printable(line));
    return lines;
}

bool EventFormatter::is_unknown_message(const Record& record) const {
    return word_in(names_.of(record.kind).label.words, record.label) == "other";
}

std::string EventFormatter::describe_at_node(const Record& record) const {
    std::string text = describe(record);
    const std::string node = name_of(record.node) + " ";
    if (record.node != nobody && text.starts_with(node)) text.erase(0, node.size());
    return text;
}

// Describes a change of a server's state. The trace stores each value as a number, so this turns it
// back into a time, a node, or a word, depending on the field.
FactWords EventFormatter::describe(const Fact& fact) const {
    const WordList* const words = names_.values_of_field(fact.field);
    const std::string field = word_or_number(&names_.fields(), fact.field);
    const bool is_address = field == "vote" || field == "leader";
    const auto text = [&](std::uint64_t number) {
        if (field == "deadline")
            return number == 0 ? "-"
                               : time_with_six_decimals(Time{static_cast<std::int64_t>(number)});
        return is_address && number < max_addresses
                   ? name_of(NodeId{static_cast<std::uint32_t>(number)})
                   : word_or_number(words, number);
    };
    return {name_of(fact.entity) + " " + field, text(fact.before), text(fact.after)};
}

// Returns the text for one placeholder of a phrase, such as "peer" or "entry"; event_phrases.hpp
// lists them. The value is blank if the event lacks it, so that the phrase can omit that part.
EventFormatter::Value EventFormatter::value(std::string_view placeholder,
                                            const Record& record) const {
    const Names::KindNames& names = names_.of(record.kind);
    const auto number = [](const WordList* words, std::uint64_t value) {
        return Value{word_or_number(words, value), value == 0};
    };
    if (placeholder == "node") return {name_of(record.node), record.node == nobody};
    if (placeholder == "peer") return {name_of(record.peer), record.peer == nobody};
    if (placeholder == "other")
        return {name_of(record.peer), record.peer == nobody || record.peer == record.node};
    // A guest that knows of no leader names itself as the sender of a snapshot.
    if (placeholder == "sender")
        return {record.peer == nobody ? "its disk" : name_of(record.peer),
                record.peer == record.node};
    if (placeholder == "label") {
        Value label = number(names.label.words, record.label);
        if (traits_.hides_log && record.msg != 0 && label.text == "other") label.text = "a message";
        if (record.msg != 0 && kv::last_term_of_fetch(record, trace_.details_of(record.msg)))
            label.text = "fetch";
        // A guest with its own state machine may report an unknown outcome long before the client's
        // timeout, so "timeout" would mislead.
        if (traits_.has_own_state && has_kind(record, TraceKind::result) && label.text == "timeout")
            label.text = "unknown";
        if (wording_ == Wording::sentences) std::ranges::replace(label.text, '_', ' ');
        return label;
    }
    if (placeholder == "term") return {raft::term_text({record.term}), record.term == 0};
    if (placeholder == "a") return number(names.a.words, record.a);
    if (placeholder == "b") return number(names.b.words, record.b);
    if (placeholder == "entry") return {entry_text(record.a, record.term), record.a == 0};
    if (placeholder == "last_entry") return {entry_text(record.a, record.b), record.a == 0};
    if (placeholder == "until") {
        const Time end{static_cast<std::int64_t>(record.b)};
        return {end == Time::never() ? "without an end" : "until " + to_text(end), record.b == 0};
    }
    if (placeholder == "call") return {file_call_noun(record)};
    if (placeholder == "synced") return {printable(trace_.text_of(record.cause))};
    if (placeholder == "op") return operation(record, Naming::with_other_client);
    if (placeholder == "whose_op") return operation(record, Naming::with_client);
    if (placeholder == "message")
        return {(is_unknown_message(record) ? "message" : value("label", record).text) +
                content(record)};
    if (placeholder == "write")
        return subject("term {term}, [vote for {peer}|no vote], log up to {a}", record);
    if (placeholder == "value")
        return {value_read(record),
                !word_or_number(names.label.words, record.label).ends_with("value")};
    if (placeholder == "step")
        return {record.seq == context_.liveness_phase() ? "the liveness phase begins"
                                                        : printable(trace_.text_of(record.seq))};
    if (placeholder != "text") return sentence_value(placeholder, record);
    const std::string text = printable(trace_.text_of(record.seq));
    return {text, text.empty()};
}

// Returns the text for the remaining placeholders, which mostly full sentences use, such as "held"
// or "label_meaning"; event_phrases.hpp lists them.
EventFormatter::Value EventFormatter::sentence_value(std::string_view placeholder,
                                                     const Record& record) const {
    if (placeholder == "content") {
        std::string text = content(record);
        // content() is worded to follow a message's name, so drop the punctuation that joins the
        // two.
        text.erase(0, text.find_first_not_of(":, "));
        return {text, text.empty()};
    }
    if (placeholder == "observation")
        return {printable(observation_phrase(record.a, trace_.text_of(record.seq),
                                             trace_.details_of(record.seq)))};
    if (placeholder == "held") {
        OperationId held = context_.operation_in(record.a, record.term);
        // Only a proposal names its own operation.
        if (held != OperationId{} && has_ambiguous_entries(trace_)) held = record.op;
        return operation({.op = held}, Naming::words_only);
    }
    if (placeholder == "version") {
        const std::string version(kv::version_in(trace_.details_of(record.seq)));
        return {version, version.empty()};
    }
    if (placeholder == "removed") return subject("{entry}[ with {held}]", record);
    if (placeholder == "offset")
        return {to_text(Duration{static_cast<std::int64_t>(record.a)}), record.a == 0};
    CHECK(placeholder.ends_with("_meaning"), "a phrase has the unknown placeholder {}",
          placeholder);
    // "label_meaning" explains the word that the placeholder "label" yields.
    const Value word = value(placeholder.substr(0, placeholder.find('_')), record);
    return {std::string(meaning_of_word(word.text))};
}

EventFormatter::Value EventFormatter::operation(const Record& record, Naming naming) const {
    if (record.op == OperationId{}) return {"-", true};
    const EventContext::Request* const asked = context_.request_of(record.op);
    if (asked == nullptr) return {"an operation", false};
    const std::string words =
        printable(kv::shown_request(trace_, asked->seq, context_.liveness_phase()));
    const std::string client = name_of(asked->client);
    const bool is_at_client = naming == Naming::with_other_client && asked->client == record.node;
    if (naming == Naming::words_only || is_at_client) return {words};
    return {kv::is_final_label(words) ? words + " by " + client : client + "'s " + words};
}

// Returns the value that a read has returned, for display. An empty value is shown as "".
std::string EventFormatter::value_read(const Record& record) const {
    const std::string_view text = trace_.text_of(record.seq);
    if (const auto write = kv::final_write_of(text);
        write && kv::is_final_label(operation(record, Naming::words_only).text))
        return "of " + *write;
    return printable(kv::word_of(text));
}

// Fills in `words` for the write or the entry that the event is about. Blank if that is unknown.
EventFormatter::Value EventFormatter::subject(std::string_view words, const Record& record) const {
    const EventContext::Subject* const described = context_.subject_of(record.seq);
    if (described == nullptr) return {"", true};
    return {expand(words, {.peer = described->vote, .term = described->term, .a = described->index})
                .text};
}

// Returns the words that follow a message's kind. For a client's message, they name the operation,
// because its numbers only count retries. For an unknown kind, they add the guest's own text.
std::string EventFormatter::content(const Record& record) const {
    std::string words = message_words(record, trace_.details_of(record.msg), names_);
    if (record.op != OperationId{})
        return ": " + operation(record, Naming::words_only).text + words;
    if (!is_unknown_message(record)) return words;
    const std::string_view own = trace_.text_of(record.msg);
    return words + (own.empty() ? "" : ": " + printable(own));
}

// Fills in a phrase for the event. Each {placeholder} is replaced by its value, and each optional
// [part] by its first alternative that isn't blank. The result is blank if a value outside of
// brackets is blank. REQUIRES: each bracket is closed, and no [part] contains another.
EventFormatter::Value EventFormatter::expand(std::string_view words, const Record& record) const {
    Value result;
    while (!words.empty()) {
        const std::size_t special = words.find_first_of("{[");
        result.text += words.substr(0, special);
        if (special == std::string_view::npos) break;
        const char closing = words[special] == '{' ? '}' : ']';
        const std::size_t end = words.find(closing, special);
        const std::string_view inside = words.substr(special + 1, end - special - 1);
        words.remove_prefix(end + 1);
        if (closing == ']') {
            result.text += expand_part(inside, record);
            continue;
        }
        const Value filled = value(inside, record);
        result.text += filled.text;
        result.is_blank = result.is_blank || filled.is_blank;
    }
    return result;
}

std::string EventFormatter::expand_part(std::string_view part, const Record& record) const {
    const std::size_t bar = part.find('|');
    const Value first = expand(part.substr(0, bar), record);
    if (!first.is_blank) return first.text;
    return bar == std::string_view::npos ? "" : expand(part.substr(bar + 1), record).text;
}

// Describes an event of an unknown kind with the names in the schema: "n1 lease granted peer n2
// term 3 until 7: text".
std::string EventFormatter::by_schema(const Record& record) const {
    const Names::KindNames& names = names_.of(record.kind);
    std::string text = record.node == nobody ? "" : name_of(record.node) + " ";
    text += word_or_number(&names_.kinds(), static_cast<std::uint64_t>(record.kind));
    if (record.peer != nobody) text += " peer " + name_of(record.peer);
    if (record.msg != 0) text += fmt::format(" msg {}", record.msg);
    const auto column = [&](const Names::Column& meaning, std::uint64_t number) {
        // An event leaves its unused fields at 0. So a 0 is shown only if the schema names the
        // field.
        if (!meaning.is_named && number == 0) return;
        text +=
            fmt::format(" {} {}", printable(meaning.key), word_or_number(meaning.words, number));
    };
    column(names.label, record.label);
    if (record.term != 0) text += fmt::format(" term {}", raft::Term{record.term});
    column(names.a, record.a);
    column(names.b, record.b);
    if (record.op != OperationId{})
        text += " about " + operation(record, Naming::with_other_client).text;
    const std::string_view own = trace_.text_of(record.seq);
    return own.empty() ? text : text + ": " + printable(own);
}

}  // namespace whitewater::explain
