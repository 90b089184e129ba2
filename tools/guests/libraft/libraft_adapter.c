/* Connects canonical's C Raft, libraft, to Whitewater.
 *
 * libraft reaches its disk, network, and clock through the functions of a raft_io, and its state
 * machine through a raft_fsm. This adapter implements both with the harness, so each save and send
 * happens where libraft asks for it.
 *
 * Callbacks never run within the call that asked for them, because libraft still uses a request
 * after that. Snapshots, learners, and changes of members are left out. */
#include <limits.h>
#include <stdio.h>
#include <whitewater.h>

#include "messages.h"
#include "server_memory.h"
#include "version.h"

enum { MAX_SERVERS = 64 }; /* Whitewater has no more */

/* A callback of libraft that runs after the current event, or once a save is on disk. */
typedef struct callback {
    struct callback *next;
    uint64_t after_save;
    struct raft_io_send *sent;
    struct raft_io_append *appended;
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

    uint64_t term, last_index, last_save, saved;
    uint32_t voted_for;
    queue appends, sends;
    void *scratch;
    size_t scratch_size;
    uint64_t match_index[MAX_SERVERS];
    uint8_t votes[MAX_SERVERS];
} server;

static struct raft_buffer copy_of(ww_bytes bytes) {
    void *copy = memcpy(raft_malloc(bytes.size), bytes.data, bytes.size);
    return (struct raft_buffer){.base = copy, .len = bytes.size};
}

/* libraft wants an address for each server. The result stays valid. */
static const char *address_of(uint32_t id) {
    static char addresses[MAX_SERVERS + 1][11];
    if (addresses[id][0] == 0) snprintf(addresses[id], sizeof addresses[id], "%u", id);
    return addresses[id];
}

/* Returns zeroed memory that is valid until the next call. The harness copies what it gets. */
static void *scratch(server *self, size_t size) {
    if (size > self->scratch_size)
        self->scratch = raft_realloc(self->scratch, self->scratch_size = size);
    return memset(self->scratch, 0, size);
}

static void call_later(queue *into, callback what) {
    callback **end = into->first == NULL ? &into->first : &into->last->next;
    *end = into->last = raft_malloc(sizeof what);
    **end = what;
}

static void run_callbacks(server *self) {
    for (;;) {
        const callback *oldest = self->appends.first;
        const bool is_saved = oldest != NULL && oldest->after_save <= self->saved;
        queue *due = is_saved ? &self->appends : &self->sends;
        if (due->first == NULL) return;
        const callback now = *due->first;
        raft_free(due->first);
        due->first = now.next;
        if (now.sent != NULL) now.sent->cb(now.sent, 0);
        if (now.appended != NULL) now.appended->cb(now.appended, 0);
    }
}

/* ---- Disk ------------------------------------------------------------------------------------- */

static int load(struct raft_io *io, raft_term *term, raft_id *voted_for,
                struct raft_snapshot **snapshot, raft_index *first_index,
                struct raft_entry *entries[], size_t *count) {
    const ww_start *from = ((server *)io->impl)->from;
    *term = from->term, *voted_for = from->voted_for;
    *snapshot = NULL, *first_index = from->first_index;
    *count = from->entry_count;
    *entries = raft_calloc(*count, sizeof **entries);
    for (size_t i = 0; i < *count; ++i) {
        const ww_entry *entry = &from->entries[i];
        const struct raft_buffer data = copy_of(entry->data);
        (*entries)[i] = (struct raft_entry){.term = entry->term, .type = entry->tag, .buf = data,
                                            .batch = data.base};
    }
    return 0;
}

static void save(server *self, ww_save save) {
    save.struct_size = sizeof save;
    save.term = self->term, save.voted_for = self->voted_for;
    self->harness->save(self->harness, &save);
}

static int set_term(struct raft_io *io, raft_term term) {
    server *self = io->impl;
    self->term = term, self->voted_for = 0;
    save(self, (ww_save){.id = 0});
    return 0;
}

static int set_vote(struct raft_io *io, raft_id id) {
    server *self = io->impl;
    self->voted_for = id;
    save(self, (ww_save){.id = 0});
    return 0;
}

