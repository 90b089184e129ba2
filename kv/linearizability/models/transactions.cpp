// Checks the parts that a transaction asks for, and those that its end repeats.
#include "kv/linearizability/models/transactions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace whitewater::linearizability {
namespace {

bool is_read(const Datum& part) {
    return is_same_word(part.items[0].text, "r") || is_same_word(part.items[0].text, "read");
}

// Creates an error at the position of `at` or, if that is missing from the file, at the event's
// line.
Diagnostic mistake_in_txn(const Log& log, const Datum& at, int line, std::string message) {
    const bool is_there = at.line > 0;
    return log.error_in(is_there ? at.line : line, is_there ? at.column : 0, std::move(message));
}

std::optional<Diagnostic> malformed_call(const Log& log, const Logged& logged) {
    const Datum& asked = logged.argument;
    if (asked.kind != Datum::Kind::list)
        return mistake_in_txn(log, asked, logged.call_line,
                              "a txn needs a list of parts, such as [[r x nil] [w y 2]]");
    for (const Datum& part : asked.items) {
        if (!part.is_list_of(3))
            return mistake_in_txn(
                log, part, logged.call_line,
                fmt::format("{} is not a part of a txn: it should be [r register nil], "
                            "[w register value], or [append register value]",
                            to_text(part)));
        if (is_read(part) || is_write(part) || is_append(part)) continue;
        return mistake_in_txn(
            log, part.items[0], logged.call_line,
            fmt::format("{} is not a part of a txn: use r, w, or append", to_text(part.items[0])));
    }
    return std::nullopt;
}

std::optional<Diagnostic> malformed_answer(const Log& log, const Logged& logged) {
    const Datum::Items& asked = logged.argument.items;
    const Datum& answer = logged.result;
    if (!answer.is_list_of(asked.size()))
        return mistake_in_txn(
            log, answer, logged.end_line,
            fmt::format(
                "the ok of this txn should repeat its {} parts, with the values that were read",
                asked.size()));
    for (std::size_t i = 0; i < asked.size(); ++i) {
        const Datum& part = answer.items[i];
        const bool is_of_it = part.is_list_of(3) && is_write(part) == is_write(asked[i]) &&
                              is_read(part) == is_read(asked[i]) &&
                              is_append(part) == is_append(asked[i]) &&
                              to_text(part.items[1]) == to_text(asked[i].items[1]);
        const bool is_same =
            is_of_it && (is_read(part) || to_text(part.items[2]) == to_text(asked[i].items[2]));
        if (!is_same)
            return mistake_in_txn(
                log, part, logged.end_line,
                fmt::format("{} does not answer {}", to_text(part), to_text(asked[i])));
    }
    return std::nullopt;
}

}  // namespace

bool is_write(const Datum& part) {
    return is_same_word(part.items[0].text, "w") || is_same_word(part.items[0].text, "write");
}

bool is_append(const Datum& part) {
    return is_same_word(part.items[0].text, "append");
}

std::string list_text(const Datum& value) {
    return value.is_list_of(0) ? "nil" : to_text(value);
}

std::string appended(const std::string& list, const Datum& item) {
    const bool is_list = list.ends_with(']');
    const std::string start = is_list ? list.substr(0, list.size() - 1) + ' ' : "[";
    return (is_list || list == "nil" ? start : start + list + ' ') + to_text(item) + ']';
}

bool concerns_one_register(const Logged& logged) {
    const Datum::Items& parts = logged.argument.items;
    return !parts.empty() && std::ranges::all_of(parts, [&](const Datum& part) {
        return to_text(part.items[1]) == to_text(parts[0].items[1]);
    });
}

std::optional<Diagnostic> malformed_transaction(const Log& log, const Logged& logged) {
    if (auto problem = malformed_call(log, logged)) return problem;
    if (logged.ending != Ending::ok) return std::nullopt;
    return malformed_answer(log, logged);
}

namespace {

// Both ends are marked, so that no item looks like a part of another.
std::string item_text(const Datum& item) {
    return fmt::format("[{}]", to_text(item));
}

// Returns the text of a list as the store holds it: "[1][2]". Other values remain as they are.
Datum appended_text(const Datum& value, DataStore& store) {
    if (value.kind != Datum::Kind::list) return value;
    Datum text = value;
    text.items = {};
    text.kind = value.items.empty() ? Datum::Kind::nil : Datum::Kind::text;
    std::string items;
    for (const Datum& item : value.items) items += item_text(item);
    text.text = store.keep(items);
    return text;
}

}  // namespace

std::optional<Log> as_plain_operations(const Log& log) {
    bool has_appends = false;
    bool has_writes = false;
    for (const Logged& logged : log.operations) {
        if (logged.f != "txn" || !logged.argument.is_list_of(1)) return std::nullopt;
        if (malformed_transaction(log, logged)) return std::nullopt;
        has_appends |= is_append(logged.argument.items[0]);
        has_writes |= is_write(logged.argument.items[0]);
    }
    if (has_appends && has_writes) return std::nullopt;
    Log plain = log;
    if (has_appends && log.initial) plain.initial = appended_text(*log.initial, *log.store);
    for (Logged& logged : plain.operations) {
        const Datum part = logged.argument.items[0];
        logged.f = is_append(part)                            ? "append"
                   : is_write(part) && part.items[2].is_nil() ? "remove"
                   : is_write(part)                           ? "put"
                                                              : "get";
        logged.key = log.store->keep(text_of(part.items[1]));
        logged.has_key = true;
        logged.argument = part.items[2];
        if (is_append(part)) logged.argument.text = log.store->keep(item_text(part.items[2]));
        if (is_append(part)) logged.argument.kind = Datum::Kind::text;
        if (logged.ending == Ending::ok) logged.result = logged.result.items[0].items[2];
        if (has_appends) logged.result = appended_text(logged.result, *log.store);
    }
    return plain;
}

}  // namespace whitewater::linearizability
