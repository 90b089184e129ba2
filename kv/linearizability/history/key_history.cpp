// Groups a history by key and translates operations into items.
#include "kv/linearizability/history/key_history.hpp"

namespace whitewater::linearizability {
namespace {

ItemInfo info_for_cas(const Operation& operation, Values& values) {
    ItemInfo item;
    const RequestView& request = operation.request;
    item.needs = request.expects_none ? Values::none : values.intern(request.expected);
    item.writes = values.intern(request.argument);
    item.effect = item.needs == item.writes ? Effect::read : Effect::swap;
    if (operation.response.outcome == Outcome::failed) item.effect = Effect::mismatch;
    if (operation.response.outcome == Outcome::failed_seeing) {
        const ValueId seen = values.intern_optional(operation.response.value);
        item.effect = Effect::read;
        item.needs = seen == item.needs ? Values::impossible : seen;
    }
    return item;
}

ItemInfo info_for(const Operation& operation, Values& values) {
    const RequestView& request = operation.request;
    ItemInfo item;
    switch (request.kind) {
        case Kind::get:
            item.needs = values.intern_optional(operation.response.value);
            break;
        case Kind::put:
            item.effect = Effect::write;
            item.writes = values.intern(request.argument);
            break;
        case Kind::remove:
        case Kind::call:  // its key stays missing
            item.effect = Effect::write;
            break;
        case Kind::append:
            item.effect = Effect::append;
            item.writes = values.intern(request.argument);
            break;
        case Kind::cas:
            item = info_for_cas(operation, values);
            break;
    }
    item.call = operation.call_position;
    item.returned = operation.return_position;
    return item;
}

// Prefetches an operation that will soon be read. With many keys, each is far from the last.
void prefetch_later(const History& history, const std::vector<OperationRef>& refs, std::size_t i) {
    constexpr std::size_t ahead = 8;
    constexpr std::size_t line = 64;
    if (i + ahead >= refs.size()) return;
    const auto* next =
        reinterpret_cast<const char*>(&history.operations()[refs[i + ahead].operation]);
    for (std::size_t at = 0; at < sizeof(Operation); at += line) __builtin_prefetch(next + at);
}

}  // namespace

std::vector<KeyOperations> split_by_key(const History& history) {
    std::vector<KeyOperations> keys(history.key_count());
    const std::vector<Operation>& operations = history.operations();
    for (std::uint32_t i = 0; i < operations.size(); ++i) {
        KeyOperations& of_key = keys[operations[i].key_number];
        if (of_key.refs.empty()) of_key.key = operations[i].request.key;
        of_key.refs.push_back({i});
    }
    return keys;
}

KeyHistory key_history(const History& history, const KeyOperations& operations) {
    KeyHistory key;
    std::vector<ItemInfo> maybes;
    key.values.reserve(operations.refs.size());
    key.items.reserve(operations.refs.size());
    key.initial = key.values.intern_optional(history.initial());
    for (std::size_t i = 0; i < operations.refs.size(); ++i) {
        prefetch_later(history, operations.refs, i);
        const OperationRef& ref = operations.refs[i];
        const Operation& operation = history.operations()[ref.operation];
        if (operation.response.outcome == Outcome::not_done) continue;
        const bool unknown = ref.outcome == OperationRef::Outcome::forgotten ||
                             operation.response.outcome == Outcome::unknown;
        if (unknown && operation.request.kind == Kind::get) continue;
        ItemInfo item = info_for(operation, key.values);
        item.operation = ref.operation;
        if (unknown && item.changes_nothing()) continue;
        if (unknown) item.returned = never_returned;
        (unknown ? maybes : key.items).push_back(item);
    }
    key.must_count = static_cast<Item>(key.items.size());
    key.items.append_range(maybes);
    for (const ItemInfo& item : key.items) {
        key.has_appends |= item.effect == Effect::append;
        key.has_mismatches |= item.effect == Effect::mismatch;
    }
    return key;
}

}  // namespace whitewater::linearizability
