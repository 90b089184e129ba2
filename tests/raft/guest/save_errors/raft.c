/* Lets the Raft of faulty_raft.c save in the background, and go on when a save fails.
 *
 * A leader sends its entries while it writes them, and all other messages wait for the latest save.
 * The option `reaction` chooses among three correct answers to WW_SAVE_FAILED. The variable BUGS
 * plants a wrong one. */
#include <stdint.h>

static uint64_t durable_entries(const void* self);
#define OWN_MATCH(s) durable_entries(s)
#define whitewater_raft plain_raft
#include "../../../tools/whitewater/project/faulty_raft.c"  // NOLINT(bugprone-suspicious-include)
#undef whitewater_raft

enum { MOST_OPEN_SAVES = 1 << 14 };

/* The harness that the Raft sees. */
typedef struct {
    ww_harness functions;
    ww_harness* real;
    server* raft;
    char reaction[8];
    bool is_silent;
    uint64_t last_save, ended_save, awaited_save;
    uint64_t last_save_of_vote; /* or of a new term */
    uint64_t on_disk;           /* the last entry there */
    struct {
        uint64_t first, last; /* of the entries; `first` is 0 if there are none */
    } open[MOST_OPEN_SAVES];
} storage;

/* Returns the last entry that is on disk, and that no open save replaces. */
static uint64_t stable_entries(const storage* disk) {
    uint64_t last = disk->on_disk;
    for (uint64_t id = disk->ended_save + 1; id <= disk->last_save; ++id) {
        const uint64_t first = disk->open[id % MOST_OPEN_SAVES].first;
        if (first != 0 && first <= last) last = first - 1;
    }
    return last;
}

static uint64_t durable_entries(const void* self) {
    return stable_entries((const storage*)((const server*)self)->harness);
}

static void save_in_background(ww_harness* harness, const ww_save* given) {
    storage* disk = (storage*)harness;
    ww_save save = *given;
    save.id = disk->awaited_save = ++disk->last_save;
    if (save.id - disk->ended_save >= MOST_OPEN_SAVES) abort();
    if (save.first_index == 0) disk->last_save_of_vote = save.id;
    disk->open[save.id % MOST_OPEN_SAVES].first = save.first_index;
    disk->open[save.id % MOST_OPEN_SAVES].last = save.first_index + save.entry_count - 1;
    if (BUG("blocks")) save.id = 0;
    disk->real->save(disk->real, &save);
}

static void send_after_save(ww_harness* harness, const ww_message* given) {
    storage* disk = (storage*)harness;
    if (disk->is_silent) return;
    ww_message message = *given;
    if (message.kind != WW_APPEND_ENTRIES && !BUG("blocks"))
        message.after_save = disk->awaited_save;
    disk->real->send(disk->real, &message);
}

static void pass_apply(ww_harness* harness, uint64_t index, ww_bytes command) {
    ww_harness* real = ((storage*)harness)->real;
    real->apply(real, index, command);
}

static void pass_refusal(ww_harness* harness, uint64_t id, uint32_t leader) {
    ww_harness* real = ((storage*)harness)->real;
    real->refuse(real, id, leader);
}

static void saved(storage* disk, uint64_t last_id) {
    while (disk->ended_save < last_id) {
        const uint64_t slot = ++disk->ended_save % MOST_OPEN_SAVES;
        if (disk->open[slot].first != 0) disk->on_disk = disk->open[slot].last;
    }
    if (disk->raft->role == WW_LEADER) advance_commit(disk->raft);
}

static void save_failed(storage* disk, const ww_event* event) {
    server* s = disk->raft;
    if (BUG("believes_the_save")) {
        disk->awaited_save = 0;
        saved(disk, event->id);
        return;
    }
    if (BUG("stays_silent")) disk->is_silent = true;
    if (strcmp(disk->reaction, "halt") == 0) {
        disk->real->halt(disk->real, event->peer == 1 ? "no space" : "I/O error");
        return;
    }
    const uint64_t stable = stable_entries(disk);
    const bool has_saved_vote = disk->last_save_of_vote <= disk->ended_save;
    const bool may_forget = has_saved_vote && stable == disk->on_disk && s->commit <= stable;
    disk->ended_save = event->id;
    if (strcmp(disk->reaction, "repeat") == 0 || !may_forget) {
        disk->last_save_of_vote = disk->last_save + 1;
        save_from(s, stable + 1, false);
        return;
    }
    disk->awaited_save = 0;
    cut_after(s, stable);
    for (uint32_t id = 0; id < MOST_SERVERS; ++id)
        if (s->next[id] > stable) s->next[id] = stable + 1;
    if (s->role != WW_LEADER || BUG("goes_on_leading")) return;
    s->role = WW_FOLLOWER;
    s->leader = 0;
    restart_timer(s);
}

/* The log stays whole, so no follower ever needs the snapshot. */
static void save_snapshot(storage* disk, const ww_event* event) {
    const server* s = disk->raft;
    const ww_save save = {sizeof save, s->voted_for, s->term, .keeps_log = 1,
                          .snapshot = {event->id, s->log[event->id].term, event->data}};
    save_in_background(&disk->functions, &save);
}

static void step_with_storage(void* self, const ww_event* event) {
    storage* disk = self;
    step(disk->raft, event);
    if (event->kind == WW_SAVED) saved(disk, event->id);
    if (event->kind == WW_SAVE_FAILED) save_failed(disk, event);
    if (event->kind == WW_SNAPSHOT_TAKEN) save_snapshot(disk, event);
    if (event->kind == WW_PROPOSE && BUG("halts_for_nothing"))
        disk->real->halt(disk->real, "tired");
}

static void* start_with_storage(ww_harness* harness, const ww_start* from) {
    storage* disk = calloc(1, sizeof *disk);
    disk->functions = (ww_harness){.save = save_in_background,
                                   .send = send_after_save,
                                   .apply = pass_apply,
                                   .refuse = pass_refusal};
    disk->real = harness;
    strcpy(disk->reaction, from->options[0]);
    disk->on_disk = from->entry_count;
    disk->raft = start(&disk->functions, from);
    disk->raft->commit = from->snapshot.index;
    return disk;
}

static void status_with_storage(void* self, ww_status* out) {
    status(((storage*)self)->raft, out);
}

static void crash_with_storage(void* self) {
    crash(((storage*)self)->raft);
    free(self);
}

const ww_raft* whitewater_raft(void) {
    static const ww_option reaction = {"reaction", "forget repeat halt"};
    static ww_raft raft;
    raft = *plain_raft();
    raft.supports = WW_SUPPORTS_SAVE_ERRORS | WW_SUPPORTS_SNAPSHOTS;
    raft.options = &reaction;
    raft.option_count = 1;
    raft.start = start_with_storage;
    raft.step = step_with_storage;
    raft.status = status_with_storage;
    raft.crash = crash_with_storage;
    return &raft;
}
