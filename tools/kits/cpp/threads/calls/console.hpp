// The server's standard input, output, and error.
#pragma once

namespace ww::threads {

// Opens the descriptors 0, 1, and 2.
void open_console();

// Returns the last whole line that the server has printed.
const char* last_printed_line();

}  // namespace ww::threads
