/* The interface between Whitewater and the Raft that it tests, in C99.
 *
 * An adapter is a shared object that exports whitewater_raft(). It connects a Raft library to the
 * harness, and links nothing of Whitewater:
 *
 *     cc -shared -fPIC -o mine_adapter.so mine_adapter.c -lmine
 *     whitewater run @election/a_leader_emerges --raft ./mine_adapter.so
 *
 * The harness calls step() with an event, and the server responds with any number of actions: it
 * calls the functions of ww_harness. Two rules make this work for every Raft:
 *
 *   - Nothing that takes time is answered within a call. Such an answer is a later event.
 *   - The harness keeps the disk. What a server saved comes back in ww_start after a crash.
 *     With WW_SUPPORTS_FILES, the server writes files instead, and finds what is left of them.
 *
 * The rules of time and order:
 *
 *   - The harness makes one call at a time, on one thread. A server may call the harness only
 *     during its own start() and step().
 *   - Actions take effect in the order in which they were called, and a crash can fall between any
 *     two. So call save() where your library writes, and send() where it sends.
 *   - The same ww_start and the same events must lead to the same actions. So use the seed and the
 *     time that the harness gives you, and no threads, clocks, or other random numbers.
 *
 * Servers, indexes, terms, and IDs count from 1, and 0 means none. Numbers must stay below 2^61.
 * If your log begins at index 0, add 1 to each index.
 *
 * A new server may write first entries, such as one for each member, and treat them as committed.
 * They must be saved before its first message, hold no command, and be the same on every server.
 * They may be of term 0. If your library expects to find such an entry, see bootstrap_entry.
 */
#ifndef WHITEWATER_H
#define WHITEWATER_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define WW_HEADER_VERSION 15

/* Later versions of this header only add fields at the end of structs that have a struct_size. Set
 * struct_size to the sizeof of each struct that you fill in. The harness does the same. Everything
 * that a version after the first has added is optional: leave it 0.
 *
 *     2  options, quorums, keys, `obeys`, report()    9  streams
 *     3  threads                                     10  WW_RETRIES_SOON
 *     4  late applying, planned changes              11  damaged files, errors of saves
 *     5  traits of the design, fetches, crashed()    12  two versions in a run, forced clusters
 *     6  files, shutdowns                            13  WW_NEEDS_DISTINCT_TIMES
 *     7  own state, observations, operations         14  the members of snapshots
 *     8  formed(), retransmissions                   15  machine_fails(), WW_NEEDS_ONE_LOG */

/* Valid during the call to which it is passed, and if a server returns it, until the next call. */
typedef struct { const void *data; size_t size; } ww_bytes;

/* ---- The log ---------------------------------------------------------------------------------- */

enum { WW_COMMAND, WW_NOOP, WW_CONFIGURATION }; /* the kinds of entries; only commands are applied */
/* A command whose `data` begins with `tag` bytes of your own, such as a session's ID.
 * Pass only the bytes after those to apply(). */
enum { WW_WRAPPED_COMMAND = 3 };

/* For WW_PAIRED_TERMS. Use it wherever this header has a term, also in entries. */
#define WW_TERM(round, candidate) ((uint64_t)(round) * 64 + (candidate))
typedef struct {
    uint64_t term;
    uint32_t kind;
    uint32_t tag;  /* for the adapter, which gets it back unchanged */
    ww_bytes data; /* of a command: exactly what was proposed, without a wrapper of the library */
} ww_entry;

/* Replaces the log up to `index` (0: there is no snapshot). `state` is what
 * WW_SNAPSHOT_TAKEN gave some server for that index. `metadata` is for the adapter. */
typedef struct {
    uint64_t index, term;
    ww_bytes state, metadata;
} ww_snapshot;

/* `voter` is 0 for a learner and 1 for a voter. In a joint configuration, bit 0 stands for the old
 * set and bit 1 for the new one. */
typedef struct { uint32_t id, voter; } ww_member;

/* What becomes of one server in a change of members that the harness has planned. A new voter
 * joins as a learner, and is promoted without waiting until it has caught up. Servers are removed
 * after that, and the leader last. With joint consensus, one step holds all changes. */
enum { WW_ADD_LEARNER = 1, WW_ADD_VOTER, WW_PROMOTE, WW_DEMOTE, WW_REMOVE };
typedef struct { uint32_t id, kind; } ww_change;

/* Anything else that a server keeps on disk, such as its commit index. Both parts are yours. */
typedef struct { ww_bytes key, value; } ww_key;

/* ---- Files ------------------------------------------------------------------------------------ */

/* A server with WW_SUPPORTS_FILES runs its own storage code in the real folder ww_start.folder, and
 * never calls save(). Its adapter reports on two levels:
 *
 *   - Each change of a file, with change_file(). The harness records these, and builds the folder
 *     of the next start from those that survive. It notices if one was left out.
 *   - What the store says, with recovered(), intend(), settle(), and loaded(). The checks use that.
 *
 * Files and folders have numbers, like inodes. ww_start.folder itself is number 1. */
