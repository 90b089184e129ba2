// Verifies that an order is a linearization of a history. Every `ok` verdict rests on this file, so
// it is short enough to be read in one go.
#include <fmt/format.h>

#include <string_view>

#include "kv/linearizability/checker.hpp"

namespace whitewater::linearizability {
namespace {

// The value of a key. It doesn't copy a text that a single operation wrote.
class StoredValue {
  public:
    explicit StoredValue(const Value& initial) {
        if (initial) store(*initial);
    }

    bool is(const ValueView& value) const {
        return value ? present_ && text_ == *value : !present_;
    }
    Value value() const { return present_ ? Value(text_) : std::nullopt; }

    void store(std::string_view text) {
        text_ = text;
        present_ = true;
    }
    void remove() {
        text_ = {};
        present_ = false;
    }
    void append(std::string_view text) {
        if (text_.data() != appended_.data()) appended_ = text_;
        appended_ += text;
        store(appended_);
    }

  private:
    bool present_ = false;
    std::string_view text_;  // owned by an operation, or all of appended_; empty if missing
    std::string appended_;
};

// Executes `operation` on the value of its key. Returns false if the store would have answered
// differently.
bool execute(StoredValue& stored, const Operation& operation) {
    const RequestView& request = operation.request;
    const ResponseView& response = operation.response;
    const bool unknown = response.outcome == Outcome::unknown;
    switch (request.kind) {
        case Kind::get:
            return unknown || stored.is(response.value);
        case Kind::put:
            stored.store(request.argument);
            return true;
        case Kind::remove:
            stored.remove();
            return true;
        case Kind::append:
            stored.append(request.argument);
            return true;
        case Kind::call:  // only the application can judge its answer
            return true;
        case Kind::cas:
            break;
    }
    const bool failed = response.outcome == Outcome::failed ||
                        (response.outcome == Outcome::failed_seeing && stored.is(response.value));
    const bool is_expected =
        request.expects_none ? stored.is(Value()) : stored.is(request.expected);
    if (!is_expected) return unknown || failed;
    if (!unknown && response.outcome != Outcome::ok) return false;
    stored.store(request.argument);
    return true;
}

std::string wrong_answer(const Operation& operation, const StoredValue& stored) {
    return fmt::format("the answer to {} is impossible, because the key holds {}",
                       describe(operation), describe(stored.value()));
}

bool has_answer(const Operation& operation) {
    const Outcome outcome = operation.response.outcome;
    return outcome != Outcome::unknown && outcome != Outcome::not_done;
}

}  // namespace

std::optional<OrderDefect> verify_order(const History& history,
                                        std::span<const OperationId> order) {
    const std::vector<Operation>& operations = history.operations();
    std::vector<StoredValue> store(history.key_count(), StoredValue(history.initial()));
    std::vector<bool> placed(operations.size());
    std::size_t answered = 0;
    std::size_t after_previous = 0;
    const Operation* latest_called = nullptr;
    for (std::size_t at = 0; at < order.size(); ++at) {
        const std::size_t index = history.index_near(order[at], after_previous);
        if (index == History::nowhere) return OrderDefect{at, "the history has no such operation"};
        after_previous = index + 1;
        const Operation& next = operations[index];
        if (placed[index]) return OrderDefect{at, describe(next) + " occurs twice"};
        placed[index] = true;
        if (next.response.outcome == Outcome::not_done)
            return OrderDefect{at, describe(next) + " was not done"};
        if (latest_called == nullptr || latest_called->call_position < next.call_position)
            latest_called = &next;
        if (next.return_position < latest_called->call_position)
            return OrderDefect{at, fmt::format("{} had returned before {} was called",
                                               describe(next), describe(*latest_called))};
        answered += has_answer(next) ? 1 : 0;
        StoredValue& stored = store[next.key_number];
        if (!execute(stored, next)) return OrderDefect{at, wrong_answer(next, stored)};
    }
    if (answered == history.answered_count()) return std::nullopt;
    std::size_t missing = 0;
    while (placed[missing] || !has_answer(operations[missing])) ++missing;
    return OrderDefect{order.size(), describe(operations[missing]) + " is missing"};
}

}  // namespace whitewater::linearizability
