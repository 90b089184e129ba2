/* A single server that saves snapshots. Its option chooses the members that it reports in them. */
#include <stdlib.h>
#include <string.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint64_t last; /* the index of the last entry */
    ww_member members[2];
    size_t member_count;
} server;

static void save(server *self, ww_save change) {
    change.struct_size = sizeof change;
    change.term = change.voted_for = 1;
    self->harness->save(self->harness, &change);
}

static void append(server *self, uint32_t kind, ww_bytes data) {
    const ww_entry entry = {.term = 1, .kind = kind, .data = data};
    save(self, (ww_save){.first_index = ++self->last, .entries = &entry, .entry_count = 1});
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *self = malloc(sizeof *self);
    *self = (server){harness, 0, {{1, 1}, {2, 1}}, 1};
    const char *members = from->options[0];
    if (strcmp(members, "wrong") == 0) self->member_count = 2;
    if (strcmp(members, "id-0") == 0) self->members[0].id = 0;
    if (strcmp(members, "voter-9") == 0) self->members[0].voter = 9;
    if (strcmp(members, "countless") == 0) self->member_count = SIZE_MAX;
    append(self, WW_NOOP, (ww_bytes){NULL, 0});
    return self;
}

static void step(void *instance, const ww_event *event) {
    server *self = instance;
    if (event->kind == WW_PROPOSE) {
        append(self, WW_COMMAND, event->data);
        self->harness->apply(self->harness, self->last, event->data);
    } else if (event->kind == WW_SNAPSHOT_TAKEN) {
        save(self, (ww_save){.snapshot = {.index = event->id, .term = 1, .state = event->data},
                             .snapshot_members = self->members,
                             .snapshot_member_count = self->member_count});
    }
}

static void status(void *instance, ww_status *out) {
    const server *self = instance;
    out->role = WW_LEADER;
    out->term = out->leader = 1;
    out->commit_index = out->applied_index = self->last;
}

const ww_raft *whitewater_raft(void) {
    static const ww_option members = {"members", "right wrong id-0 voter-9 countless"};
    static const ww_raft raft = {.struct_size = sizeof raft,
                                 .header_version = WW_HEADER_VERSION,
                                 .name = "fourteenth",
                                 .supports = WW_SUPPORTS_SNAPSHOTS,
                                 .options = &members,
                                 .option_count = 1,
                                 .start = start,
                                 .step = step,
                                 .status = status,
                                 .crash = free};
    return &raft;
}
