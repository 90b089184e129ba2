/* Prints the layout and the constants that version 6 of whitewater.h added. */
#include <stdio.h>
#include <whitewater.h>

int main(void) {
    const size_t all[] = {
        offsetof(ww_file, number), offsetof(ww_file, path), offsetof(ww_file_change, kind),
        offsetof(ww_file_change, error), offsetof(ww_file_change, file),
        offsetof(ww_file_change, offset), offsetof(ww_file_change, data),
        offsetof(ww_file_change, id), offsetof(ww_file_change, folder),
        offsetof(ww_file_change, new_folder), offsetof(ww_file_change, name),
        offsetof(ww_file_change, new_name), offsetof(ww_start, folder), offsetof(ww_start, files),
        offsetof(ww_start, file_count), offsetof(ww_start, next_file),
        offsetof(ww_start, disk_faults), offsetof(ww_event, disk_faults),
        offsetof(ww_raft, files_option), offsetof(ww_harness, change_file),
        offsetof(ww_harness, recovered), offsetof(ww_harness, intend), offsetof(ww_harness, settle),
        offsetof(ww_harness, loaded), offsetof(ww_harness, halt),
        offsetof(ww_harness, unobservable), offsetof(ww_harness, warn), WW_CREATE_FILE,
        WW_CREATE_FOLDER, WW_LINK, WW_UNLINK, WW_RENAME, WW_WRITE, WW_RESIZE, WW_SYNC, WW_SYNC_DATA,
        WW_READ_FILE, WW_WRITES_FAIL, WW_WRITE_FAILS_ONCE, WW_READS_FAIL, WW_READ_FAILS_ONCE,
        WW_SYNCS_FAIL, WW_SYNC_FAILS_ONCE, WW_DISK_IS_FULL, WW_FILE_SYNCED, WW_SHUT_DOWN,
        WW_SUPPORTS_FILES, WW_SUPPORTS_SHUTDOWN,
    };
    for (size_t i = 0; i < sizeof all / sizeof *all; ++i) printf("%zu\n", all[i]);
    return 0;
}
