// Hashes the values of unknown fields, and guesses which of these fields hold times.
#include "kv/linearizability/readers/other_fields.hpp"

#include <fmt/format.h>

#include <utility>

#include "kv/linearizability/readers/field_finder.hpp"
#include "kv/linearizability/readers/log_builder.hpp"
#include "kv/linearizability/readers/times.hpp"

namespace whitewater::linearizability {
namespace {

// Returns a hash that is quick for short values, and the same for 7 and "7".
std::uint64_t hash_of_field(const Datum& value) {
    const fmt::format_int digits(value.integer);
    auto hash = static_cast<std::uint64_t>(value.is_word() ? Datum::Kind::integer : value.kind);
    for (const char c :
         value.is_word() ? value.text : std::string_view(digits.data(), digits.size()))
        hash = hash * 257 + static_cast<unsigned char>(c);
    for (const Datum& item : value.items) hash = hash * 65'599 + hash_of_field(item);
    return hash;
}

}  // namespace

std::uint32_t hash_of_value(const Datum& value) {
    constexpr std::uint64_t largest_prime = 0xFFFF'FFFB;  // of 32 bits
    return static_cast<std::uint32_t>(hash_of_field(value) % largest_prime) + 1;
}

bool shows_nothing(const Logged& read) {
    const Datum& result = read.result;
    if (read.f == "txn") return is_same_value(result, read.argument);
    return result.is_nil() || (result.is_list_of(2) && result.items[1].is_nil());
}

// Collects what later shows whether an unknown field matters: a hash of its value for each
// operation, whether it comes with calls, and whether it comes with reads that show no value. That
// is judged after the whole history is read, so nearly every field counts as harmless here.
Ignored OtherFields::judge(std::string_view name, const Datum& value, const Logged& operation,
                           const LoggedEvent& event) {
    constexpr std::size_t spare_slots = 256;  // so that `values` seldom grows
    const Ignored harmless{Ignored::Kind::field, name};
    if (is_blank(value)) return harmless;
    const auto has_name = [name](const Known& candidate) { return candidate.field.name == name; };
    auto known = std::ranges::find_if(known_, has_name);
    if (known == known_.end() && known_.size() == Omissions::max_names)
        return {harmless.kind, name, Doubt::of_violation, "is one of too many unknown fields"};
    if (known == known_.end()) known = known_.insert(known, Known{UnknownField{std::string(name)}});
    // Only if the event has no time of its own may this field be the missing time.
    if (!event.has_time && known->is_time) follow_time(*known, value, operation);
    // "done":4 may end a put that starts at 3 and has no "end". "node":4 may not, because the
    // operations that have an end have a node, too.
    if (event.is_unanswered && exact_time(value) >= ExactTime(event.when()))
        known->field.may_be_end = known->field.may_be_end.value_or(true);
    if (operation.ending == Ending::ok) known->field.may_be_end = false;
    const bool has_failed = operation.ending.value_or(Ending::ok) != Ending::ok;
    if (has_failed && is_read_operation(operation.f) && may_stand_for_nil(value))
        return {harmless.kind, name, Doubt::of_pass, "may mean a missing key; log that as ok"};
    // Only calls, which have no ending yet, and successful ends are examined.
    if (has_failed) return harmless;

    UnknownField& field = known->field;
    if (field.values.size() <= operation.number)
        field.values.resize(operation.number + spare_slots);
    // The operation's first value counts. A hash is never 0, which means that there is no value.
    std::uint32_t& hash = field.values[operation.number];
    const Datum* inner = value.find("value");
    if (hash == 0) hash = hash_of_value(inner != nullptr ? *inner : value);
    field.is_boolean = value.kind == Datum::Kind::boolean;
    field.has_inner_value |= inner != nullptr;
    field.is_of_calls |= !operation.ending;
    if (!operation.ending) return harmless;

    if (!field.is_in_full_read && (is_read_operation(operation.f) || operation.f == "txn")) {
        if (shows_nothing(operation))
            field.is_in_empty_read = true;
        else
            field.is_in_full_read = true;
    }
    // A cas that ends `ok` with a field such as "applied": false may not have swapped.
    const bool is_false = field.is_boolean && value.integer == 0;
    if (is_false && operation.f == "cas" && !operation.is_mismatch)
        return {harmless.kind,
                name,
                Doubt::of_any_verdict,
                "may mean that the operation had no effect",
                "",
                "--field swapped=NAME"};
    return harmless;
}

// Updates the guess that the field is a time by which the lines should have been sorted. Such a
// time sometimes falls from one line to the next, but grows from a call to its end. A field such as
// "node" also falls between lines, but stays the same within an operation.
void OtherFields::follow_time(Known& known, const Datum& value, const Logged& operation) {
    const std::optional<ExactTime> time = exact_time(value);
    known.is_time = time && (!operation.ending || operation.number < known.calls.size());
    if (!known.is_time) return;
    known.goes_back |= *time < std::exchange(known.latest, *time);
    if (!operation.ending) return known.calls.resize(operation.number + 1, *time);
    known.is_time = *time >= known.calls[operation.number];
    known.grows |= *time > known.calls[operation.number];
}

void OtherFields::move_to(Log& log) {
    for (Known& known : std::exchange(known_, {})) {
        known.field.may_be_time = known.is_time && known.grows && known.goes_back;
        known.field.values.resize(log.operations.size());
        log.unknown_fields.push_back(std::move(known.field));
    }
}

}  // namespace whitewater::linearizability
