/* Implements the functions of a raft_io that send and receive messages. */
#ifndef NETWORK_H
#define NETWORK_H

#include "callbacks.h"
#include "messages.h"

/* libraft's own raft_io reads the callback from the request when the write has ended. */
static void end_send(server *self, const callback *ended) {
    struct raft_io_send *request = ended->request;
    if (request->cb != ended->sent)
        fail(self, "an open send request was freed or changed");
    else if (request->cb != NULL)
        request->cb(request, self->is_closing ? RAFT_CANCELED : ended->error);
}

static loan loan_of(const struct raft_message *message) {
    if (message->type == RAFT_IO_INSTALL_SNAPSHOT)
        return (loan){.state = message->install_snapshot.data};
    if (message->type != RAFT_IO_APPEND_ENTRIES) return (loan){0};
    return (loan){.entries = message->append_entries.entries,
                  .entry_count = message->append_entries.n_entries};
}

/* A send that fails may still arrive, as with TCP. Only the scenario decides what is lost. */
static int send(struct raft_io *io, struct raft_io_send *request,
                const struct raft_message *message, raft_io_send_cb done) {
    server *self = io->impl;
    require_open(self);
    struct raft_message copy = *message;
    message_bytes bytes = {NULL};
    pass_message(&bytes, &copy); /* counts the bytes */
    bytes = (message_bytes){.data = scratch(self, bytes.size)};
    pass_message(&bytes, &copy);

    ww_message to_send = describe(message);
    to_send.struct_size = sizeof to_send;
    to_send.to = message->server_id;
    to_send.data = (ww_bytes){bytes.data, bytes.size};
    self->harness->send(self->harness, &to_send);
    request->cb = done;
    const bool fails = self->options.fails_sends && random_below(self, 16) == 0;
    call_later(self, (callback){.run = end_send, .request = request, .sent = done,
                                .error = fails ? RAFT_IOERR : 0, .lent = loan_of(message)});
    return 0;
}

static void receive(server *self, const ww_event *event) {
    struct raft_message message;
    /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.*): glibc lacks memset_s */
    memset(&message, 0, sizeof message); /* an initializer need not clear all of the union */
    message.server_id = event->peer, message.server_address = address_of(event->peer);
    message_bytes bytes = {
        .data = copy_of(event->data).base, .reading = true, .end = event->data.size};
    pass_message(&bytes, &message);
    /* libraft frees the bytes itself if there are entries in them. */
    const bool owned = loan_of(&message).entry_count > 0;
    self->receive(&self->io, &message);
    if (!owned) raft_free(bytes.data);
}

#endif
