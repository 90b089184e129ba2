/* A server for the tests of recording. It forms a cluster alone, and acknowledges writes.
 *
 * With FORGETS, each start replaces its log by one empty entry.
 * With TRIPS_RECORDER, it fails at its first command, and then passes an invalid pointer. The
 * harness ignores all actions after a failure, so only the recording of the calls reads it.
 */
#include <stdint.h>
#include <stdlib.h>
#include <whitewater.h>

typedef struct {
    ww_harness* harness;
    uint32_t id;
    uint64_t term;
    uint64_t last_index;
} server;

static void append(server* self, uint32_t kind, ww_bytes data) {
    const ww_entry entry = {.term = self->term, .kind = kind, .data = data};
    ww_save save = {.struct_size = sizeof save,
                    .term = self->term,
                    .voted_for = self->id,
                    .first_index = ++self->last_index,
                    .entries = &entry,
                    .entry_count = 1};
#ifdef FORGETS
    if (kind == WW_NOOP) save.first_index = self->last_index = 1;
#endif
    self->harness->save(self->harness, &save);
}

static void* start(ww_harness* harness, const ww_start* from) {
    server* self = malloc(sizeof *self);
    *self = (server){harness, from->id, from->term + 1, from->entry_count};
    append(self, WW_NOOP, (ww_bytes){NULL, 0});
    for (size_t i = 0; i + 1 < self->last_index; ++i)
        if (from->entries[i].kind == WW_COMMAND)
            harness->apply(harness, i + 1, from->entries[i].data);
    harness->formed(harness);
    return self;
}

static void step(void* given, const ww_event* event) {
    server* self = given;
    if (event->kind != WW_PROPOSE) return;
#ifdef TRIPS_RECORDER
    self->harness->fail(self->harness, "the log is out of order");
    self->harness->halt(self->harness, (const char*)&((server*)NULL)->id);
#endif
    append(self, WW_COMMAND, event->data);
    self->harness->apply(self->harness, self->last_index, event->data);
}

static void status(void* given, ww_status* out) {
    const server* self = given;
    out->role = WW_LEADER;
    out->term = self->term;
    out->commit_index = out->applied_index = self->last_index;
}

const ww_raft* whitewater_raft(void) {
    static const ww_raft raft = {.struct_size = sizeof raft,
                                 .header_version = WW_HEADER_VERSION,
                                 .name = "recorded",
                                 .supports = WW_FORMS_CLUSTER,
                                 .start = start,
                                 .step = step,
                                 .status = status,
                                 .crash = free};
    return &raft;
}