static int append(struct raft_io *io, struct raft_io_append *request,
                  const struct raft_entry entries[], unsigned count, raft_io_append_cb done) {
    static const uint32_t kinds[] = {
        [RAFT_COMMAND] = WW_COMMAND, [RAFT_BARRIER] = WW_NOOP, [RAFT_CHANGE] = WW_CONFIGURATION};
    server *self = io->impl;
    ww_entry *copy = scratch(self, count * sizeof *copy);
    for (unsigned i = 0; i < count; ++i)
        copy[i] = (ww_entry){.term = entries[i].term, .kind = kinds[entries[i].type],
                             .tag = entries[i].type,
                             .data = {entries[i].buf.base, entries[i].buf.len}};
    save(self, (ww_save){.id = ++self->last_save, .first_index = self->last_index + 1,
                         .entries = copy, .entry_count = count});
    self->last_index += count;
    request->cb = done;
    call_later(&self->appends, (callback){.after_save = self->last_save, .appended = request});
    return 0;
}

static int truncate_log(struct raft_io *io, raft_index first_index) {
    server *self = io->impl;
    self->last_index = first_index - 1;
    save(self, (ww_save){.id = ++self->last_save, .first_index = first_index});
    return 0;
}

/* ---- Network ---------------------------------------------------------------------------------- */

static int send(struct raft_io *io, struct raft_io_send *request,
                const struct raft_message *message, raft_io_send_cb done) {
    server *self = io->impl;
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
    request->cb = done; /* libraft still uses the request when send() has returned */
    if (done != NULL) call_later(&self->sends, (callback){.sent = request});
    return 0;
}

static void receive(server *self, const ww_event *event) {
    struct raft_message message = {.server_id = event->peer,
                                   .server_address = address_of(event->peer)};
    message_bytes bytes = {.data = copy_of(event->data).base, .reading = true};
    pass_message(&bytes, &message);
    /* libraft frees the bytes itself if there are entries in them. */
    const bool owned = message.type == RAFT_IO_APPEND_ENTRIES && message.append_entries.n_entries > 0;
    self->receive(&self->io, &message);
    if (!owned) raft_free(bytes.data);
}

/* ---- Clock, random numbers, and state machine ------------------------------------------------- */

static int start_io(struct raft_io *io, unsigned interval_ms, raft_io_tick_cb tick,
                    raft_io_recv_cb receive) {
    server *self = io->impl;
    /* libraft asks for a tick per heartbeat, but checks its own clock in each. More ticks let two
       candidates time out at different moments. */
    self->tick_interval_us = interval_ms * 1000ull / 10;
    self->next_tick_us = self->now_us + self->tick_interval_us;
    self->tick = tick, self->receive = receive;
    return 0;
}

static raft_time now_ms(struct raft_io *io) { return ((server *)io->impl)->now_us / 1000; }

static int random_between(struct raft_io *io, int min, int max) { /* splitmix64 */
    uint64_t x = ((server *)io->impl)->random_state += 0x9e3779b97f4a7c15;
    x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9;
    x = (x ^ (x >> 27)) * 0x94d049bb133111eb;
    return min + (int)((x ^ (x >> 31)) % (uint64_t)(max - min));
}

static int apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result) {
    server *self = fsm->data;
    self->harness->apply(self->harness, 0, (ww_bytes){command->base, command->len});
    *result = NULL;
    return 0;
}

/* ---- The adapter ------------------------------------------------------------------------------ */

static int init(struct raft_io *io, raft_id id, const char *address) {
    return (void)io, (void)id, (void)address, 0;
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *self = calloc(1, sizeof *self);
    memory = &self->memory;
    self->harness = harness, self->from = from;
    self->now_us = from->now_us, self->random_state = from->seed;
    self->term = from->term, self->voted_for = from->voted_for;
    self->last_index = from->first_index + from->entry_count - 1;
    self->fsm = (struct raft_fsm){.version = 1, .data = self, .apply = apply};
    self->io = (struct raft_io){
        .version = 1, .impl = self, .init = init, .load = load, .start = start_io,
        .set_term = set_term, .set_vote = set_vote, .append = append, .truncate = truncate_log,
        .send = send, .time = now_ms, .random = random_between};

    raft_init(&self->raft, &self->io, &self->fsm, from->id, address_of(from->id));
    self->tracer = tracer_for(harness);
    if (from->is_recorded) self->raft.tracer = &self->tracer;
    raft_set_election_timeout(&self->raft, from->election_timeout_min_ms);
    raft_set_heartbeat_timeout(&self->raft, from->heartbeat_interval_ms);
    raft_set_pre_vote(&self->raft, from->pre_vote);
    raft_set_snapshot_threshold(&self->raft, UINT_MAX);
    const int error = raft_start(&self->raft);
    if (error != 0) harness->fail(harness, raft_strerror(error));
    run_callbacks(self);
    return self;
}

