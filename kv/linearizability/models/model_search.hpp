// Searches for a linearization of the operations on any one object, or for a small set of answers
// that contradict each other.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/history/probe_table.hpp"
#include "kv/linearizability/search/linked_order.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::linearizability {

// Assigns numbers to pairs of numbers and, based on that, to sets. Equal ones get equal numbers.

// Numbers pairs from 0, in the order of their first use.
class PairNumbers {
  public:
    struct Numbered {
        std::uint32_t number;
        bool is_new;
    };
    Numbered number(std::uint32_t first, std::uint32_t second) {
        const std::uint64_t pair = std::uint64_t{first} << 32 | second;
        const std::uint64_t hash = mix(pair);
        const std::uint32_t known =
            numbers_.find(hash, [&](std::uint32_t i) { return pairs_[i] == pair; });
        if (known != ProbeTable::absent) return {known, false};
        const auto added = static_cast<std::uint32_t>(pairs_.size());
        numbers_.insert(hash, added);
        pairs_.push_back(pair);
        return {added, true};
    }
    std::pair<std::uint32_t, std::uint32_t> pair(std::uint32_t number) const {
        const std::uint64_t pair = pairs_[number];
        return {static_cast<std::uint32_t>(pair >> 32), static_cast<std::uint32_t>(pair)};
    }
    std::uint64_t bytes() const { return pairs_.size() * bytes_of_pair; }

  private:
    static constexpr std::uint64_t bytes_of_pair =
        8 + 4 * 16;  // the pair, and at most 4 slots of the table

    std::vector<std::uint64_t> pairs_;
    ProbeTable numbers_;
};

// Numbers sets of small numbers. A set is a binary tree with 64 bits in each leaf, and trees share
// equal subtrees. So a set that differs in one member from a known set takes memory logarithmic in
// the limit, however large both are.
class SetNumbers {
  public:
    static constexpr std::uint32_t empty = 0;

    // Members must be below `limit`.
    explicit SetNumbers(std::uint32_t limit) {
        while (limit > leaf_size << height_) ++height_;
        nodes_.number(0, 0);
    }

    // Returns the set with `member` added or, if it contains `member`, without it.
    std::uint32_t toggled(std::uint32_t set, std::uint32_t member) {
        return toggled(set, member, height_);
    }
    std::uint64_t bytes() const { return nodes_.bytes(); }

  private:
    static constexpr std::uint64_t leaf_size = 64;

    // The bits of a leaf and a pair of subtrees may have the same number. The level distinguishes
    // them.
    std::uint32_t toggled(std::uint32_t node, std::uint32_t member, std::uint32_t level) {
        auto [left, right] = nodes_.pair(node);
        if (level == 0) {
            (member / 32 % 2 == 0 ? left : right) ^= std::uint32_t{1} << member % 32;
        } else {
            const bool is_left = (member / leaf_size >> (level - 1)) % 2 == 0;
            std::uint32_t& child = is_left ? left : right;
            child = toggled(child, member, level - 1);
        }
        return nodes_.number(left, right).number;
    }

    std::uint32_t height_ = 0;
    PairNumbers nodes_;
};

// One operation on the object. Leave out operations that certainly did not happen.
template <class Model>
struct ModelOperation {
    typename Model::Call call;
    std::optional<typename Model::Answer> answer;  // nullopt: unknown; it may never take effect
    Position called = 0;
    Position returned = never_returned;  // never_returned if the answer is unknown
};

struct ModelVerdict {
    Judgement judgement = Judgement::undecided;
    std::vector<std::size_t> order;  // if ok: a linearization, as indices of operations
    std::vector<std::size_t> core;   // if not: answers that contradict each other, the latest first
    bool is_core_minimal = true;     // false if the budget ran out before this was known
    std::uint64_t steps = 0;
    std::uint64_t memory = 0;  // approximate bytes used; the maximum over all objects
};

namespace model_checking {

// Estimates the size of a state in bytes.
template <class State>
std::uint64_t bytes_of(const State& state) {
    constexpr std::uint64_t bookkeeping = 80;
    if constexpr (requires { sizeof(typename State::value_type) * state.size(); })
        return bookkeeping + sizeof(State) +
               state.size() * (sizeof(typename State::value_type) + 32);
    return bookkeeping + sizeof(State);
}

// A depth-first search with memoization: it remembers configurations that led nowhere. The set of
// placed operations is represented by a number, and each state is stored once. So a configuration
// takes little memory, however long the history is.
template <class Model>
class ModelSearch {
  public:
    using Operation = ModelOperation<Model>;
    using State = typename Model::State;

