// A program that runs beside us and answers through its standard output.
#pragma once

#include <sched.h>
#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>

#include "sim/base/bytes.hpp"
#include "tools/whitewater/guest/captured_output.hpp"

namespace whitewater::tools {

// Throws raft::ConsensusFailure if the program ends, with the reason that its standard error gives,
// or if it takes very long to start. After that, the pool watches for hangs.
class Child {
  public:
    // Starts the command with a shell.
    explicit Child(const std::string& command);
    ~Child();  // ends the program
    Child(const Child&) = delete;

    void write(const Bytes& bytes);
    // Returns the next `size` bytes, valid until the next call.
    ByteView read(std::size_t size);
    // Returns the next bytes that have arrived, at least `size`, and leaves them for read().
    ByteView peek(std::size_t size);

  private:
    void receive();
    void await_start() const;
    [[noreturn]] void report_end();

    std::string command_;
    pid_t process_ = 0;  // 0: it has ended
    int to_ = -1;
    int from_ = -1;
    std::optional<CapturedOutput> own_errors_;  // unless this process captures its own
    const CapturedOutput* errors_ = CapturedOutput::of_this_process();
    cpu_set_t cores_{};  // where this process may run without the program
    Bytes received_;
    std::size_t taken_ = 0;  // bytes of `received_` that were returned
};

}  // namespace whitewater::tools
