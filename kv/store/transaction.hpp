// Transactions on ranges of keys, and their answers. They mean what they mean in etcd's API.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "kv/store/keyspace.hpp"

namespace whitewater::kv {

// The keys from `key` up to `end`, which isn't included.
struct KeyRange {
    static constexpr std::string_view no_end{"\0", 1};

    std::string key;
    std::string end{};  // empty: only `key`; no_end: all keys from `key` on

    bool contains(std::string_view other) const {
        return end.empty() ? other == key : other >= key && (end == no_end || other < end);
    }
    friend bool operator==(const KeyRange&, const KeyRange&) = default;
};

// A part of a pair, for comparing and sorting. The store has no leases, so `lease` is always 0.
enum class Attribute : std::uint8_t { key, version, created, modified, value, lease };

// Holds if it holds for every key of the range. Without any key, all numbers count as 0, and a
// comparison of the value is false.
struct Comparison {
    enum class Relation : std::uint8_t { equal, greater, less, not_equal };
    KeyRange keys;
    Attribute attribute = Attribute::value;
    Relation relation = Relation::equal;
    std::int64_t number = 0;
    std::string text{};  // instead of `number`, for keys and values
    friend bool operator==(const Comparison&, const Comparison&) = default;
};

struct Read {
    enum class Detail : std::uint8_t { pairs, keys, count };
    enum class Order : std::uint8_t { ascending, descending };
    struct Bounds {  // they are included; 0: no bound
        Revision min = 0;
        Revision max = 0;
        friend bool operator==(const Bounds&, const Bounds&) = default;
    };
    KeyRange keys;
    std::int64_t limit = 0;  // the most pairs to return; 0: all
    Revision revision = 0;   // fail unless the store has this revision; 0: any
    Detail detail = Detail::pairs;
    Attribute sort_by = Attribute::key;
    Order order = Order::ascending;
    Bounds created{};
    Bounds modified{};
    friend bool operator==(const Read&, const Read&) = default;
};

struct Put {
    std::string key;
    std::optional<std::string> value;  // nullopt: keep it; then the key must exist
    bool wants_previous = false;
    bool must_exist = false;
    friend bool operator==(const Put&, const Put&) = default;
};

struct Delete {
    KeyRange keys;
    bool wants_previous = false;
    friend bool operator==(const Delete&, const Delete&) = default;
};

struct Action;

// Takes effect at one moment, in one revision. All conditions, even those of nested transactions,
// see the store as it was before. Each action sees the effects of the earlier ones.
struct Transaction {
    static constexpr int max_depth = 32;  // of nested transactions, including the outermost

    std::vector<Comparison> conditions{};
    std::vector<Action> on_success;  // if all conditions hold
    std::vector<Action> on_failure;
    // Its conditions and reads may look at 64 MiB and twice the whole store. If this is true, they
    // may look at only 256 KiB, which takes no noticeable time. Only the outermost one counts.
    bool is_light = false;
    friend bool operator==(const Transaction&, const Transaction&);
};

struct Action {
    std::variant<Read, Put, Delete, Transaction> what;
    friend bool operator==(const Action&, const Action&) = default;
};

// Returns the transaction that consists of one action.
Transaction only(Action action);
// Returns the keys that either branch may change. None: the transaction needs no log entry.
std::vector<KeyRange> changed_by(const Transaction& transaction);

struct Pair {
    std::string key;
    std::string value;
    Stamp stamp;
    friend bool operator==(const Pair&, const Pair&) = default;
};

enum class Failure : std::uint8_t {
    none,
    // After these, the transaction had no effect:
    missing_key,        // a Put needs a key that doesn't exist
    past_revision,      // a Read wants a revision that is gone
    future_revision,    // or one that doesn't exist yet
    costly_conditions,  // they look at too much
    // After these, it has taken effect:
    large_answer,  // its reads look at too much, or its answer would exceed Answer::max_bytes
    lost_answer,   // this is a retry, and the answer was too large for the session to keep it
};

// The answer to a transaction, or to one of its actions.
struct Answer {
    static constexpr std::uint64_t max_bytes = 64U << 20U;

    Failure failure = Failure::none;  // only of the outermost transaction; then it has no parts
    Revision revision = 0;            // of the store afterwards
    bool succeeded = false;           // Transaction: its conditions held
    bool has_more = false;            // Read: the limit left out some pairs
    std::int64_t count = 0;           // Read, Delete: the keys in the range
    std::vector<Pair> pairs{};        // Read: the result. Put, Delete: the previous ones, if wanted
    std::vector<Answer> parts{};      // Transaction: one for each action of the chosen branch
    friend bool operator==(const Answer&, const Answer&) = default;
};

// -- transaction_execution.cpp --------------------------------------------------------------------

// Executes the transaction. The caller ends the revision.
Answer execute(const Transaction& transaction, Keyspace& keys);
// Does the same. REQUIRES: the transaction changes nothing.
Answer query(const Transaction& transaction, const Keyspace& keys);

// -- transaction_codec.cpp ------------------------------------------------------------------------

std::string encode(const Transaction& transaction);
std::string encode(const Answer& answer);
// Return nullopt if the bytes are malformed or nested too deeply. Accept any bytes.
std::optional<Transaction> decode_transaction(std::string_view bytes);
std::optional<Answer> decode_answer(std::string_view bytes);

}  // namespace whitewater::kv
