// The program behind --raft-command: its process, and the frames to and from it.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "tools/whitewater/adapters/guest/child.hpp"
#include "tools/whitewater/adapters/guest/frame.hpp"
#include "tools/whitewater/adapters/guest/hello.hpp"
#include "tools/whitewater/adapters/guest/transport/executable.hpp"

namespace whitewater::tools {

// All functions throw raft::ConsensusFailure if the program ends, hangs, or breaks the protocol.
// Then the next run starts it again.
class Program {
  public:
    Program(std::string command, std::string name)
        : command_(std::move(command)),
          name_(std::move(name)),
          executable_(Executable::named_by(command_)) {}

    // Returns a copy that runs only one server until that crashes, for WW_NEEDS_NEW_PROCESS. The
    // copy always uses pipes, because only one program can share our memory.
    std::shared_ptr<Program> for_one_server(std::uint64_t seed) const;

    // Starts the program and exchanges hellos, unless this process has already started it.
    void ensure_started();
    // Ends the program.
    void stop();
    bool is_running() const { return child_.has_value(); }
    // Returns what the program said about itself at its first start.
    const Hello& description() const { return *description_; }

    // Returns the buffer of outgoing frames. The next ask() or send() sends them.
    FrameWriter& out() { return out_; }
    void send();
    // Ends the frame that was begun, sends it, and returns the answer, which must have the same
    // letter.
    FrameReader ask(char letter);
    // Returns the next frame, valid until the next call.
    FrameReader next();

    // Remembers the first crash that the program reports during an answer. If the program exits
    // before it completes that answer, the finding gives this crash as the reason.
    void note_crash(const ReportedCrash& crash);
    // Checks that only log lines follow the frame `D`, which ends an answer and was just read.
    void end_answer();

    // Checks that all fields of the frame were read.
    void expect_end(const FrameReader& frame);
    // Ends the program, and throws a failure that names the command.
    [[noreturn]] void fail(const std::string& what);

  private:
    Program() = default;
    void hello();

    std::string command_;
    std::string name_;                        // what messages call the program
    std::unique_ptr<Executable> executable_;  // null if it can't be loaded into our memory
    std::optional<Child> child_;
    pid_t started_by_ = 0;
    FrameWriter out_;
    std::optional<Hello> description_;
};

}  // namespace whitewater::tools