typedef struct { uint64_t number; const char *path; } ww_file;

enum {
    WW_CREATE_FILE = 1, /* file, folder, name. `file` is ww_start.next_file, then one more each time */
    WW_CREATE_FOLDER,   /* the same */
    WW_LINK,            /* file, folder, name: the file gets another name */
    WW_UNLINK,          /* folder, name: of a file or an empty folder */
    WW_RENAME,          /* folder, name, new_folder, new_name; it may replace something */
    WW_WRITE,           /* file, offset, data */
    WW_RESIZE,          /* file, offset: the new size, after ftruncate or fallocate */
    WW_SYNC,            /* file, id: fsync, also of a folder. Don't make the real call */
    WW_SYNC_DATA,       /* the same for fdatasync */
    WW_READ_FILE        /* file, offset: only if it has failed */
};

/* Nothing is answered within a call, so the harness announces the faults of the disk with each
 * event. The adapter lets the library's calls fail, and reports that. After it has used a flag that
 * ends in _ONCE, it ignores that flag until the next event. */
enum {
    WW_WRITES_FAIL = 1, WW_WRITE_FAILS_ONCE = 2, /* EIO for WW_WRITE */
    WW_READS_FAIL = 4, WW_READ_FAILS_ONCE = 8,   /* EIO */
    WW_SYNCS_FAIL = 16, WW_SYNC_FAILS_ONCE = 32, /* EIO; use these only for a sync that blocks */
    WW_DISK_IS_FULL = 64                         /* ENOSPC: nothing is created, and no file grows, but
                                                  * the first write that doesn't fit may be short */
};
/* No call fails because of this flag. It says that a fault has flipped a bit in the
 * server's files, cut one short, or removed one. It is set from the next start on, until the disk is
 * wiped or a sound backup is restored. Report a deliberate panic or exit as halt() then. */
enum { WW_DISK_IS_DAMAGED = 128 };
/* With WW_READ_FAILS_ONCE, the adapter first lets this many reads succeed. */
#define WW_READS_BEFORE_FAILURE(disk_faults) ((disk_faults) >> 16)

/* For WW_SUPPORTS_FILE_FAULTS. Faults that hit only some files, beside those of the
 * whole disk. The pattern must match the whole relative path that a file has during the call. `*`
 * stands for any characters, also `/`, and no other character is special. A call whose flag ends in
 * _ONCE uses up the fault of the whole disk first, and otherwise the first one that matches. */
typedef struct {
    const char *pattern;
    uint32_t faults; /* one flag for writes, reads, or syncs, and its count of reads */
} ww_file_fault;

typedef struct {
    uint32_t struct_size;
    uint32_t kind;
    uint32_t error; /* 0, or the flag because of which this call failed and changed nothing */
    uint64_t file;
    uint64_t offset;
    ww_bytes data;
    /* Your number for a sync, which WW_FILE_SYNCED returns. With 0, it blocks like save(). */
    uint64_t id;
    uint64_t folder, new_folder;
    const char *name, *new_name;
} ww_file_change;

/* ---- A state machine of your own -------------------------------------------------------------- */

/* A server with WW_OWN_STATE answers the clients itself. It gets WW_REQUEST in place of WW_PROPOSE
 * and WW_READ, and never calls apply(), serve_read(), state(), or restore(). Its entries and the
 * `state` of its snapshots hold whatever it likes. It reports ww_status.applied_index, which may
 * survive a restart. WW_SNAPSHOT_TAKEN has no data, and asks it to take a snapshot of its own.
 *
 * A request reaches one start of one server, once. A client sends a write again only after
 * refuse(), which promises that it never happened. So the server needs no sessions.
 *
 * With WW_HIDDEN_LOG, too, the harness knows a server only by its answers, its observations, and its
 * status. The server calls none of save(), recovered(), intend(), settle(), and loaded(), and its
 * messages have no kinds. Its status needs the role, and the rest is optional. Its members count
 * while it leads and has applied all that it has committed. */
enum { WW_GET = 1, WW_PUT = 2, WW_DELETE = 4, WW_APPEND = 8, WW_CAS = 16 };

typedef struct {
    uint32_t kind;
    ww_bytes key;
    ww_bytes value;    /* to write; WW_APPEND takes a missing key for an empty one */
    ww_bytes expected; /* WW_CAS writes only if the key exists, and has this value */
} ww_request;

enum {
    WW_DONE = 1, /* a get has found `value`, or a write has taken effect */
    WW_NO_MATCH, /* a get has found no such key, or a cas has not found the expected value */
    WW_UNKNOWN   /* it may have taken effect, or may still, as after a timeout */
};
typedef struct {
    uint32_t struct_size;
    uint32_t outcome;
    uint64_t id; /* of the WW_REQUEST */
    ww_bytes value;
    uint64_t index; /* of a write's entry, for the checks of durability; 0: unknown */
} ww_answer;

