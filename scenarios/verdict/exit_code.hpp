// Turns the outcome of a command into the exit code of the process. Every command ends here.
#pragma once

#include <cstdint>

#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

enum class OutputFate : std::uint8_t {
    complete,
    lost,       // a file or a stream couldn't be written
    abandoned,  // the reader of a pipe has gone, which has stopped the command as Ctrl-C does
};

// The exit code of a command that found no failure, but whose output is incomplete.
constexpr int output_failed = 74;

// `code` is that of the command's worst verdict (WorstFinding). A failure keeps it, whatever became
// of the output, and a lost output is never a finding about the Raft.
constexpr int exit_code_of_command(int code, OutputFate output) {
    const bool was_stopped =
        output == OutputFate::abandoned && code == exit_code(Verdict::interrupted);
    const bool has_failed = code != exit_code(Verdict::passed) && !was_stopped;
    return has_failed || output == OutputFate::complete ? code : output_failed;
}

}  // namespace whitewater::scenarios
