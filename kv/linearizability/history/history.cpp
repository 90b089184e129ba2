// Records histories, and describes operations and values in messages.
#include "kv/linearizability/history/history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "kv/linearizability/history/final_operations.hpp"
#include "sim/base/check.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {

Request Request::get(std::string key) {
    return {Kind::get, false, {}, std::move(key), {}};
}
Request Request::put(std::string key, std::string value) {
    return {Kind::put, false, std::move(value), std::move(key), {}};
}
Request Request::remove(std::string key) {
    return {Kind::remove, false, {}, std::move(key), {}};
}
Request Request::append(std::string key, std::string suffix) {
    return {Kind::append, false, std::move(suffix), std::move(key), {}};
}
Request Request::cas(std::string key, std::string expected, std::string value) {
    return {Kind::cas, false, std::move(value), std::move(key), std::move(expected)};
}
Request Request::create(std::string key, std::string value) {
    return {Kind::cas, true, std::move(value), std::move(key), {}};
}
Request Request::call(std::string command) {
    return {Kind::call, false, std::move(command), "\xFF", {}};
}

Response Response::done() {
    return {Outcome::ok, {}};
}
Response Response::read(Value seen) {
    return {Outcome::ok, std::move(seen)};
}
Response Response::cas_failed() {
    return {Outcome::failed, {}};
}
Response Response::cas_failed_seeing(Value seen) {
    return {Outcome::failed_seeing, std::move(seen)};
}
Response Response::not_done() {
    return {Outcome::not_done, {}};
}

std::string describe(const ValueView& value) {
    if (!value) return "none";
    constexpr std::size_t max_length = 48;
    if (value->size() <= max_length) return fmt::format("\"{}\"", printable(*value));
    // The hash tells apart values that differ only in the middle.
    return fmt::format(
        "\"{}...{}\" ({} bytes, hash {:06x})", printable(utf8_prefix(*value, max_length / 2)),
        printable(utf8_suffix(*value, max_length / 2)), value->size(), hash_text(*value) >> 40);
}

std::string client_name(NodeId client) {
    const NodeId first = whitewater::client(0);
    if (client < first) return name_of(client);
    return fmt::format("c{}", client.value - first.value);
}

std::string describe(const Operation& operation) {
    const RequestView& request = operation.request;
    const std::string client = client_name(operation.client);
    const std::string key = printable(request.key);
    const std::string argument = describe(Value(request.argument));
    // A write names its value, because the rest of a sentence may quote that.
    if (operation.is_final)
        return fmt::format("{}{} by {}", final_label(request),
                           request.kind == Kind::get ? "" : " of " + argument, client);
    switch (request.kind) {
        case Kind::get:
            return fmt::format("{}'s get of {}", client, key);
        case Kind::put:
            return fmt::format("{}'s put of {} to {}", client, argument, key);
        case Kind::remove:
            return fmt::format("{}'s remove of {}", client, key);
        case Kind::append:
            return fmt::format("{}'s append of {} to {}", client, argument, key);
        case Kind::call:
            return fmt::format("{}'s call {}", client, argument);
        case Kind::cas:
            break;
    }
    return fmt::format("{}'s cas of {} from {} to {}", client, key,
                       describe(request.expected_value()), argument);
}

void History::reserve(std::size_t count) {
    operations_.reserve(count);
    open_.reserve(count);
}