/* Bytes that must be the same for all servers and all their starts, such as the change at a
 * revision, or a checksum of the state at an index. Any adapter may report them. */
typedef struct {
    uint32_t struct_size;
    const char *sequence; /* a name like that of an option, such as "revision" */
    uint64_t position;
    ww_bytes data; /* reports show the beginning, so prefer text */
    /* Your number for a watch, new within this start; 0: none. A subscriber must see each position
     * once and in order, from `from` on. If that is 0, it may begin anywhere. */
    uint64_t subscriber, from;
    uint32_t is_progress; /* 1: no data; the subscriber is told that it has all up to `position` */
} ww_observation;

/* ---- Events ----------------------------------------------------------------------------------- */

/* A server starts, for the first time or after a crash. */
typedef struct {
    uint32_t struct_size;
    uint32_t id;          /* of this server */
    uint64_t incarnation; /* 1 for the first start, then one more after each crash */
    uint64_t seed;        /* for all random numbers; each start gets another one */
    uint64_t now_us;      /* the server's clock, which never goes back, even across a restart */
    const ww_member *members; /* the initial configuration; it lacks a server that joins later */
    uint32_t member_count;
    uint32_t pre_vote, check_quorum; /* 0 or 1: settings of the scenario, if you support them */
    /* A library that derives the longest timeout from the shortest may ignore the second. */
    uint32_t election_timeout_min_ms, election_timeout_max_ms, heartbeat_interval_ms;

    /* What the disk holds. The log begins at first_index: at 1, or right after the snapshot, unless
     * you use ww_save.keeps_log. */
    uint64_t term;
    uint32_t voted_for;
    uint64_t first_index;
    const ww_entry *entries;
    size_t entry_count;
    ww_snapshot snapshot; /* the harness has restored its state */

    /* More settings of the scenario. Use those that you can. */
    uint64_t keep;            /* entries to keep in memory although a snapshot covers them */
    uint32_t lease_reads;     /* 0 or 1 */
    uint32_t drift_bound_ppm; /* how much the rates of two clocks may differ */

    uint64_t batch;    /* the most entries in one message; see ww_raft.obeys */
    uint64_t inflight; /* the most messages with entries that a follower hasn't answered */
    uint64_t chunk;    /* the most bytes of a snapshot in one message */
    const ww_key *keys; /* that the disk holds, sorted */
    size_t key_count;
    const char *const *options; /* the value of each of ww_raft.options */
    uint32_t option_count;
    uint32_t is_recorded; /* 0: nobody reads log() or ww_message.text, so you may leave them out */

    /* For WW_SUPPORTS_THREADS. The chances that a thread, at a place where it could be
     * interrupted, lets another one go first, or sleeps for at most longest_stall_us. */
    uint32_t yield_ppm, stall_ppm;
    uint64_t longest_stall_us;

    uint64_t apply_delay_us; /* as in ww_event */

    /* With files, the fields about the disk are empty, with one exception. Until a start has got as
     * far as recovered(), they hold bootstrap_entry and its term. Store these first. */
    const char *folder;   /* NULL: no files. Each start gets another path, so hide it if you can */
    const ww_file *files; /* all that the folder holds, with relative paths, parents first */
    size_t file_count;
    uint64_t next_file;
    uint32_t disk_faults; /* as in ww_event */

    /* With WW_HIDDEN_LOG, take a snapshot after this many entries; 0: never. */
    uint64_t snapshot_every;

    const ww_file_fault *file_faults; /* as in ww_event */
    size_t file_fault_count;

    /* 1: two versions of your adapter meet in this run, so messages and saves must be in the
     * library's own format, and not in one that depends on the layout of its types. */
    uint32_t mixes_versions;
    /* 1, for WW_SUPPORTS_FORCED_CLUSTER: the other servers are lost. Use the library's own call to
     * make this one the only member of a new cluster. From now on, `members` has only this server,
     * and no disk gets a bootstrap_entry. After a crash, the harness asks for the call again.
     *
     * This start is a tool, which gets no messages or requests. It may apply() any saved entries to
     * get a state() for a snapshot. It calls leave() once its changes are durable, and the harness
     * then starts the server as usual. The log must be a prefix of the old one, apart from new
     * entries without a command. It must reach the old snapshot, and WW_COMMITTED_KEY.
     *
     * With WW_HIDDEN_LOG, the server keeps running instead. The call counts as complete once the
     * server has answered a read of each key. After a clean shutdown, it must keep all up to its
     * last applied_index. So let the status show an entry's commit no later than its answer. */
    uint32_t forces_cluster;
} ww_start;

/* The optional ww_key that holds the saved commit index, in decimal digits. */
#define WW_COMMITTED_KEY "committed"

