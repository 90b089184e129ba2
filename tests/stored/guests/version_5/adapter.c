/* A sole leader that wraps its commands. After a restart, it crashes, and names their wrapper. */
#include <stdio.h>
#include <string.h>
#include <whitewater.h>

static const uint64_t term = WW_TERM(1, 1);
static uint64_t last;

static void *start(ww_harness *harness, const ww_start *from) {
    static const char *const frames[] = {"check", "load", "start"};
    char message[100];
    last = from->entry_count;
    if (last > 0) {
        sprintf(message, "entry 1 is of %.*s", (int)from->entries->tag,
                (const char *)from->entries->data.data);
        harness->crashed(harness, &(ww_crash){sizeof(ww_crash), "panic", message, frames, 3});
        return harness;
    }
    harness->save(harness, &(ww_save){sizeof(ww_save), 1, term});
    harness->report_status(harness, &(ww_status){sizeof(ww_status), WW_CANDIDATE, 0, term});
    return harness;
}

static void step(void *self, const ww_event *event) {
    ww_harness *harness = self;
    char data[1000] = "session";
    const ww_entry entry = {term, WW_WRAPPED_COMMAND, 7, {data, 7 + event->data.size}};
    if (event->kind != WW_PROPOSE || entry.data.size > sizeof data) return;
    memcpy(data + 7, event->data.data, event->data.size);
    harness->save(harness, &(ww_save){sizeof(ww_save), 1, term, 0, ++last, &entry, 1});
    harness->apply(harness, last, event->data);
}

static void status(void *self, ww_status *out) {
    (void)self;
    out->role = WW_LEADER, out->term = term, out->commit_index = last;
}

static void crash(void *self) { (void)self; }

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {
        sizeof raft, WW_HEADER_VERSION, "fifth", "5", .start = start, .step = step,
        .status = status, .crash = crash,
        .supports = WW_RESUMES_TERM | WW_PAIRED_TERMS | WW_PRIORITIES | WW_LEARNERS_NEVER_STAND};
    return &raft;
}
