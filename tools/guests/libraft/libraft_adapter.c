/* Connects canonical's C Raft, libraft, to Whitewater.
 *
 * libraft reaches its disk, network, and clock through the functions of a raft_io, and its state
 * machine through a raft_fsm. This adapter implements both with the harness, so each save and send
 * happens where libraft asks for it. */
#include <limits.h>
#include <whitewater.h>

#include "disk.h"
#include "network.h"
#include "requests.h"
#include "server.h"
#include "snapshots.h"
#include "state_machine.h"
#include "status.h"
#include "ticks.h"
#include "version.h"

/* ---- The rest of the raft_io ----------------------------------------------------------------- */

static int init(struct raft_io *io, raft_id id, const char *address) {
    return (void)io, (void)id, (void)address, 0;
}

/* NOLINTNEXTLINE(readability-function-size): libraft fixes the parameters */
static int load(struct raft_io *io, raft_term *term, raft_id *voted_for,
                struct raft_snapshot **snapshot, raft_index *first_index,
                struct raft_entry *entries[], size_t *count) {
    server *self = io->impl;
    const ww_start *from = self->from;
    *term = self->term = from->term, *voted_for = self->voted_for = from->voted_for;
    if (from->snapshot.index != 0) self->snapshot = copy_of_snapshot(from->snapshot);
    *snapshot = read_snapshot(self), *first_index = from->first_index;
    *count = read_entries(self, entries);
    return 0;
}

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

static int random_between(struct raft_io *io, int min, int max) {
    return min + (int)random_below(io->impl, max - min);
}

/* Like libraft's own raft_io, this takes no more requests, and waits for the open ones. */
static void close_io(struct raft_io *io, raft_io_close_cb done) {
    server *self = io->impl;
    self->is_closing = true, self->closed = done;
}

static void end_close(server *self) {
    ww_status last = {.struct_size = sizeof last};
    status(self, &last);
    self->final_status = last;
    self->closed(&self->io);
}

static void leave(struct raft *raft) {
    ww_harness *harness = ((server *)raft->data)->harness;
    harness->leave(harness);
}

/* ---- The adapter ----------------------------------------------------------------------------- */

static void configure(struct raft *raft, const ww_start *from) {
    raft_set_election_timeout(raft, from->election_timeout_min_ms);
    raft_set_heartbeat_timeout(raft, from->heartbeat_interval_ms);
    raft_set_pre_vote(raft, from->pre_vote);
    raft_set_snapshot_threshold(raft, UINT_MAX); /* see offer_snapshot() */
    /* With 0, a raft_io would take the server's own snapshot for the leader's, and drop the log. */
    raft_set_snapshot_trailing(raft, from->keep == 0 ? 1 : from->keep);
    /* The defaults of 30 s and 5 s go with an election timeout of 1 s, and large snapshots. */
    raft_set_install_snapshot_timeout(raft, 3 * from->election_timeout_min_ms);
    raft_set_max_catch_up_round_duration(raft, 5 * from->election_timeout_min_ms);
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *self = calloc(1, sizeof *self);
    self->harness = harness, self->from = from, self->options = options_of(from);
    self->now_us = from->now_us, self->random_state = from->seed;
    self->snapshot_every = from->snapshot_every;
    memory = &self->memory;
    memory->is_dirty = self->options.dirties_memory;
    self->fsm = state_machine_for(self);
    self->io = (struct raft_io){
        .version = 2, .impl = self, .init = init, .load = load, .start = start_io,
        .close = close_io, .set_term = set_term, .set_vote = set_vote, .append = append,
        .truncate = truncate_log, .snapshot_put = put_snapshot, .snapshot_get = get_snapshot,
        .async_work = start_work, .send = send, .time = now_ms, .random = random_between};

    raft_init(&self->raft, &self->io, &self->fsm, from->id, address_of(from->id));
    self->raft.data = self;
    self->tracer = tracer_for(harness);
    if (from->is_recorded) self->raft.tracer = &self->tracer;
    configure(&self->raft, from);
    const int error = raft_start(&self->raft);
    self->from = NULL;
    if (error != 0) fail(self, raft_strerror(error));
    run_callbacks(self);
    set_alarm(self);
    return self;
}

