/* An adapter that provokes the findings of signatures.txt. Alone, a server leads and is correct,
 * until it does what the environment variable FAULT names: "crash tick" crashes in the first tick.
 * In a larger cluster, the servers are followers, unless a transfer needs a leader. */
#define _POSIX_C_SOURCE 200809L
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <whitewater.h>

void __assert_fail(const char *, const char *, unsigned, const char *);

typedef struct {
    ww_harness *harness;
    uint32_t id, leads;
    uint64_t term, last, now, read;
    size_t size; /* of the command that is saved last but not applied */
    char command[256];
} server;

static char how[32], when[32];
static unsigned message_kind; /* the third word of FAULT */
static uint64_t starts;

static int is(const char *name) { return strcmp(how, name) == 0; }

static void save(server *s, uint64_t id, const ww_entry *entry) {
    ww_save save = {sizeof save, s->id, s->term, id, entry ? ++s->last : 0, entry, entry ? 1 : 0};
    s->harness->save(s->harness, &save);
}

static void lead(server *s) {
    save(s, 0, &(ww_entry){.term = ++s->term, .kind = WW_NOOP});
}

static void send(server *s, uint32_t to) {
    ww_message message = {.struct_size = sizeof message, .to = to, .kind = message_kind};
    s->harness->send(s->harness, &message);
}

static void go_wrong(server *s, const char *now) {
    if (strcmp(when, now) != 0) return;
    if (is("crash")) raise(SIGSEGV);
    if (is("abort")) abort();
    if (is("divide")) raise(SIGFPE);
    if (is("exit")) _exit(3);
    if (is("assert")) __assert_fail("term > 0", "src/raft.c", 7, "raft_step");
    while (is("hang")) {}
    if (is("fail")) s->harness->fail(s->harness, "out of memory");
    if (is("receiver")) send(s, 77);
    if (is("state")) s->harness->apply(s->harness, 99, (ww_bytes){"x", 1});
    if (is("snapshot")) s->harness->restore(s->harness, 99, (ww_bytes){"x", 1});
    if (is("hole")) s->last += 5, lead(s);
    if (is("remember") && starts % 2 == 0) lead(s);
    if (is("sync"))
        for (int i = 0; i < 8; ++i) save(s, 0, NULL);
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    const int leads = from->id == 1 && (from->member_count == 1 || strcmp(when, "transfer") == 0);
    *s = (server){harness, from->id, leads, from->term, 0, from->now_us};
    ++starts;
    if (s->leads) lead(s);
    else if (strcmp(when, "message") == 0) send(s, s->id == 1 ? 2 : 1);
    if (strcmp(when, "saved") == 0) save(s, 1, NULL);
    go_wrong(s, "start");
    return s;
}

static void step(void *self, const ww_event *event) {
    static const char *const names[] = {"",     "tick",    "message",  "saved",   "proposal",
                                        "read", "members", "transfer", "snapshot"};
    server *s = self;
    s->now = event->now_us;
    go_wrong(s, event->kind <= WW_SNAPSHOT_TAKEN ? names[event->kind] : "");
    if (!s->leads) return;
    if (event->kind == WW_PROPOSE && s->size == 0 && event->data.size <= sizeof s->command) {
        save(s, 0, &(ww_entry){.term = s->term, .kind = WW_COMMAND, .data = event->data});
        memcpy(s->command, event->data.data, s->size = event->data.size);
    }
    if (event->kind == WW_READ) s->read = event->id;
    if (is("delay") && event->kind != WW_TICK) return;
    if (s->size != 0) {
        s->harness->apply(s->harness, s->last, (ww_bytes){s->command, s->size});
        if (strcmp(when, "snapshot") == 0) s->harness->take_snapshot(s->harness, s->last);
    }
    if (s->read != 0) s->harness->serve_read(s->harness, s->read, s->last);
    s->size = s->read = 0;
}

static void status(void *self, ww_status *out) {
    server *s = self;
    out->role = s->leads ? WW_LEADER : WW_FOLLOWER;
    out->leader = s->leads ? s->id : 0;
    out->term = s->term;
    out->commit_index = out->applied_index = s->last - (s->size != 0);
    out->next_tick_us = s->now + 50000;
}

const ww_raft *whitewater_raft(void) {
    static ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "faulty", "1", WW_SUPPORTS_READS,
                           .start = start, .step = step, .status = status, .crash = free};
    const char *fault = getenv("FAULT");
    sscanf(fault ? fault : "", "%31s %31s %u", how, when, &message_kind);
    if (strcmp(when, "members") == 0) raft.supports |= WW_SUPPORTS_MEMBERSHIP;
    if (strcmp(when, "transfer") == 0) raft.supports |= WW_SUPPORTS_TRANSFER;
    if (strcmp(when, "snapshot") == 0) raft.supports |= WW_SUPPORTS_SNAPSHOTS;
    return &raft;
}
