/* Prints the layout and the constants that version 7 of whitewater.h added. */
#include <stdio.h>
#include <whitewater.h>

int main(void) {
    const size_t all[] = {
        offsetof(ww_request, kind), offsetof(ww_request, key), offsetof(ww_request, value),
        offsetof(ww_request, expected), offsetof(ww_answer, outcome), offsetof(ww_answer, id),
        offsetof(ww_answer, value), offsetof(ww_answer, index),
        offsetof(ww_observation, sequence), offsetof(ww_observation, position),
        offsetof(ww_observation, data), offsetof(ww_observation, subscriber),
        offsetof(ww_observation, from), offsetof(ww_observation, is_progress),
        offsetof(ww_start, snapshot_every), offsetof(ww_event, request),
        offsetof(ww_harness, answer), offsetof(ww_harness, observe), offsetof(ww_raft, requests),
        offsetof(ww_raft, operations), offsetof(ww_raft, min_heartbeats_per_election), WW_GET,
        WW_PUT, WW_DELETE, WW_APPEND, WW_CAS, WW_DONE, WW_NO_MATCH, WW_UNKNOWN, WW_REQUEST,
        WW_OPERATION, WW_PEER_ENDED, WW_OWN_STATE, WW_HIDDEN_LOG, WW_SUPPORTS_STREAMS,
        WW_NEEDS_NEW_PROCESS, WW_READS_BEFORE_FAILURE(1000000),
    };
    for (size_t i = 0; i < sizeof all / sizeof *all; ++i) printf("%zu\n", all[i]);
    return 0;
}
