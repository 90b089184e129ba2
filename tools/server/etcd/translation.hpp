// Translates etcd's requests into the store's transactions, and their answers back.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "kv/store/transaction.hpp"
#include "tools/server/etcd/api.pb.h"
#include "tools/server/grpc/call.hpp"

namespace whitewater::server {

// The names of the methods of etcd that this server has.

enum class KvMethod : std::uint8_t { range, put, delete_range, txn };

inline constexpr std::array<std::string_view, 4> kv_paths{
    // by KvMethod
    "/etcdserverpb.KV/Range", "/etcdserverpb.KV/Put", "/etcdserverpb.KV/DeleteRange",
    "/etcdserverpb.KV/Txn"};
inline constexpr std::string_view status_path = "/etcdserverpb.Maintenance/Status";
inline constexpr std::string_view alarm_path = "/etcdserverpb.Maintenance/Alarm";
inline constexpr std::string_view member_list_path = "/etcdserverpb.Cluster/MemberList";

// The part of the version in a Status by which our servers differ from etcd's.
inline constexpr std::string_view version_mark = "+whitewater.";

inline std::string path_of(KvMethod method) {
    return std::string(kv_paths.at(static_cast<std::size_t>(method)));
}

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

namespace whitewater::server::errors {

// The errors of etcd. Its clients recognize them by their exact texts.

// After these, the request had no effect. The first two are our own.
inline const Status malformed{Code::invalid_argument, "the request is malformed"};
inline const Status costly{Code::resource_exhausted, "the conditions look at too many keys"};
inline const Status no_key{Code::invalid_argument, "etcdserver: key is not provided"};
inline const Status key_not_found{Code::invalid_argument, "etcdserver: key not found"};
inline const Status value_provided{Code::invalid_argument, "etcdserver: value is provided"};
inline const Status lease_provided{Code::invalid_argument, "etcdserver: lease is provided"};
inline const Status lease_not_found{Code::not_found, "etcdserver: requested lease not found"};
inline const Status invalid_sort{Code::invalid_argument, "etcdserver: invalid sort option"};
inline const Status too_many_operations{Code::invalid_argument,
                                        "etcdserver: too many operations in txn request"};
inline const Status duplicate_key{Code::invalid_argument,
                                  "etcdserver: duplicate key given in txn request"};
inline const Status compacted{Code::out_of_range,
                              "etcdserver: mvcc: required revision has been compacted"};
inline const Status future_revision{Code::out_of_range,
                                    "etcdserver: mvcc: required revision is a future revision"};
inline const Status too_large{Code::invalid_argument, "etcdserver: request is too large"};
inline const Status no_space{Code::resource_exhausted, "etcdserver: mvcc: database space exceeded"};
inline const Status too_many_requests{Code::resource_exhausted, "etcdserver: too many requests"};
inline const Status no_leader{Code::unavailable, "etcdserver: no leader"};
inline const Status stopped{Code::unavailable, "etcdserver: server stopped"};

// After these, it may have taken effect, or may still do so:
inline const Status timed_out{Code::unavailable, "etcdserver: request timed out"};
inline const Status deadline_exceeded{Code::deadline_exceeded, "context deadline exceeded"};

// After these, it has taken effect. They are our own, and all such texts begin alike.
inline const Status large_answer{
    Code::resource_exhausted,
    "the request was executed, but it reads too much, or its answer exceeds 64MiB"};
inline const Status lost_answer{Code::unknown, "the request was executed, but its answer was lost"};

}  // namespace whitewater::server::errors
