// Checks etcd's requests by its rules, and turns them into transactions.
#include <algorithm>
#include <set>

#include "tools/server/etcd/api.pb.h"
#include "tools/server/etcd/translation.hpp"

namespace whitewater::server {

namespace {

// In each list of a transaction. A nested one may have only what its parent leaves.
constexpr int max_operations = 128;
// That still allows wide trees, which would keep a server from its heartbeats.
constexpr int max_operations_in_all = 4'096;

// The keys that a list of actions may change.
struct Changes {
    std::set<std::string_view> puts;
    std::vector<const kv::KeyRange*> deletions;

    bool has(std::string_view key) const {
        return puts.contains(key) ||
               std::ranges::any_of(deletions, [key](auto* keys) { return keys->contains(key); });
    }
};

// Returns nullopt if a key is put twice, or both deleted and put. The exceptions are those of etcd:
// a deletion without an end doesn't count, nor does one in a later nested transaction.
std::optional<Changes> changes_of(const std::vector<kv::Action>& actions) {
    Changes all;
    for (const kv::Action& action : actions) {
        const auto* const removal = std::get_if<kv::Delete>(&action.what);
        if (removal != nullptr && removal->keys.end != kv::KeyRange::no_end)
            all.deletions.push_back(&removal->keys);
    }
    for (const kv::Action& action : actions) {
        const auto* const nested = std::get_if<kv::Transaction>(&action.what);
        if (nested == nullptr) continue;
        const std::array branches{changes_of(nested->on_success), changes_of(nested->on_failure)};
        const auto is_known = [&all](std::string_view key) { return all.has(key); };
        for (const std::optional<Changes>& own : branches)
            if (!own || std::ranges::any_of(own->puts, is_known)) return std::nullopt;
        for (const std::optional<Changes>& own : branches) {
            all.puts.insert_range(own->puts);
            all.deletions.append_range(own->deletions);
        }
    }
    for (const kv::Action& action : actions) {
        const auto* const put = std::get_if<kv::Put>(&action.what);
        if (put == nullptr) continue;
        if (all.has(put->key)) return std::nullopt;
        all.puts.insert(put->key);
    }
    return all;
}

class Translator {
  public:
    template <class Message>
    std::variant<KvRequest, Status> translate(std::string_view bytes) {
        Message message;
        if (!message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
            return errors::malformed;
        if constexpr (std::is_same_v<Message, etcd::TxnRequest>)
            request_.transaction = convert(message, {});
        else
            request_.transaction = kv::only({convert(message)});
        if (!changes_of(request_.transaction.on_success) ||
            !changes_of(request_.transaction.on_failure))
            refuse(errors::duplicate_key);
        if (error_) return *error_;
        return std::move(request_);
    }

  private:
    struct Nesting {
        int depth = 1;
        int operations = max_operations;
    };

    void refuse(const Status& status) {
        if (!error_) error_ = status;
    }

    template <class Message>
    kv::KeyRange keys_of(const Message& message) {
        if (message.key().empty()) refuse(errors::no_key);
        return {message.key(), message.range_end()};
    }

    kv::Read convert(const etcd::RangeRequest& range) {
        using kv::Read;
        if (!range.serializable()) request_.may_be_stale = false;
        if (range.sort_order() > 2 || range.sort_target() > 4) refuse(errors::invalid_sort);
        Read::Detail detail = range.keys_only() ? Read::Detail::keys : Read::Detail::pairs;
        if (range.count_only()) detail = Read::Detail::count;
        return {.keys = keys_of(range),
                .limit = range.limit(),
                .revision = range.revision(),
                .detail = detail,
                .sort_by = static_cast<kv::Attribute>(range.sort_target()),
                .order = range.sort_order() == 2 ? Read::Order::descending : Read::Order::ascending,
                .created = {range.min_create_revision(), range.max_create_revision()},
                .modified = {range.min_mod_revision(), range.max_mod_revision()}};
    }

    kv::Put convert(const etcd::PutRequest& put) {
        request_.may_be_stale = false;
        request_.adds_data = true;
        if (put.key().empty()) refuse(errors::no_key);
        if (put.ignore_value() && !put.value().empty()) refuse(errors::value_provided);
        if (put.lease() != 0)
            refuse(put.ignore_lease() ? errors::lease_provided : errors::lease_not_found);
        return {.key = put.key(),
                .value = put.ignore_value() ? std::nullopt : std::optional(put.value()),
                .wants_previous = put.prev_kv(),
                .must_exist = put.ignore_lease()};
    }

    kv::Delete convert(const etcd::DeleteRangeRequest& removal) {
        request_.may_be_stale = false;
        return {keys_of(removal), removal.prev_kv()};
    }

    kv::Comparison convert(const etcd::Compare& compare) {
        if (compare.result() > 3 || compare.target() > 4) refuse(errors::malformed);
        const std::int64_t numbers[] = {compare.version(), compare.create_revision(),
                                        compare.mod_revision(), 0, compare.lease()};
        const std::uint32_t target = std::min(compare.target(), 4U);
        return {.keys = keys_of(compare),
                .attribute = static_cast<kv::Attribute>(target + 1),
                .relation = static_cast<kv::Comparison::Relation>(compare.result()),
                .number = numbers[target],
                .text = compare.value()};
    }

    kv::Action convert(const etcd::RequestOp& operation, Nesting nesting) {
        if (operation.has_range()) return {convert(operation.range())};
        if (operation.has_put()) return {convert(operation.put())};
        if (operation.has_delete_range()) return {convert(operation.delete_range())};
        if (!operation.has_txn()) refuse(errors::key_not_found);  // as in etcd
        return {convert(operation.txn(), nesting)};
    }

    kv::Transaction convert(const etcd::TxnRequest& txn, Nesting nesting) {
        const int size = std::max({txn.compare_size(), txn.success_size(), txn.failure_size()});
        operations_ += txn.compare_size() + txn.success_size() + txn.failure_size();
        if (size > nesting.operations || nesting.depth > kv::Transaction::max_depth ||
            operations_ > max_operations_in_all)
            refuse(errors::too_many_operations);
        kv::Transaction transaction;
        if (error_) return transaction;
        const Nesting inner{nesting.depth + 1, nesting.operations - size};
        for (const auto& each : txn.compare()) transaction.conditions.push_back(convert(each));
        for (const auto& op : txn.success()) transaction.on_success.push_back(convert(op, inner));
        for (const auto& op : txn.failure()) transaction.on_failure.push_back(convert(op, inner));
        // Conditions alone are no permission to be stale.
        if (txn.success().empty() && txn.failure().empty()) request_.may_be_stale = false;
        return transaction;
    }

    KvRequest request_{.transaction = {}, .may_be_stale = true};
    std::optional<Status> error_;  // the first one
    int operations_ = 0;
};

}  // namespace

std::variant<KvRequest, Status> decode_request(KvMethod method, std::string_view bytes) {
    constexpr std::array by_method{
        &Translator::translate<etcd::RangeRequest>, &Translator::translate<etcd::PutRequest>,
        &Translator::translate<etcd::DeleteRangeRequest>, &Translator::translate<etcd::TxnRequest>};
    return std::invoke(by_method.at(static_cast<std::size_t>(method)), Translator(), bytes);
}

}  // namespace whitewater::server
