/* A Raft as in Figure 2 of the Raft paper, with bugs that can be combined. The variable BUGS names
 * those that it has, separated by spaces. tests/tools/whitewater/project/two_bugs finds them by BUG("name").
 */
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <whitewater.h>

#define BUG(name) (bugs != NULL && strstr(bugs, name) != NULL)
static const char* bugs;

#ifndef OWN_MATCH /* the last entry on a leader's disk */
#define OWN_MATCH(s) (s)->last
#endif

enum { MOST_SERVERS = 32, BATCH = 8 };

typedef struct {
    ww_harness* harness;
    ww_start settings;
    uint32_t peers[MOST_SERVERS], peer_count; /* including itself */
    uint32_t role, leader, voted_for;
    uint64_t term, commit, last, now, deadline, random, saves;
    ww_entry* log; /* log[0] has the term 0 */
    uint64_t next[MOST_SERVERS], match[MOST_SERVERS];
    uint8_t votes[MOST_SERVERS];
} server;

/* The entries of an append follow it, each as a `packed` and its bytes. */
typedef struct {
    uint64_t kind, term, index, index_term, commit, is_granted;
} rpc;
typedef struct {
    uint64_t term, kind, size;
} packed;

static void restart_timer(server* s) {
    const uint64_t least = s->settings.election_timeout_min_ms;
    const uint64_t spread = s->settings.election_timeout_max_ms - least + 1;
    s->random = s->random * 6364136223846793005U + 1442695040888963407U;
    s->deadline = s->now + 1000 * least + (s->random >> 33) % (1000 * spread);
}

static void push(server* s, ww_entry entry) {
    void* copy = malloc(entry.data.size + 1);
    if (entry.data.size > 0) memcpy(copy, entry.data.data, entry.data.size);
    entry.data.data = copy;
    s->log = realloc(s->log, (++s->last + 1) * sizeof entry);
    s->log[s->last] = entry;
}

static void cut_after(server* s, uint64_t index) {
    for (; s->last > index; --s->last) free((void*)s->log[s->last].data.data);
}

/* Saves the term, the vote, and the entries from `first` on. A save with an ID ends later. */
static void save_from(server* s, uint64_t first, bool waits) {
    ww_save save = {sizeof save, BUG("forgets_vote") ? 0 : s->voted_for, s->term};
    save.id = waits ? 0 : ++s->saves;
    save.first_index = first;
    save.entries = first == 0 ? NULL : s->log + first;
    save.entry_count = first == 0 ? 0 : s->last + 1 - first;
    s->harness->save(s->harness, &save);
}

static void send_rpc(server* s, uint32_t to, rpc says) {
    says.term = s->term;
    ww_message message = {sizeof message,
                          to,
                          (uint32_t)says.kind,
                          .data = {&says, sizeof says},
                          .term = s->term,
                          .index = says.index,
                          .last_term = says.index_term};
    if (says.kind != WW_REQUEST_VOTE)
        message.accepted = says.is_granted ? WW_ACCEPTED : WW_REJECTED;
    if (message.accepted == WW_REJECTED) message.index = 0;
    s->harness->send(s->harness, &message);
}

static void send_entries(server* s, uint32_t to) {
    const uint64_t before = s->next[to] - 1;
    const uint64_t end = before + BATCH < s->last ? before + BATCH : s->last;
    const rpc head = {WW_APPEND_ENTRIES, s->term, before, s->log[before].term, s->commit};
    size_t size = sizeof head;
    char* bytes = memcpy(malloc(size), &head, size);
    for (uint64_t i = before + 1; i <= end; ++i) {
        const packed entry = {s->log[i].term, s->log[i].kind, s->log[i].data.size};
        bytes = realloc(bytes, size + sizeof entry + entry.size);
        memcpy(bytes + size, &entry, sizeof entry);
        memcpy(bytes + size + sizeof entry, s->log[i].data.data, entry.size);
        size += sizeof entry + entry.size;
    }
    ww_message message = {sizeof message,
                          to,
                          WW_APPEND_ENTRIES,
                          .data = {bytes, size},
                          .term = s->term,
                          .index = end,
                          .last_term = s->log[end].term,
                          .prev_index = before,
                          .prev_term = head.index_term,
                          .commit_index = s->commit};
    s->harness->send(s->harness, &message);
    free(bytes);
}

static void broadcast(server* s) {
    for (uint32_t i = 0; i < s->peer_count; ++i)
        if (s->peers[i] != s->settings.id) send_entries(s, s->peers[i]);
    s->deadline = s->now + 1000 * (uint64_t)s->settings.heartbeat_interval_ms;
}