std::size_t History::invoke(OperationId id, NodeId client, const RequestView& request, Time now) {
    CHECK(id.value != 0, "0 is not the ID of an operation");
    CHECK(recall(id) == nowhere, "operation {} was called twice", id.value);
    Operation operation;
    operation.id = id;
    operation.client = client;
    operation.key_number = number_of(request.key);
    operation.request = request;
    operation.request.argument = texts_->keep(request.argument);
    operation.request.expected = texts_->keep(request.expected);
    const std::size_t first = first_use_[operation.key_number];
    operation.request.key =
        first < size() ? operations_[first].request.key : texts_->keep(request.key);
    operation.call_position = next_position_++;
    operation.call_time = now;
    operation.is_final = are_final_;
    const std::size_t index = operations_.size();
    has_counted_ids_ = has_counted_ids_ && id.value == index + 1;
    if (!has_counted_ids_)
        recent_[mix(id.value) % recent_count] = {id, static_cast<std::uint32_t>(index)};
    // Doubling would write twice as much new memory as the history needs, which is a tenth of a
    // long run. Pages that stay unused cost nothing.
    if (index == operations_.capacity()) operations_.reserve(std::max<std::size_t>(64, index * 8));
    operations_.push_back(operation);
    open_.push_back(true);
    return index;
}

void History::complete(OperationId id, const ResponseView& response, Time now) {
    const std::size_t index = open_index(id);
    Operation& operation = operations_[index];
    const bool only_for_cas =
        response.outcome == Outcome::failed || response.outcome == Outcome::failed_seeing;
    CHECK(response.outcome != Outcome::unknown, "record an unknown outcome by abandon()");
    CHECK(!only_for_cas || operation.request.kind == Kind::cas, "only a cas can fail");
    if (response.outcome != Outcome::not_done) ++answered_count_;
    operation.response.outcome = response.outcome;
    if (response.value) operation.response.value = texts_->keep(*response.value);
    operation.return_position = next_position_++;
    operation.return_time = now;
    open_[index] = false;
}

void History::abandon(OperationId id, Time now) {
    const std::size_t index = open_index(id);
    operations_[index].return_time = now;
    open_[index] = false;
}

Time History::quote(std::string_view text) {
    if (!std::string_view(quotes_).substr(0, quotes_.size() - 1).ends_with(text))
        quotes_.append(text) += '\0';
    return Time{static_cast<std::int64_t>(quotes_.size() - 1 - text.size())};
}

std::string History::when(Time time) const {
    if (static_cast<std::uint64_t>(time.us) < quotes_.size()) return quotes_.c_str() + time.us;
    return clock_ == Clock::lines ? fmt::format("line {}", time.us) : to_text(time);
}

std::uint32_t History::index_near(OperationId id, std::size_t guess) const {
    if (has_counted_ids_) return recall(id);
    constexpr std::size_t farthest = 64;
    for (std::size_t distance = 0; distance < farthest; ++distance)
        for (const std::size_t index : {guess + distance, guess - distance - 1})
            if (index < size() && operations_[index].id == id)
                return static_cast<std::uint32_t>(index);
    const auto look_up = [this](OperationId sought) {
        return index_of_.find(mix(sought.value),
                              [&](std::uint32_t known) { return operations_[known].id == sought; });
    };
    while (index_of_.size() < size()) {
        const OperationId next = operations_[index_of_.size()].id;
        CHECK(look_up(next) == nowhere, "operation {} was called twice", next.value);
        index_of_.insert(mix(next.value), static_cast<std::uint32_t>(index_of_.size()));
    }
    return look_up(id);
}

// Returns the number of `key`. The caller is about to add an operation on it.
std::uint32_t History::number_of(std::string_view key) {
    const std::uint64_t hash = hash_text(key);
    const std::uint32_t known = keys_.find(hash, [&](std::uint32_t number) {
        return operations_[first_use_[number]].request.key == key;
    });
    if (known != ProbeTable::absent) return known;
    const auto number = static_cast<std::uint32_t>(first_use_.size());
    keys_.insert(hash, number);
    first_use_.push_back(static_cast<std::uint32_t>(operations_.size()));
    return number;
}

std::size_t History::open_index(OperationId id) const {
    const std::uint32_t index = index_of(id);
    CHECK(index != nowhere && open_[index], "operation {} is not open", id.value);
    return index;
}

}  // namespace whitewater::linearizability
