// Saves the counters of gcov. Only an adapter that is built for coverage has this file.
#include <cstdlib>

extern "C" {

void __gcov_dump();   // NOLINT
void __gcov_reset();  // NOLINT

// Adds the counts since the last call to those in the folder.
[[gnu::visibility("default")]] int whitewater_save_coverage(const char* folder) {
    setenv("GCOV_PREFIX", folder, 1);
    __gcov_dump();
    __gcov_reset();
    return 0;
}

}  // extern "C"