enum {
    WW_TICK = 1,            /* the clock has reached ww_status.next_tick_us */
    WW_MESSAGE,             /* peer, data: a message and its sender */
    WW_SAVED,               /* id: this save and all earlier ones are on disk, unless they failed.
                             * peer: 1 if that holds only for those of its own parts (see ww_save).
                             * The event then comes again with 0, or one with a later id does */
    WW_PROPOSE,             /* id, data: append this command to the log, or refuse(id) */
    WW_READ,                /* id: call serve_read() or refuse() */
    /* The next two need no answer. The harness repeats them until they have taken effect, to each
     * server that says it leads. The wanted members may differ from yours in several servers. */
    WW_CHANGE_MEMBERS,      /* data: take a step towards this ww_member[]; peer: 1 for a joint one */
    WW_TRANSFER_LEADERSHIP, /* peer: the server that should become leader */
    WW_SNAPSHOT_TAKEN,      /* id, data: an applied index, which need not hold a command, and the
                             * state there. You may save it, or ignore it */
    /* With WW_PLANNED_CHANGES, this takes the place of WW_CHANGE_MEMBERS. It is planned
     * from the members in your latest status, so it may repeat a change that is under way. */
    WW_CHANGE_STEP,         /* data: propose this ww_change[] as one entry. It has one element,
                             * unless peer is 1, which asks for joint consensus */
    WW_FILE_SYNCED,         /* id: this sync has ended; peer: 1 if it has failed */
    WW_SHUT_DOWN,           /* for WW_SUPPORTS_SHUTDOWN: close everything, and then call leave() */
    WW_REQUEST,             /* id, request: call answer() or refuse(). `data` is the request as
                             * bytes: its kind, then the size and the bytes of each other field.
                             * Each number has 8 bytes, the lowest first */
    WW_OPERATION,           /* data: one of ww_raft.operations, which needs no answer; id: a random
                             * number for its choices */
    WW_PEER_ENDED           /* for WW_SUPPORTS_STREAMS. peer, id: the process of this incarnation
                             * has ended, but not its machine. It travels like a message */
};

/* For WW_SUPPORTS_STREAMS. A stream is a connection, as with TCP. To act on one, call
 * send() with `stream` and `stream_action`. The peer gets that action as an event, once and in
 * order, with peer, data, and its own number for the stream as `id`.
 *
 * Loss and partitions only delay a stream. It is reset if the peer's process has ended, or if a
 * scenario drops one of its messages by kind. Actions on a stream that has ended have no effect. */
enum {
    WW_STREAM_CONNECT = 15, /* choose a new number below 2^32; the peer accepts or resets */
    WW_STREAM_ACCEPT,       /* both sides may write from now on */
    WW_STREAM_WRITE,        /* give it the kind and the other fields of the message that it holds */
    WW_STREAM_CLOSE,        /* this side writes no more */
    WW_STREAM_RESET,        /* the stream ends for both sides */
    WW_STREAM_TIMEOUT       /* only an event: nothing has got through for minutes, so it ends */
};

/* For WW_SUPPORTS_SAVE_ERRORS. Without that flag or files, an error of the disk stops a
 * server. With it, the server gets this event. id: its latest save; peer: 1 if the disk is full.
 * All its saves reach the disk in order, as with WW_NEEDS_ONE_LOG.
 *
 *   - All saves that no WW_SAVED has covered have failed, and nothing of them is on disk. Messages
 *     that name them in after_save never leave. Later saves are tried as usual.
 *   - The server keeps its term and vote. If it keeps the entries of those saves in memory, too,
 *     its next save must repeat them all. Otherwise, that save tells the checks that they have left
 *     its log, so a leader that has sent them must have stepped down by then.
 *   - From now on, the server may call halt(). It restarts when its disk is mended.
 *
 * Nothing is answered within a call, so the server still stops if one of the failed saves blocks.
 * It also stops if one has a snapshot or a compact_index. */
enum { WW_SAVE_FAILED = 21 };

typedef struct {
    uint32_t struct_size;
    uint32_t kind;
    uint32_t peer;
    uint64_t now_us;
    uint64_t id;
    ww_bytes data;

    /* For WW_SUPPORTS_LATE_APPLYING. While the state machine is slow, let each batch of
     * committed entries wait this long before you call apply(), and go on meanwhile. Without that
     * flag, this is 0, and the first apply() of a call blocks the server like a save. */
    uint64_t apply_delay_us;

    uint32_t disk_faults; /* WW_WRITES_FAIL and so on */
    const ww_request *request;
    const ww_file_fault *file_faults;
    size_t file_fault_count;
} ww_event;

/* ---- Actions ---------------------------------------------------------------------------------- */

/* Writes to disk, all or nothing. Term and vote are always written, the rest only if there is any.
 * A crash can fall between two saves.
 *
 * The disk has a file for each of four parts: the log, the term and vote, the snapshot, and the keys.
 * The term and vote are a part of a save if it changes them, or has nothing else. The log is a part
 * of a snapshot's save without keeps_log. Saves that share a part reach the disk in order. Any other
 * save may overtake one that doesn't block, unless you declare WW_NEEDS_ONE_LOG. */
