/* Holds all that depends on the version of libraft: the fields of its messages, its private state,
 * and its tracer. It fits cowsql/raft from 0.15.0 to commit 23ed201a. For another version, change
 * only this file. */
#ifndef VERSION_H
#define VERSION_H

#include <raft.h>
#include <whitewater.h>

#if __has_include(<src/progress.h>) /* since 0.17, only a checkout defines raft_progress */
#include <src/progress.h>
#endif

#include "bytes.h"

#ifndef LIBRAFT_VERSION /* the script `builder` sets it */
#define LIBRAFT_VERSION "0.15.0"
#endif

#ifdef RAFT_REQUEST_VOTE_VERSION /* since 0.17, the decoder says which fields a message has */
#define SET_VERSION(message, number) ((message)->version = (number))
#else
#define SET_VERSION(message, number) ((void)0)
#endif

/* The field was a raft_tribool before it became a bool. Both have 1 for true. */
static inline bool answers_pre_vote(const struct raft_request_vote_result *result) {
    return result->pre_vote == 1;
}

/* All versions send the values of a raft_tribool, so that they can run in one cluster. */
static inline void pass_vote_result(message_bytes *bytes, struct raft_request_vote_result *m) {
    PASS(m->term), PASS(m->vote_granted), SET_VERSION(m, 2);
#ifdef TO_RAFT_TRIBOOL
    PASS(m->pre_vote);
#else
    m->pre_vote = read_or_write(bytes, m->pre_vote ? 1 : 2) == 1;
#endif
}

static inline void pass_append_result(message_bytes *bytes, struct raft_append_entries_result *m) {
    PASS(m->term), PASS(m->rejected), PASS(m->last_log_index);
#if RAFT_APPEND_ENTRIES_RESULT_VERSION >= 1
    if (!bytes->reading || bytes->size < bytes->end) PASS(m->features), SET_VERSION(m, 1);
#endif
}

/* Reads or writes all of a message but its entries, its members, and its state. */
static inline void pass_fields(message_bytes *bytes, struct raft_message *message) {
    PASS(message->type);
    if (message->type == RAFT_IO_REQUEST_VOTE) {
        struct raft_request_vote *m = &message->request_vote;
        PASS(m->term), PASS(m->candidate_id), PASS(m->last_log_index), PASS(m->last_log_term);
        PASS(m->disrupt_leader), PASS(m->pre_vote), SET_VERSION(m, 2);
    } else if (message->type == RAFT_IO_REQUEST_VOTE_RESULT) {
        pass_vote_result(bytes, &message->request_vote_result);
    } else if (message->type == RAFT_IO_APPEND_ENTRIES) {
        struct raft_append_entries *m = &message->append_entries;
        PASS(m->term), PASS(m->prev_log_index), PASS(m->prev_log_term), PASS(m->leader_commit);
        PASS(m->n_entries);
    } else if (message->type == RAFT_IO_APPEND_ENTRIES_RESULT) {
        pass_append_result(bytes, &message->append_entries_result);
    } else if (message->type == RAFT_IO_INSTALL_SNAPSHOT) {
        struct raft_install_snapshot *m = &message->install_snapshot;
        PASS(m->term), PASS(m->last_index), PASS(m->last_term), PASS(m->conf_index);
    } else if (message->type == RAFT_IO_TIMEOUT_NOW) {
        struct raft_timeout_now *m = &message->timeout_now;
        PASS(m->term), PASS(m->last_log_index), PASS(m->last_log_term);
    }
}

/* `i` counts only the voters of the configuration. */
static inline bool has_vote_of(const struct raft *candidate, unsigned i) {
    return candidate->candidate_state.votes[i];
}

/* `i` counts all servers of the configuration. */
static inline raft_index match_index_of(const struct raft *leader, unsigned i) {
    return leader->leader_state.progress[i].match_index;
}

static inline raft_time earlier(raft_time first, raft_time second) {
    return first < second ? first : second;
}

/* Returns the time of a leader's next quorum check or heartbeat, or 0 if it has other work. */
static inline raft_time next_timeout_of_leader_ms(struct raft *leader) {
    enum { PROBE, PIPELINE }; /* of a follower's progress; the third state sends a snapshot */
    if (leader->leader_state.promotee_id != 0) return 0;
    raft_time next = leader->election_timer_start + leader->election_timeout;
    for (unsigned i = 0; i < leader->configuration.n; ++i) {
        const struct raft_server *member = &leader->configuration.servers[i];
        if (member->id == leader->id || member->role == RAFT_SPARE) continue;
        const struct raft_progress *progress = &leader->leader_state.progress[i];
        const bool has_all = progress->next_index == raft_last_index(leader) + 1;
        if (progress->state != PROBE && !(progress->state == PIPELINE && has_all)) return 0;
        next = earlier(next, progress->last_send + leader->heartbeat_timeout);
    }
    return next;
}

/* Returns the time before which the library's tick does nothing. An answer that is too early only
 * makes the simulation slower. */
static inline raft_time next_timeout_ms(struct raft *raft, raft_time now_ms) {
    if (raft->transfer != NULL || raft->state == RAFT_UNAVAILABLE) return 0;
    if (raft->state == RAFT_LEADER) return next_timeout_of_leader_ms(raft);
    if (raft->state == RAFT_CANDIDATE)
        return raft->election_timer_start + raft->candidate_state.randomized_election_timeout;
    for (unsigned i = 0; i < raft->configuration.n; ++i) {
        const struct raft_server *member = &raft->configuration.servers[i];
        if (member->id == raft->id && member->role == RAFT_VOTER)
            return raft->election_timer_start + raft->follower_state.randomized_election_timeout;
    }
    return now_ms + raft->election_timeout; /* a non-voter never starts an election */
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