static void commit_up_to(server* s, uint64_t index) {
    while (s->commit < index)
        if (s->log[++s->commit].kind == WW_COMMAND)
            s->harness->apply(s->harness, s->commit, s->log[s->commit].data);
}

static void advance_commit(server* s) {
    s->match[s->settings.id] = OWN_MATCH(s);
    for (uint64_t index = s->last; index > s->commit; --index) {
        if (s->log[index].term != s->term && !BUG("commits_old_terms")) return;
        uint32_t copies = BUG("commits_with_a_minority") ? 1 : 0;
        for (uint32_t i = 0; i < s->peer_count; ++i) copies += s->match[s->peers[i]] >= index;
        if (2 * copies > s->peer_count) commit_up_to(s, index);
    }
}

static void append(server* s, uint32_t kind, ww_bytes data) {
    push(s, (ww_entry){.term = s->term, .kind = kind, .data = data});
    save_from(s, s->last, true);
    advance_commit(s);
    broadcast(s);
}

static void count_vote(server* s, uint32_t voter) {
    s->votes[voter] = 1;
    uint32_t votes = 0;
    for (uint32_t i = 0; i < s->peer_count; ++i) votes += s->votes[s->peers[i]];
    if (2 * votes <= s->peer_count) return;
    s->role = WW_LEADER;
    s->leader = s->settings.id;
    for (uint32_t id = 0; id < MOST_SERVERS; ++id) {
        s->next[id] = s->last + 1;
        s->match[id] = 0;
    }
    append(s, WW_NOOP, (ww_bytes){NULL, 0});
}

static void stand(server* s) {
    restart_timer(s);
    if (BUG("stands_only_once") && s->role == WW_CANDIDATE) return;
    s->role = WW_CANDIDATE;
    s->leader = 0;
    s->voted_for = s->settings.id;
    ++s->term;
    memset(s->votes, 0, sizeof s->votes);
    save_from(s, 0, true);
    for (uint32_t i = 0; i < s->peer_count; ++i)
        if (s->peers[i] != s->settings.id)
            send_rpc(s, s->peers[i], (rpc){WW_REQUEST_VOTE, 0, s->last, s->log[s->last].term});
    count_vote(s, s->settings.id);
}

static void handle_request_vote(server* s, uint32_t from, rpc asks) {
    const uint64_t own_term = s->log[s->last].term;
    const bool is_behind =
        asks.index_term < own_term || (asks.index_term == own_term && asks.index < s->last);
    const bool is_free =
        s->voted_for == 0 || s->voted_for == from || (BUG("votes_twice") && s->role == WW_FOLLOWER);
    const bool grants = asks.term == s->term && is_free && (!is_behind || BUG("elects_any_log"));
    if (grants) {
        s->voted_for = from;
        restart_timer(s);
        save_from(s, 0, !BUG("votes_before_saving"));
    }
    send_rpc(s, from, (rpc){WW_REQUEST_VOTE_REPLY, .is_granted = grants});
}

static void handle_append(server* s, uint32_t from, rpc head, ww_bytes all) {
    if (head.term == s->term) {
        s->role = WW_FOLLOWER;
        s->leader = from;
        restart_timer(s);
    }
    if (head.term < s->term || head.index > s->last ||
        (s->log[head.index].term != head.index_term && !BUG("ignores_the_previous_term"))) {
        const uint64_t hint = head.index <= s->last && head.index > 0 ? head.index - 1 : s->last;
        send_rpc(s, from, (rpc){WW_APPEND_ENTRIES_REPLY, .index = hint});
        return;
    }
    uint64_t index = head.index;
    uint64_t first_new = 0;
    for (size_t offset = sizeof head; offset < all.size;) {
        packed entry;
        memcpy(&entry, (const char*)all.data + offset, sizeof entry);
        const ww_bytes data = {(const char*)all.data + offset + sizeof entry, entry.size};
        offset += sizeof entry + entry.size;
        const bool is_there = ++index <= s->last;
        const bool may_stay = !BUG("truncates_eagerly") || index <= s->commit;
        if (is_there && s->log[index].term == entry.term && may_stay) continue;
        if (is_there && s->log[index].term != entry.term && BUG("panics_at_a_conflict"))
            s->harness->fail(s->harness, "no such segment");
        cut_after(s, index - 1);
        push(s, (ww_entry){.term = entry.term, .kind = (uint32_t)entry.kind, .data = data});
        if (first_new == 0) first_new = index;
    }
    if (BUG("aborts_at_a_full_batch") && first_new != 0 && index + 1 - first_new == BATCH) abort();
    if (first_new != 0) save_from(s, first_new, !BUG("acknowledges_before_saving"));
    const uint64_t matched = BUG("commits_its_own_tail") ? s->last : index;
    commit_up_to(s, head.commit < matched ? head.commit : matched);
    send_rpc(s, from, (rpc){WW_APPEND_ENTRIES_REPLY, .index = index, .is_granted = true});
}

