/* Prints the layout and the constants that version 4 of whitewater.h added. */
#include <stdio.h>
#include <whitewater.h>

int main(void) {
    printf("%zu %zu\n", offsetof(ww_start, apply_delay_us), offsetof(ww_event, apply_delay_us));
    printf("%zu %zu\n", sizeof(ww_change), offsetof(ww_change, kind));
    printf("%d %d %d %d %d\n", WW_ADD_LEARNER, WW_ADD_VOTER, WW_PROMOTE, WW_DEMOTE, WW_REMOVE);
    printf("%d %d\n", WW_CHANGE_STEP, WW_NEEDS_RETIREMENT);
    printf("%d %d\n", WW_SUPPORTS_LATE_APPLYING, WW_PLANNED_CHANGES);
    return 0;
}
