/* A Raft of one server with two unrelated bugs, which both end in give_up() without a message.
 * ENDING is a statement that ends the server.
 */
#include <stdlib.h>
#include <whitewater.h>

#ifndef ENDING
#define ENDING abort()
#endif

typedef struct {
    ww_harness* harness;
    uint64_t term, last;
    uint32_t id;
} server;

/* The C++ kit reports exit() like this. */
void report_exit(server* s, const char* caller) {
    const char* frames[] = {"Solo::give_up", caller, "main"};
    const ww_crash crash = {sizeof crash, "exit", "the process exits with 1", frames, 3};
    s->harness->crashed(s->harness, &crash);
}

static void give_up(server* s, const char* caller) {
    s->harness->log(s->harness, caller);
    ENDING;
}

static void load_log(server* s) {
    if (s->last > 0) give_up(s, __func__);
}

static void grow_log(server* s) {
    if (s->last > 2) give_up(s, __func__);
}

static void append(server* s, uint32_t kind, ww_bytes data) {
    const ww_entry entry = {.term = s->term, .kind = kind, .data = data};
    const ww_save save = {sizeof save,       s->id,           s->term, .first_index = ++s->last,
                          .entries = &entry, .entry_count = 1};
    s->harness->save(s->harness, &save);
}

static void* start(ww_harness* harness, const ww_start* from) {
    server* s = malloc(sizeof *s);
    *s = (server){harness, from->term + 1, from->entry_count, from->id};
    load_log(s);
    append(s, WW_NOOP, (ww_bytes){0});
    return s;
}

static void step(void* self, const ww_event* event) {
    server* s = self;
    if (event->kind != WW_PROPOSE) return;
    grow_log(s);
    append(s, WW_COMMAND, event->data);
    s->harness->apply(s->harness, s->last, event->data);
}

static void status(void* self, ww_status* out) {
    const server* s = self;
    out->role = WW_LEADER;
    out->term = s->term;
    out->commit_index = s->last;
}

const ww_raft* whitewater_raft(void) {
    static const ww_raft raft = {sizeof raft,  WW_HEADER_VERSION, "one exit",   "1", .start = start,
                                 .step = step, .status = status,  .crash = free};
    return &raft;
}
