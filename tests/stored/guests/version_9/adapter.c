/* n1 dials n2, and writes one byte. n2 gives up when it has that, which shows that it came. */
#include <whitewater.h>

static void act(ww_harness *harness, uint32_t to, uint64_t stream, uint32_t action) {
    ww_message message = {sizeof message, to, WW_PLAIN_MESSAGE, .data = {"x", 1}, .stream = stream,
                          .stream_action = action};
    harness->send(harness, &message);
}

static void *start(ww_harness *harness, const ww_start *from) {
    if (from->id == 1) act(harness, 2, 7, WW_STREAM_CONNECT);
    return harness;
}

static void step(void *server, const ww_event *event) {
    ww_harness *harness = server;
    if (event->kind == WW_STREAM_CONNECT) act(harness, event->peer, event->id, WW_STREAM_ACCEPT);
    if (event->kind == WW_STREAM_ACCEPT) act(harness, event->peer, event->id, WW_STREAM_WRITE);
    if (event->kind == WW_STREAM_WRITE) harness->fail(harness, "the write has arrived");
}

static void status(void *server, ww_status *out) {
    (void)server;
    out->role = WW_FOLLOWER;
}

static void crash(void *server) {
    (void)server;
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {.struct_size = sizeof raft,
                                 .header_version = WW_HEADER_VERSION,
                                 .name = "ninth",
                                 .supports = WW_SUPPORTS_STREAMS,
                                 .start = start,
                                 .step = step,
                                 .status = status,
                                 .crash = crash};
    return &raft;
}
