// Checks histories of any object that you describe by a state and its steps.
//
// `whitewater check` has a fast checker that knows only one object, a store. This one works for
// each object and searches through possible orders. In the worst case that takes exponential time.
// A model is a type with these members:
//
//     using State = ...;   // what the object remembers; must be copyable and comparable with <
//     using Call = ...;    // what a client asks for
//     using Answer = ...;  // what the client gets back
//     static State initial();
//     // Executes `call`. Returns false if the object would not have given the answer `*answer`
//     // in this state. `answer` is nullptr if nobody saw the answer.
//     static bool step(State& state, const Call& call, const Answer* answer);
//
// If the model describes several independent objects, such as one lock per key, add key(). Each
// object is then checked separately, which is much faster.
//
//     static std::string key(const Call& call);
//
// ranks() is optional and makes searches shorter. It receives all calls on one object and its first
// state, and returns a rank for each call. If several calls may come next, the search tries those
// of smaller rank first. Rank 0 is a promise: if such a call may come next and would get its
// recorded answer, taking it at once rules out no linearization. So the search tries nothing else
// instead. (The promise doesn't apply to a call whose answer is unknown.)
//
//     static std::vector<std::uint64_t> ranks(const std::vector<const Call*>& calls,
//                                             const State& initial);
//
// Link the CMake target whitewater::linearizability, and pass the operations to check_model():
//
//     struct Counter {
//         using State = int;
//         using Call = int;    // adds this amount
//         using Answer = int;  // the new total
//         static State initial() { return 0; }
//         static bool step(State& total, const Call& amount, const Answer* answer) {
//             total += amount;
//             return answer == nullptr || *answer == total;
//         }
//     };
//     const std::vector<ModelOperation<Counter>> operations = {
//         {.call = 2, .answer = 2, .called = 1, .returned = 2},
//         {.call = 3, .answer = 5, .called = 3, .returned = 4}};
//     const bool is_linearizable = check_model(operations).judgement == Judgement::ok;
#pragma once

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kv/linearizability/models/model_search.hpp"
#include "sim/base/check_failure.hpp"

namespace whitewater::linearizability {

// Returns nullopt if `order` is a linearization of `operations`. Otherwise returns the index in
// `order` of the first operation that can't be there, or order.size() if an answered operation is
// missing. Every `ok` verdict rests on this function.
template <class Model>
std::optional<std::size_t> verify_model_order(
    const std::vector<ModelOperation<Model>>& operations, const std::vector<std::size_t>& order,
    const typename Model::State& initial = Model::initial()) {
    std::map<std::string, typename Model::State> states;
    std::vector<bool> placed(operations.size());
    Position latest_call = 0;
    for (std::size_t at = 0; at < order.size(); ++at) {
        if (order[at] >= operations.size() || placed[order[at]]) return at;
        const ModelOperation<Model>& next = operations[order[at]];
        placed[order[at]] = true;
        latest_call = std::max(latest_call, next.called);
        if (next.returned < latest_call) return at;
        std::string key;
        if constexpr (requires { Model::key(next.call); }) key = Model::key(next.call);
        auto& state = states.try_emplace(key, initial).first->second;
        if (!Model::step(state, next.call, next.answer ? &*next.answer : nullptr)) return at;
    }
    for (std::size_t i = 0; i < operations.size(); ++i)
        if (!placed[i] && operations[i].answer) return order.size();
    return std::nullopt;
}

namespace model_checking {

// Returns the operations on each independent object, in call order.
template <class Model>
std::vector<std::vector<std::uint32_t>> split(
    const std::vector<ModelOperation<Model>>& operations) {
    std::vector<std::uint32_t> all(operations.size());
    std::iota(all.begin(), all.end(), 0U);  // NOLINT(modernize-use-ranges): emscripten lacks it
    std::ranges::sort(all, {}, [&](std::uint32_t index) { return operations[index].called; });
    if constexpr (requires(const typename Model::Call& call) { Model::key(call); }) {
        std::map<std::string, std::vector<std::uint32_t>> by_key;
        for (const std::uint32_t i : all) by_key[Model::key(operations[i].call)].push_back(i);
        std::vector<std::vector<std::uint32_t>> groups;
        groups.reserve(by_key.size());
        for (auto& [key, group] : by_key) groups.push_back(std::move(group));
        return groups;
    } else {
        return {all};
    }
}

}  // namespace model_checking

// Checks whether some order of the operations explains all answers. Takes exponential time in the
// worst case; `steps`, `memory`, and `should_stop` of the budget limit it. `initial` is the state
// of each object at first.
//
// REQUIRES: all positions are different, and every operation with an answer has returned.
template <class Model>
ModelVerdict check_model(const std::vector<ModelOperation<Model>>& operations,
                         const SearchBudget& budget = {},
                         const typename Model::State& initial = Model::initial()) {
    ModelVerdict all;
    all.judgement = Judgement::ok;
    std::vector<std::pair<Position, std::size_t>> moments;
    const std::vector<bool> none_forgotten(operations.size());
    for (const std::vector<std::uint32_t>& members : model_checking::split<Model>(operations)) {
        model_checking::ModelSearch<Model> search(operations, members, none_forgotten, initial);
        const ModelVerdict verdict = search.run({.steps = budget.steps - all.steps,
                                                 .memory = budget.memory,
                                                 .should_stop = budget.should_stop});
        all.steps += verdict.steps;
        all.memory = std::max(all.memory, verdict.memory);
        if (verdict.judgement == Judgement::undecided) all.judgement = Judgement::undecided;
        if (verdict.judgement == Judgement::not_linearizable) {
            all.judgement = Judgement::not_linearizable;
            model_checking::CoreSearch<Model>(operations, members, initial, budget).run(all);
            return all;
        }
        Position moment = 0;  // merged like the keys in checker.cpp
        for (const std::size_t i : verdict.order) {
            moment = std::max(moment, operations[i].called);
            moments.emplace_back(moment, i);
        }
    }
    if (all.judgement != Judgement::ok) return all;
    std::ranges::stable_sort(moments, {}, &std::pair<Position, std::size_t>::first);
    for (const auto& [moment, i] : moments) all.order.push_back(i);
    if (verify_model_order<Model>(operations, all.order, initial))
        check_failed("the order that was found is wrong");
    return all;
}

}  // namespace whitewater::linearizability
