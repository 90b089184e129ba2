// A program that runs beside us and answers what we write.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/adapters/captured_output.hpp"
#include "scenarios/adapters/note.hpp"
#include "scenarios/adapters/transport/transport.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::adapters {

// The fields of ww_crash.
struct ToldCrash {
    std::string message;
    std::string kind;
    std::vector<std::string> frames{};
};

// Throws raft::ConsensusFailure if the program ends, with the reason that it has told or printed,
// or if it takes very long to start. After that, the pool watches for hangs.
class Child {
  public:
    // Starts the command, which ends with this object. `executable` is the command's, or null.
    // `watch` may be null, too.
    Child(const std::string& command, const Executable* executable, std::string name,
          const FileWatch* watch);

    // Gives pipes to all programs that this process starts from now on. Call it if two must run at
    // once: a program in our memory owns the files that we open meanwhile, such as the other's
    // pipes.
    static void forbid_shared_memory();

    void on_slow_start(OnNote on_note) { on_slow_start_ = std::move(on_note); }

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
    // Returns the reason for an end of the program within its current answer, if it has told one.
    std::optional<ToldCrash>& told_crash() { return told_crash_; }

  private:
    void receive();
    void await_start() const;
    [[noreturn]] void report_end();

    std::string name_;                          // for messages
    std::optional<CapturedOutput> own_errors_;  // unless this process captures its own
    const CapturedOutput* errors_ = CapturedOutput::of_this_process();
    std::unique_ptr<Transport> transport_;
    std::optional<ToldCrash> told_crash_;
    OnNote on_slow_start_;
    Bytes received_;
    std::size_t taken_ = 0;  // bytes of `received_` that were returned
};

}  // namespace whitewater::adapters
