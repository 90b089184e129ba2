/* Prints the layout and the constants that version 3 of whitewater.h added. */
#include <stdio.h>
#include <whitewater.h>

#define FIELD(type, name) \
    printf("%s.%s %zu %zu\n", #type, #name, offsetof(type, name), sizeof(((type *)0)->name))

int main(void) {
    FIELD(ww_start, yield_ppm);
    FIELD(ww_start, stall_ppm);
    FIELD(ww_start, longest_stall_us);
    FIELD(ww_harness, stall);
    FIELD(ww_raft, stacks);
    printf("WW_SUPPORTS_THREADS %d\n", (int)WW_SUPPORTS_THREADS);
    return 0;
}
