// Collects what the replies say about the state, beyond the value of a read.
#include "tools/importers/histories/log_builder.hpp"
#include "tools/importers/histories/field_finder.hpp"

namespace whitewater::linearizability {

namespace {

bool writes_without_condition(std::string_view f) {
    return is_put(f) || f == "append" || is_remove(f);
}

// Returns true for a reply that repeats the request, or only says "OK".
bool is_acknowledgement(const Datum& reply, const Logged& write) {
    const bool is_delete = write.argument.is_nil();  // whose `true` may say that the key existed
    if (reply.kind == Datum::Kind::boolean) return reply.integer != 0 && !is_delete;
    if (reply.is_word() && (is_same_word(reply.text, "ok") || is_same_word(reply.text, "success")))
        return true;
    return !is_delete && is_same_value(reply, write.argument);
}

}  // namespace

// Go answers "" or 0 for a missing key, and sets a flag beside that.
void LogBuilder::take_flag_of_read(const StatedValue& flag, Logged& read) {
    const bool is_found = as_flag(flag.value).value_or(true);
    const bool is_zero = is_blank(read.result) || as_flag(read.result) == false;
    if (is_found ? read.result.is_nil() : !is_zero)
        ignore({Ignored::Kind::field, flag.field, Doubt::of_any_verdict,
                "contradicts the value that the read shows"},
               read.end_line);
    else if (!is_found)
        read.result = Datum();
}

void LogBuilder::take_stated_values(const LoggedEvent& end, Logged& operation) {
    for (const StatedValue& stated : end.stated) {
        if (!is_read_operation(operation.f))
            log_.replies_to_writes.emplace(operation.number, stated);
        else if (stated.role == StatedValue::Role::found)
            take_flag_of_read(stated, operation);
        else
            ignore({Ignored::Kind::field, stated.field}, end.line);
    }
    // Jepsen repeats the arguments in each end.
    if (!end.has_value || log_.format != Format::json_lines) return;
    if (writes_without_condition(operation.f) && !is_acknowledgement(end.value, operation))
        log_.replies_to_writes.emplace(
            operation.number, StatedValue{StatedValue::Role::unclear, end.value,
                                          end.value_field.empty() ? "v" : end.value_field});
}

}  // namespace whitewater::linearizability
