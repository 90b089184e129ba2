// Turns the answers of the store into etcd's responses.
#include "sim/base/overloaded.hpp"
#include "tools/server/etcd/api.pb.h"
#include "tools/server/etcd/translation.hpp"

namespace whitewater::server {

namespace {

void fill(etcd::KeyValue& message, const kv::Pair& pair) {
    message.set_key(pair.key);
    message.set_value(pair.value);
    message.set_create_revision(pair.stamp.created);
    message.set_mod_revision(pair.stamp.modified);
    message.set_version(pair.stamp.version);
}

void fill(etcd::RangeResponse& response, const kv::Answer& answer) {
    response.mutable_header()->set_revision(answer.revision);
    for (const kv::Pair& pair : answer.pairs) fill(*response.add_kvs(), pair);
    response.set_more(answer.has_more);
    response.set_count(answer.count);
}

void fill(etcd::PutResponse& response, const kv::Answer& answer) {
    response.mutable_header()->set_revision(answer.revision);
    for (const kv::Pair& pair : answer.pairs) fill(*response.mutable_prev_kv(), pair);
}

void fill(etcd::DeleteRangeResponse& response, const kv::Answer& answer) {
    response.mutable_header()->set_revision(answer.revision);
    for (const kv::Pair& pair : answer.pairs) fill(*response.add_prev_kvs(), pair);
    response.set_deleted(answer.count);
}

void fill(etcd::TxnResponse& response, const kv::Transaction& transaction,
          const kv::Answer& answer) {
    response.mutable_header();  // in etcd, that of a nested transaction is empty
    response.set_succeeded(answer.succeeded);
    const auto& actions = answer.succeeded ? transaction.on_success : transaction.on_failure;
    for (std::size_t i = 0; i < actions.size(); ++i) {
        etcd::ResponseOp& op = *response.add_responses();
        const kv::Answer& part = answer.parts.at(i);
        std::visit(Overloaded{[&](const kv::Read&) { fill(*op.mutable_range(), part); },
                              [&](const kv::Put&) { fill(*op.mutable_put(), part); },
                              [&](const kv::Delete&) { fill(*op.mutable_delete_range(), part); },
                              [&](const kv::Transaction& t) { fill(*op.mutable_txn(), t, part); }},
                   actions[i].what);
    }
}

template <class Response, class... Parts>
std::string encoded(const etcd::Header& header, const kv::Answer& answer, const Parts&... parts) {
    Response response;
    fill(response, parts..., answer);
    *response.mutable_header() = header;
    response.mutable_header()->set_revision(answer.revision);
    return response.SerializeAsString();
}

}  // namespace

Status status_of(const kv::Answer& answer) {
    using enum kv::Failure;
    const std::pair<kv::Failure, const Status&> statuses[] = {
        {missing_key, errors::key_not_found},       {past_revision, errors::compacted},
        {future_revision, errors::future_revision}, {large_answer, errors::large_answer},
        {costly_conditions, errors::costly},        {lost_answer, errors::lost_answer}};
    for (const auto& [failure, status] : statuses)
        if (answer.failure == failure) return status;
    return {};
}

std::string encode_response(KvMethod method, const kv::Transaction& transaction,
                            const kv::Answer& answer, const etcd::Header& header) {
    if (method == KvMethod::txn) return encoded<etcd::TxnResponse>(header, answer, transaction);
    const kv::Answer& only = answer.parts.at(0);
    if (method == KvMethod::range) return encoded<etcd::RangeResponse>(header, only);
    if (method == KvMethod::put) return encoded<etcd::PutResponse>(header, only);
    return encoded<etcd::DeleteRangeResponse>(header, only);
}

}  // namespace whitewater::server
