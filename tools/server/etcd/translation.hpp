// Translates etcd's requests into the store's transactions, and their answers back.
#pragma once

#include <variant>

#include "kv/store/transaction.hpp"
#include "tools/server/etcd/api.pb.h"
#include "tools/server/etcd/methods.hpp"
#include "tools/server/grpc/call.hpp"

namespace whitewater::server {

struct KvRequest {
    kv::Transaction transaction;
    bool may_be_stale = false;  // it has only "serializable" reads, which any server may answer
    bool adds_data = false;     // it has a put
};

// Returns the error with which etcd refuses the request, if it does. Accepts any bytes.
std::variant<KvRequest, Status> decode_request(KvMethod method, std::string_view bytes);

// Returns the error of an answer that has failed, and ok for any other.
Status status_of(const kv::Answer& answer);
// Takes the revision from `answer`, and the rest of the response's header from `header`.
// REQUIRES: `answer` is that of `transaction`, which decode_request() made for `method`, and it has
// not failed.
std::string encode_response(KvMethod method, const kv::Transaction& transaction,
                            const kv::Answer& answer, const etcd::Header& header);

}  // namespace whitewater::server
