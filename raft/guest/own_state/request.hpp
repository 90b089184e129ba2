// A client's request as the bytes of WW_REQUEST.
#pragma once

#include "raft/guest/adapter.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft::guest {

inline Bytes request_bytes(const ww_request& request) {
    Bytes bytes;
    Writer(bytes).u64(request.kind);
    for (const ww_bytes& field : {request.key, request.value, request.expected}) {
        Writer(bytes).u64(field.size);
        const ByteView data = view_of(field);
        bytes.append_range(data);
    }
    return bytes;
}

// Decodes a client's request, which then points into `bytes`.
// REQUIRES: request_bytes() made them.
inline ww_request request_in(ByteView bytes) {
    ww_request request{};
    request.kind = load_le<std::uint32_t>(bytes.data());
    bytes = bytes.subspan(8);
    for (ww_bytes* field : {&request.key, &request.value, &request.expected}) {
        *field = bytes_of(bytes.subspan(8, load_le<std::uint32_t>(bytes.data())));
        bytes = bytes.subspan(8 + field->size);
    }
    return request;
}

}  // namespace whitewater::raft::guest
