/* A Raft for one server that uses what version 3 added: the rates, stall(), and stacks(). */
#include <stdlib.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint64_t term, last, stall_us;
    int is_stuck;
} server;

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    *s = (server){harness, from->term + 1, from->entry_count,
                  from->stall_ppm == 30000 ? from->longest_stall_us : 0, from->yield_ppm == 1000000};
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    if (event->kind != WW_PROPOSE || s->is_stuck) return;
    if (s->stall_us != 0) s->harness->stall(s->harness, s->stall_us, "step adapter.c:21");
    ww_entry entry = {.term = s->term, .kind = WW_COMMAND, .data = event->data};
    ww_save save = {sizeof save, 1, s->term, 0, ++s->last, &entry, 1};
    s->harness->save(s->harness, &save);
    s->harness->apply(s->harness, s->last, event->data);
}

static void status(void *self, ww_status *out) {
    server *s = self;
    out->role = WW_LEADER, out->leader = 1, out->term = s->term, out->commit_index = s->last;
}

static const char *stacks(void *self) { return ((server *)self)->is_stuck ? "it yields" : NULL; }

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "third", "3", .start = start,
                                 .step = step, .status = status, .crash = free,
                                 .supports = WW_SUPPORTS_THREADS, .stacks = stacks};
    return &raft;
}
