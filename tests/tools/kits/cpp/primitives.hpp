// The tests of the primitives that the kit for C++ simulates.
#pragma once

// Prints one line if all pass, and fails an assertion otherwise.
void test_primitives();

// Is a part of that.
void test_sockets();
