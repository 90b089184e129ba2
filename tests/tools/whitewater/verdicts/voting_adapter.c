/* A Raft that only elects, and so has an empty log. The environment variable ODD names a mistake. */
#include <stdlib.h>
#include <string.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint32_t id, size, role, vote, votes;
    uint64_t term, now, due, random, shortest, longest, heartbeat;
} server;

typedef struct { uint64_t kind, term, is_granted; } message;

static int is(const char *odd) { return getenv("ODD") && strcmp(getenv("ODD"), odd) == 0; }

static void wait_for_leader(server *s) {
    s->random = s->random * 6364136223846793005U + 1442695040888963407U;
    uint64_t ms = s->shortest + (s->random >> 33) % (s->longest - s->shortest + 1);
    if (is("seconds")) ms = ms / 1000 * 1000;
    if (is("no_range")) ms = s->shortest + (ms - s->shortest) / 1000 * 1000;
    s->due = s->now + ms * 1000 + 1;
    if (is("same_seed")) s->due += s->term * s->id % 3 * 50; /* as if a sync came first */
}

static void save(server *s) {
    const ww_save hard_state = {sizeof hard_state, s->vote, s->term};
    s->harness->save(s->harness, &hard_state);
}

static void send(server *s, uint32_t to, uint32_t kind, int is_granted) {
    const message body = {kind, s->term, is_granted};
    ww_message out = {sizeof out, to, kind, WW_NOT_TOLD, {&body, sizeof body}, s->term};
    if (kind == WW_REQUEST_VOTE_REPLY) out.accepted = is_granted ? WW_ACCEPTED : WW_REJECTED;
    if (is("no_kinds")) out.kind = WW_OTHER_MESSAGE;
    s->harness->send(s->harness, &out);
}

static void tick(server *s) {
    if (s->role == WW_LEADER) {
        s->due = s->now + (is("no_heartbeat") ? s->heartbeat / 1000 : s->heartbeat) * 1000;
        if (is("no_heartbeat")) return;
    } else {
        s->role = WW_CANDIDATE, s->vote = s->id, s->votes = 1, ++s->term;
        save(s);
        wait_for_leader(s);
        if (s->size == 1) s->role = WW_LEADER;
    }
    for (uint32_t to = 1; to <= s->size; ++to)
        if (to != s->id) send(s, to, s->role == WW_LEADER ? WW_APPEND_ENTRIES : WW_REQUEST_VOTE, 0);
}

static void receive(server *s, uint32_t from, message m) {
    if (m.term > s->term) s->term = m.term, s->vote = 0, s->role = WW_FOLLOWER, save(s);
    if (m.term < s->term) return;
    if (m.kind == WW_APPEND_ENTRIES) s->role = WW_FOLLOWER, wait_for_leader(s);
    if (m.kind == WW_REQUEST_VOTE) {
        if (s->vote == 0) s->vote = from, save(s), wait_for_leader(s);
        send(s, from, WW_REQUEST_VOTE_REPLY, s->vote == from);
    }
    if (m.is_granted && s->role == WW_CANDIDATE && 2 * ++s->votes > s->size)
        s->role = WW_LEADER, tick(s);
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    *s = (server){harness, from->id, from->member_count, WW_FOLLOWER, from->voted_for, 0,
                  from->term, from->now_us, 0, is("same_seed") ? 7 : from->seed,
                  from->election_timeout_min_ms, from->election_timeout_max_ms,
                  from->heartbeat_interval_ms};
    wait_for_leader(s);
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    message m;
    s->now = event->now_us;
    if (event->kind == WW_TICK) tick(s);
    if (event->kind == WW_PROPOSE) s->harness->refuse(s->harness, event->id, 0);
    if (event->kind != WW_MESSAGE) return;
    memcpy(&m, event->data.data, sizeof m);
    receive(s, event->peer, m);
}

static void status(void *self, ww_status *out) {
    const server *s = self;
    out->role = s->role;
    out->term = s->term;
    static const ww_member all[] = {{1, 1}, {2, 1}, {3, 1}, {4, 1}};
    if (is("all_vote")) out->members = all, out->member_count = s->size;
    out->next_tick_us = is("postpones") ? s->now + 200000 : s->due;
    if (is("no_tick")) out->next_tick_us = 0;
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "voting", "1",
                                 WW_SUPPORTS_LEARNERS, .start = start,
                                 .step = step, .status = status, .crash = free};
    return &raft;
}
