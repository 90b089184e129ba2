// Lets this process and a program in its memory take turns without the kernel.
//
// Switching between two processes takes longer than most steps of a Raft, so both sides run on one
// thread, as coroutines. The program still is a process of its own, with its own signals and exit
// status, and shares only the memory. When it ends its turn, our code continues on its thread. Our
// own thread just waits for the end of that process:
//
// - If it ends in the program's turn, our code continues on our thread, and can report the crash.
// - If it ends in our turn, we have exited or crashed, so our process ends in the same way.
//
// To the pool, this looks like a worker that waits for a program, so it finds hangs as usual. While
// the program lives, our system calls act on its process, which has a copy of our open files.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace whitewater::adapters::turns {

// Returns true on x86-64 since Linux 5.9, unless a sanitizer or the processor guards our stack.
bool is_supported();

// Runs the program from `entry` until it calls end_of_turn(), ends, or has taken too long.
// Its stack begins with these words. REQUIRES: is_supported(), and no program lives.
void start_program(std::uint64_t entry, const std::vector<std::uint64_t>& words);

// Runs the program until it calls end_of_turn() or ends. REQUIRES: it hasn't ended.
void continue_program();

// Ends the program. REQUIRES: it hasn't ended.
void end_program();

// Returns the status as waitpid() does, or nullopt while the program lives.
std::optional<int> status_of_program();

// Switches from the program back to our code. The program calls it on a goroutine's stack, so it
// must need less stack than Go keeps in reserve.
void end_of_turn();

}  // namespace whitewater::adapters::turns