    // `members` are the operations to order, by increasing call. `forgotten` says, by operation,
    // whose answers to treat as unknown. run() starts with `initial`.
    ModelSearch(const std::vector<Operation>& operations, const std::vector<std::uint32_t>& members,
                const std::vector<bool>& forgotten, const State& initial)
        : operations_(operations),
          members_(members),
          forgotten_(forgotten),
          initial_(initial),
          ranks_(ranks()),
          by_call_(size(), numbers(Which::all)),
          by_return_(size(), numbers(Which::answered)),
          sets_(size()) {}

    ModelVerdict run(const SearchBudget& budget) {
        constexpr std::uint64_t seldom = 256;
        ModelVerdict verdict;
        enter(known(initial_), SetNumbers::empty, none());
        while (!by_return_.is_empty()) {
            if (frames_.empty()) {
                verdict.judgement = Judgement::not_linearizable;
                break;
            }
            if (verdict.steps >= budget.steps || bytes() > budget.memory) break;
            if (verdict.steps % seldom == 0 && budget.should_stop && budget.should_stop()) break;
            verdict.steps += 1;
            advance();
        }
        verdict.memory = bytes();
        if (!by_return_.is_empty()) return verdict;
        verdict.judgement = Judgement::ok;
        for (const Frame& frame : frames_)
            if (frame.placed != none()) verdict.order.push_back(members_[frame.placed]);
        return verdict;
    }

  private:
    enum class Which : std::uint8_t { all, answered };
    struct KnownState {
        const State* state;
        std::uint32_t number;
    };
    struct Frame {
        KnownState known;
        std::uint32_t set;       // number of the set of placed operations
        std::uint32_t placed;    // the operation that led here
        std::size_t first_move;  // its moves end where those of the next frame begin
        std::size_t next_move;
    };

    std::uint32_t size() const { return static_cast<std::uint32_t>(members_.size()); }
    std::uint32_t none() const { return size(); }
    const Operation& operation(std::uint32_t member) const { return operations_[members_[member]]; }
    const typename Model::Answer* answer(std::uint32_t member) const {
        const bool is_known = operation(member).answer && !forgotten_[members_[member]];
        return is_known ? &*operation(member).answer : nullptr;
    }

    std::vector<std::uint32_t> numbers(Which which) const {
        std::vector<std::uint32_t> chosen;
        for (std::uint32_t member = 0; member < size(); ++member)
            if (which == Which::all || answer(member) != nullptr) chosen.push_back(member);
        if (which == Which::answered)
            std::ranges::sort(chosen, {},
                              [&](std::uint32_t index) { return operation(index).returned; });
        return chosen;
    }

    std::vector<std::uint64_t> ranks() const {
        if constexpr (requires(std::vector<const typename Model::Call*> c, State s) {
                          Model::ranks(c, s);
                      }) {
            std::vector<const typename Model::Call*> calls;
            for (const std::uint32_t member : members_) calls.push_back(&operations_[member].call);
            return Model::ranks(calls, initial_);
        }
        return {};
    }

    bool is_safe(std::uint32_t member) const {
        return !ranks_.empty() && ranks_[member] == 0 && answer(member) != nullptr;
    }

    // Opens a frame with the operations that may come next, in the order of their ranks or, without
    // ranks, of their calls.
    void enter(KnownState reached, std::uint32_t set, std::uint32_t placed) {
        const std::size_t first = moves_.size();
        frames_.push_back({reached, set, placed, first, first});
        if (by_return_.is_empty()) return;
        const Position due = operation(by_return_.first()).returned;
        for (std::uint32_t member = by_call_.first();
             member != none() && operation(member).called < due; member = by_call_.after(member))
            moves_.push_back(member);
        if (ranks_.empty()) return;
        std::sort(moves_.begin() + static_cast<std::ptrdiff_t>(first), moves_.end(),
                  [&](std::uint32_t a, std::uint32_t b) {
                      return std::pair(ranks_[a], a) < std::pair(ranks_[b], b);
                  });
    }

    void advance() {
        Frame& frame = frames_.back();
        if (frame.next_move == moves_.size()) return go_back();
        const std::uint32_t member = moves_[frame.next_move++];
        State state = *frame.known.state;
        if (!Model::step(state, operation(member).call, answer(member))) return;
        if (is_safe(member)) moves_.resize(frame.next_move);
        const std::uint32_t set = sets_.toggled(frame.set, member);
        const KnownState reached = known(std::move(state));
        if (!visited_.number(set, reached.number).is_new) return;
        by_call_.take_out(member);
        if (answer(member) != nullptr) by_return_.take_out(member);
        enter(reached, set, member);
    }

    void go_back() {
        const std::uint32_t member = frames_.back().placed;
        moves_.resize(frames_.back().first_move);
        frames_.pop_back();
        if (member == none()) return;
        if (answer(member) != nullptr) by_return_.put_back(member);
        by_call_.put_back(member);
    }

