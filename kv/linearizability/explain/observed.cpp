// Interprets requests and responses together.
#include "kv/linearizability/explain/observed.hpp"

namespace whitewater::linearizability {

bool took_effect(const Operation& operation) {
    return operation.response.outcome == Outcome::ok && operation.request.kind != Kind::get;
}
bool may_have_taken_effect(const Operation& operation) {
    return took_effect(operation) ||
           (operation.response.outcome == Outcome::unknown && operation.request.kind != Kind::get);
}

bool shows_value(const Operation& operation) {
    const Outcome outcome = operation.response.outcome;
    if (outcome == Outcome::failed_seeing) return true;
    const Kind kind = operation.request.kind;
    return outcome == Outcome::ok && (kind == Kind::get || kind == Kind::cas);
}
Value value_shown(const Operation& operation) {
    if (operation.response.outcome == Outcome::failed_seeing)
        return Value(operation.response.value);
    if (operation.request.kind == Kind::cas) return operation.request.expected_value();
    return Value(operation.response.value);
}

Value value_left_by(const Operation& operation) {
    return operation.request.kind == Kind::cas && operation.response.outcome == Outcome::ok
               ? Value(operation.request.argument)
               : value_shown(operation);
}

bool expects(const Operation& operation, const Value& value) {
    return operation.request.kind == Kind::cas && operation.request.expects(value);
}

bool could_leave(const Operation& operation, const Value& value) {
    if (!may_have_taken_effect(operation)) return false;
    const RequestView& request = operation.request;
    if (request.kind == Kind::remove) return !value;
    if (!value) return false;
    return request.kind == Kind::append ? value->ends_with(request.argument)
                                        : *value == request.argument;
}

const Operation* failed_write_shown_by(const History& history, const Operation& reader) {
    const Value value = value_shown(reader);
    const Operation* last = nullptr;
    for (const Operation& write : history.operations()) {
        if (write.call_position > reader.return_position) break;
        const RequestView& request = write.request;
        const bool has_failed = !may_have_taken_effect(write) && request.kind != Kind::get;
        if (!has_failed || write.key_number != reader.key_number || &write == &reader) continue;
        const bool is_shown = !value ? request.kind == Kind::remove
                              : request.kind == Kind::append
                                  ? value->contains(request.argument)
                                  : request.kind != Kind::remove && *value == request.argument;
        if (is_shown) last = &write;
    }
    return last;
}

}  // namespace whitewater::linearizability
