/* A server with paired terms. It is in round 100, and falls back to round 99 after a restart. With
 * PANIC, it fails at its restart instead, with a message of its own that names a term. */
#include <stdlib.h>
#include <whitewater.h>

static void *start(ww_harness *harness, const ww_start *disk) {
    uint64_t *term = malloc(sizeof *term);
    *term = disk->term == 0 ? WW_TERM(100, 0) : WW_TERM(99, 0);
#ifdef PANIC
    if (disk->term != 0) harness->fail(harness, "no log: term 100 is unknown");
#endif
    ww_save save = {.struct_size = sizeof save, .term = *term};
    harness->save(harness, &save);
    return term;
}

static void step(void *self, const ww_event *event) {
    (void)self, (void)event;
}

static void status(void *self, ww_status *out) {
    out->role = WW_FOLLOWER;
    out->term = *(uint64_t *)self;
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "rounds", "1",
                                 .supports = WW_PAIRED_TERMS, .start = start, .step = step,
                                 .status = status, .crash = free};
    return &raft;
}