typedef struct {
    uint32_t struct_size;
    uint32_t voted_for;
    uint64_t term;
    /* Your number for this save, greater than the one before. WW_SAVED returns it once the save
     * is on disk. With 0, save() blocks: the data is on disk when it returns, and the server does
     * nothing else for as long as that takes. If your library never waits for a sync, give the save
     * a number, and ignore WW_SAVED. */
    uint64_t id;
    /* The entries replace the log from here on. Without entries, the log ends before it. 0: keep
     * the log, and give no entries. */
    uint64_t first_index;
    const ww_entry *entries;
    size_t entry_count;
    /* It comes before the entries. If the log has its last entry, later entries stay. Otherwise, it
     * replaces the whole log. */
    ww_snapshot snapshot;

    const ww_key *keys; /* each replaces the value of its key; an empty value removes the key */
    size_t key_count;
    uint32_t keeps_log;     /* 1: the snapshot leaves the log as it is, whatever that holds */
    uint64_t compact_index; /* first removes the entries up to here; a shorter log resumes after it */

    /* The members that your library has put into `snapshot`, whether it took or
     * received that. Only the check snapshot_members reads them, and without any, it is skipped.
     * They don't come back in ww_start, so keep them in `metadata`, too. */
    const ww_member *snapshot_members;
    size_t snapshot_member_count;
} ww_save;

enum {
    WW_OTHER_MESSAGE, /* you don't know its kind, so it might be a vote or an acknowledgement */
    WW_REQUEST_VOTE,
    WW_REQUEST_VOTE_REPLY,
    WW_PRE_VOTE, /* its term need not be on disk, nor that of its reply */
    WW_PRE_VOTE_REPLY,
    WW_APPEND_ENTRIES, /* also a separate heartbeat, whose reply has WW_ACCEPTED and the index 0 */
    WW_APPEND_ENTRIES_REPLY,
    WW_INSTALL_SNAPSHOT,
    WW_INSTALL_SNAPSHOT_REPLY,
    WW_TIMEOUT_NOW,
    WW_PLAIN_MESSAGE, /* it promises nothing, such as a forwarded request or a receipt */
    /* A follower asks for the entries after its own entry `index`. If the leader has
     * that entry, too, this acknowledges it. Send the leader's answer as WW_APPEND_ENTRIES.
     * Set last_term, too. Scenarios select a fetch as append_entries_reply. */
    WW_FETCH
};
enum { WW_NOT_TOLD, WW_ACCEPTED, WW_REJECTED };

/* Only `data` is sent. The checks, reports, and faults use the other fields. */
typedef struct {
    uint32_t struct_size;
    uint32_t to; /* never the sender; hand such a message straight back to your library */
    uint32_t kind;
    uint32_t accepted; /* of a reply: whether the vote was granted or the entries were accepted */
    ww_bytes data;
    uint64_t term;
    uint64_t index;      /* the last entry that the message carries; if accepted, the match index.
                          * 0 if there is none */
    uint64_t after_save; /* the harness holds the message until this save is on disk; 0: send now */

    /* Traces and budgets read these. Only commit_index matters to the checks. */
    const char *text;               /* the message in your library's words */
    uint64_t last_term;             /* of the entry at `index`; in a vote request, of the last one */
    uint64_t prev_index, prev_term; /* the entry before the new ones. A rejection may repeat the
                                     * request's prev_index, with its hint in index and prev_term */
    uint64_t commit_index;          /* 0: the checks use that of the leader's last status */

    /* Like these, for WW_OBEYS_CHUNK: the bytes of the snapshot that a chunk holds. A reply has the
     * offset of the chunk that it answers, and the end of what the follower has. */
    uint64_t chunk_offset, chunk_end, snapshot_size;

    /* For WW_RETRANSMITS. 1: your transport repeats a message that this start of the
     * server has sent, with the same `to`, `kind`, `accepted`, `data`, `term`, and `index`. The
     * harness verifies that, and judges only the original. */
    uint32_t is_retransmission;

    /* See WW_STREAM_CONNECT. An action on a stream can't wait with after_save. */
    uint64_t stream; /* 0: this is a plain message */
    uint32_t stream_action;
} ww_message;

/* Why a server can't go on. The ID of the finding has the message without its numbers,
 * and the first frame that isn't a helper for assertions. */
typedef struct {
    uint32_t struct_size;
    const char *kind; /* such as "panic", or the class of an exception */
    const char *message;
    /* The names of functions, the innermost first. A tab and "path/file:line" may follow each. */
    const char *const *frames;
    uint32_t frame_count;
} ww_crash;

enum { WW_SNAPSHOT = 1, WW_RESTORE = 2 }; /* see machine_fails() */

