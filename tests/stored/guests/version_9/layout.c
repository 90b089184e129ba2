/* Prints the layout and the constants that version 9 of whitewater.h added. */
#include <stdio.h>
#include <whitewater.h>

int main(void) {
    printf("%zu %zu\n", offsetof(ww_message, stream), offsetof(ww_message, stream_action));
    printf("%d %d %d\n", WW_STREAM_CONNECT, WW_STREAM_ACCEPT, WW_STREAM_WRITE);
    printf("%d %d %d\n", WW_STREAM_CLOSE, WW_STREAM_RESET, WW_STREAM_TIMEOUT);
    return 0;
}
