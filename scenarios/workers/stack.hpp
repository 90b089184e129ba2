// Notes the stack of a worker that a signal ends, and names its top frames.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace whitewater::workers {

// The stack frames that lie in shared objects, from the top. Each names its file, because the main
// process may not have loaded the objects that the worker has.
struct CrashStack {
    static constexpr std::size_t most_frames = 48;
    struct Frame {
        std::array<char, 1'024> file;
        std::uintptr_t offset;
    };

    std::size_t size = 0;
    std::array<Frame, most_frames> frames;  // not initialized, so that they cost a worker no time
};

// Loads what a handler needs to walk the stack. Call it once, before any fork.
void prepare_stack_walks();
// Lets stacks keep the frames of this program, because a test links the code that it tests.
void include_own_frames();
// Makes this process fill `stack` before it dies of a signal, or calls exit(). Keeps handlers that
// it already has, such as a sanitizer's.
void note_stack_at_crash(CrashStack& stack);

// Returns the top functions that belong neither to Whitewater nor to the language's runtime, up to
// the second one that isn't a helper for assertions. One without a symbol is "libmine.so+0x1a2b".
std::vector<std::string> top_frames(const CrashStack& stack);

}  // namespace whitewater::workers
