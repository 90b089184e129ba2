/* A server that names a file after the time of each start, and fails if that name is taken. */
#include <whitewater.h>

static void *start(ww_harness *harness, const ww_start *from) {
    static uint64_t last_name;
    if (from->incarnation > 1 && from->now_us <= last_name)
        harness->fail(harness, "the name is taken");
    last_name = from->now_us;
    return harness;
}

static void step(void *server, const ww_event *event) {
    (void)server;
    (void)event;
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
                                 .name = "thirteenth",
                                 .needs = WW_NEEDS_DISTINCT_TIMES,
                                 .start = start,
                                 .step = step,
                                 .status = status,
                                 .crash = crash};
    return &raft;
}
