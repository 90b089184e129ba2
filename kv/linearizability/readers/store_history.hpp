// Converts a log into a history of the store.
#pragma once

#include "kv/linearizability/history/history.hpp"
#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

// How to interpret the operations of a log. Each model describes the same store. They differ in the
// operations they allow and in where the key is found.
enum class StoreModel : std::uint8_t {
    kv,            // every operation, on keys; in Jepsen's EDN, each value is [key value]
    one_register,  // read and write, on one register
    cas_register,  // read, write, and cas, on one register
    append         // put, append, and get, on keys
};
std::optional<StoreModel> store_model_named(std::string_view name);

// Returns the model that the log names or, if it names none, the one that its format and operations
// suggest. Returns nullopt if these are not the operations of a store.
std::optional<StoreModel> suggested_store_model(const Log& log);

// Converts a log into a history. Returns an error at the first operation that the model doesn't
// allow or that is malformed.
//
// Operations are called read, get, or r; write, put, or w; remove, delete, or del; append; cas.
// Values are compared as texts, so 3 and "3" are equal. nil means none. A cas that expects nil
// creates the key if it is missing.
//
// The formats differ in some points:
// - In Porcupine's data, every key holds "" at first.
// - In Jepsen's log of etcd, a failed cas is an observation: it found another value. In Jepsen's
//   EDN, a failed operation did not happen.
// - In JSON Lines, a cas that found another value is `ok` with "r":false.
//
// Every key holds the log's initial value at first or, if `initial` is given, that one.
//
// Operations keep their order: operation i of the log is operation i of the history and has the ID
// i + 1. Process p becomes client(p).
Result<History> store_history(const Log& log, StoreModel model,
                              const std::optional<Value>& initial = {});

}  // namespace whitewater::linearizability
