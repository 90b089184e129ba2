// Records runs for --trace, --html, and --explain.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/base/bytes.hpp"
#include "sim/trace.hpp"
#include "tools/whitewater/campaign/run_scenarios.hpp"

namespace whitewater::tools {

// Reads a binary trace that was just recorded.
sim::Trace trace_in(const Bytes& binary);

// Recording every run would be slow, so a run that somebody wants to see is repeated, which gives
// the same result. The last trace is kept, because the files and the explanation often show the
// same run.
class Recordings {
  public:
    explicit Recordings(const RunCommandOptions& options) : options_(options) {}

    // Adds the trace of a run that was already recorded.
    void add(std::size_t scenario, std::uint64_t seed, Bytes trace);
    // Returns the binary trace of this run of options.scenarios[scenario]. It is empty if the run
    // cannot be recorded, because its first event ended the process.
    const Bytes& binary(std::size_t scenario, std::uint64_t seed);

  private:
    const RunCommandOptions& options_;
    std::size_t scenario_ = 0;
    std::uint64_t seed_ = 0;
    std::optional<Bytes> trace_;  // of that seed
};

}  // namespace whitewater::tools
