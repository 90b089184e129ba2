/* A single server with one register in memory. The operation `forget` loses it. */
#include <stdlib.h>
#include <string.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint64_t revision;
    char value[64];
    size_t size;
} Server;

static void *start(ww_harness *harness, const ww_start *from) {
    Server *server = calloc(1, sizeof *server);
    (void)from;
    server->harness = harness;
    return server;
}

static void step(void *to, const ww_event *event) {
    Server *server = to;
    if (event->kind == WW_OPERATION) server->size = 0;
    if (event->kind != WW_REQUEST) return;
    if (event->request->kind == WW_PUT) {
        server->size = event->request->value.size % sizeof server->value;
        memcpy(server->value, event->request->value.data, server->size);
        ++server->revision;
    }
    const ww_bytes value = {server->value, server->size};
    const ww_observation seen = {sizeof seen, "revision", server->revision, value, 0, 0, 0};
    const ww_answer answer = {sizeof answer, WW_DONE, event->id, value, 0};
    server->harness->observe(server->harness, &seen);
    server->harness->answer(server->harness, &answer);
}

static void status(void *server, ww_status *out) {
    (void)server;
    out->role = WW_LEADER;
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {.struct_size = sizeof raft,
                                 .header_version = WW_HEADER_VERSION,
                                 .name = "seventh",
                                 .supports = WW_OWN_STATE | WW_HIDDEN_LOG | WW_SUPPORTS_FILES,
                                 .start = start,
                                 .step = step,
                                 .status = status,
                                 .crash = free,
                                 .requests = WW_GET | WW_PUT,
                                 .operations = "forget"};
    return &raft;
}
