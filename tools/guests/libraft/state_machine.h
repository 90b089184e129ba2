/* Implements a raft_fsm with the state machine of the harness, and decides when it is saved. */
#ifndef STATE_MACHINE_H
#define STATE_MACHINE_H

#include <limits.h>

#include "callbacks.h"

enum { DEFAULT_SNAPSHOT_EVERY = 1000 }; /* of a scenario without `raft snapshot-every` */

/* The result is the command itself, so that its request can tell whether it got its own. */
static int apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result) {
    server *self = fsm->data;
    self->harness->apply(self->harness, 0, view_of(*command));
    *result = (void *)command;
    return 0;
}

/* libraft has no call that takes a snapshot. So this lowers its threshold, and it takes one when it
 * next applies an entry. */
static void offer_snapshot(server *self, uint64_t index) {
    const bool is_for_long_log = self->snapshot_every == DEFAULT_SNAPSHOT_EVERY &&
                                 index >= self->last_snapshot_offer + DEFAULT_SNAPSHOT_EVERY;
    self->last_snapshot_offer = index;
    if (!is_for_long_log || self->options.compacts_long_logs)
        raft_set_snapshot_threshold(&self->raft, 1);
}

static int take_snapshot(struct raft_fsm *fsm, struct raft_buffer *buffers[], unsigned *count) {
    server *self = fsm->data;
    raft_set_snapshot_threshold(&self->raft, UINT_MAX);
    *buffers = raft_malloc(sizeof **buffers), *count = 1;
    **buffers = copy_of(self->harness->state(self->harness, raft_last_applied(&self->raft)));
    return 0;
}

/* During start(), the harness has already restored the state. */
static int restore(struct raft_fsm *fsm, struct raft_buffer *state) {
    server *self = fsm->data;
    if (self->from == NULL)
        self->harness->restore(self->harness, self->snapshot.index, view_of(*state));
    raft_free(state->base);
    return 0;
}

/* take_snapshot() has copied the state, so the background work only takes time. */
/* NOLINTNEXTLINE(readability-non-const-parameter): libraft fixes the parameters */
static int finish_snapshot(struct raft_fsm *fsm, struct raft_buffer *buffers[], unsigned *count) {
    return (void)fsm, (void)buffers, (void)count, 0;
}

static int free_snapshot(struct raft_fsm *fsm, struct raft_buffer *buffers[], unsigned *count) {
    raft_free((*buffers)->base);
    raft_free(*buffers);
    *buffers = NULL, *count = 0;
    return (void)fsm, 0;
}

static void end_work(server *self, const callback *ended) {
    struct raft_io_async_work *request = ended->request;
    (void)self;
    request->cb(request, request->work(request));
}

static int start_work(struct raft_io *io, struct raft_io_async_work *request,
                      raft_io_async_work_cb done) {
    request->cb = done;
    call_later(io->impl, (callback){.run = end_work, .request = request});
    return 0;
}

/* libraft ignores the last two functions in version 1. */
static struct raft_fsm state_machine_for(server *self) {
    return (struct raft_fsm){.version = self->options.has_async_snapshots ? 3 : 1, .data = self,
                             .apply = apply, .snapshot = take_snapshot, .restore = restore,
                             .snapshot_finalize = free_snapshot, .snapshot_async = finish_snapshot};
}

#endif