/* The outcome of a command is unknown if leadership was lost, so this never refuses it. */
static void applied(struct raft_apply *request, int error, void *result) {
    (void)error, (void)result;
    raft_free(request);
}

static void transferred(struct raft_transfer *request) { raft_free(request); }

/* Returns an error code of libraft, or 0. */
static int propose(server *self, const ww_event *event) {
    const struct raft_buffer command = copy_of(event->data);
    return raft_apply(&self->raft, raft_malloc(sizeof(struct raft_apply)), &command, 1, applied);
}

static int transfer(server *self, const ww_event *event) {
    struct raft_transfer *request = raft_malloc(sizeof *request);
    return raft_transfer(&self->raft, request, event->peer, transferred);
}

static uint32_t leader(server *self) {
    raft_id id;
    const char *address;
    raft_leader(&self->raft, &id, &address);
    return id;
}

static void step(void *server_, const ww_event *event) {
    server *self = server_;
    memory = &self->memory;
    self->now_us = event->now_us;
    int error = 0;
    switch (event->kind) {
        case WW_TICK:
            self->next_tick_us = event->now_us + self->tick_interval_us;
            self->tick(&self->io);
            break;
        case WW_MESSAGE: receive(self, event); break;
        case WW_SAVED: self->saved = event->id; break;
        case WW_PROPOSE: error = propose(self, event); break;
        case WW_TRANSFER_LEADERSHIP: error = transfer(self, event); break;
    }
    if (error != 0) self->harness->refuse(self->harness, event->id, leader(self));
    run_callbacks(self);
    // The library sets no message when it gives up, so raft_errmsg is empty or about an older call.
    if (raft_state(&self->raft) == RAFT_UNAVAILABLE)
        self->harness->fail(self->harness, "the server has shut itself down");
}

static void status(void *server_, ww_status *out) {
    server *self = server_;
    struct raft *raft = &self->raft;
    out->term = raft->current_term, out->leader = leader(self);
    out->commit_index = raft->commit_index, out->applied_index = raft->last_applied;
    out->next_tick_us = self->next_tick_us;
    if (raft->state == RAFT_FOLLOWER) {
        out->role = WW_FOLLOWER;
    } else if (raft->state == RAFT_CANDIDATE && raft->candidate_state.in_pre_vote) {
        out->role = WW_PRE_CANDIDATE;
    } else if (raft->state == RAFT_CANDIDATE) {
        out->role = WW_CANDIDATE;
        for (unsigned i = 0; i < raft->configuration.n; ++i) self->votes[i] = has_vote_of(raft, i);
        out->votes_received = self->votes;
    } else if (raft->state == RAFT_LEADER) {
        out->role = WW_LEADER;
        for (unsigned i = 0; i < raft->configuration.n; ++i)
            self->match_index[i] = match_index_of(raft, i);
        out->match_index = self->match_index;
    }
}

static void crash(void *server_) {
    memory = &((server *)server_)->memory;
    release_all();
    free(server_);
}

/* Entry 1 must be the same configuration on all servers. */
static ww_entry bootstrap_entry(const ww_member *members, uint32_t count) {
    static server_memory own_memory;
    memory = &own_memory;
    release_all();
    struct raft_configuration configuration;
    struct raft_buffer bytes;
    raft_configuration_init(&configuration);
    for (uint32_t i = 0; i < count; ++i) {
        const char *address = address_of(members[i].id);
        raft_configuration_add(&configuration, members[i].id, address, RAFT_VOTER);
    }
    raft_configuration_encode(&configuration, &bytes);
    return (ww_entry){.term = 1, .kind = WW_CONFIGURATION, .tag = RAFT_CHANGE,
                      .data = {bytes.base, bytes.len}};
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {
        .struct_size = sizeof raft, .header_version = WW_HEADER_VERSION,
        .name = "libraft", .version = LIBRAFT_VERSION,
        .supports = WW_SUPPORTS_PRE_VOTE | WW_SUPPORTS_TRANSFER | WW_ALWAYS_CHECK_QUORUM,
        .needs = WW_NEEDS_ORDERED_LINKS, /* its own transport is TCP */
        .start = start, .step = step, .status = status, .crash = crash,
        .bootstrap_entry = bootstrap_entry};
    raft_heap_set(&heap);
    return &raft;
}
