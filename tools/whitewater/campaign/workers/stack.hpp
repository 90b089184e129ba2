// Notes the stack of a worker that a signal ends, and names its top frames.
#pragma once

#include <array>
#include <string>
#include <vector>

namespace whitewater::tools {

// Addresses of code, from the top. Unused ones are null.
using Stack = std::array<void*, 48>;

// Loads what a handler needs to walk the stack. Call it once, before any fork.
void prepare_stack_walks();
// Makes this process fill `stack` before it dies of a signal. Keeps handlers that it already has,
// such as a sanitizer's.
void note_stack_at_crash(Stack& stack);

// Returns the top functions that belong neither to Whitewater nor to the language's runtime, up to
// the first one that isn't a helper for assertions. One without a symbol is "libmine.so+0x1a2b".
// REQUIRES: the stack is from a fork of this process, which has the same addresses.
std::vector<std::string> top_frames(const Stack& stack);

}  // namespace whitewater::tools
