/* Prints the layout and the constants that version 12 of whitewater.h added. */
#include <inttypes.h>
#include <stdio.h>
#include <whitewater.h>

int main(void) {
    printf("%zu %zu\n", offsetof(ww_start, mixes_versions), offsetof(ww_start, forces_cluster));
    printf("%" PRIu64 " %s\n", WW_SUPPORTS_FORCED_CLUSTER, WW_COMMITTED_KEY);
    return 0;
}
