// The program behind --raft-command: its process, and the frames to and from it.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "scenarios/adapters/child.hpp"
#include "scenarios/adapters/pipe_protocol/frame.hpp"
#include "scenarios/adapters/transport/executable.hpp"
#include "scenarios/adapters/transport/file_watch.hpp"

namespace whitewater::adapters {

// All functions throw raft::ConsensusFailure if the program ends, hangs, or breaks the protocol.
// Then the next run starts it again.
class Program {
  public:
    Program(std::string command, std::string name)
        : command_(std::move(command)),
          name_(std::move(name)),
          executable_(Executable::named_by(command_)) {}

    // Returns the same program for one start of one server. It has pipes, because only one program
    // can share our memory.
    std::shared_ptr<Program> sibling(std::uint64_t seed) const;

    // Starts the program and says hello, unless this process already has.
    void ensure_started(const OnNote& on_slow_start = {});
    // Ends the program.
    void stop();
    bool is_running() const { return child_.has_value(); }
    // Returns what the program said about itself at its first start.
    const Hello& described() const { return *described_; }

    // The frames for the program. They leave with the next ask() or send().
    FrameWriter& out() { return out_; }
    void send();
    // Ends the frame that was begun, sends it, and returns the answer, which must have the same
    // letter.
    FrameReader ask(char letter);
    // Returns the next frame, valid until the next call.
    FrameReader next();

    // Keeps the first crash of an answer. It is the reason if the program ends before the answer.
    void note_crash(const ToldCrash& crash);
    // Checks that nothing follows the frame `D`, which was just read.
    void end_answer();

    // Checks that all fields of the frame were read.
    void expect_end(const FrameReader& frame);
    // Ends the program, and throws a failure that names the command.
    [[noreturn]] void fail(const std::string& what);

  private:
    Program() = default;
    void hello();

    std::string command_;
    std::string name_;                        // for messages
    std::unique_ptr<Executable> executable_;  // null: only a shell can start it
    std::shared_ptr<const FileWatch> watch_ = FileWatch::of_scope();
    std::optional<Child> child_;
    pid_t started_by_ = 0;
    FrameWriter out_;
    std::optional<Hello> described_;
};

}  // namespace whitewater::adapters
