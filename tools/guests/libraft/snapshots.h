/* Implements the functions of a raft_io that save and load snapshots. */
#ifndef SNAPSHOTS_H
#define SNAPSHOTS_H

#include "bytes.h"
#include "callbacks.h"
#include "disk.h"

static void pass_metadata(message_bytes *bytes, struct raft_snapshot *snapshot) {
    PASS(snapshot->configuration_index);
    pass_members(bytes, &snapshot->configuration);
}

/* Lists the members as the status does, without spares, and returns their number. */
static size_t list_members_of(const struct raft_snapshot *snapshot, ww_member out[MAX_SERVERS]) {
    size_t count = 0;
    for (unsigned i = 0; i < snapshot->configuration.n; ++i) {
        const struct raft_server *member = &snapshot->configuration.servers[i];
        if (member->role != RAFT_SPARE)
            out[count++] = (ww_member){member->id, member->role == RAFT_VOTER};
    }
    return count;
}

static ww_snapshot copy_of_snapshot(ww_snapshot snapshot) {
    snapshot.state = view_of(copy_of(snapshot.state));
    snapshot.metadata = view_of(copy_of(snapshot.metadata));
    return snapshot;
}

/* Returns the snapshot on disk in a form that libraft owns, or NULL if there is none. */
static struct raft_snapshot *read_snapshot(const server *self) {
    if (self->snapshot.index == 0) return NULL;
    struct raft_snapshot *snapshot = raft_malloc(sizeof *snapshot);
    *snapshot = (struct raft_snapshot){.index = self->snapshot.index, .term = self->snapshot.term,
                                       .bufs = raft_malloc(sizeof *snapshot->bufs), .n_bufs = 1};
    snapshot->bufs[0] = copy_of(self->snapshot.state);
    message_bytes bytes = {.data = (char *)self->snapshot.metadata.data, .reading = true};
    pass_metadata(&bytes, snapshot);
    return snapshot;
}

static void end_put(server *self, const callback *ended) {
    struct raft_io_snapshot_put *request = ended->request;
    raft_free((void *)self->snapshot.state.data);
    raft_free((void *)self->snapshot.metadata.data);
    self->snapshot = ended->snapshot;
    request->cb(request, 0);
}

/* Later appends don't wait for a server's own snapshot, so their callbacks may come first. */
static void delay_end_of_put(server *self, const callback *saved) {
    callback ended = *saved;
    ended.run = end_put;
    call_later(self, ended);
}

/* Saves a snapshot, and keeps `trailing` of the entries that it covers. If that is 0, the snapshot
 * is the leader's, and replaces the whole log. */
/* NOLINTNEXTLINE(readability-function-size): libraft fixes the parameters */
static int put_snapshot(struct raft_io *io, unsigned trailing,
                        struct raft_io_snapshot_put *request, const struct raft_snapshot *snapshot,
                        raft_io_snapshot_put_cb done) {
    server *self = io->impl;
    if (self->is_closing) return RAFT_CANCELED;
    struct raft_snapshot fields = *snapshot;
    message_bytes bytes = {NULL};
    pass_metadata(&bytes, &fields); /* counts the bytes */
    bytes = (message_bytes){.data = scratch(self, bytes.size)};
    pass_metadata(&bytes, &fields);

    const uint64_t index = snapshot->index;
    ww_save change = {.id = ++self->last_save, .keeps_log = trailing > 0,
                      .snapshot = {index, snapshot->term, view_of(snapshot->bufs[0]),
                                   {bytes.data, bytes.size}}};
    ww_member members[MAX_SERVERS];
    change.snapshot_member_count = list_members_of(snapshot, members);
    change.snapshot_members = members;
    if (trailing == 0)
        change.first_index = index + 1, self->last_index = index;
    else if (index > trailing)
        change.compact_index = index - trailing;
    save(self, change);
    request->cb = done;
    call_when_saved(self, (callback){.run = trailing == 0 ? end_put : delay_end_of_put,
                                     .request = request, .lent = {.state = snapshot->bufs[0]},
                                     .snapshot = copy_of_snapshot(change.snapshot)});
    return 0;
}

static void end_get(server *self, const callback *ended) {
    struct raft_io_snapshot_get *request = ended->request;
    request->cb(request, read_snapshot(self), 0);
}

/* Without a snapshot, libraft's own raft_io would return uninitialized memory. */
static int get_snapshot(struct raft_io *io, struct raft_io_snapshot_get *request,
                        raft_io_snapshot_get_cb done) {
    server *self = io->impl;
    if (self->snapshot.index == 0) {
        fail(self, "the leader lacks an entry, and has no snapshot");
        return RAFT_NOTFOUND;
    }
    request->cb = done;
    call_later(self, (callback){.run = end_get, .request = request});
    return 0;
}

#endif
