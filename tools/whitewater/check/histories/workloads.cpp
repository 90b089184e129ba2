// Recognizes Jepsen's and Maelstrom's workloads by their operations and by what their reads return.
#include "tools/whitewater/check/histories/workloads.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "tools/importers/histories/store_history.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::tools {

using namespace linearizability;

namespace {

// A kind of history that we have no model for, and the tool that can check it.
struct UnsupportedWorkload {
    std::string_view model;       // its name in Jepsen or elle-cli
    std::string_view operations;  // the names that identify it, each between spaces
    std::string_view plural;
    std::string_view tool;
};

constexpr std::array<UnsupportedWorkload, 8> unsupported_workloads = {{
    {"counter", " add inc incr increment dec decr decrement ", "counters",
     "Jepsen's or elle-cli's counter checker"},
    {"set", " broadcast insert ", "sets", "Jepsen's or elle-cli's set checker"},
    {"bank", " transfer ", "banks", "Jepsen's or elle-cli's bank checker"},
    {"total-queue", " drain ", "queues that are drained", "Jepsen's total-queue checker"},
    {"kafka", " send poll assign subscribe ", "logs like Kafka's", "Jepsen's kafka checker"},
    {"unique-ids", " generate ", "generators of IDs", "Jepsen's unique-ids checker"},
    {"echo", " echo ", "echo servers", "Maelstrom"},
    {"list", " ", "lists outside of transactions",
     "transactions such as [[:append x 1] [:r x nil]]"},
}};

// Returns true if every value is [key value].
bool has_keys_in_values(const Log& log) {
    return std::all_of(log.operations.begin(), log.operations.end(), [](const Logged& operation) {
        return !operation.has_key && (operation.argument.is_list_of(2) || operation.f == "cas");
    });
}

const Datum& last_of_pair(const Datum& value) {
    return value.is_list_of(2) ? value.items[1] : value;
}

bool is_collection(const Datum& value) {
    return value.kind == Datum::Kind::list || value.kind == Datum::Kind::map;
}

// Returns the first read of a collection if all reads find one, and no write writes one. Such a
// history is not that of a register, whatever its operations are called.
const Logged* read_of_collection(const Log& log) {
    const bool has_keys = has_keys_in_values(log);
    const Logged* first = nullptr;
    for (const Logged& operation : log.operations) {
        const bool reads = operation.f == "read" || operation.f == "get" || operation.f == "r";
        const Datum& whole = reads ? operation.result : operation.argument;
        const Datum& value = has_keys ? last_of_pair(whole) : whole;
        if (value.is_nil() || (reads && operation.ending != Ending::ok)) continue;
        if (!reads && is_collection(value) && is_known_operation(operation.f)) return nullptr;
        if (reads && !is_collection(value)) return nullptr;
        if (reads && first == nullptr) first = &operation;
    }
    return first;
}

Diagnostic unsupported_model_error(const Log& log, const Logged& operation,
                                   const std::string& model) {
    return {{log.file, operation.call_line, operation.call_column, 1},
            fmt::format("this '{}' looks like an operation of a {}, and {}", printable(operation.f),
                        model, unsupported_model_text(model)),
            ""};
}

// Returns the error for an operation that none of our models has. If it belongs to a well-known
// workload of Jepsen, such as a counter, the error names the tool that can check it.
Diagnostic no_model_error(const Log& log, const Logged& operation) {
    // The table has spaces around each name, so only whole names match.
    const std::string name = fmt::format(" {} ", operation.f);
    // Counters and sets both have "add", and the table lists it for counters. The reads decide.
    const bool is_set = operation.f == "add" && read_of_collection(log) != nullptr;
    for (const UnsupportedWorkload& workload : unsupported_workloads)
        if (workload.operations.find(name) != std::string_view::npos)
            return unsupported_model_error(log, operation,
                                           is_set ? "set" : std::string(workload.model));
    return {
        {log.file, operation.call_line, operation.call_column, 1},
        fmt::format("no model has the operation '{}' of this history; one should "
                    "have get, put, remove, append, and cas; or acquire and release; or enqueue "
                    "and dequeue; or push and pop; or txn",
                    printable(operation.f)),
        ""};
}

// Returns the name of `model`, which the names of the operations suggest. But Jepsen's banks,
// lists, and sets also have an operation "read". If all reads return collections that nobody wrote,
// this returns an error instead, because checking such a history as a register would raise a false
// alarm.
Result<std::string> model_of_store(const Log& log, StoreModel model) {
    const char* const model_name = model == StoreModel::kv ? "kv" : "cas-register";
    const bool may_be_other = log.format != Format::json_lines && log.format != Format::etcd_report;
    const Logged* read = may_be_other && !log.initial ? read_of_collection(log) : nullptr;
    if (read == nullptr) return std::string(model_name);
    const bool appends =
        std::any_of(log.operations.begin(), log.operations.end(),
                    [](const Logged& operation) { return operation.f == "append"; });
    // A bank's read returns a map of its accounts, and only a list is appended to.
    const char* workload = appends ? "list" : "set";
    if (last_of_pair(read->result).kind == Datum::Kind::map) workload = "bank";
    Diagnostic error = unsupported_model_error(log, *read, workload);
    error.message += ". If it is a register, add --model ";
    error.message += model_name;
    return error;
}

}  // namespace

std::string unsupported_model_text(const std::string& model) {
    for (const UnsupportedWorkload& workload : unsupported_workloads)
        if (model == workload.model || model == std::string(workload.model) + "-full")
            return fmt::format("{} are not supported; use {}", workload.plural, workload.tool);
    return {};
}

Result<std::string> suggested_model(const Log& log) {
    if (!log.model.empty()) return log.model;
    if (const auto store = suggested_store_model(log)) return model_of_store(log, *store);
    for (const Logged& operation : log.operations)
        if (!is_known_operation(operation.f)) return no_model_error(log, operation);
    const std::string_view f = log.operations.front().f;
    if (f == "acquire" || f == "release") return std::string("mutex");
    if (f == "enqueue" || f == "dequeue") return std::string("queue");
    if (f == "push" || f == "pop") return std::string("stack");
    if (f == "txn") return std::string("multi-register");
    return no_model_error(log, log.operations.front());
}

}  // namespace whitewater::tools
