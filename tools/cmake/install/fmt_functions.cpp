// Defines the functions of fmt for the program of the archive, because Debian has no static fmt.
// The compiler must keep inline functions that this file doesn't call.
#define FMT_HEADER_ONLY
#include <fmt/format.h>
