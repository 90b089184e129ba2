/* Saves the counters of gcov for an adapter that is built without the kit for C++. */
#include <stdlib.h>

void __gcov_dump(void); /* NOLINT: gcov has chosen this name */
void __gcov_reset(void); /* NOLINT: gcov has chosen this name */

__attribute__((weak)) int whitewater_save_coverage(const char *folder) {
    setenv("GCOV_PREFIX", folder, 1);
    __gcov_dump();
    __gcov_reset();
    return 0;
}
