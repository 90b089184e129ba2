/* A guest whose every text is markup and escape codes. It gives up at its third tick. */
#include <stdint.h>
#include <stdlib.h>
#include <whitewater.h>

#define RUDE "</pre></title><img src=x onerror=alert(1)><script>alert(2)</script>&amp;\"' \033[2J"

typedef struct {
    ww_harness *harness;
    uint32_t id;
    uint64_t now, ticks;
} server;

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    *s = (server){harness, from->id, from->now_us, 0};
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    if (event->kind != WW_TICK) return;
    s->now = event->now_us;
    if (++s->ticks == 3) {
        s->harness->fail(s->harness, "gave up: " RUDE);
        return;
    }
    s->harness->log(s->harness, s->ticks == 1 ? "first tick" : "second tick: " RUDE);
    const ww_message message = {.struct_size = sizeof message,
                                .to = s->id == 1 ? 2 : 1,
                                .kind = WW_PLAIN_MESSAGE,
                                .text = s->ticks == 1 ? "MsgPing" : "MsgPong"};
    if (getenv("RUDE_SENDS")) s->harness->send(s->harness, &message);
}

static void status(void *self, ww_status *out) {
    const server *s = self;
    out->role = WW_FOLLOWER;
    out->next_tick_us = s->now + 50000;
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {.struct_size = sizeof raft,
                                 .header_version = WW_HEADER_VERSION,
                                 .name = "<i>rude</i>",
                                 .version = "1",
                                 .start = start,
                                 .step = step,
                                 .status = status,
                                 .crash = free};
    return &raft;
}
