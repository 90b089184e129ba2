/* Implements the functions of a raft_io that read and write the disk. */
#ifndef DISK_H
#define DISK_H

#include "server.h"

/* NOLINTNEXTLINE(readability-function-size): libraft fixes the parameters */
static int load(struct raft_io *io, raft_term *term, raft_id *voted_for,
                struct raft_snapshot **snapshot, raft_index *first_index,
                struct raft_entry *entries[], size_t *count) {
    const ww_start *from = ((server *)io->impl)->from;
    *term = from->term, *voted_for = from->voted_for;
    *snapshot = NULL, *first_index = from->first_index;
    *count = from->entry_count;
    *entries = raft_calloc(*count, sizeof **entries);
    for (size_t i = 0; i < *count; ++i) {
        const ww_entry *entry = &from->entries[i];
        const struct raft_buffer data = copy_of(entry->data);
        (*entries)[i] = (struct raft_entry){.term = entry->term, .type = entry->tag, .buf = data,
                                            .batch = data.base};
    }
    return 0;
}

static void save(server *self, ww_save save) {
    save.struct_size = sizeof save;
    save.term = self->term, save.voted_for = self->voted_for;
    self->harness->save(self->harness, &save);
}

static int set_term(struct raft_io *io, raft_term term) {
    server *self = io->impl;
    self->term = term, self->voted_for = 0;
    save(self, (ww_save){.id = 0});
    return 0;
}

static int set_vote(struct raft_io *io, raft_id id) {
    server *self = io->impl;
    self->voted_for = id;
    save(self, (ww_save){.id = 0});
    return 0;
}

/* NOLINTNEXTLINE(readability-function-size): libraft fixes the parameters */
static int append(struct raft_io *io, struct raft_io_append *request,
                  const struct raft_entry entries[], unsigned count, raft_io_append_cb done) {
    static const uint32_t kinds[] = {
        [RAFT_COMMAND] = WW_COMMAND, [RAFT_BARRIER] = WW_NOOP, [RAFT_CHANGE] = WW_CONFIGURATION};
    server *self = io->impl;
    ww_entry *copy = scratch(self, count * sizeof *copy);
    for (unsigned i = 0; i < count; ++i)
        copy[i] = (ww_entry){.term = entries[i].term, .kind = kinds[entries[i].type],
                             .tag = entries[i].type,
                             .data = {entries[i].buf.base, entries[i].buf.len}};
    save(self, (ww_save){.id = ++self->last_save, .first_index = self->last_index + 1,
                         .entries = copy, .entry_count = count});
    self->last_index += count;
    request->cb = done;
    call_later(&self->appends, (callback){.after_save = self->last_save, .appended = request,
                                          .entry_count = count});
    return 0;
}

static int truncate_log(struct raft_io *io, raft_index first_index) {
    server *self = io->impl;
    self->last_index = first_index - 1;
    save(self, (ww_save){.id = ++self->last_save, .first_index = first_index});
    self->last_truncation = self->last_save;
    return 0;
}

/* No snapshot is ever taken. libraft's own raft_io would return uninitialized memory. */
static int get_snapshot(struct raft_io *io, struct raft_io_snapshot_get *request,
                        raft_io_snapshot_get_cb done) {
    ww_harness *harness = ((server *)io->impl)->harness;
    harness->fail(harness, "the leader lacks an entry, and has no snapshot");
    return (void)request, (void)done, RAFT_NOTFOUND;
}

/* Does what libraft's own raft_io does if it can't prepare a segment. All open appends fail, and
 * the next one takes the place of the first of them, whatever libraft has in memory.
 *
 * That raft_io can't report a failed truncation, and leaves files that we can't imitate. So the
 * server halts in that case. It also stops if set_term() or set_vote() fails, as libraft would. */
static void fail_open_saves(server *self, int error) {
    if (self->last_truncation > self->saved) {
        self->harness->halt(self->harness, "the log can't be truncated");
        return;
    }
    for (callback *open = self->appends.first; open != NULL; open = open->next) {
        open->error = error;
        self->last_index -= open->entry_count;
    }
    self->saved = self->last_save;
}

#endif
