/* An adapter that exceeds budgets, for signatures.txt. It is no Raft: its three servers only play
 * roles, and tell too little for the safety checks to notice. n1 leads without hearing from anyone.
 * n2 starts elections early. n3 lets them disturb it, although it hears from n1. */
#include <stdlib.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint32_t id, role;
    uint64_t term, ticks, next_tick;
} server;

static void enter(server *s, uint64_t term, uint32_t vote, uint32_t role) {
    s->term = term;
    s->role = role;
    s->harness->save(s->harness, &(ww_save){sizeof(ww_save), vote, term});
}

static void send(server *s, uint32_t to, uint32_t kind, uint64_t term) {
    ww_message message = {.struct_size = sizeof message, .to = to, .kind = kind, .term = term};
    message.data = (ww_bytes){kind == WW_REQUEST_VOTE ? "v" : "", kind == WW_REQUEST_VOTE};
    s->harness->send(s->harness, &message);
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    *s = (server){harness, from->id, WW_FOLLOWER, 0, 0, from->now_us + 1000};
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    if (event->kind == WW_MESSAGE && event->data.size > 0) enter(s, s->term + 1, 0, WW_FOLLOWER);
    if (event->kind != WW_TICK) return;
    s->next_tick = event->now_us + (s->id == 1 ? 4000 : 40000);
    ++s->ticks;
    if (s->id == 1) {
        if (s->ticks % 300 == 1) {
            send(s, 3, WW_OTHER_MESSAGE, 0);
            enter(s, s->term + 1000, 1, WW_LEADER);
        }
        if (s->ticks % 300 == 0) s->role = WW_FOLLOWER;
        send(s, 3, WW_APPEND_ENTRIES, s->term);
    } else if (s->id == 2 && s->role == WW_FOLLOWER) {
        enter(s, s->term + 1, 2, WW_CANDIDATE);
        send(s, 3, WW_REQUEST_VOTE, s->term);
    } else {
        s->role = WW_FOLLOWER;
    }
}

static void status(void *self, ww_status *out) {
    server *s = self;
    out->role = s->role;
    out->term = s->term;
    out->next_tick_us = s->next_tick;
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "wasteful", "1",
                                 WW_SUPPORTS_CHECK_QUORUM, .start = start, .step = step,
                                 .status = status, .crash = free};
    return &raft;
}