struct ww_status;
typedef struct ww_harness ww_harness;
struct ww_harness {
    uint32_t struct_size;
    void (*save)(ww_harness *, const ww_save *);
    void (*send)(ww_harness *, const ww_message *);
    /* Applies a committed command. Each index once and in order; `index` 0 is the next command.
     * Its entry must be saved by the end of the call. */
    void (*apply)(ww_harness *, uint64_t index, ww_bytes command);
    /* The proposal, read, or request `id` will never take effect. `leader`: who might accept it. */
    void (*refuse)(ww_harness *, uint64_t id, uint32_t leader);
    /* The read `id` is linearizable once `index` is applied. */
    void (*serve_read)(ww_harness *, uint64_t id, uint64_t index);
    /* The server can't go on. It gets no more events until it is restarted. */
    void (*fail)(ww_harness *, const char *reason);
    /* WW_SNAPSHOT_TAKEN follows, for `index` or a later one. It also comes as the scenario says. */
    void (*take_snapshot)(ww_harness *, uint64_t index);
    /* Replaces the applied state by that of a snapshot from another server. Save the snapshot, too. */
    void (*restore)(ww_harness *, uint64_t index, ww_bytes state);

    /* Calls status() now. Use it if one event holds several steps of your library, for example
     * before a leader steps down. During start(), there is no server yet: use report_status(). */
    void (*report)(ww_harness *);
    /* Returns the state for a snapshot up to `index`, as WW_SNAPSHOT_TAKEN would bring it.
     * apply() must have got all commands up to there, and no later one. The bytes are valid until
     * the call ends, or until the next state(). */
    ww_bytes (*state)(ww_harness *, uint64_t index);
    /* Adds a line to the trace. That changes neither the run nor its fingerprint. If the
     * adapter injects a fault itself, log "injected fault: " and what it did, even in a run that
     * isn't recorded. The report of a crash that follows then names that fault. */
    void (*log)(ww_harness *, const char *line);
    /* The server has left the cluster, and its process ends. Unlike fail(), that is no finding. */
    void (*leave)(ww_harness *);

    /* Tells the trace that a thread stalls at `place`. The adapter lets it sleep, and wakes it. */
    void (*stall)(ww_harness *, uint64_t duration_us, const char *place);

    /* Like report(), but takes the status. So it works during start(), too. */
    void (*report_status)(ww_harness *, const struct ww_status *);
    /* Like fail(), for a panic or an exception that the adapter has caught, even in status(). */
    void (*crashed)(ww_harness *, const ww_crash *);

    /* Up to unobservable(), all but halt() are for servers with files. */
    void (*change_file)(ww_harness *, const ww_file_change *);
    /* Says all that the store holds, once for each start, before the server takes part. If the log
     * has a gap, give the entries after it. The harness restores the snapshot's state. */
    void (*recovered)(ww_harness *, const ww_save *);
    /* The store begins this change, so a crash may leave any part of it. `id` must be greater than
     * the one before. With `term` 0, term and vote stay. Intents may overlap. */
    void (*intend)(ww_harness *, const ww_save *);
    /* Ends an intent. If `error` is NULL, the store promises that the change is durable. Otherwise,
     * the server goes on without it, although any part of it may show later. */
    void (*settle)(ww_harness *, uint64_t id, const char *error);
    /* The store has read an entry. `entry` is NULL if it found none, or returned an `error`. */
    void (*loaded)(ww_harness *, uint64_t index, const ww_entry *entry, const char *error);
    /* The process ends on purpose. That is a finding unless its disk has failed since its start.
     * It needs files, or WW_SUPPORTS_SAVE_ERRORS. */
    void (*halt)(ww_harness *, const char *reason);
    /* The library wants a call that the adapter can't report. That ends the run, without blame. */
    void (*unobservable)(ww_harness *, const char *sentence);
    /* Adds a warning to the result of the run. */
    void (*warn)(ww_harness *, const char *sentence);

    void (*answer)(ww_harness *, const ww_answer *);
    void (*observe)(ww_harness *, const ww_observation *);

    /* For WW_FORMS_CLUSTER. This server has seen all of ww_start.members join. The steps
     * of the scenario begin once each of those has said so, and `at` and `limit` count from then.
     * That may take as long as a recovery. Later calls have no effect. Only a whole server may
     * begin with fewer members. For any other, votes count among ww_start.members at once. */
    void (*formed)(ww_harness *);

    /* Ask this where the library calls its state machine for WW_SNAPSHOT or WW_RESTORE.
     * If it returns 1, let that call fail, as the library's interface allows. The fault is then used
     * up. If you don't ask, it ends the process at the next snapshot or restore() instead. */
    uint32_t (*machine_fails)(ww_harness *, uint32_t call);
};

/* ---- The state of a server -------------------------------------------------------------------- */

enum { WW_UNKNOWN_ROLE, WW_FOLLOWER, WW_PRE_CANDIDATE, WW_CANDIDATE, WW_LEADER, WW_LEARNER };

