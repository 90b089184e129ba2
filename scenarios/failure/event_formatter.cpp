// Holds the phrases for all kinds of events and fills in their placeholders.
#include "scenarios/failure/event_formatter.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>

#include "kv/observe/membership.hpp"
#include "kv/observe/trace_words.hpp"
#include "kv/trace_schema.hpp"
#include "scenarios/failure/words.hpp"
#include "scenarios/runner/adapters/lines.hpp"
#include "sim/base/check.hpp"
#include "sim/base/printable.hpp"
#include "sim/trace/json_text.hpp"

namespace whitewater::scenarios {

using sim::Fact;
using sim::Names;
using sim::Record;
using sim::Seq;
using sim::WordList;

namespace {

constexpr std::array phrases = {
    Phrase{"timer_fired", Importance::minor, "{node} timer fires"},
    Phrase{"send", Importance::unless_repeated, "{node} -> {peer} {message}"},
    Phrase{"deliver", Importance::minor, "{node} <- {peer} {message}[, copy {b}]"},
    Phrase{"drop", Importance::unless_repeated, "{node} -x {peer} {message} lost: {b}"},
    Phrase{"disk_write", Importance::minor, "{node} writes {b} bytes of {label} at {a}"},
    Phrase{"sync_begun", Importance::minor, "{node} begins to sync {label}"},
    Phrase{"sync_done", Importance::minor, "{node} has synced {label}: {a} bytes are durable"},
    Phrase{"sync_failed", Importance::milestone, "{node} fails to sync {label}"},
    Phrase{"disk_lost", Importance::milestone,
           "{node} had {a} unsynced bytes of {label}: {b} survive the crash"},
    Phrase{"boot", Importance::milestone, "{node} boots[, incarnation {a}]"},
    Phrase{"crash", Importance::milestone, "{node} crashes, {label}"},
    Phrase{"pause", Importance::milestone, "{node} pauses"},
    Phrase{"resume", Importance::milestone, "{node} resumes"},
    Phrase{"fault_on", Importance::milestone, "fault begins: {text}"},
    Phrase{"fault_off", Importance::milestone, "fault ends: {text}"},
    Phrase{"clock_changed", Importance::milestone,
           "{node} clock is off by {a}us, drifts by {b}ppm"},
    Phrase{"recovered", Importance::milestone,
           "{node} recovers in term {term}[, its vote for {peer}][, log up to {last_entry}]"},
    Phrase{"role", Importance::milestone,
           "{node} becomes {label} in term {term}[, following {other}]"},
    Phrase{"term", Importance::standard, "{node} enters term {term}"},
    Phrase{"vote", Importance::with_peer, "{node} [votes for {peer}|has no vote] in term {term}"},
    Phrase{"vote_received", Importance::standard,
           "{node} counts the vote of {peer} in term {term}"},
    Phrase{"append", Importance::standard, "{node} appends {entry}"},
    Phrase{"proposed", Importance::minor, "{node} appends {op} to its log as {entry}"},
    Phrase{"truncate", Importance::milestone, "{node} truncates its log from {a}"},
    Phrase{"commit", Importance::standard, "{node} commits up to {a} in term {term}"},
    Phrase{"apply", Importance::minor, "{node} applies {entry}"},
    Phrase{"snapshot_taken", Importance::standard, "{node} takes a snapshot up to {entry}"},
    Phrase{"snapshot_loaded", Importance::milestone,
           "{node} loads a snapshot up to {entry} from [{peer}|its disk]"},
    Phrase{"restored", Importance::minor, "{node} restores its store as of {entry}"},
    Phrase{"configured", Importance::standard, "{node} uses the configuration {text}[ of {entry}]"},
    Phrase{"members", Importance::milestone, "members: {text}[, committed as {entry}]"},
    Phrase{"requested", Importance::milestone, "request: {text}"},
    Phrase{"transferring", Importance::milestone,
           "{node} [transfers its leadership to {peer}|gives up its transfer]"},
    Phrase{"leased", Importance::standard, "{node} [has a lease {until}|gives up its lease]"},
    Phrase{"overloaded", Importance::standard, "{node} is overloaded and refuses a command"},
    Phrase{"stall", Importance::standard, "{node} stalls a thread for {a}us"},
    Phrase{"replaced", Importance::milestone, "{node} returns with another disk"},
    Phrase{"match", Importance::minor, "{node} knows that {peer} matches up to {a}"},
    Phrase{"persisting", Importance::minor,
           "{node} begins to persist term {term}, [vote for {peer}|no vote], log up to {a}"},
    Phrase{"persisted", Importance::minor, "{node} has persisted {write}"},
    Phrase{"vote_sent", Importance::minor, "{node} has sent its vote to {peer} in term {term}"},
    Phrase{"ack_sent", Importance::minor, "{node} has acknowledged up to {a} to {peer}"},
    Phrase{"read_confirmed", Importance::minor, "{node} may serve reads at {a} in term {term}"},
    Phrase{"ignored", Importance::standard, "{node} ignores a message[ from {peer}]: {label}"},
    Phrase{"unreported", Importance::milestone, "{node} does not report: {label}"},
    Phrase{"invoke", Importance::standard, "{node} asks[ {peer}]: {op}"},
    Phrase{"result", Importance::standard,
           "{node} hears[ from {peer}]: {op} -> {label}[ {value}][ at {entry}]"},
    Phrase{"read_served", Importance::standard, "{node} serves {op} at {a}"},
    Phrase{"step", Importance::milestone, "step: {step}[ (line {a})]"},
    Phrase{"converged", Importance::milestone, "all servers agree"},
    Phrase{"violation", Importance::milestone, "VIOLATION {text}"},
};

// Take the place of "apply" if the entry has no effect. Their `kind` is the word for the reason.
constexpr std::array skips = {
    Phrase{"duplicate", Importance::standard, "{node} skips {entry} as a retry"},
    Phrase{"outdated", Importance::standard, "{node} skips {entry} as an old retry"},
    Phrase{"expired", Importance::standard, "{node} skips {entry}: its session has expired"},
};

constexpr std::string_view test_read = "test read";

// Formats small negative numbers with a sign, and hashes in hexadecimal.
std::string number_text(std::uint64_t value) {
    std::string text;
    sim::append_number(text, value);
    std::erase(text, '"');
    return text;
}

std::string with_underscores(std::string_view name) {
    std::string text(name);
    std::replace(text.begin(), text.end(), ' ', '_');
    return text;
}

// The clients of the liveness phase write "closing1.2" to the key "closing". These names can't
// change, because they are part of every fingerprint. Returns "c1's test write 2", or nullopt.
std::optional<std::string> test_write_named(std::string_view value) {
    constexpr std::string_view stem = "closing";
    const std::size_t dot = value.find('.');
    if (!value.starts_with(stem) || dot == std::string_view::npos) return std::nullopt;
    return printable(fmt::format("c{}'s test write {}",
                                 value.substr(stem.size(), dot - stem.size()),
                                 value.substr(dot + 1)));
}

// Returns the words for an operation that began in the liveness phase.
std::string in_liveness_phase(std::string_view request) {
    if (request == "get closing") return std::string(test_read);
    if (!request.starts_with("put closing closing")) return printable(request);
    return "test write " + printable(request.substr(request.rfind('.') + 1));
}

}  // namespace

std::string entry_text(std::uint64_t index, std::uint64_t term) {
    if (term == 0) return fmt::format("entry {}", index);
    return fmt::format("entry {} (term {})", index, term);
}

std::string word_or_number(const WordList* words, std::uint64_t value) {
    const std::string_view word = word_in(words, value);
    return word.empty() ? number_text(value) : printable(word);
}

const Phrase* phrase_for(std::string_view kind) {
    const auto found = std::find_if(phrases.begin(), phrases.end(),
                                    [&](const Phrase& phrase) { return phrase.kind == kind; });
    return found == phrases.end() ? nullptr : &*found;
}

EventFormatter::EventFormatter(const sim::Trace& trace)
    : trace_(trace), names_(trace.schema), traits_(kv::traits_in(trace)), phrases_(256, nullptr) {
    for (const sim::Schema::KindRow& row : trace.schema.kinds)
        phrases_[static_cast<std::size_t>(row.kind)] = phrase_for(with_underscores(row.name));
    std::map<std::pair<NodeId, std::uint64_t>, Seq> begun;  // by node and token
    for (const Record& record : trace.records) {
        if (has_kind(record, kv::TraceKind::persisting))
            begun[{record.node, record.b}] = record.seq;
        if (has_kind(record, kv::TraceKind::persisted))
            if (const auto write = begun.extract({record.node, record.b}))
                writes_.emplace_back(record.seq, write.mapped());
        if (has_kind(record, kv::TraceKind::step) && record.a == 0 &&
            trace.text_of(record.seq) == "closing")
            liveness_phase_ = record.seq;
    }
    for (const sim::Trace::TextOf& text : trace.texts) {
        const OperationId op = trace.records[text.seq - 1].op;
        if (op != OperationId{}) operations_.emplace(op, text.seq);  // the first: what was asked
    }
}

const Phrase* EventFormatter::phrase_of(const Record& record) const {
    const Phrase* const phrase = phrases_[static_cast<std::size_t>(record.kind)];
    if (phrase == nullptr || phrase->kind != "apply") return phrase;
    const std::string effect = value("label", record).text;
    for (const Phrase& skip : skips)
        if (skip.kind == effect) return &skip;
    return phrase;
}

Importance EventFormatter::importance(const Record& record) const {
    const Phrase* const phrase = phrase_of(record);
    return phrase == nullptr ? Importance::standard : phrase->importance;
}

bool EventFormatter::is_notable(const Record& record) const {
    const Importance its = importance(record);
    return its == Importance::milestone || its == Importance::standard ||
           (its == Importance::with_peer && record.peer != nobody);
}

std::string EventFormatter::describe(const Record& record) const {
    const Phrase* const phrase = phrase_of(record);
    return in_terms_of(traits_,
                       phrase == nullptr ? by_schema(record) : expand(phrase->words, record).text);
}

std::vector<std::string> EventFormatter::remarks(const Record& record) const {
    const Phrase* const phrase = phrase_of(record);
    if (trace_.raft.empty() || !is_node(record.node) || phrase == nullptr ||
        phrase->words.find("{text}") != std::string_view::npos)
        return {};
    if (record.kind == sim::Kind::send && is_unknown_message(record)) return {};
    std::vector<std::string> lines;
    for (const std::string_view line : lines_of(trace_.text_of(record.seq)))
        lines.push_back(printable(line));
    return lines;
}

bool EventFormatter::is_unknown_message(const Record& record) const {
    return value("label", record).text == "other";
}

std::string EventFormatter::describe_at_node(const Record& record) const {
    std::string text = describe(record);
    const std::string node = name_of(record.node) + " ";
    if (record.node != nobody && text.starts_with(node)) text.erase(0, node.size());
    return text;
}

FactWords EventFormatter::describe(const Fact& fact) const {
    const WordList* const words = names_.values_of_field(fact.field);
    const std::string field = word_or_number(&names_.fields(), fact.field);
    const bool is_address = field == "vote" || field == "leader";
    const auto text = [&](std::uint64_t number) {
        if (field == "deadline")
            return number == 0 ? "-" : full_time(Time{static_cast<std::int64_t>(number)});
        return is_address && number < max_addresses
                   ? name_of(NodeId{static_cast<std::uint32_t>(number)})
                   : word_or_number(words, number);
    };
    return {name_of(fact.entity) + " " + field, text(fact.before), text(fact.after)};
}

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
    if (placeholder == "label") return number(names.label.words, record.label);
    if (placeholder == "term") return number(nullptr, record.term);
    if (placeholder == "a") return number(names.a.words, record.a);
    if (placeholder == "b") return number(names.b.words, record.b);
    if (placeholder == "entry") return {entry_text(record.a, record.term), record.a == 0};
    if (placeholder == "last_entry") return {entry_text(record.a, record.b), record.a == 0};
    if (placeholder == "until") {
        const Time end{static_cast<std::int64_t>(record.b)};
        return {end == Time::never() ? "without an end" : "until " + to_text(end), record.b == 0};
    }
    if (placeholder == "op") return operation(record, Naming::with_client);
    if (placeholder == "message") return {message(record), false};
    if (placeholder == "write") return {finished_write(record), false};
    if (placeholder == "value")
        return {value_read(record),
                !word_or_number(names.label.words, record.label).ends_with("value")};
    if (placeholder == "step")
        return {record.seq == liveness_phase_ ? "the liveness phase begins"
                                              : printable(trace_.text_of(record.seq))};
    CHECK(placeholder == "text", "a phrase has the unknown placeholder {}", placeholder);
    const std::string text = printable(trace_.text_of(record.seq));
    return {text, text.empty()};
}

