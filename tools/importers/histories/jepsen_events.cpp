// Tells clients from the nemesis, and brings operations into one form.
#include "tools/importers/histories/jepsen.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

#include "kv/linearizability/recorded/characters.hpp"

namespace whitewater::linearizability {
namespace {

// Returns true for the process that injects faults. go-elle gives it the number -1.
bool is_nemesis(const Datum& process) {
    if (process.kind == Datum::Kind::integer) return process.integer == -1;
    return in_lower_case(process.text).find("nemesis") != std::string::npos;
}

bool is_read_without_value(const Datum& part) {
    return part.is_list_of(2) &&
           (is_same_word(part.items[0].text, "r") || is_same_word(part.items[0].text, "read"));
}

bool is_part_of_transaction(const Datum& part) {
    constexpr std::array<std::string_view, 5> known = {"r", "w", "append", "read", "write"};
    return is_read_without_value(part) ||
           (part.is_list_of(3) && std::find(known.begin(), known.end(),
                                            in_lower_case(part.items[0].text)) != known.end());
}

// Returns a list of `items` with the line and column of `original`.
Datum with_items(Datum original, const std::vector<Datum>& items, DataStore& store) {
    original.items = store.keep(Datum::Items(items.data(), items.size()));
    return original;
}

// Rewrites each [:r key] in the transaction as [:r key nil].
void complete_reads(Datum& transaction, DataStore& store) {
    const Datum::Items& items = transaction.items;
    if (std::none_of(items.begin(), items.end(), is_read_without_value)) return;
    std::vector<Datum> parts(items.begin(), items.end());
    for (Datum& part : parts)
        if (is_read_without_value(part))
            part = with_items(part, {part.items[0], part.items[1], Datum()}, store);
    transaction = with_items(transaction, parts, store);
}

}  // namespace

std::string_view name_in(const Datum& datum, LogBuilder& builder) {
    return datum.is_word() ? datum.text : builder.log().store->keep(text_of(datum));
}

// Decides whether a client or something else, such as the nemesis, made the event. A client's event
// gets its type and process. Any other becomes a disturbance, which is counted but not checked.
std::optional<Diagnostic> take_type_and_process(const Datum& type, const Datum& process,
                                                LogBuilder& builder, LoggedEvent& event) {
    const std::optional<LoggedEvent::Type> known_type = event_type(type.text);
    event.type = LoggedEvent::Type::disturbance;
    if (is_nemesis(process)) {
        builder.ignore({Ignored::Kind::operation, "nemesis"}, event.line);
        return std::nullopt;
    }
    if (!known_type)
        return builder.wrong(
            type, fmt::format("{} should be :invoke, :ok, :fail, or :info", to_text(type)));
    // A process with a name may be a client or a helper like the nemesis. It counts as a client
    // once it has called an operation that some model knows.
    const bool is_name = process.is_word() && !looks_like_a_number(process.text);
    const bool calls_object = known_type != LoggedEvent::Type::info && is_known_operation(event.f);
    if (is_name && !calls_object && !builder.has_process_named(process.text)) {
        builder.ignore({Ignored::Kind::operation, process.text,
                        known_type == LoggedEvent::Type::ok ? Doubt::of_any_verdict : Doubt::none,
                        "may be a client, but no model has its operation"},
                       event.line);
        return std::nullopt;
    }
    const std::optional<std::uint32_t> number = builder.number_of_process(process);
    if (!number)
        return builder.wrong(
            process,
            fmt::format("{} should be a whole number or a name",
                        builder.log().format == Format::etcd ? "the process" : ":process"));
    event.type = *known_type;
    event.process = *number;
    return std::nullopt;
}

bool is_transaction(const Datum& value) {
    return value.kind == Datum::Kind::list && !value.items.empty() &&
           std::all_of(value.items.begin(), value.items.end(), is_part_of_transaction);
}

// Rewrites the operations that tools similar to Jepsen write in another form, so that the models
// only need to know Jepsen's own.
void normalize_operations(Log& log) {
    DataStore& store = *log.store;
    for (Logged& operation : log.operations) {
        Datum& argument = operation.argument;
        if (argument.kind != Datum::Kind::list || operation.has_key) continue;
        if (operation.f == "cas" && argument.is_list_of(3)) {
            // [key expected new] becomes [key [expected new]].
            const Datum pair = with_items(argument, {argument.items[1], argument.items[2]}, store);
            argument = with_items(argument, {argument.items[0], pair}, store);
        } else if (is_transaction(argument)) {
            // An argument such as [[:r x nil]] makes a transaction, even under one of these names.
            if (operation.f == "read" || operation.f == "write" || operation.f == "append")
                operation.f = "txn";
            if (operation.f == "txn") complete_reads(argument, store);
        }
    }
}

}  // namespace whitewater::linearizability
