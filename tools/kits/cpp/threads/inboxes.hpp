// Keeps the messages that arrive on connections, so that a decoder can see the request of a reply.
#pragma once

#include <whitewater/values.hpp>

namespace ww::threads {

// Returns the description for the sockets. If it has `decode_with_inbox`, the result is a copy
// whose `decode` calls that. REQUIRES: `description` stays valid.
const Raft& connect_inboxes(const Raft& description);

// Keeps the message of a WW_STREAM_WRITE, if a decoder wants it.
void add_to_inbox(const ww_event& event);

}  // namespace ww::threads
