/* Implements the functions of a raft_io that save the term, the vote, and the log. */
#ifndef DISK_H
#define DISK_H

#include "callbacks.h"

/* A server that joins a cluster of libraft starts empty. The harness gives it the first entry, too,
 * so this hides that entry until the leader has sent it, together with later ones. */
static bool is_joining(const ww_start *from) {
    for (uint32_t i = 0; i < from->member_count; ++i)
        if (from->members[i].id == from->id) return false;
    return from->snapshot.index == 0 && from->entry_count == 1;
}

/* Returns the number of entries on disk, and a copy of them that libraft owns. */
static size_t read_entries(server *self, struct raft_entry *entries[]) {
    const ww_start *from = self->from;
    const size_t count = is_joining(from) ? 0 : from->entry_count;
    self->last_index = from->first_index + count - 1;
    *entries = count == 0 ? NULL : raft_calloc(count, sizeof **entries);
    for (size_t i = 0; i < count; ++i) {
        const ww_entry *entry = &from->entries[i];
        const struct raft_buffer data = copy_of(entry->data);
        (*entries)[i] = (struct raft_entry){.term = entry->term, .type = entry->tag, .buf = data,
                                            .batch = data.base};
    }
    return count;
}

static void save(server *self, ww_save save) {
    save.struct_size = sizeof save;
    save.term = self->term, save.voted_for = self->voted_for;
    self->harness->save(self->harness, &save);
    if (save.id == 0) self->has_blocked = true;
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

static void end_append(server *self, const callback *ended) {
    struct raft_io_append *request = ended->request;
    (void)self;
    request->cb(request, ended->error);
}

/* NOLINTNEXTLINE(readability-function-size): libraft fixes the parameters */
static int append(struct raft_io *io, struct raft_io_append *request,
                  const struct raft_entry entries[], unsigned count, raft_io_append_cb done) {
    static const uint32_t kinds[] = {
        [RAFT_COMMAND] = WW_COMMAND, [RAFT_BARRIER] = WW_NOOP, [RAFT_CHANGE] = WW_CONFIGURATION};
    server *self = io->impl;
    require_open(self);
    ww_entry *copy = scratch(self, count * sizeof *copy);
    for (unsigned i = 0; i < count; ++i)
        copy[i] = (ww_entry){.term = entries[i].term, .kind = kinds[entries[i].type],
                             .tag = entries[i].type, .data = view_of(entries[i].buf)};
    save(self, (ww_save){.id = ++self->last_save, .first_index = self->last_index + 1,
                         .entries = copy, .entry_count = count});
    self->last_index += count;
    request->cb = done;
    call_when_saved(self, (callback){.run = end_append, .request = request,
                                     .lent = {.entries = entries, .entry_count = count}});
    return 0;
}

static int truncate_log(struct raft_io *io, raft_index first_index) {
    server *self = io->impl;
    require_open(self);
    /* libraft's own raft_io asserts this, too. */
    if (first_index > self->last_index) fail(self, "it truncates entries that it hasn't appended");
    self->last_index = first_index - 1;
    save(self, (ww_save){.id = ++self->last_save, .first_index = first_index});
    self->last_truncation = self->last_save;
    return 0;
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
    for (callback *open = self->after_saves.first; open != NULL; open = open->next) {
        open->error = error;
        self->last_index -= open->lent.entry_count;
    }
    self->saved = self->last_save;
}

#endif
