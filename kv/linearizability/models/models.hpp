// Models of a lock, a queue, a stack, and registers that are read and written together. They work
// on the operations of logs.
//
// These models are examples of how to write your own. Checking them means searching through
// possible orders. So a history of a queue or stack with five clients may be undecided at a few
// hundred operations, and earlier with more clients. (There are polynomial algorithms for both if
// each value is put in only once. They are not used here.)
#pragma once

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/models/model_checker.hpp"
#include "kv/linearizability/models/transactions.hpp"
#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

// A lock with acquire and release. At most one client holds it, and only a held lock can be
// released. Each key is a lock of its own.
struct Mutex {
    using State = bool;  // true if the lock is held
    using Call = Logged;
    using Answer = Datum;
    static constexpr std::string_view operations = "acquire release";

    static State initial() { return false; }
    static constexpr std::string_view initial_form = "held or free";
    static std::optional<State> initial(const Datum& given) {
        const std::string text = in_lower_case(text_of(given));
        return text == "held" || text == "free" ? std::optional(text == "held") : std::nullopt;
    }
    static std::string key(const Call& call) { return std::string(call.key); }
    static bool step(State& held, const Call& call, const Answer*) {
        const bool acquires = call.f == "acquire";
        if (held == acquires) return false;
        held = acquires;
        return true;
    }
};

// Computes the ranks that model_checker.hpp describes, for an object that stores values.
//
// If a value was put in only once, it may be taken out as soon as possible: what follows finds the
// same as if it had been taken out later. For the same reason, an empty object may be found empty
// at once. Both have rank 0. All other takes come next. Puts come last, in the order of `put_rank`.
template <class PutRank>
std::vector<std::uint64_t> container_ranks(const std::vector<const Logged*>& calls,
                                           const std::vector<std::string>& initial,
                                           std::string_view put, PutRank put_rank) {
    constexpr std::uint64_t putting = std::uint64_t{1} << 33;
    std::map<std::string, int> puts;  // by value: how often it is put in
    for (const std::string& value : initial) ++puts[value];
    for (const Logged* call : calls)
        if (call->f == put) ++puts[to_text(call->argument)];
    std::vector<std::uint64_t> ranks;
    for (const Logged* call : calls) {
        const bool is_repeated = puts[to_text(call->result)] > 1;
        if (call->f == put)
            ranks.push_back(putting + put_rank(*call));
        else
            ranks.push_back(is_repeated ? std::uint64_t{1} + call->ended : 0);
    }
    return ranks;
}

// The state of a queue or a stack, and how a file gives its initial value.
struct ValueSequence {
    using State = std::vector<std::string>;
    using Call = Logged;
    using Answer = Datum;

    static State initial() { return {}; }
    static constexpr std::string_view initial_form = "a list such as [1 2 3]";
    // Returns the values that it holds at first, or nullopt if `given` is no list.
    static std::optional<State> initial(const Datum& given) {
        if (given.kind != Datum::Kind::list) return std::nullopt;
        State values;
        for (const Datum& item : given.items) values.push_back(to_text(item));
        return values;
    }
    static std::string key(const Call& call) { return std::string(call.key); }
};

// A queue: enqueue adds at one end, dequeue takes from the other. dequeue returns nil if the queue
// is empty.
struct Queue : ValueSequence {
    static constexpr std::string_view operations = "enqueue dequeue";

    static std::optional<Diagnostic> problem(const Log& log, const Call& call) {
        return call.f == "dequeue" ? log.missing_value_error(call) : log.nil_argument_error(call);
    }
    static bool step(State& queue, const Call& call, const Answer* answer) {
        if (call.f == "enqueue") {
            queue.push_back(to_text(call.argument));
            return true;
        }
        if (answer != nullptr && to_text(*answer) != (queue.empty() ? "nil" : queue.front()))
            return false;
        if (!queue.empty()) queue.erase(queue.begin());
        return true;
    }

    // Ranks an enqueue by when its value is dequeued.
    static std::vector<std::uint64_t> ranks(const std::vector<const Call*>& calls,
                                            const State& initial) {
        std::map<std::string, Position> out;  // by value: when a dequeue of it returned
        for (const Call* call : calls)
            if (call->f == "dequeue" && call->ending == Ending::ok)
                out.try_emplace(to_text(call->result), call->ended);
        return container_ranks(calls, initial, "enqueue", [&](const Call& call) {
            const auto at = out.find(to_text(call.argument));
            return at == out.end() ? never_returned : at->second;
        });
    }
};