EventFormatter::Value EventFormatter::operation(const Record& record, Naming naming) const {
    if (record.op == OperationId{}) return {"-", true};
    const auto asked = operations_.find(record.op);
    if (asked == operations_.end()) return {"an operation", false};
    const std::string_view request = trace_.text_of(asked->second);
    const std::string words =
        asked->second > liveness_phase_ ? in_liveness_phase(request) : printable(request);
    const NodeId client = trace_.records[asked->second - 1].node;
    const bool names_client = naming == Naming::with_client && client != record.node;
    return {names_client ? fmt::format("{}'s {}", name_of(client), words) : words, false};
}

// An empty value is shown as "".
std::string EventFormatter::value_read(const Record& record) const {
    const std::string_view text = trace_.text_of(record.seq);
    if (const auto write = test_write_named(text);
        write && operation(record, Naming::words_only).text == test_read)
        return "of " + *write;
    return printable(kv::word_of(text));
}

std::string EventFormatter::finished_write(const Record& record) const {
    const auto found =
        std::lower_bound(writes_.begin(), writes_.end(), std::pair(record.seq, Seq{}));
    if (found == writes_.end() || found->first != record.seq) return "its writes";
    return expand("term {term}, [vote for {peer}|no vote], log up to {a}",
                  trace_.records[found->second - 1])
        .text;
}

// Describes a message and its contents. For messages of clients, that is the operation, because
// their numbers only count retries. If a guest doesn't name the kind, its own text does.
std::string EventFormatter::message(const Record& record) const {
    const std::string words = message_words(record, trace_.details_of(record.msg), names_);
    const std::string kind = value("label", record).text;
    if (record.op != OperationId{})
        return kind + ": " + operation(record, Naming::words_only).text + words;
    if (!is_unknown_message(record)) return kind + words;
    const std::string_view own = trace_.text_of(record.msg);
    return "message" + words + (own.empty() ? "" : ": " + printable(own));
}

// Fills in the placeholders. The result is blank if a value outside of brackets is blank.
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
        if (!meaning.is_named && number == 0) return;
        text +=
            fmt::format(" {} {}", printable(meaning.key), word_or_number(meaning.words, number));
    };
    column(names.label, record.label);
    if (record.term != 0) text += fmt::format(" term {}", record.term);
    column(names.a, record.a);
    column(names.b, record.b);
    if (record.op != OperationId{}) text += " about " + operation(record, Naming::with_client).text;
    const std::string_view own = trace_.text_of(record.seq);
    return own.empty() ? text : text + ": " + printable(own);
}

}  // namespace whitewater::scenarios
