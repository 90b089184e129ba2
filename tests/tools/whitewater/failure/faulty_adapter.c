/* A Raft for one server. It forgets its term when it starts, or with -DOVERFLOWS writes beyond a
 * buffer when it gets its second command. With -DMENDED, it has no bug. */
#include <stdlib.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint64_t term, last;
    char *seen;
    size_t commands;
} server;

static void append(server *s, uint32_t kind, ww_bytes data) {
    ww_entry entry = {.term = s->term, .kind = kind, .data = data};
    ww_save save = {.struct_size = sizeof save,
                    .term = s->term,
                    .voted_for = 1,
                    .first_index = ++s->last,
                    .entries = &entry,
                    .entry_count = 1};
    s->harness->save(s->harness, &save);
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    *s = (server){harness, from->term + 1, from->entry_count, malloc(1), 0};
#if !defined(OVERFLOWS) && !defined(MENDED)
    if (from->incarnation == 3) s->term = 1;
#endif
    harness->log(harness, "```\n# <b>up</b> \033[31m");
    append(s, WW_NOOP, (ww_bytes){NULL, 0});
    for (size_t i = 0; i < from->entry_count; ++i)
        if (from->entries[i].kind == WW_COMMAND)
            harness->apply(harness, i + 1, from->entries[i].data);
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    if (event->kind != WW_PROPOSE) return;
    for (int i = 0; i < 200; ++i) s->harness->log(s->harness, "one of many lines about a command");
#ifdef OVERFLOWS
    s->seen[s->commands++] = 1;
#endif
    append(s, WW_COMMAND, event->data);
    s->harness->apply(s->harness, s->last, event->data);
}

static void status(void *self, ww_status *out) {
    const server *s = self;
    out->role = WW_LEADER;
    out->term = s->term;
    out->commit_index = out->applied_index = s->last;
}

static void crash(void *self) {
    free(((server *)self)->seen);
    free(self);
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "faulty", "1", .start = start,
                                 .step = step, .status = status, .crash = crash};
    return &raft;
}
