/* A leader that fails at its first planned change, and says what version 4 has told it. */
#include <stdio.h>
#include <whitewater.h>

static ww_harness *first;

static void *start(ww_harness *harness, const ww_start *from) {
    if (from->id != 1) return harness;
    harness->save(harness, &(ww_save){sizeof(ww_save), 1, 1});
    return first = harness;
}

static void step(void *self, const ww_event *event) {
    const ww_change *change = event->data.data;
    char reason[100];
    if (event->kind != WW_CHANGE_STEP) return;
    sprintf(reason, "change %u of n%u, %u us late", change->kind, change->id,
            (unsigned)event->apply_delay_us);
    first->fail(self, reason);
}

static void status(void *self, ww_status *out) {
    out->role = self == first ? WW_LEADER : WW_FOLLOWER, out->term = self == first;
}

static void crash(void *self) { (void)self; }

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {
        sizeof raft, WW_HEADER_VERSION, "fourth", "4", .start = start, .step = step,
        .status = status, .crash = crash,
        .supports = WW_SUPPORTS_MEMBERSHIP | WW_PLANNED_CHANGES | WW_SUPPORTS_LATE_APPLYING};
    return &raft;
}
