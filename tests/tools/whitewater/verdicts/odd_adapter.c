/* A Raft for a single server, with the oddities that the environment variable ODD lists. */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint64_t term, last, commit, now, ticks;
} server;

static int is(const char *odd) { return getenv("ODD") && strstr(getenv("ODD"), odd); }

static void append(server *s, uint32_t kind, ww_bytes data) {
    const ww_entry entry = {.term = s->term, .kind = kind, .data = data};
    const ww_save save = {sizeof save, 1, s->term, 0, ++s->last, &entry, 1};
    s->harness->save(s->harness, &save);
    s->commit = s->last;
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    *s = (server){harness, from->term + 1, 0, 0, from->now_us, 0};
    if (is("segfault")) raise(SIGSEGV);
    if (is("gives_up")) harness->fail(harness, "any reason at all");
    append(s, WW_NOOP, (ww_bytes){0});
    append(s, WW_NOOP, (ww_bytes){0});
    return s;
}

static void tick(server *s) {
    const ww_save nothing = {sizeof nothing, 1, s->term};
    ++s->ticks;
    s->commit = s->last - (is("forgets") && s->ticks == 2);
    if (is("syncs"))
        for (int i = 0; i < 8; ++i) s->harness->save(s->harness, &nothing);
    if (is("overwrites") && s->ticks == 4) --s->last, append(s, WW_CONFIGURATION, (ww_bytes){"x", 1});
    if (is("erases") && s->ticks == 4)
        s->harness->save(s->harness, &(ww_save){sizeof nothing, 0, s->term});
    if (is("quits") && s->ticks == 6) s->harness->fail(s->harness, "too many ticks");
    if (is("aborts") && s->ticks == 6) abort();
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    s->now = event->now_us;
    if (event->kind == WW_TICK) tick(s);
    if (event->kind != WW_PROPOSE) return;
    append(s, WW_COMMAND, event->data);
    s->harness->apply(s->harness, s->last, event->data);
}

static void status(void *self, ww_status *out) {
    const server *s = self;
    out->role = WW_LEADER;
    out->leader = 1;
    out->term = s->term;
    out->commit_index = s->commit;
    out->next_tick_us = s->now + (is("spins") ? 1 : 50000);
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "odd", "1", .start = start,
                                 .step = step, .status = status, .crash = free};
    return &raft;
}
