// Interprets the events of Jepsen's histories, in EDN, JSON, and the lines of its logs.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "tools/importers/histories/log_builder.hpp"

namespace whitewater::linearizability {

// Returns true if the log has one of Jepsen's own formats.
inline bool is_of_jepsen(const Log& log) {
    return log.format == Format::jepsen_edn || log.format == Format::jepsen_json ||
           log.format == Format::etcd;
}

// Returns the name of an operation or a key, which is usually a keyword.
std::string_view name_in(const Datum& datum, LogBuilder& builder);

// Sets the type and the process of `event`, or returns an error if they are wrong. The type is
// `disturbance` if the process is the nemesis, or has a name and calls nothing that a model knows.
//
// REQUIRES: `event.f` and `event.line` are set.
std::optional<Diagnostic> take_type_and_process(const Datum& type, const Datum& process,
                                                LogBuilder& builder, LoggedEvent& event);

// Returns true for a value such as [[:r 1 nil] [:append 2 3]].
bool is_transaction(const Datum& value);

// Rewrites the variants that tools similar to Jepsen write into Jepsen's own form: a cas with [key
// expected new], a read or write whose value is a transaction, and [:r key] without its nil.
void normalize_operations(Log& log);

// Returns where the process begins in a line such as one of these, or nullopt if it has no
// operation.
//
//     0 :invoke :read nil
//     INFO  jepsen.util - 0 :invoke :read nil
//     INFO [2026-01-02 10:00:00,001] jepsen worker 0 - jepsen.util 0 :invoke :read nil
//     2026-01-02 10:00:00,001{GMT} INFO [jepsen worker 0] jepsen.print: 0 :invoke :read nil
std::optional<std::size_t> start_of_operation(std::string_view written);

// Returns true if some line of the text is a Jepsen operation with :invoke.
bool has_logged_call(std::string_view written);

}  // namespace whitewater::linearizability
