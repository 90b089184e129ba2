/* Reads the state of a server for the harness. */
#ifndef STATUS_H
#define STATUS_H

#include "server.h"
#include "version.h"

static uint32_t role_of(const struct raft *raft) {
    if (raft->state == RAFT_LEADER) return WW_LEADER;
    if (raft->state != RAFT_CANDIDATE) return WW_FOLLOWER; /* also while it closes */
    return raft->candidate_state.in_pre_vote ? WW_PRE_CANDIDATE : WW_CANDIDATE;
}

/* A stand-by is a learner. A spare gets no entries, so it doesn't count as a member. */
static void list_members(server *self, ww_status *out) {
    const struct raft *raft = &self->raft;
    unsigned voters = 0;
    for (unsigned i = 0; i < raft->configuration.n; ++i) {
        const struct raft_server *member = &raft->configuration.servers[i];
        if (member->role == RAFT_SPARE) continue;
        const bool is_voter = member->role == RAFT_VOTER;
        const uint32_t place = out->member_count++;
        self->members[place] = (ww_member){member->id, is_voter};
        if (out->role == WW_LEADER) self->match_index[place] = match_index_of(raft, i);
        if (out->role == WW_CANDIDATE) self->votes[place] = is_voter && has_vote_of(raft, voters++);
        if (out->role == WW_FOLLOWER && member->id == raft->id && !is_voter) out->role = WW_LEARNER;
    }
    if (out->member_count > 0) out->members = self->members;
}

static void status(void *server_, ww_status *out) {
    server *self = server_;
    const struct raft *raft = &self->raft;
    if (self->final_status.struct_size != 0) {
        *out = self->final_status;
        return;
    }
    out->role = role_of(raft), out->term = raft->current_term, out->leader = leader(self);
    out->commit_index = raft->commit_index, out->applied_index = raft->last_applied;
    out->next_tick_us = self->alarm_us;
    list_members(self, out);
    if (out->role == WW_CANDIDATE) out->votes_received = self->votes;
    if (out->role == WW_LEADER) out->match_index = self->match_index;
}

#endif
