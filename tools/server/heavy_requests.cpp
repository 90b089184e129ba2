// Estimates the cost of a transaction, and gives heavy requests their turns.
#include "tools/server/heavy_requests.hpp"

#include <algorithm>

#include "sim/base/overloaded.hpp"

namespace whitewater::server {

namespace {

// Adds a read to `probe` for each range that the transaction may look at. A deletion doesn't count,
// because it can't be repeated on the same keys.
void add_ranges(const kv::Transaction& transaction, kv::Transaction& probe) {
    const auto count = [&probe](const kv::KeyRange& keys) {
        probe.on_success.push_back({kv::Read{.keys = keys, .detail = kv::Read::Detail::count}});
    };
    const Overloaded add{[&](const kv::Read& read) { count(read.keys); },
                         [&](const kv::Put& put) {
                             if (!put.value) count({put.key});
                         },
                         [](const kv::Delete&) {},
                         [&](const kv::Transaction& nested) { add_ranges(nested, probe); }};
    for (const kv::Comparison& condition : transaction.conditions) count(condition.keys);
    for (const kv::Action& action : transaction.on_success) std::visit(add, action.what);
    for (const kv::Action& action : transaction.on_failure) std::visit(add, action.what);
}

}  // namespace

bool looks_at_much(const kv::Transaction& transaction, const kv::Keyspace* keys) {
    kv::Transaction probe;
    probe.is_light = true;
    add_ranges(transaction, probe);
    if (probe.on_success.empty()) return false;
    return keys == nullptr || query(probe, *keys).failure != kv::Failure::none;
}

void HeavyRequests::add(Start start) {
    if (waiting_.empty() && !is_busy_) timer_.set(rested_);
    waiting_.push_back(std::move(start));
}

// A request that waited for an election took long, but not because of its work.
void HeavyRequests::start_one() {
    const Start start = std::move(waiting_.front());
    waiting_.pop_front();
    is_busy_ = true;
    start([this, began = steady_now()] {
        is_busy_ = false;
        rested_ = steady_now() + std::min(steady_now() - began, milliseconds(500));
        if (!waiting_.empty()) timer_.set(rested_);
    });
}

}  // namespace whitewater::server
