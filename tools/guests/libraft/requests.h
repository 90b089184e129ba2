/* Makes the requests of an application, and checks what their callbacks promise. */
#ifndef REQUESTS_H
#define REQUESTS_H

#include "server.h"

/* libraft's part comes first, so a callback's argument also points to the whole. */
typedef struct {
    union {
        struct raft_apply apply;
        struct raft_barrier barrier;
        struct raft_change change;
    };
    server *self;
    struct raft_buffer command; /* a copy of the first one of a raft_apply() */
} open_request;

static open_request *begin_request(server *self) {
    open_request *request = raft_calloc(1, sizeof *request);
    request->self = self;
    ++self->open_requests;
    return request;
}

static void end_request(open_request *request) {
    --request->self->open_requests;
    raft_free(request->command.base);
    raft_free(request);
}

/* After an error, the outcome of the command is unknown, so this never refuses it. */
static void applied(struct raft_apply *ended, int error, void *result) {
    open_request *request = (open_request *)ended;
    const struct raft_buffer *command = result;
    if (error == 0 && (command == NULL || command->len != request->command.len ||
                       memcmp(command->base, request->command.base, command->len) != 0))
        fail(request->self, "a request got the result of another command");
    end_request(request);
}

static void passed_barrier(struct raft_barrier *ended, int error) {
    (void)error;
    end_request((open_request *)ended);
}

static void changed(struct raft_change *ended, int error) {
    (void)error;
    end_request((open_request *)ended);
}

static void transferred(struct raft_transfer *ended) { raft_free(ended); }

/* Passes all waiting commands to one raft_apply(). */
static void submit_commands(server *self) {
    const unsigned count = self->command_count;
    if (count == 0) return;
    self->command_count = 0;
    open_request *request = begin_request(self);
    request->command = copy_of(view_of(self->commands[0]));
    if (raft_apply(&self->raft, &request->apply, self->commands, count, applied) == 0) return;
    end_request(request);
    for (unsigned i = 0; i < count; ++i) {
        raft_free(self->commands[i].base);
        self->harness->refuse(self->harness, self->command_ids[i], leader(self));
    }
}

/* A batch waits until it is full, or until the next tick. */
static void propose(server *self, const ww_event *event) {
    self->commands[self->command_count] = copy_of(event->data);
    self->command_ids[self->command_count++] = event->id;
    if (!self->options.batches_proposals || self->command_count == MAX_BATCH) submit_commands(self);
}

static void add_barrier(server *self) {
    open_request *request = begin_request(self);
    if (raft_barrier(&self->raft, &request->barrier, passed_barrier) != 0) end_request(request);
}

/* With the successor 0, libraft chooses one. */
static void transfer(server *self, raft_id successor) {
    struct raft_transfer *request = raft_calloc(1, sizeof *request);
    if (raft_transfer(&self->raft, request, successor, transferred) != 0) raft_free(request);
}

static bool is_configured(const struct raft *raft, raft_id id) {
    for (unsigned i = 0; i < raft->configuration.n; ++i)
        if (raft->configuration.servers[i].id == id) return true;
    return false;
}

/* Returns an error code of libraft, or 0. raft_add() adds a spare, which gets no entries. The
 * status leaves spares out, so the harness asks again, and the spare then becomes a stand-by. */
static int begin_change(struct raft *raft, struct raft_change *request, ww_change change) {
    if (change.kind == WW_REMOVE) return raft_remove(raft, request, change.id, changed);
    if (!is_configured(raft, change.id))
        return raft_add(raft, request, change.id, address_of(change.id), changed);
    const int role = change.kind == WW_PROMOTE ? RAFT_VOTER : RAFT_STANDBY;
    return raft_assign(raft, request, change.id, role, changed);
}

static void change_members(server *self, const ww_change *change) {
    open_request *request = begin_request(self);
    if (begin_change(&self->raft, &request->change, *change) != 0) end_request(request);
}

/* An application would wait forever for a request that a former leader hasn't ended. */
static void require_ended_requests(server *self) {
    if (self->open_requests > 0 && raft_state(&self->raft) != RAFT_LEADER)
        fail(self, "a former leader has an open request");
}

#endif
