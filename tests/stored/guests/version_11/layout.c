/* Prints the layout and the constants that version 11 of whitewater.h added. */
#include <inttypes.h>
#include <stdio.h>
#include <whitewater.h>

int main(void) {
    printf("%zu %zu\n", sizeof(ww_file_fault), offsetof(ww_file_fault, faults));
    printf("%zu %zu\n", offsetof(ww_start, file_faults), offsetof(ww_start, file_fault_count));
    printf("%zu %zu\n", offsetof(ww_event, file_faults), offsetof(ww_event, file_fault_count));
    printf("%zu %zu\n", offsetof(ww_raft, checked_log), offsetof(ww_raft, checked_meta));
    printf("%zu %zu\n", offsetof(ww_raft, checked_snapshot), offsetof(ww_raft, rot_option));
    printf("%zu\n", offsetof(ww_raft, save_errors_option));
    printf("%" PRIu64 " %" PRIu64 "\n", WW_SUPPORTS_FILE_FAULTS, WW_SUPPORTS_SAVE_ERRORS);
    printf("%d %d\n", WW_SAVE_FAILED, WW_DISK_IS_DAMAGED);
    return 0;
}
