/* A whole server in which n1 always leads. It never reads its file, so a restart resets its
 * revision. The operation `tidy` stalls a thread, and makes the watcher miss a revision. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include <whitewater.h>

typedef struct {
    ww_harness *h;
    uint64_t id, revision, number;
    int file;
} server;

static void *start(ww_harness *h, const ww_start *from) {
    char path[4096];
    server *s = malloc(sizeof *s);
    snprintf(path, sizeof path, "%s/db", from->folder);
    *s = (server){h, from->id, 0, from->file_count > 0 ? from->files[0].number : from->next_file,
                  open(path, O_RDWR | O_CREAT, 0600)};
    if (from->file_count == 0)
        h->change_file(h, &(ww_file_change){sizeof(ww_file_change), WW_CREATE_FILE,
                                            .file = s->number, .folder = 1, .name = "db"});
    h->log(h, "WARN found no revision");
    for (int i = 0; i < 50; ++i) h->log(h, "routine");
    return s;
}

static void step(void *self, const ww_event *event) {
    server *s = self;
    ww_harness *h = s->h;
    if (event->kind == WW_OPERATION) {
        ++s->revision;
        h->log(h, "tidying up");
        h->stall(h, 5000, "tidy.c:7");
    }
    if (event->kind != WW_REQUEST) return;
    if (event->request->kind == WW_GET) {
        h->answer(h, &(ww_answer){sizeof(ww_answer), WW_NO_MATCH, event->id});
        return;
    }
    const ww_bytes value = event->request->value;
    if (pwrite(s->file, value.data, value.size, 0) < 0) abort();
    h->change_file(h, &(ww_file_change){sizeof(ww_file_change), WW_WRITE, 0, s->number, 0, value});
    h->send(h, &(ww_message){sizeof(ww_message), .to = 2, .data = value, .text = "tcp 1>2"});
    h->observe(h, &(ww_observation){sizeof(ww_observation), "revision", ++s->revision, value, 1});
    h->answer(h, &(ww_answer){sizeof(ww_answer), WW_DONE, event->id});
}

static void status(void *self, ww_status *out) {
    const server *s = self;
    out->role = s->id == 1 ? WW_LEADER : WW_FOLLOWER;
    out->term = 1;
    out->commit_index = s->revision;
}

static void crash(void *self) {
    close(((server *)self)->file);
    free(self);
}

const ww_raft *whitewater_raft(void) {
    static const ww_raft raft = {
        sizeof raft, WW_HEADER_VERSION, "hidden", "1", .start = start, .step = step,
        .status = status, .crash = crash, .requests = WW_GET | WW_PUT, .operations = "tidy",
        .supports = WW_SUPPORTS_FILES | WW_OWN_STATE | WW_HIDDEN_LOG};
    return &raft;
}
