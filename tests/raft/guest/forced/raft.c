/* Lets an operator force a new cluster of the Raft in faulty_raft.c.
 *
 * A server records its commit index when its log grows. The option `keeps` chooses among three
 * correct tools, and the variable BUGS plants a mistake. */
#include <stdio.h>

#define whitewater_raft plain_raft  // NOLINT(readability-identifier-naming)
#include "../../../tools/whitewater/project/faulty_raft.c"  // NOLINT(bugprone-suspicious-include)
#undef whitewater_raft

static uint64_t saved_commit(const ww_start* from) {
    char digits[24] = "0";
    if (from->key_count > 0) memcpy(digits, from->keys[0].value.data, from->keys[0].value.size);
    return strtoull(digits, NULL, 10);
}

/* Like hashicorp's RecoverCluster, this takes the whole log for committed. */
static void snapshot_whole_log(server* s) {
    commit_up_to(s, s->last);
    const ww_bytes state = s->harness->state(s->harness, s->last);
    const ww_save save = {sizeof save, s->voted_for, s->term, .keeps_log = 1,
                          .snapshot = {s->last, s->log[s->last].term, state}};
    s->harness->save(s->harness, &save);
}

/* Like etcd, this appends an entry in the same term, whose ID the old cluster may have used. */
static void cut_at(server* s, uint64_t commit) {
    cut_after(s, commit);
    push(s, (ww_entry){.term = s->term, .kind = WW_NOOP});
    save_from(s, s->last, true);
}

static void force_cluster(server* s, const ww_start* from) {
    const char* keeps = from->options[0];
    if (strcmp(keeps, "snapshot") == 0) snapshot_whole_log(s);
    if (strcmp(keeps, "committed") == 0)
        cut_at(s, saved_commit(from) - (BUG("drops_a_commit") ? 1 : 0));
    if (BUG("repeats_a_command")) {
        push(s, s->log[2]);
        save_from(s, s->last, true);
    }
    s->deadline = 0;
    if (!BUG("never_ends")) s->harness->leave(s->harness);
}

static void* start_or_force(ww_harness* harness, const ww_start* from) {
    server* s = start(harness, from);
    s->commit = from->snapshot.index;
    if (from->forces_cluster) force_cluster(s, from);
    if (BUG("forgets_later") && from->incarnation == 4) cut_at(s, 2);
    return s;
}

static void step_and_record(void* self, const ww_event* event) {
    server* s = self;
    const uint64_t last = s->last;
    step(s, event);
    if (s->last == last) return;
    char digits[24];
    const int size =
        snprintf(digits, sizeof digits, BUG("signs_the_key") ? "+%u" : "%u", (unsigned)s->commit);
    const ww_key key = {{WW_COMMITTED_KEY, strlen(WW_COMMITTED_KEY)}, {digits, (size_t)size}};
    const ww_save save = {sizeof save, s->voted_for, s->term, .keys = &key, .key_count = 1};
    s->harness->save(s->harness, &save);
}

static void status_with_members(void* self, ww_status* out) {
    static const ww_member with_learner[] = {{2, 0}, {3, 1}};
    const server* s = self;
    status(self, out);
    if (s->peer_count > 1) return;
    out->match_index = s->match + s->settings.id;
    out->votes_received = s->votes + s->settings.id;
    if (!BUG("keeps_a_learner")) return;
    out->match_index = NULL;
    out->votes_received = NULL;
    out->members = with_learner;
    out->member_count = 2;
}

const ww_raft* whitewater_raft(void) {
    static const ww_option keeps = {"keeps", "committed log snapshot"};
    static ww_raft raft;
    raft = *plain_raft();
    raft.supports = WW_SUPPORTS_FORCED_CLUSTER;
    if (BUG("keeps_a_learner")) raft.supports |= WW_SUPPORTS_MEMBERSHIP;
    raft.options = &keeps;
    raft.option_count = 1;
    raft.start = start_or_force;
    raft.step = step_and_record;
    raft.status = status_with_members;
    return &raft;
}
