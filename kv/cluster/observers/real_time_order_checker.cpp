// Records the changes of each key, and compares their moments with calls.
#include "kv/cluster/observers/real_time_order_checker.hpp"

#include <fmt/format.h>

#include <utility>

namespace whitewater::kv {

using linearizability::Kind;
using linearizability::Operation;

namespace {

constexpr std::size_t max_reports = 8;

}  // namespace

void RealTimeOrderChecker::called() {
    has_effect_.push_back(false);
}

void RealTimeOrderChecker::took_effect(std::size_t operation, std::uint64_t index, Time now) {
    has_effect_[operation] = true;
    const Operation& executed = history_.operations()[operation];
    if (executed.request.kind == Kind::get) return;
    changes_of(executed).push_back({index, static_cast<std::uint32_t>(has_effect_.size()),
                                    static_cast<std::uint32_t>(operation), now});
}

void RealTimeOrderChecker::answered_from_log(std::size_t operation, std::uint64_t index, Time now) {
    if (has_effect_[operation]) return;
    report(operation,
           fmt::format("{} was answered at {} from index {}, which no server had applied",
                       describe(history_.operations()[operation]), to_text(now), index),
           now);
}

void RealTimeOrderChecker::answered_without_log_entry(std::size_t operation, std::uint64_t index,
                                                      Time now) {
    const Operation& read = history_.operations()[operation];
    const Paged<Change>& changes = changes_of(read);
    const std::size_t seen =
        changes.count_before([index](const Change& change) { return change.index <= index; });
    if (seen == changes.size() || changes[seen].calls > operation) return;
    const Change& missed = changes[seen];
    report(
        operation,
        fmt::format("{} was served at index {}, but {} had taken effect at index {} at {}, before "
                    "the get was called at {}",
                    describe(read), index, describe(history_.operations()[missed.operation]),
                    missed.index, to_text(missed.at), to_text(read.call_time)),
        now);
}

Paged<RealTimeOrderChecker::Change>& RealTimeOrderChecker::changes_of(const Operation& operation) {
    if (changes_.size() < history_.key_count()) changes_.resize(history_.key_count());
    return changes_[operation.key_number];
}

void RealTimeOrderChecker::report(std::size_t operation, std::string sentence, Time now) {
    ++count_;
    if (unobserved_violations_.size() < max_reports)
        unobserved_violations_.push_back(
            {history_.operations()[operation].id, std::move(sentence), now});
}

}  // namespace whitewater::kv
