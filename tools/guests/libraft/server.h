/* Holds the state of one server, and the small functions that all parts of the adapter use. */
#ifndef SERVER_H
#define SERVER_H

#include <raft.h>
#include <stdio.h>
#include <string.h>
#include <whitewater.h>

#include "options.h"
#include "server_memory.h"

enum { MAX_SERVERS = 64 }; /* Whitewater has no more */
enum { MAX_BATCH = 8 };    /* of commands in one raft_apply() */

typedef struct { struct callback *first, *last; } queue;

typedef struct {
    struct raft raft;
    struct raft_io io; /* its `impl` points to this server; `data` belongs to libraft */
    struct raft_fsm fsm;
    struct raft_tracer tracer;
    server_memory memory;
    server_options options;
    ww_harness *harness;
    const ww_start *from; /* valid during start() */

    uint64_t now_us, next_tick_us, tick_interval_us, random_state;
    uint64_t alarm_us; /* the first tick that has work */
    bool has_blocked;  /* it has waited for its disk since its last WW_TICK */
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;
    queue after_saves, after_delays;
    bool is_closing;
    raft_io_close_cb closed;

    uint64_t term, last_index;
    uint64_t last_save, last_truncation, saved; /* IDs of saves; `saved` includes failed ones */
    uint32_t voted_for;
    ww_snapshot snapshot; /* the latest one on disk; the server owns its bytes */
    uint64_t snapshot_every, last_snapshot_offer;

    struct raft_buffer commands[MAX_BATCH]; /* that wait for their raft_apply() */
    uint64_t command_ids[MAX_BATCH];
    unsigned command_count;
    unsigned open_requests; /* commands, barriers, and changes whose callbacks haven't run */

    void *scratch;
    size_t scratch_size;
    ww_status final_status; /* set when libraft frees its state */
    ww_member members[MAX_SERVERS];
    uint64_t match_index[MAX_SERVERS];
    uint8_t votes[MAX_SERVERS];
} server;

/* libraft wants an address for each server. The result stays valid. */
static const char *address_of(uint32_t id) {
    static char addresses[MAX_SERVERS + 1][11];
    /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.*): glibc lacks snprintf_s */
    if (addresses[id][0] == 0) snprintf(addresses[id], sizeof addresses[id], "%u", id);
    return addresses[id];
}

static uint32_t leader(server *self) {
    raft_id id;
    const char *address;
    raft_leader(&self->raft, &id, &address);
    return id;
}

static void fail(server *self, const char *reason) { self->harness->fail(self->harness, reason); }

/* libraft's own raft_io asserts this before it sends or writes. */
static void require_open(server *self) {
    if (self->is_closing) fail(self, "it uses its raft_io after closing it");
}

static uint64_t random_below(server *self, uint64_t limit) { /* splitmix64 */
    uint64_t x = self->random_state += 0x9e3779b97f4a7c15;
    x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9;
    x = (x ^ (x >> 27)) * 0x94d049bb133111eb;
    return (x ^ (x >> 31)) % limit;
}

static ww_bytes view_of(struct raft_buffer buffer) { return (ww_bytes){buffer.base, buffer.len}; }

static struct raft_buffer copy_of(ww_bytes bytes) {
    void *copy = raft_malloc(bytes.size);
    /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.*): glibc lacks memcpy_s */
    if (bytes.data != NULL) memcpy(copy, bytes.data, bytes.size);
    return (struct raft_buffer){.base = copy, .len = bytes.size};
}

/* Returns zeroed memory that is valid until the next call. The harness copies what it gets. */
static void *scratch(server *self, size_t size) {
    if (size > self->scratch_size)
        self->scratch = raft_realloc(self->scratch, self->scratch_size = size);
    /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.*): glibc lacks memset_s */
    return memset(self->scratch, 0, size);
}

#endif
