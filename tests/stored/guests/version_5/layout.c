/* Prints the layout and the constants that version 5 of whitewater.h added. */
#include <stdio.h>
#include <whitewater.h>

int main(void) {
    printf("%zu %zu\n", offsetof(ww_harness, report_status), offsetof(ww_harness, crashed));
    printf("%zu %zu\n", offsetof(ww_crash, kind), offsetof(ww_crash, message));
    printf("%zu %zu\n", offsetof(ww_crash, frames), offsetof(ww_crash, frame_count));
    printf("%d %d %d\n", WW_WRAPPED_COMMAND, WW_FETCH, (int)WW_TERM(3, 2));
    printf("%d %d\n", WW_RESUMES_TERM, WW_PAIRED_TERMS);
    printf("%d %d\n", WW_PRIORITIES, WW_LEARNERS_NEVER_STAND);
    return 0;
}
