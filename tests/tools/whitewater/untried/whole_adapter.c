/* A whole server for one machine, which accepts each put. The environment variable WHOLE lists what
 * it does: it `declares` snapshots, `promises` to report them, and `takes` them. */
#include <stdlib.h>
#include <string.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint64_t applied;
} server;

static int does(const char *word) { return getenv("WHOLE") && strstr(getenv("WHOLE"), word); }

static void report(server *s, const char *sequence, uint64_t index) {
    s->harness->observe(s->harness, &(ww_observation){sizeof(ww_observation), sequence, index});
}

static void *start(ww_harness *harness, const ww_start *from) {
    (void)from;
    server *s = malloc(sizeof *s);
    *s = (server){harness, 1};
    if (does("promises")) report(s, "whitewater.reports_snapshots", 0);
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    if (event->kind == WW_SNAPSHOT_TAKEN && does("takes"))
        report(s, "whitewater.snapshot_taken", 0);
    if (event->kind != WW_REQUEST) return;
    ++s->applied;
    s->harness->answer(s->harness, &(ww_answer){sizeof(ww_answer), WW_DONE, event->id});
}

static void status(void *self, ww_status *out) {
    const server *s = self;
    out->role = WW_LEADER;
    out->term = 1;
    out->commit_index = out->applied_index = s->applied;
}

const ww_raft *whitewater_raft(void) {
    static ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "whole", "1", .start = start,
                           .step = step, .status = status, .crash = free,
                           .requests = WW_GET | WW_PUT, .operations = "tidy",
                           .supports = WW_SUPPORTS_FILES | WW_OWN_STATE | WW_HIDDEN_LOG};
    if (does("declares")) raft.supports |= WW_SUPPORTS_SNAPSHOTS;
    return &raft;
}
