// The process of an adapter that is a separate program, as a stream of bytes in each direction.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/bytes.hpp"
#include "tools/whitewater/adapters/guest/captured_output.hpp"
#include "tools/whitewater/adapters/guest/transport/transport.hpp"

namespace whitewater::tools {

// A crash that the program has described in a frame, such as a panic that its kit has caught. It
// has the fields of ww_crash.
struct ReportedCrash {
    std::string message;
    std::string kind;
    std::vector<std::string> frames{};
};

// A running program. Reading or writing throws raft::ConsensusFailure if the program has ended,
// with the reason that it has reported or printed. Reading also throws if the program takes longer
// than `longest_start_s` to start. The pool of workers detects later hangs.
class Child {
  public:
    // Starts the command, which the destructor ends. If there is an `executable`, a worker first
    // tries to load it into its own memory, which is faster than pipes.
    Child(const std::string& command, const Executable* executable, std::string name);

    void write(ByteView bytes);
    // Returns the next `size` bytes, valid until the next call.
    ByteView read(std::size_t size) {
        const ByteView result = peek(size).first(size);
        taken_ += size;
        return result;
    }
    // Returns the next bytes that have arrived, at least `size`, and leaves them for read().
    ByteView peek(std::size_t size) {
        while (received_.size() - taken_ < size) receive();
        return ByteView(received_).subspan(taken_);
    }
    // Returns the crash that the program has reported in its current answer, if any. The caller
    // sets it, and it becomes the reason if the program then exits.
    std::optional<ReportedCrash>& reported_crash() { return reported_crash_; }

  private:
    void receive();
    void await_start() const;
    [[noreturn]] void report_end();

    std::string name_;  // what messages call the program
    // The program's standard error, unless a worker already captures that.
    std::optional<CapturedOutput> own_errors_;
    const CapturedOutput* errors_ = CapturedOutput::of_this_process();
    std::unique_ptr<Transport> transport_;
    std::optional<ReportedCrash> reported_crash_;
    Bytes received_;
    std::size_t taken_ = 0;  // bytes of `received_` that read() has returned
};

}  // namespace whitewater::tools
