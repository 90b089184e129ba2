// Hashes the values of unknown fields, and guesses which of these fields hold times.
#include "kv/linearizability/readers/ignored/other_fields.hpp"

#include <utility>

#include "kv/linearizability/readers/records/field_finder.hpp"
#include "kv/linearizability/readers/records/times.hpp"

namespace whitewater::linearizability {
namespace {

// Returns a hash that is quick for short values.
std::uint64_t hash_of_field(const Datum& value) {
    auto hash = static_cast<std::uint64_t>(value.integer) + 1;
    for (const char c : value.text) hash = hash * 257 + static_cast<unsigned char>(c);
    for (const Datum& item : value.items) hash = hash * 65'599 + hash_of_field(item);
    return hash;
}

}  // namespace

bool shows_nothing(const Logged& read) {
    const Datum& result = read.result;
    if (read.f == "txn") return is_same_value(result, read.argument);
    return result.is_nil() || (result.is_list_of(2) && result.items[1].is_nil());
}

Ignored OtherFields::judge(std::string_view name, const Datum& value, const Logged& operation,
                           std::optional<std::int64_t> event_time) {
    const Ignored plain{Ignored::Kind::field, name};
    if (is_blank(value)) return plain;
    auto known = std::find_if(known_.begin(), known_.end(),
                              [name](const Known& each) { return each.field.name == name; });
    if (known == known_.end() && known_.size() == Omissions::max_names)
        return {plain.kind, name, Doubt::of_violation, "is one of too many unknown fields"};
    if (known == known_.end()) known = known_.insert(known, Known{UnknownField{std::string(name)}});
    if (!event_time && known->is_time) follow_time(*known, value, operation);
    if (operation.ending.value_or(Ending::ok) != Ending::ok) return plain;
    UnknownField& field = known->field;
    if (field.values.size() <= operation.number) field.values.resize(operation.number + 256);
    std::uint32_t& hash = field.values[operation.number];
    if (hash == 0) hash = static_cast<std::uint32_t>(hash_of_field(value) % 0xFFFF'FFFB) + 1;
    field.is_boolean = value.kind == Datum::Kind::boolean;
    field.is_of_calls |= !operation.ending;
    if (!operation.ending) return plain;
    if (!field.is_in_full_read && (is_read_operation(operation.f) || operation.f == "txn"))
        (shows_nothing(operation) ? field.is_in_empty_read : field.is_in_full_read) = true;
    if (field.is_boolean && value.integer == 0 && operation.f == "cas" && !operation.is_mismatch)
        return {plain.kind, name, Doubt::of_any_verdict,
                "may mean that the operation had no effect"};
    return plain;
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
    for (Known& each : std::exchange(known_, {})) {
        each.field.may_be_time = each.is_time && each.grows && each.goes_back;
        each.field.values.resize(log.operations.size());
        log.unknown_fields.push_back(std::move(each.field));
    }
}

}  // namespace whitewater::linearizability