// A stack: push and pop work at the same end. pop returns nil if the stack is empty.
struct Stack : ValueSequence {
    static constexpr std::string_view operations = "push pop";

    static std::optional<Diagnostic> problem(const Log& log, const Call& call) {
        return call.f == "pop" ? log.missing_value_error(call) : log.nil_argument_error(call);
    }
    static bool step(State& stack, const Call& call, const Answer* answer) {
        if (call.f == "push") {
            stack.push_back(to_text(call.argument));
            return true;
        }
        if (answer != nullptr && to_text(*answer) != (stack.empty() ? "nil" : stack.back()))
            return false;
        if (!stack.empty()) stack.pop_back();
        return true;
    }

    static std::vector<std::uint64_t> ranks(const std::vector<const Call*>& calls,
                                            const State& initial) {
        return container_ranks(calls, initial, "push",
                               [](const Call& call) { return call.called; });
    }
};

// Registers that are read and written together: txn [[r x nil] [w y 2] [append z 3] ...]. All parts
// of a transaction take effect at one moment, in their order. A register holds nil at first. An
// append adds to the end of a list; nil counts as an empty list.
//
// REQUIRES: problem() returns nullopt for each call that step() gets.
struct MultiRegister {
    using State =
        std::map<std::string, std::string>;  // "" stands for the registers not yet written
    using Call = Logged;
    using Answer = Datum;
    static constexpr std::string_view operations = "txn";

    static State initial() { return {}; }
    static constexpr std::string_view initial_form = "a value";
    static std::optional<State> initial(const Datum& given) {
        return State{{"", list_text(given)}};
    }
    // If every transaction of the log concerns only one register, the registers are independent.
    // operations_for() then sets `has_key` in every call.
    static bool is_independent(const Log& log) {
        return std::ranges::all_of(log.operations, concerns_one_register);
    }
    static std::string key(const Call& call) {
        return call.has_key ? to_text(call.argument.items[0].items[1]) : std::string();
    }
    static std::optional<Diagnostic> problem(const Log& log, const Call& call) {
        return malformed_transaction(log, call);
    }
    static bool step(State& registers, const Call& call, const Answer* answer) {
        for (std::size_t i = 0; i < call.argument.items.size(); ++i) {
            const Datum& part = call.argument.items[i];
            const std::string name = to_text(part.items[1]);
            const auto holds = registers.find(registers.contains(name) ? name : "");
            const std::string value = holds == registers.end() ? "nil" : holds->second;
            if (is_write(part))
                registers[name] = list_text(part.items[2]);
            else if (is_append(part))
                registers[name] = appended(value, part.items[2]);
            else if (answer != nullptr && list_text(answer->items[i].items[2]) != value)
                return false;
        }
        return true;
    }
};

// Converts the operations of a log for a model. Leaves out failed operations, because they did not
// happen. Returns an error at the first operation that the model doesn't know or that its problem()
// rejects.
template <class Model>
Result<std::vector<ModelOperation<Model>>> operations_for(const Log& log) {
    std::vector<ModelOperation<Model>> operations;
    for (const Logged& logged : log.operations) {
        const std::string known = ' ' + std::string(Model::operations) + ' ';
        if (!known.contains(' ' + std::string(logged.f) + ' '))
            return log.error_in(logged.call_line, 0,
                                fmt::format("the model has no operation '{}'; it has {}", logged.f,
                                            Model::operations));
        if constexpr (requires { Model::problem(log, logged); })
            if (auto problem = Model::problem(log, logged)) return *problem;
        if (logged.ending == Ending::fail) continue;
        ModelOperation<Model> operation{logged, std::nullopt, logged.called, never_returned};
        if (logged.ending == Ending::ok) {
            operation.answer = logged.result;
            operation.returned = logged.ended;
        }
        operations.push_back(std::move(operation));
    }
    if constexpr (requires { Model::is_independent(log); }) {
        const bool is_independent = Model::is_independent(log);
        for (ModelOperation<Model>& operation : operations) operation.call.has_key = is_independent;
    }
    return operations;
}

// Returns the state of each object at first. Returns an error if the log has an initial value that
// doesn't suit the model.
template <class Model>
Result<typename Model::State> initial_state(const Log& log) {
    if (!log.initial || log.initial->is_nil()) return Model::initial();
    if (const auto state = Model::initial(*log.initial)) return *state;
    return log.error_in(log.initial->line, log.initial->column,
                        fmt::format("with this model, the initial value should be {}, not {}",
                                    Model::initial_form, to_text(*log.initial)));
}

}  // namespace whitewater::linearizability