/* The harness asks for it after each call. It sets all fields to 0 and struct_size to its own
 * sizeof before; fill in what you know. A check that lacks its input is skipped, and the output
 * says so. Pointers stay valid until the next call. */
typedef struct ww_status {
    uint32_t struct_size;
    uint32_t role;
    uint32_t leader;
    uint64_t term;
    /* Exactly as the library has it. If a new leader has none for a while, keep its last one. An
     * index that is too high fails only once something relies on it, such as a message or apply().
     * So the only voter may raise it while it is still saving the entry. */
    uint64_t commit_index;
    uint64_t applied_index;
    uint64_t next_tick_us;         /* when the server wants WW_TICK; 0: never */
    const uint64_t *match_index;   /* of a leader, one per member, in their order, itself too */
    const uint8_t *votes_received; /* of a candidate, one per member: 1 if it counted the vote */
    const ww_member *members;      /* by its last WW_CONFIGURATION entry; NULL: the initial ones */
    uint32_t member_count;
    uint64_t lease_end_us;         /* until then, it serves reads without asking; 0: no lease */
    uint64_t members_index; /* of the entry that `members` is from; 0: the harness infers it */
} ww_status;

/* ---- The adapter ------------------------------------------------------------------------------ */

enum { /* ww_raft.supports. It is one enum, because C++ deprecates `|` between two */
    /* Elections */
    WW_SUPPORTS_TRANSFER = 64,
    WW_SUPPORTS_PRE_VOTE = 2,           /* it can be switched on and off, as can check-quorum */
    WW_SUPPORTS_CHECK_QUORUM = 4,
    WW_ALWAYS_PRE_VOTE = 1024,          /* these four are for a Raft that can't switch them.
                                         * Scenarios that rely on the opposite are skipped */
    WW_NEVER_PRE_VOTE = 2048,
    WW_ALWAYS_CHECK_QUORUM = 4096,
    WW_NEVER_CHECK_QUORUM = 8192,
    /* Reads */
    WW_SUPPORTS_READS = 1,              /* WW_READ; otherwise, reads go through the log */
    WW_SUPPORTS_FOLLOWER_READS = 32768, /* followers and learners call serve_read(), too */
    WW_SUPPORTS_LEASES = 256,
    /* Members */
    WW_SUPPORTS_MEMBERSHIP = 8,
    WW_SUPPORTS_LEARNERS = 16,
    WW_SUPPORTS_JOINT_CONSENSUS = 128,
    WW_APPLIES_MEMBERS = 512,     /* a configuration takes effect when it is applied, as in etcd.
                                   * Report the applied members, among which quorums then count */
    WW_PLANNED_CHANGES = 131072,        /* it wants WW_CHANGE_STEP */
    WW_FORMS_CLUSTER = 134217728,       /* the servers first join each other; see formed() */
    /* The state machine and the disk */
    WW_SUPPORTS_SNAPSHOTS = 32,
    WW_SUPPORTS_LATE_APPLYING = 65536,  /* it obeys apply_delay_us */
    WW_SUPPORTS_FILES = 4194304,        /* see ww_file, and ww_raft.files_option */
    WW_OWN_STATE = 16777216,            /* see ww_request */
    WW_HIDDEN_LOG = 33554432,           /* the same; it needs WW_OWN_STATE and WW_SUPPORTS_FILES */
    /* The process and its network */
    WW_SUPPORTS_THREADS = 16384,        /* the adapter runs the library's threads, one at a time */
    WW_SUPPORTS_SHUTDOWN = 8388608,     /* it wants WW_SHUT_DOWN; otherwise, its process just ends */
    WW_SUPPORTS_STREAMS = 67108864,     /* it has connections; see WW_STREAM_CONNECT */
    WW_RETRANSMITS = 268435456,         /* it sets ww_message.is_retransmission */
    /* Traits of the design. None of them switches off a property. */
    WW_RESUMES_TERM = 262144,           /* a restarted leader may go on leading its term */
    WW_PAIRED_TERMS = 524288,           /* a term is a round and a candidate; see WW_TERM */
    WW_PRIORITIES = 1048576,            /* some voters never win while others run */
    WW_LEARNERS_NEVER_STAND = 2097152,  /* a server stands only if it is a voter in its own log */
    WW_LIMITS_BYTES = 536870912,        /* a leader also limits the bytes in flight */
    WW_RETRIES_SOON = 1073741824        /* its timeout and its pause before a retry never add up to
                                         * more than 25 election timeouts */
};
/* Faults of the disk, and the recovery from a disaster. These bits of ww_raft.supports don't fit
 * into an enum. Its top four bits are taken: the kit for Go puts there how many parts of MIT's Raft
 * lab a student has finished. */
