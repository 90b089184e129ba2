/* An example to replace by calls of your library: a complete Raft for a cluster of one server.
 *
 *     cc -shared -fPIC -o adapter.so adapter.c
 *     whitewater run @election/a_leader_emerges --set nodes=1 --raft ./adapter.so
 */
#include <stdlib.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint32_t id;
    uint64_t term, last; /* last: the index of the last entry */
} server;

static void append(server *s, uint32_t kind, ww_bytes data) {
    ww_entry entry = {.term = s->term, .kind = kind, .data = data};
    ww_save save = {.struct_size = sizeof save,
                    .term = s->term,
                    .voted_for = s->id,
                    .first_index = ++s->last,
                    .entries = &entry,
                    .entry_count = 1};
    s->harness->save(s->harness, &save); /* without an ID, it is on disk when save() returns */
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    *s = (server){harness, from->id, from->term + 1, from->first_index + from->entry_count - 1};
    append(s, WW_NOOP, (ww_bytes){NULL, 0}); /* votes for itself, and leads a new term */
    for (size_t i = 0; i < from->entry_count; ++i) /* the state machine starts empty */
        if (from->entries[i].kind == WW_COMMAND)
            harness->apply(harness, from->first_index + i, from->entries[i].data);
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    if (event->kind != WW_PROPOSE) return;
    append(s, WW_COMMAND, event->data);
    s->harness->apply(s->harness, s->last, event->data);
}

static void status(void *self, ww_status *out) {
    server *s = self;
    out->role = WW_LEADER;
    out->leader = s->id;
    out->term = s->term;
    out->commit_index = out->applied_index = s->last;
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {sizeof raft, WW_HEADER_VERSION,
                                 "example (not your Raft)", "1", .start = start,
                                 .step = step, .status = status, .crash = free};
    return &raft;
}
