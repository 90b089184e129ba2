/* A sole leader that keeps its commands in a real file, and syncs it unless it is told not to. */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <whitewater.h>

enum { most = 100 };
static struct { unsigned char size; char data[255]; } records[most];
static ww_entry entries[most];
static uint64_t last, number;
static int file, syncs;

static ww_entry *entry_at(uint64_t at) {
    entries[at] = (ww_entry){1, WW_COMMAND, 0, {records[at].data, records[at].size}};
    return &entries[at];
}

static void *start(ww_harness *h, const ww_start *from) {
    char path[4096];
    if (from->folder == NULL) return NULL;
    snprintf(path, sizeof path, "%s/log", from->folder);
    syncs = strcmp(from->options[0], "synced") == 0;
    file = open(path, O_RDWR | O_CREAT, 0600);
    number = from->file_count > 0 ? from->files[0].number : from->next_file;
    if (from->file_count == 0)
        h->change_file(h, &(ww_file_change){sizeof(ww_file_change), WW_CREATE_FILE, .file = number,
                                            .folder = 1, .name = "log"});
    last = (uint64_t)read(file, records, sizeof records) / sizeof *records;
    for (uint64_t at = 0; at < last; ++at) entry_at(at);
    h->recovered(h, &(ww_save){sizeof(ww_save), 1, 1, 0, 1, entries, last});
    for (uint64_t at = 0; at < last; ++at) h->apply(h, at + 1, entries[at].data);
    return h;
}

static void step(void *self, const ww_event *event) {
    ww_harness *h = self;
    ww_file_change change = {sizeof change, WW_WRITE, event->disk_faults & WW_WRITES_FAIL, number,
                             last * sizeof *records, {&records[last], sizeof *records}};
    if (event->kind == WW_SHUT_DOWN) h->leave(h);
    if (event->kind != WW_PROPOSE || event->data.size > 255 || last == most) return;
    records[last].size = (unsigned char)event->data.size;
    memcpy(records[last].data, event->data.data, event->data.size);
    h->intend(h, &(ww_save){sizeof(ww_save), 0, 0, last + 1, last + 1, entry_at(last), 1});
    h->change_file(h, &change);
    if (change.error != 0 || write(file, change.data.data, change.data.size) < 0) {
        h->halt(h, "cannot write");
        return;
    }
    if (syncs) h->change_file(h, &(ww_file_change){sizeof change, WW_SYNC_DATA, .file = number});
    h->settle(h, ++last, NULL);
    h->loaded(h, last, entry_at(last - 1), NULL);
    h->apply(h, last, event->data);
}

static void status(void *self, ww_status *out) {
    (void)self;
    out->role = WW_LEADER, out->term = 1, out->commit_index = last;
}

static void crash(void *self) {
    (void)self;
    close(file);
}

const ww_raft *whitewater_raft(void) {
    static const ww_option store = {"store", "none synced lazy"};
    static const ww_raft raft = {
        sizeof raft, WW_HEADER_VERSION, "sixth", "6", .start = start, .step = step,
        .status = status, .crash = crash, .options = &store, .option_count = 1,
        .supports = WW_RESUMES_TERM | WW_SUPPORTS_FILES | WW_SUPPORTS_SHUTDOWN,
        .files_option = "store"};
    return &raft;
}