static void handle_reply(server* s, uint32_t from, rpc reply) {
    if (reply.is_granted && reply.index > s->match[from]) s->match[from] = reply.index;
    const bool goes_back = !reply.is_granted && reply.index + 1 < s->next[from];
    if (goes_back ? BUG("never_goes_back") : !reply.is_granted) return;
    const uint64_t next = 1 + (reply.index > s->match[from] ? reply.index : s->match[from]);
    if (next == s->next[from]) return;
    s->next[from] = next;
    advance_commit(s);
    if (s->next[from] <= s->last) send_entries(s, from);
}

static void receive(server* s, uint32_t from, ww_bytes data) {
    rpc head;
    memcpy(&head, data.data, sizeof head);
    if (head.term > s->term) {
        if (s->role == WW_LEADER && s->commit < s->last && BUG("panics_when_deposed"))
            s->harness->fail(s->harness, "a request is still open");
        if (s->role == WW_LEADER) restart_timer(s);
        s->term = head.term;
        s->role = WW_FOLLOWER;
        s->voted_for = 0;
#ifndef NAMES_OLD_LEADER /* a habit that harms nobody */
        s->leader = 0;
#endif
        save_from(s, 0, true);
    }
    const bool is_current = head.term == s->term;
    if (head.kind == WW_REQUEST_VOTE) handle_request_vote(s, from, head);
    if (head.kind == WW_APPEND_ENTRIES) handle_append(s, from, head, data);
    if (head.kind == WW_APPEND_ENTRIES_REPLY && is_current && s->role == WW_LEADER)
        handle_reply(s, from, head);
    if (head.kind == WW_REQUEST_VOTE_REPLY && is_current && s->role == WW_CANDIDATE &&
        head.is_granted)
        count_vote(s, from);
}

static void step(void* self, const ww_event* event) {
    server* s = self;
    s->now = event->now_us;
    if (event->kind == WW_MESSAGE) receive(s, event->peer, event->data);
    if (event->kind == WW_TICK && s->now >= s->deadline)
        (s->role == WW_LEADER ? broadcast : stand)(s);
    if (event->kind != WW_PROPOSE && event->kind != WW_READ) return;
    if (s->role != WW_LEADER)
        s->harness->refuse(s->harness, event->id, s->leader);
    else if (event->kind == WW_READ) /* without asking whether it still leads */
        s->harness->serve_read(s->harness, event->id, s->commit);
    else if (s->log[s->commit].term == s->term)
        append(s, WW_COMMAND, event->data);
}

static void* start(ww_harness* harness, const ww_start* from) {
    server* s = malloc(sizeof *s);
    *s = (server){harness,
                  *from,
                  .role = WW_FOLLOWER,
                  .voted_for = from->voted_for,
                  .term = from->term,
                  .now = from->now_us,
                  .random = from->seed,
                  .log = calloc(1, sizeof(ww_entry))};
    for (uint32_t i = 0; i < from->member_count; ++i)
        s->peers[s->peer_count++] = from->members[i].id;
    for (size_t i = 0; i < from->entry_count; ++i) push(s, from->entries[i]);
    if (BUG("loses_the_last_entry") && s->last > 0) cut_after(s, s->last - 1);
    restart_timer(s);
    return s;
}

static void status(void* self, ww_status* out) {
    server* s = self;
    *out = (ww_status){out->struct_size, s->role,     s->leader,    s->term,     s->commit,
                       s->commit,        s->deadline, s->match + 1, s->votes + 1}; /* from n1 on */
}

static void crash(void* self) {
    server* s = self;
    cut_after(s, 0);
    free(s->log);
    free(s);
}

const ww_raft* whitewater_raft(void) {
    static ww_raft raft = {sizeof raft,    WW_HEADER_VERSION, "faulty",         "1",
                           .start = start, .step = step,      .status = status, .crash = crash};
    bugs = getenv("BUGS");
    if (BUG("reads_alone")) raft.supports = WW_SUPPORTS_READS;
    return &raft;
}
