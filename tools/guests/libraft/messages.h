/* Turns a message of libraft into bytes, and back, and describes it to the harness.
 *
 * Its structs can't be sent as they are, because they hold pointers and padding. Those differ from
 * run to run, and a run with the same seed must send the same bytes. */
#ifndef MESSAGES_H
#define MESSAGES_H

#include <raft.h>
#include <whitewater.h>

#include "bytes.h"
#include "version.h"

/* An entry that is read isn't copied. It stays in the bytes, which libraft calls a batch. */
static void pass_entry(message_bytes *bytes, struct raft_entry *entry) {
    PASS(entry->term);
    PASS(entry->type);
    pass_buffer(bytes, &entry->buf);
    if (bytes->reading) entry->batch = bytes->data;
}

/* libraft frees the state of a snapshot on its own, so the reader gets a copy. */
static void pass_snapshot(message_bytes *bytes, struct raft_install_snapshot *m) {
    pass_members(bytes, &m->conf);
    pass_buffer(bytes, &m->data);
    if (bytes->reading) m->data = copy_of(view_of(m->data));
}

static void pass_message(message_bytes *bytes, struct raft_message *message) {
    pass_fields(bytes, message);
    if (message->type == RAFT_IO_INSTALL_SNAPSHOT) pass_snapshot(bytes, &message->install_snapshot);
    if (message->type != RAFT_IO_APPEND_ENTRIES) return;
    struct raft_append_entries *m = &message->append_entries;
    if (bytes->reading && m->n_entries > 0)
        m->entries = raft_calloc(m->n_entries, sizeof *m->entries);
    for (unsigned i = 0; i < m->n_entries; ++i) pass_entry(bytes, &m->entries[i]);
}

/* Returns what the harness can't read from the bytes. */
static ww_message describe(const struct raft_message *message) {
    switch (message->type) {
        case RAFT_IO_REQUEST_VOTE: {
            const struct raft_request_vote *m = &message->request_vote;
            return (ww_message){.kind = m->pre_vote ? WW_PRE_VOTE : WW_REQUEST_VOTE,
                                .term = m->term, .index = m->last_log_index,
                                .last_term = m->last_log_term};
        }
        case RAFT_IO_REQUEST_VOTE_RESULT: {
            const struct raft_request_vote_result *m = &message->request_vote_result;
            return (ww_message){.kind = answers_pre_vote(m) ? WW_PRE_VOTE_REPLY
                                                            : WW_REQUEST_VOTE_REPLY,
                                .accepted = m->vote_granted ? WW_ACCEPTED : WW_REJECTED,
                                .term = m->term};
        }
        case RAFT_IO_APPEND_ENTRIES: {
            const struct raft_append_entries *m = &message->append_entries;
            const unsigned count = m->n_entries;
            return (ww_message){.kind = WW_APPEND_ENTRIES, .term = m->term,
                                .index = m->prev_log_index + count,
                                .last_term = count ? m->entries[count - 1].term : m->prev_log_term,
                                .prev_index = m->prev_log_index, .prev_term = m->prev_log_term,
                                .commit_index = m->leader_commit};
        }
        case RAFT_IO_APPEND_ENTRIES_RESULT: {
            const struct raft_append_entries_result *m = &message->append_entries_result;
            return (ww_message){.kind = WW_APPEND_ENTRIES_REPLY,
                                .accepted = m->rejected == 0 ? WW_ACCEPTED : WW_REJECTED,
                                .term = m->term, .index = m->last_log_index,
                                .prev_index = m->rejected};
        }
        case RAFT_IO_INSTALL_SNAPSHOT: {
            const struct raft_install_snapshot *m = &message->install_snapshot;
            return (ww_message){.kind = WW_INSTALL_SNAPSHOT, .term = m->term,
                                .index = m->last_index, .last_term = m->last_term};
        }
        case RAFT_IO_TIMEOUT_NOW:
            return (ww_message){.kind = WW_TIMEOUT_NOW, .term = message->timeout_now.term};
    }
    return (ww_message){.kind = WW_OTHER_MESSAGE};
}

#endif
