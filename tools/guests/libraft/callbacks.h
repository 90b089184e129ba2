/* Keeps the callbacks of libraft until their requests have ended.
 *
 * None runs within the call that asked for it, because libraft still uses a request after that. */
#ifndef CALLBACKS_H
#define CALLBACKS_H

#include "server.h"

/* The data that libraft has lent to a request. Its own raft_io reads that while the request is
 * open, so the data must not change until then. */
typedef struct {
    const struct raft_entry *entries;
    unsigned entry_count;
    struct raft_buffer state; /* of a snapshot */
} loan;

typedef struct callback {
    struct callback *next;
    void (*run)(server *, const struct callback *);
    void *request;
    int error;
    uint64_t after_save, due_us;
    loan lent;
    uint64_t checksum;      /* of `lent` */
    raft_io_send_cb sent;   /* of a send: what the request must still hold */
    ww_snapshot snapshot;   /* of a snapshot_put(): a copy that the callback owns */
} callback;

static uint64_t add_to_checksum(uint64_t checksum, struct raft_buffer bytes) {
    for (size_t i = 0; i < bytes.len; ++i) checksum = checksum * 31 + ((uint8_t *)bytes.base)[i];
    return checksum;
}

/* Returns 0 unless memory is dirty, because only then does freeing change the data. */
static uint64_t checksum_of(const server *self, loan lent) {
    if (!self->options.dirties_memory) return 0;
    uint64_t checksum = add_to_checksum(0, lent.state);
    for (unsigned i = 0; i < lent.entry_count; ++i) {
        if (lent.entries[i].buf.len == DIRTY_SIZE) return ~checksum; /* the array was freed */
        checksum = add_to_checksum(checksum, lent.entries[i].buf);
    }
    return checksum;
}

/* Inserts a callback after all that are due no later. */
static void enqueue(server *self, queue *into, callback what) {
    const bool is_last = into->first != NULL && into->last->due_us <= what.due_us;
    callback **place = is_last ? &into->last->next : &into->first;
    while (*place != NULL && (*place)->due_us <= what.due_us) place = &(*place)->next;
    what.next = *place, what.checksum = checksum_of(self, what.lent);
    *place = raft_malloc(sizeof what);
    **place = what;
    if (what.next == NULL) into->last = *place;
}

/* Runs a callback once the latest save is on disk. */
static void call_when_saved(server *self, callback what) {
    what.after_save = self->last_save;
    enqueue(self, &self->after_saves, what);
}

/* Runs a callback after the current event. A late one waits for up to a heartbeat interval, and
 * one in eight for up to two election timeouts, so that it can outlast a term. */
static void call_later(server *self, callback what) {
    if (self->options.delays_callbacks) {
        const uint64_t longest_ms = random_below(self, 8) == 0 ? 2 * self->raft.election_timeout
                                                               : self->raft.heartbeat_timeout;
        what.due_us = self->now_us + random_below(self, longest_ms * 1000);
    }
    enqueue(self, &self->after_delays, what);
}

/* Returns the queue whose first callback is due, or NULL. */
static queue *due_queue(server *self) {
    const callback *saving = self->after_saves.first;
    const callback *delayed = self->after_delays.first;
    if (saving != NULL && saving->after_save <= self->saved) return &self->after_saves;
    if (delayed != NULL && delayed->due_us <= self->now_us) return &self->after_delays;
    return NULL;
}

static void run_callbacks(server *self) {
    for (queue *due = due_queue(self); due != NULL; due = due_queue(self)) {
        const callback now = *due->first;
        raft_free(due->first);
        due->first = now.next;
        if (checksum_of(self, now.lent) != now.checksum)
            fail(self, "the data of an open request was freed or changed");
        else
            now.run(self, &now);
    }
}

#endif