static void operate(server *self, ww_bytes name) {
    if (name.size == strlen("barrier") && memcmp(name.data, "barrier", name.size) == 0)
        add_barrier(self);
    else
        transfer(self, 0);
}

/* Handles an event that reaches libraft only until it is closed. */
static void deliver(server *self, const ww_event *event) {
    switch (event->kind) {
        case WW_TICK:
            submit_commands(self);
            self->tick(&self->io);
            break;
        case WW_MESSAGE: receive(self, event); break;
        case WW_PROPOSE: propose(self, event); break;
        case WW_CHANGE_STEP: change_members(self, event->data.data); break;
        case WW_TRANSFER_LEADERSHIP: transfer(self, event->peer); break;
        case WW_OPERATION: operate(self, event->data); break;
        case WW_SNAPSHOT_TAKEN: offer_snapshot(self, event->id); break;
        case WW_SHUT_DOWN:
            submit_commands(self);
            if (self->options.closes)
                raft_close(&self->raft, leave);
            else
                leave(&self->raft);
            break;
    }
}

static void step(void *server_, const ww_event *event) {
    server *self = server_;
    memory = &self->memory;
    catch_up(self, event->now_us);
    if (event->kind == WW_TICK)
        self->next_tick_us = event->now_us + self->tick_interval_us, self->has_blocked = false;
    if (event->kind == WW_SAVED && event->peer == 0) /* its callbacks come in order */
        self->saved = event->id;
    else if (event->kind == WW_SAVE_FAILED)
        fail_open_saves(self, event->peer == 1 ? RAFT_NOSPACE : RAFT_IOERR);
    else if (!self->is_closing)
        deliver(self, event);
    else if (event->kind == WW_PROPOSE)
        self->harness->refuse(self->harness, event->id, 0);
    run_callbacks(self);
    require_ended_requests(self);
    // The library sets no message when it gives up, so raft_errmsg is empty or about an older call.
    if (!self->is_closing && raft_state(&self->raft) == RAFT_UNAVAILABLE)
        fail(self, "the server has shut itself down");
    set_alarm(self);
    if (self->is_closing && self->after_delays.first == NULL && self->saved == self->last_save)
        end_close(self);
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
        const int role = members[i].voter ? RAFT_VOTER : RAFT_STANDBY;
        raft_configuration_add(&configuration, members[i].id, address_of(members[i].id), role);
    }
    raft_configuration_encode(&configuration, &bytes);
    return (ww_entry){.term = 1, .kind = WW_CONFIGURATION, .tag = RAFT_CHANGE,
                      .data = {bytes.base, bytes.len}};
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {
        .struct_size = sizeof raft, .header_version = WW_HEADER_VERSION,
        .name = "libraft", .version = LIBRAFT_VERSION,
        .supports = WW_SUPPORTS_PRE_VOTE | WW_SUPPORTS_TRANSFER | WW_ALWAYS_CHECK_QUORUM |
                    WW_SUPPORTS_SAVE_ERRORS | WW_SUPPORTS_SNAPSHOTS | WW_SUPPORTS_MEMBERSHIP |
                    WW_SUPPORTS_LEARNERS | WW_PLANNED_CHANGES | WW_LEARNERS_NEVER_STAND |
                    WW_SUPPORTS_SHUTDOWN,
        .needs = WW_NEEDS_ORDERED_LINKS, /* its own transport is TCP */
        .start = start, .step = step, .status = status, .crash = crash,
        .bootstrap_entry = bootstrap_entry, .obeys = WW_OBEYS_KEEP,
        .options = all_options, .option_count = sizeof all_options / sizeof *all_options,
        .operations = "barrier transfer-to-any", .save_errors_option = "save-errors"};
    raft_heap_set(&heap);
    return &raft;
}
