// The verdict on a history, with its proof or its explanation, and the budget for reaching it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/history/history.hpp"

namespace whitewater::linearizability {

enum class Judgement : std::uint8_t { ok, not_linearizable, undecided };

// How the verdict was reached, from the cheapest method to the most expensive.
enum class Path : std::uint8_t {
    witness,  // the caller's witness is a linearization
    blocks,   // every answer has only one possible origin, so no search was needed
    search    // at least one key needed a search through possible orders
};

// Returns "witness", "blocks", or "search".
std::string_view name_of(Path path);

// Limits the effort of a check. Everything except should_stop is counted, not timed, so the same
// history always gets the same verdict.
struct SearchBudget {
    std::uint64_t steps = 50'000'000;  // attempts to place an operation in an order, over all keys
    std::uint64_t memory = 200'000'000;  // bytes for memoized configurations, for one key at a time

    // Operations examined during the search, over all keys. One step can visit many operations if
    // many overlap or have unknown outcomes.
    std::uint64_t visits = ~std::uint64_t{0};

    // Operations examined to explain a violation. If this runs out, the explanation uses the
    // smallest core found so far. 15 million visits take about a quarter of a second.
    std::uint64_t visits_to_explain = 15'000'000;

    // Optional, for callers with a time limit. It is polled now and then. Once it returns true, the
    // search ends undecided, or the explanation is cut short. So time can decide whether there is a
    // verdict, but never which one.
    std::function<bool()> should_stop = {};
};

// Why an order is not a linearization.
struct OrderDefect {
    std::size_t at = 0;  // index into the order, or its size if an operation is missing
    std::string reason;
};

// `from` must come before `to` in every linearization.
struct Edge {
    enum class Reason : std::uint8_t {
        returned_before,  // `from` returned before `to` was called
        was_read          // `to` saw a value that only `from` can have written
    };

    OperationId from;
    OperationId to;
    Reason reason = Reason::returned_before;
};

// Describes what is wrong with a history on one key. All operations listed here are on that key.
struct Violation {
    std::string key;

    // One sentence without a final period, such as: c2's get of x returned "3" at 1.204s, but ...
    std::string sentence;

    // Answers that contradict each other, whatever the other operations returned. The first one is
    // the culprit: the first answer that cannot be explained.
    //
    // The core also relies on the fact that each failed cas outside it had no effect, but not on
    // what those cas found.
    std::vector<OperationId> core;

    // The last `superseded_count` operations of the core matter only as a group. If values repeat,
    // a read may be wrong only because every write of its value, or every cas that could restore
    // it, had ended. There can be thousands of them. All are needed, because one of unknown outcome
    // could have taken effect later. If there are only a few, they are listed among the others and
    // this is 0.
    std::size_t superseded_count = 0;

    // True if every answer of the core is needed: if any one were unknown, the others could be
    // linearized. False if the budget ran out before this was established. The sentence then says
    // so.
    bool is_core_minimal = true;

    // Operations examined to find all this. It can exceed SearchBudget::visits_to_explain by the
    // cost of one check of a part of the history.
    std::uint64_t visits = 0;

    // Constraints on the order of the core and of the writes that it must have read, without the
    // superseded writes. Empty if the core is very large.
    std::vector<Edge> edges;

    // The longest linearization found, and the answers that have no place in it: the culprit and,
    // if the budget ran out, some answers before it.
    std::vector<OperationId> prefix;
    std::vector<OperationId> unplaced;

    // The writes that the sentence names as the origin of a value. Some may be in the core, too.
    std::vector<OperationId> origins{};

    // True if the culprit is a get whose value was outdated before the get was called.
    bool is_stale_read = false;

    // The sentence without its last clause, if that only rules out other explanations.
    std::string headline{};
};

struct Verdict {
    Judgement judgement = Judgement::undecided;
    Path path = Path::blocks;  // the most expensive method used for any key

    // If ok: a linearization of the whole history. verify_order() accepts it.
    std::vector<OperationId> order;

    // If not_linearizable: what is wrong on the first bad key that was found.
    std::optional<Violation> violation;

    // If undecided: the keys for which the budget ran out. All other keys are linearizable.
    std::vector<std::string> undecided_keys;

    // If a witness was given and is wrong: the reason. The history may still be linearizable.
    std::optional<OrderDefect> witness_defect;

    std::uint64_t steps = 0;  // search steps spent
};

}  // namespace whitewater::linearizability
