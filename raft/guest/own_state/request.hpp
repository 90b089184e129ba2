// A client's request as the bytes of WW_REQUEST.
#pragma once

#include "raft/guest/adapter.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft::guest {

inline Bytes request_bytes(const ww_request& request) {
    Bytes bytes;
    Writer to(bytes);
    to.u64(request.kind);
    for (const ww_bytes& field : {request.key, request.value, request.expected}) {
        to.u64(field.size);
        to.raw(view_of(field));
    }
    return bytes;
}

// Decodes a client's request, which then points into `bytes`.
// REQUIRES: request_bytes() made them.
inline ww_request request_in(ByteView bytes) {
    Reader from(bytes);
    ww_request request{};
    request.kind = static_cast<std::uint32_t>(from.u64());
    for (ww_bytes* field : {&request.key, &request.value, &request.expected})
        *field = bytes_of(from.raw(static_cast<std::size_t>(from.u64())));
    return request;
}

}  // namespace whitewater::raft::guest