#define WW_SUPPORTS_FILE_FAULTS (UINT64_C(1) << 31) /* it obeys each ww_file_fault */
#define WW_SUPPORTS_SAVE_ERRORS (UINT64_C(1) << 32) /* see WW_SAVE_FAILED and save_errors_option */
#define WW_SUPPORTS_FORCED_CLUSTER (UINT64_C(1) << 33) /* see ww_start.forces_cluster */

enum { /* ww_raft.needs: what the Raft relies on, so the harness doesn't violate it */
    /* Saves */
    WW_NEEDS_BLOCKING_WRITES = 2, /* all saves block, whatever their id */
    WW_NEEDS_SAVES_FIRST = 32,    /* the saves of a call take effect before its other actions. That
                                   * hides bugs, so use it only if you can't report the true order */
    WW_NEEDS_ONE_LOG = 1024,      /* all saves reach the disk in order, because the library keeps
                                   * all their parts in one write-ahead log; see ww_save */
    /* Members */
    WW_NEEDS_NEW_IDS = 4,         /* a server that was removed is never added again */
    WW_NEEDS_NO_DEMOTION = 8,     /* a voter never becomes a learner */
    WW_NEEDS_TWO_VOTERS = 16,     /* no configuration has only one voter */
    WW_NEEDS_THREE_VOTERS = 256,  /* no configuration has only one or two voters */
    WW_NEEDS_RETIREMENT = 64,     /* a leader doesn't step down when it has lost its vote, so it
                                   * then gets WW_TRANSFER_LEADERSHIP */
    /* The process and its network */
    WW_NEEDS_ORDERED_LINKS = 1,   /* messages arrive in order and once, as with TCP */
    WW_NEEDS_NEW_PROCESS = 128,   /* each start of a server gets a process of its own, so none shares
                                   * global variables. Only for an adapter that is a program. The
                                   * variable WHITEWATER_START_SEED has the seed of the start */
    WW_NEEDS_DISTINCT_TIMES = 512 /* each call gets a later now_us than the one before, and no clock
                                   * freezes. For a library that names things, such as files, after
                                   * the time */
};
enum { /* ww_raft.obeys: the settings in ww_start that it uses. The output names the others */
    WW_OBEYS_BATCH = 1,
    WW_OBEYS_INFLIGHT = 2,
    WW_OBEYS_CHUNK = 4,
    WW_OBEYS_KEEP = 8
};

/* A switch of your library or adapter. Scenarios and --raft-option set it, and the swarm draws it.
 * Names and values consist of letters, digits, '-', '_', and '.'. */
typedef struct {
    const char *name;
    const char *values; /* separated by spaces; the first one is the default: "off on" */
} ww_option;

/* With this many voters, a candidate needs `to_elect` votes, and an entry `to_commit` copies. */
typedef struct { uint32_t voters, to_elect, to_commit; } ww_quorum;

typedef struct {
    uint32_t struct_size;
    uint32_t header_version; /* WW_HEADER_VERSION */
    const char *name, *version;
    uint64_t supports, needs;
    uint32_t min_election_timeout_ms;                 /* 0: any */
    void *(*start)(ww_harness *, const ww_start *);   /* returns the new server */
    void (*step)(void *server, const ww_event *);
    void (*status)(void *server, ww_status *);
    void (*crash)(void *server);                      /* free its memory, and call nothing */
    /* Returns entry 1 of term 1 if every disk must hold one before the first start, such as the
     * initial configuration. A server that joins later gets it, too, and starts in term 1. May be
     * NULL. */
    ww_entry (*bootstrap_entry)(const ww_member *, uint32_t count);

    uint64_t obeys;
    uint32_t min_heartbeat_interval_ms; /* 0: any */
    const ww_option *options;
    uint32_t option_count;
    const ww_quorum *quorums; /* only those that aren't simple majorities */
    uint32_t quorum_count;

    /* Returns lines that say where the server's threads have been waiting for long, or NULL. The
     * harness asks when a run has failed because something didn't happen. May be NULL. */
    const char *(*stacks)(void *server);

    /* The name of the option that chooses the store: its default means save(), and any other value
     * means files. The swarm never draws it. NULL: WW_SUPPORTS_FILES always applies. */
    const char *files_option;

    uint32_t requests;      /* the kinds that it knows, at least WW_GET | WW_PUT; 0: all */
    const char *operations; /* names for WW_OPERATION, separated by spaces: "compact defragment" */
    uint32_t min_heartbeats_per_election; /* in the shortest election timeout; 0: any */

    /* The files in which the store detects a flipped bit, as patterns like that of ww_file_fault,
     * separated by spaces. Only these files rot. NULL: none. */
    const char *checked_log, *checked_meta, *checked_snapshot;
    /* The names of the options that switch on rot, and WW_SUPPORTS_SAVE_ERRORS. The default of each
     * means off, and the swarm draws it. NULL: the declaration always applies. */
    const char *rot_option, *save_errors_option;
} ww_raft;

/* The only symbol that an adapter must export. */
const ww_raft *whitewater_raft(void);

#ifdef __cplusplus
}
#endif

#endif
