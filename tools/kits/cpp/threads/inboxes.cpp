// Gives a decoder the inbox of its connection's peer.
#include <threads/inboxes.hpp>
#include <whitewater/host.hpp>

namespace ww::threads {

namespace {

struct Inboxes {
    Raft description;
    // A connection's messages stay after it has closed, because a library may answer on another.
    std::map<ServerId, Inbox> by_peer;
};

Inboxes* inboxes = nullptr;  // null: no decoder wants them

}  // namespace

const Raft& connect_inboxes(const Raft& description) {
    if (description.decode_with_inbox == nullptr) return description;
    inboxes = new Inboxes{description, {}};
    inboxes->description.decode = [](const Connection& connection, std::string_view bytes) {
        Inbox& inbox = inboxes->by_peer[connection.peer];
        return inboxes->description.decode_with_inbox(connection, bytes, inbox);
    };
    return inboxes->description;
}

void add_to_inbox(const ww_event& event) {
    if (inboxes == nullptr) return;
    Inbox& inbox = inboxes->by_peer[event.peer];
    inbox[event.id].push_back(internal::text_of(event.data));
}

}  // namespace ww::threads
