/* Holds all that depends on the version of libraft: the fields of its messages, its private state,
 * and its tracer. For another version, change only this file. */
#ifndef VERSION_H
#define VERSION_H

#include <raft.h>
#include <whitewater.h>

#include "bytes.h"

#ifndef LIBRAFT_VERSION /* the script `builder` sets it */
#define LIBRAFT_VERSION "0.15.0"
#endif

/* Reads or writes all of a message but its entries. */
static inline void pass_fields(message_bytes *bytes, struct raft_message *message) {
    PASS(message->type);
    if (message->type == RAFT_IO_REQUEST_VOTE) {
        struct raft_request_vote *m = &message->request_vote;
        PASS(m->term), PASS(m->candidate_id), PASS(m->last_log_index), PASS(m->last_log_term);
        PASS(m->disrupt_leader), PASS(m->pre_vote);
    } else if (message->type == RAFT_IO_REQUEST_VOTE_RESULT) {
        struct raft_request_vote_result *m = &message->request_vote_result;
        PASS(m->term), PASS(m->vote_granted), PASS(m->pre_vote);
    } else if (message->type == RAFT_IO_APPEND_ENTRIES) {
        struct raft_append_entries *m = &message->append_entries;
        PASS(m->term), PASS(m->prev_log_index), PASS(m->prev_log_term), PASS(m->leader_commit);
        PASS(m->n_entries);
    } else if (message->type == RAFT_IO_APPEND_ENTRIES_RESULT) {
        struct raft_append_entries_result *m = &message->append_entries_result;
        PASS(m->term), PASS(m->rejected), PASS(m->last_log_index);
    } else if (message->type == RAFT_IO_TIMEOUT_NOW) {
        struct raft_timeout_now *m = &message->timeout_now;
        PASS(m->term), PASS(m->last_log_index), PASS(m->last_log_term);
    }
}

static inline bool answers_pre_vote(const struct raft_request_vote_result *result) {
    return result->pre_vote == raft_tribool_true;
}

/* In these two, `i` counts the servers of the configuration, all of which are voters. */
static inline bool has_vote_of(const struct raft *candidate, unsigned i) {
    return candidate->candidate_state.votes[i];
}

static inline raft_index match_index_of(const struct raft *leader, unsigned i) {
    return leader->leader_state.progress[i].match_index;
}

static inline void emit(struct raft_tracer *tracer, const char *file, int line, const char *text) {
    (void)file, (void)line;
    ww_harness *harness = tracer->impl;
    harness->log(harness, text);
}

/* Returns a tracer that copies libraft's log to the trace of the run. */
static inline struct raft_tracer tracer_for(ww_harness *harness) {
    return (struct raft_tracer){.impl = harness, .enabled = true, .emit = emit};
}

#endif
