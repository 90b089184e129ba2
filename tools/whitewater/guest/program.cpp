// Talking to a program in frames.
#include "tools/whitewater/guest/program.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include "raft/consensus.hpp"

namespace whitewater::tools {

using raft::ConsensusFailure;

void Program::ensure_started() {
    if (child_ && started_by_ == getpid()) return;
    child_.emplace(command_);
    started_by_ = getpid();
    hello();
}

void Program::hello() {
    out_.clear();
    out_.begin('H');
    out_.number(pipe_version);
    out_.number(WW_HEADER_VERSION);
    FrameReader frame = ask('H');
    // The version comes first, because another one may have other fields.
    const std::uint64_t spoken = frame.is_at_end() ? pipe_version : frame.number();
    if (frame.ok() && spoken != pipe_version)
        fail(
            fmt::format("speaks version {} of the pipe protocol, but this Whitewater knows only "
                        "version {}",
                        spoken, pipe_version));
    if (described_) return;
    // A later version may have more fields, and is refused for its number.
    if (described_.emplace(frame).raft().header_version <= WW_HEADER_VERSION) expect_end(frame);
}

void Program::send() {
    try {
        child_->write(out_.frames());
    } catch (const ConsensusFailure&) {
        stop();
        throw;
    }
    out_.clear();
}

FrameReader Program::ask(char letter) {
    out_.end();
    send();
    const FrameReader frame = next();
    if (frame.letter() != letter)
        fail(fmt::format("did not answer the frame '{}' with another", letter));
    return frame;
}

FrameReader Program::next() {
    constexpr std::uint32_t largest = 1U << 28;
    std::uint32_t size = 0;
    try {
        size = load_le<std::uint32_t>(child_->read(4).data());
        if (size > 0 && size <= largest) {
            const ByteView frame = child_->read(size);
            return {static_cast<char>(frame[0]), frame.subspan(1)};
        }
    } catch (const ConsensusFailure&) {
        stop();
        throw;
    }
    fail(fmt::format("answered with a frame of {} bytes", size));
}

void Program::expect_end(const FrameReader& frame) {
    if (!frame.ok() || !frame.is_at_end())
        fail(fmt::format("answered with a frame '{}' that {}", frame.letter(),
                         frame.ok() ? "is too long" : "is cut off"));
}

void Program::fail(const std::string& what) {
    stop();
    throw ConsensusFailure{"adapter", fmt::format("'{}' {}", command_, what), "", "protocol"};
}

}  // namespace whitewater::tools
