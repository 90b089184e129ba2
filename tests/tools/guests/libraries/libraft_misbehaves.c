/* The adapter for libraft, with a library that breaks the promise that $BROKEN_PROMISE names. */
#include <raft.h>
#include <stdlib.h>
#include <string.h>

static bool breaks(const char *promise) {
    const char *broken = getenv("BROKEN_PROMISE");
    return broken != NULL && strcmp(broken, promise) == 0;
}

static raft_apply_cb real_callback;

static void give_other_result(struct raft_apply *request, int error, void *result) {
    struct raft_buffer other = *(struct raft_buffer *)result;
    other.base = raft_calloc(1, other.len);
    real_callback(request, error, &other);
}

/* NOLINTNEXTLINE(readability-function-size): libraft fixes the parameters */
static int misapply(struct raft *raft, struct raft_apply *request,
                    const struct raft_buffer commands[], unsigned count, raft_apply_cb done) {
    real_callback = done;
    if (breaks("result")) done = give_other_result;
    if (breaks("callback")) done = NULL;
    const int error = raft_apply(raft, request, commands, count, done);
    if (error == 0 && breaks("data")) raft_free(commands[0].base);
    if (error == 0 && breaks("truncation")) raft->io->truncate(raft->io, raft_last_index(raft) + 1);
    return error;
}

static void misclose(struct raft *raft, raft_close_cb done) {
    raft_close(raft, done);
    if (breaks("close")) raft->io->truncate(raft->io, raft_last_index(raft));
}

#define raft_apply(...) misapply(__VA_ARGS__)
#define raft_close(...) misclose(__VA_ARGS__)
/* NOLINTNEXTLINE(bugprone-suspicious-include): the macros must reach the adapter's calls */
#include "../../../../tools/guests/libraft/libraft_adapter.c"
