// Talking to a program in frames.
#include "scenarios/adapters/pipe_protocol/program.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>

#include "raft/interface/consensus.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/text.hpp"

namespace whitewater::adapters {

using raft::ConsensusFailure;

namespace {

// Returns the text that the bytes start with.
std::string_view text_in_front(ByteView bytes) {
    const auto end = std::ranges::find_if(bytes, [](std::uint8_t byte) {
        return byte < ' ' && byte != '\n' && byte != '\t' && byte != '\r' && byte != '\033';
    });
    return as_text(bytes.first(static_cast<std::size_t>(end - bytes.begin())));
}

constexpr std::uint32_t largest_frame = 1U << 27;  // four bytes of text are more

bool starts_too_large_frame(ByteView bytes) {
    return load_le<std::uint32_t>(bytes.data()) > largest_frame && bytes.size() > 4 &&
           bytes[4] >= 'A' && bytes[4] <= 'Z' && text_in_front(bytes.first(4)).size() < 4;
}

// REQUIRES: at least four bytes. Nobody may wait for the rest of a frame whose size is really a
// piece of text.
bool may_start_frame(ByteView bytes) {
    const auto size = load_le<std::uint32_t>(bytes.data());
    const bool has_letter = bytes.size() == 4 || (bytes[4] >= 'A' && bytes[4] <= 'Z');
    return size > 0 && size <= largest_frame && has_letter;
}

// Returns why no frame starts with these bytes.
std::string problem_with_frame(ByteView bytes) {
    constexpr std::size_t longest_text = 200;
    std::string_view text = text_in_front(bytes);
    const std::size_t line_end = text.rfind('\n');
    if (line_end != std::string_view::npos || text.size() >= 4)
        return fmt::format(
            "wrote \"{}\" to its standard output, which is only for frames; print to standard "
            "error "
            "instead",
            utf8_prefix(text.substr(0, line_end), longest_text));
    return fmt::format("answered with bytes that start no frame: {:02x}",
                       fmt::join(bytes.first(std::min<std::size_t>(bytes.size(), 16)), " "));
}

}  // namespace

// A program may draw random numbers before it reads a frame, so its environment has the seed.
std::shared_ptr<Program> Program::sibling(std::uint64_t seed) const {
    std::shared_ptr<Program> made(new Program());
    made->command_ = fmt::format("export WHITEWATER_START_SEED={}; {}{}", seed,
                                 executable_ != nullptr ? "exec " : "", command_);
    made->name_ = name_;
    made->watch_ = watch_;
    return made;
}

void Program::ensure_started(const OnNote& on_slow_start) {
    if (!child_ || started_by_ != getpid()) {
        activity().program = Activity::Program::starting;
        child_.emplace(command_, executable_.get(), name_, watch_.get());
        child_->on_slow_start(on_slow_start);
        started_by_ = getpid();
        hello();
    }
    activity().program = Activity::Program::running;
}

void Program::stop() {
    child_.reset();
    activity().program = Activity::Program::ended;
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
    try {
        if (may_start_frame(child_->peek(4)) && may_start_frame(child_->peek(5))) {
            const ByteView frame = child_->read(load_le<std::uint32_t>(child_->read(4).data()));
            return {static_cast<char>(frame[0]), frame.subspan(1)};
        }
        if (starts_too_large_frame(child_->peek(4)))
            throw ConsensusFailure{
                "too much",
                fmt::format("'{}' answered with a frame that exceeds the limit of "
                            "128 MiB; look for a wrong size",
                            name_),
                "", "bytes"};
    } catch (const ConsensusFailure&) {
        stop();
        throw;
    }
    fail(problem_with_frame(child_->peek(4)));
}

void Program::note_crash(const ToldCrash& crash) {
    if (!child_->told_crash()) child_->told_crash() = crash;
}

// After a second `D`, each answer would pass for that of the next event, and the checks would blame
// the Raft. A late line of the log does no harm, so it may stay for the next answer.
void Program::end_answer() {
    child_->told_crash().reset();
    for (ByteView rest = child_->peek(0); rest.size() > 4 && may_start_frame(rest);) {
        if (rest[4] != 'N')
            fail(fmt::format("wrote a frame '{:c}' after 'D'; end each answer with exactly one 'D'",
                             rest[4]));
        rest = rest.subspan(
            std::min<std::size_t>(4 + load_le<std::uint32_t>(rest.data()), rest.size()));
    }
}

void Program::expect_end(const FrameReader& frame) {
    if (!frame.ok() || !frame.is_at_end())
        fail(fmt::format("answered with a frame '{}' that {}", frame.letter(),
                         frame.ok() ? "is too long" : "is cut off"));
}

void Program::fail(const std::string& what) {
    stop();
    throw ConsensusFailure{"adapter", fmt::format("'{}' {}", name_, what), "", "protocol"};
}

}  // namespace whitewater::adapters
