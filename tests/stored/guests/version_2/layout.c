/* Prints the layout and the constants that version 2 of whitewater.h added. */
#include <stdio.h>
#include <whitewater.h>

#define FIELD(type, name) \
    printf("%s.%s %zu %zu\n", #type, #name, offsetof(type, name), sizeof(((type *)0)->name))
#define SIZE(type) printf("%s %zu\n", #type, sizeof(type))
#define VALUE(name) printf("%s %d\n", #name, (int)name)

int main(void) {
    FIELD(ww_key, key);
    FIELD(ww_key, value);
    SIZE(ww_key);
    FIELD(ww_start, batch);
    FIELD(ww_start, inflight);
    FIELD(ww_start, chunk);
    FIELD(ww_start, keys);
    FIELD(ww_start, key_count);
    FIELD(ww_start, options);
    FIELD(ww_start, option_count);
    FIELD(ww_start, is_recorded);
    FIELD(ww_save, keys);
    FIELD(ww_save, key_count);
    FIELD(ww_save, keeps_log);
    FIELD(ww_save, compact_index);
    FIELD(ww_message, text);
    FIELD(ww_message, last_term);
    FIELD(ww_message, prev_index);
    FIELD(ww_message, prev_term);
    FIELD(ww_message, commit_index);
    FIELD(ww_harness, report);
    FIELD(ww_harness, state);
    FIELD(ww_harness, log);
    FIELD(ww_harness, leave);
    FIELD(ww_status, members_index);
    FIELD(ww_option, name);
    FIELD(ww_option, values);
    SIZE(ww_option);
    FIELD(ww_quorum, voters);
    FIELD(ww_quorum, to_elect);
    FIELD(ww_quorum, to_commit);
    SIZE(ww_quorum);
    FIELD(ww_raft, obeys);
    FIELD(ww_raft, min_heartbeat_interval_ms);
    FIELD(ww_raft, options);
    FIELD(ww_raft, option_count);
    FIELD(ww_raft, quorums);
    FIELD(ww_raft, quorum_count);
    VALUE(WW_PLAIN_MESSAGE);
    VALUE(WW_ALWAYS_PRE_VOTE);
    VALUE(WW_NEVER_PRE_VOTE);
    VALUE(WW_ALWAYS_CHECK_QUORUM);
    VALUE(WW_NEVER_CHECK_QUORUM);
    VALUE(WW_NEEDS_NEW_IDS);
    VALUE(WW_NEEDS_NO_DEMOTION);
    VALUE(WW_NEEDS_TWO_VOTERS);
    VALUE(WW_NEEDS_SAVES_FIRST);
    VALUE(WW_OBEYS_BATCH);
    VALUE(WW_OBEYS_INFLIGHT);
    VALUE(WW_OBEYS_CHUNK);
    VALUE(WW_OBEYS_KEEP);
    return 0;
}
