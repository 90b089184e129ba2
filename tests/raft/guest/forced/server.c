/* A whole server that is alone, and has one register of one byte. A static variable stands for its
 * disk. The variable BUGS says what it does in a forced cluster. */
#include <stdlib.h>
#include <string.h>
#include <whitewater.h>

static struct {
    char values[256]; /* after each write */
    uint8_t writes;
} disk;
static uint64_t incarnation;

static int does(const char* name) {
    const char* bugs = getenv("BUGS");
    return bugs != NULL && strstr(bugs, name) != NULL;
}

static void* start(ww_harness* harness, const ww_start* from) {
    incarnation = from->incarnation;
    if (incarnation == 1) disk.writes = 0;
    if (from->forces_cluster && does("drops_a_write")) --disk.writes;
    if (from->forces_cluster && does("invents_a_value")) disk.values[disk.writes] = '?';
    if (incarnation == 3 && does("forgets_later")) --disk.writes;
    if (incarnation == 3 && does("revives_a_write")) ++disk.writes;
    return harness;
}

static void step(void* self, const ww_event* event) {
    ww_harness* harness = self;
    if (event->kind == WW_SHUT_DOWN) harness->leave(harness);
    if (event->kind != WW_REQUEST) return;
    if (event->request->kind == WW_PUT)
        disk.values[++disk.writes] = *(const char*)event->request->value.data;
    const ww_bytes value = {&disk.values[disk.writes], 1};
    const ww_observation seen = {sizeof seen, "revision", disk.writes, value};
    const ww_answer answer = {sizeof answer, WW_DONE, event->id, value};
    harness->observe(harness, &seen);
    harness->answer(harness, &answer);
}

static void status(void* self, ww_status* out) {
    static const ww_member members[] = {{1, 1}, {2, 0}};
    (void)self;
    out->role = WW_LEADER;
    out->term = incarnation;
    out->applied_index = disk.writes;
    out->members = members;
    out->member_count = incarnation == 3 && does("finds_a_learner") ? 2 : 1;
}

static void crash(void* self) {
    (void)self;
}

const ww_raft* whitewater_raft(void) {
    static const ww_raft raft = {.struct_size = sizeof raft,
                                 .header_version = WW_HEADER_VERSION,
                                 .name = "register",
                                 .supports = WW_OWN_STATE | WW_HIDDEN_LOG | WW_SUPPORTS_FILES |
                                             WW_SUPPORTS_SHUTDOWN | WW_SUPPORTS_MEMBERSHIP |
                                             WW_SUPPORTS_FORCED_CLUSTER,
                                 .start = start,
                                 .step = step,
                                 .status = status,
                                 .crash = crash,
                                 .requests = WW_GET | WW_PUT};
    return &raft;
}
