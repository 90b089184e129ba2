/* A Raft for one server that uses what version 2 added: an option, a key, report(), and log(). */
#include <stdlib.h>
#include <string.h>
#include <whitewater.h>

typedef struct {
    ww_harness *harness;
    uint64_t term, last, commit;
    int forgets;
} server;

static void append(server *s, uint32_t kind, ww_bytes data) {
    ww_entry entry = {.term = s->term, .kind = kind, .data = data};
    ww_key key = {{"term", 4}, {&s->term, sizeof s->term}};
    ww_save save = {sizeof save, 1, s->term, 0, ++s->last, &entry, 1, .keys = &key, .key_count = 1};
    s->harness->save(s->harness, &save);
    s->commit = s->last;
    s->harness->log(s->harness, "appended");
}

static void *start(ww_harness *harness, const ww_start *from) {
    server *s = malloc(sizeof *s);
    *s = (server){harness, from->term + 1, from->entry_count, 0, !strcmp(from->options[0], "on")};
    if (from->term > 0 && (from->key_count != 1 || memcmp(from->keys->value.data, &from->term, 8)))
        harness->fail(harness, "the key is lost");
    append(s, WW_NOOP, (ww_bytes){NULL, 0});
    for (size_t i = 0; i < from->entry_count; ++i)
        if (from->entries[i].kind == WW_COMMAND) harness->apply(harness, 0, from->entries[i].data);
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    if (event->kind != WW_PROPOSE) return;
    if (s->forgets) s->commit = 0, s->harness->report(s->harness); /* harmless, so only advice */
    append(s, WW_COMMAND, event->data);
    s->harness->apply(s->harness, s->last, event->data);
}

static void status(void *self, ww_status *out) {
    server *s = self;
    out->role = WW_LEADER, out->leader = 1, out->term = s->term, out->commit_index = s->commit;
}

const ww_raft *whitewater_raft(void) {
    static const ww_option option = {"forgets", "off on"};
    static const ww_raft raft = {sizeof raft, WW_HEADER_VERSION, "second", "2", .start = start,
                                 .step = step, .status = status, .crash = free,
                                 .obeys = WW_OBEYS_BATCH, .options = &option, .option_count = 1};
    return &raft;
}
