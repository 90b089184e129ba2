/* Holds the state of one server, and the callbacks of libraft that it still has to run. */
#ifndef SERVER_H
#define SERVER_H

#include <raft.h>
#include <string.h>
#include <whitewater.h>

#include "server_memory.h"

enum { MAX_SERVERS = 64 }; /* Whitewater has no more */

/* A callback of libraft that runs after the current event, or once a save has ended. */
typedef struct callback {
    struct callback *next;
    uint64_t after_save;
    struct raft_io_send *sent;
    struct raft_io_append *appended;
    unsigned entry_count;
    int error; /* of the append */
} callback;

typedef struct { callback *first, *last; } queue;

typedef struct {
    struct raft raft;
    struct raft_io io; /* its `impl` points to this server; `data` belongs to libraft */
    struct raft_fsm fsm;
    struct raft_tracer tracer;
    server_memory memory;
    ww_harness *harness;
    const ww_start *from; /* valid during start() */

    uint64_t now_us, next_tick_us, tick_interval_us, random_state;
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;

    uint64_t term, last_index;
    uint64_t last_save, last_truncation, saved; /* IDs of saves; `saved` includes failed ones */
    uint32_t voted_for;
    queue appends, sends;
    void *scratch;
    size_t scratch_size;
    uint64_t match_index[MAX_SERVERS];
    uint8_t votes[MAX_SERVERS];
} server;

static struct raft_buffer copy_of(ww_bytes bytes) {
    /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.*): glibc lacks memcpy_s */
    void *copy = memcpy(raft_malloc(bytes.size), bytes.data, bytes.size);
    return (struct raft_buffer){.base = copy, .len = bytes.size};
}

/* Returns zeroed memory that is valid until the next call. The harness copies what it gets. */
static void *scratch(server *self, size_t size) {
    if (size > self->scratch_size)
        self->scratch = raft_realloc(self->scratch, self->scratch_size = size);
    /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.*): glibc lacks memset_s */
    return memset(self->scratch, 0, size);
}

static void call_later(queue *into, callback what) {
    callback **end = into->first == NULL ? &into->first : &into->last->next;
    *end = into->last = raft_malloc(sizeof what);
    **end = what;
}

#endif
