/* Prints the layout and the constants that version 8 of whitewater.h added. */
#include <stdio.h>
#include <whitewater.h>

int main(void) {
    printf("%zu %zu\n", offsetof(ww_message, is_retransmission), offsetof(ww_harness, formed));
    printf("%d %d %d\n", WW_FORMS_CLUSTER, WW_RETRANSMITS, WW_LIMITS_BYTES);
    return 0;
}
