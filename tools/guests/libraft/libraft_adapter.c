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

#include "disk.h"
#include "messages.h"
#include "server.h"
#include "version.h"

/* libraft wants an address for each server. The result stays valid. */
static const char *address_of(uint32_t id) {
    static char addresses[MAX_SERVERS + 1][11];
    if (addresses[id][0] == 0) snprintf(addresses[id], sizeof addresses[id], "%u", id);
    return addresses[id];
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
        if (now.appended != NULL) now.appended->cb(now.appended, now.error);
    }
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
        .snapshot_get = get_snapshot, .send = send, .time = now_ms, .random = random_between};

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
        case WW_SAVE_FAILED:
            fail_open_saves(self, event->peer == 1 ? RAFT_NOSPACE : RAFT_IOERR);
            break;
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
    static const ww_option save_errors = {"save-errors", "off on"};
    static const ww_raft raft = {
        .struct_size = sizeof raft, .header_version = WW_HEADER_VERSION,
        .name = "libraft", .version = LIBRAFT_VERSION,
        .supports = WW_SUPPORTS_PRE_VOTE | WW_SUPPORTS_TRANSFER | WW_ALWAYS_CHECK_QUORUM |
                    WW_SUPPORTS_SAVE_ERRORS,
        .needs = WW_NEEDS_ORDERED_LINKS, /* its own transport is TCP */
        .start = start, .step = step, .status = status, .crash = crash,
        .bootstrap_entry = bootstrap_entry,
        .options = &save_errors, .option_count = 1, .save_errors_option = "save-errors"};
    raft_heap_set(&heap);
    return &raft;
}
