// The errors of etcd. Its clients recognize them by their exact texts.
#pragma once

#include "tools/server/grpc/call.hpp"

namespace whitewater::server::errors {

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