    KnownState known(State state) {
        const auto number = static_cast<std::uint32_t>(states_.size());
        const auto [at, is_new] = states_.try_emplace(std::move(state), number);
        if (is_new) bytes_of_states_ += bytes_of(at->first);
        return {&at->first, at->second};
    }
    std::uint64_t bytes() const {
        return bytes_of_states_ + sets_.bytes() + visited_.bytes() +
               frames_.size() * sizeof(Frame) + moves_.size() * sizeof moves_[0];
    }

    const std::vector<Operation>& operations_;
    const std::vector<std::uint32_t>& members_;
    const std::vector<bool>& forgotten_;
    const State& initial_;
    const std::vector<std::uint64_t> ranks_;  // by member; empty if the model has no ranks()
    LinkedOrder by_call_;                     // unplaced members
    LinkedOrder by_return_;                   // unplaced members with known answers
    SetNumbers sets_;
    std::map<State, std::uint32_t> states_;
    std::uint64_t bytes_of_states_ = 0;
    PairNumbers visited_;  // pairs of a set of placed operations and a state
    std::vector<Frame> frames_;
    std::vector<std::uint32_t> moves_;  // the moves of all frames, one frame after the other
};

// Shrinks the core by forgetting answers. An operation whose answer is forgotten may still have
// taken effect, or not. If the history then has a linearization, the answer was needed for the
// contradiction. (Removing whole operations would prove nothing, because other operations may
// depend on them.)
template <class Model>
class CoreSearch {
  public:
    CoreSearch(const std::vector<ModelOperation<Model>>& operations,
               const std::vector<std::uint32_t>& members, const typename Model::State& initial,
               const SearchBudget& budget)
        : operations_(operations),
          members_(members),
          initial_(initial),
          budget_(budget),
          steps_(budget.steps),
          forgotten_(operations.size()) {}

    // Sets the core of `bad`.
    void run(ModelVerdict& bad) {
        for (const std::uint32_t i : members_)
            if (operations_[i].answer) answers_.push_back(i);
        std::ranges::sort(answers_, {},
                          [&](std::uint32_t index) { return operations_[index].returned; });
        forget_answers_after_first_wrong();
        forget_unneeded();
        bad.core.assign(answers_.rbegin(), answers_.rend());
        bad.is_core_minimal = is_minimal_;
    }

  private:
    // Forgets all answers after the first wrong one, which it finds by bisection. That works
    // because every prefix of a linearizable history is linearizable.
    void forget_answers_after_first_wrong() {
        std::size_t good = 0;
        std::size_t bad = answers_.size();
        while (bad - good > 1) {
            const std::size_t middle = good + (bad - good) / 2;
            const Judgement found = judge_without(middle, bad);
            if (found == Judgement::undecided) break;
            (found == Judgement::ok ? good : bad) = middle;
            if (found == Judgement::not_linearizable) forget(middle, answers_.size());
        }
    }

    // Tries to forget half of the answers at a time, then a quarter, and so on.
    void forget_unneeded() {
        for (std::size_t size = (answers_.size() + 1) / 2; size > 0; size /= 2) {
            for (std::size_t end = answers_.size(); end > 0; end -= std::min(end, size)) {
                const std::size_t from = end - std::min(end, size);
                const Judgement found = judge_without(from, end);
                if (found == Judgement::not_linearizable) forget(from, end);
                if (found == Judgement::undecided && size == 1) is_minimal_ = false;
            }
        }
    }

    // Returns the verdict on the history in which these answers are forgotten, too.
    Judgement judge_without(std::size_t from, std::size_t to) {
        if (steps_ == 0 || (budget_.should_stop && budget_.should_stop()))
            return Judgement::undecided;
        for (std::size_t i = from; i < to; ++i) forgotten_[answers_[i]] = true;
        const ModelVerdict verdict = ModelSearch<Model>(operations_, members_, forgotten_, initial_)
                                         .run({.steps = std::min(steps_, budget_.steps / 50 + 1),
                                               .memory = budget_.memory,
                                               .should_stop = budget_.should_stop});
        for (std::size_t i = from; i < to; ++i) forgotten_[answers_[i]] = false;
        steps_ -= std::min(steps_, verdict.steps);
        return verdict.judgement;
    }

    void forget(std::size_t from, std::size_t to) {
        for (std::size_t i = from; i < to; ++i) forgotten_[answers_[i]] = true;
        answers_.erase(answers_.begin() + static_cast<std::ptrdiff_t>(from),
                       answers_.begin() + static_cast<std::ptrdiff_t>(to));
    }

    const std::vector<ModelOperation<Model>>& operations_;
    const std::vector<std::uint32_t>& members_;
    const typename Model::State& initial_;
    const SearchBudget& budget_;
    std::uint64_t steps_;                 // still available
    std::vector<std::uint32_t> answers_;  // not forgotten; in the order of their returns
    std::vector<bool> forgotten_;         // by operation
    bool is_minimal_ = true;
};

}  // namespace model_checking
}  // namespace whitewater::linearizability
