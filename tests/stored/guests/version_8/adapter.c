/* Two servers that greet each other twice. A greeting shows that the cluster has formed. */
#include <whitewater.h>

static void *start(ww_harness *harness, const ww_start *from) {
    ww_message hello = {sizeof hello, 3 - from->id, WW_PRE_VOTE, .term = 1, .last_term = 1};
    harness->send(harness, &hello);
    hello.is_retransmission = 1;
    harness->send(harness, &hello);
    return harness;
}

static void step(void *server, const ww_event *event) {
    ww_harness *harness = server;
    if (event->kind == WW_MESSAGE) harness->formed(harness);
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
                                 .name = "eighth",
                                 .supports = WW_FORMS_CLUSTER | WW_RETRANSMITS | WW_LIMITS_BYTES,
                                 .start = start,
                                 .step = step,
                                 .status = status,
                                 .crash = crash};
    return &raft;
}
