// The order in which the steps of a scenario run, including the rounds of `repeat` blocks.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

class StepSequence {
  public:
    // `steps` must outlive this object.
    explicit StepSequence(const std::vector<Step>& steps) : steps_(steps) {}

    // Starts the next round of a `repeat` block if its last step has been taken. Returns nullopt if
    // no round starts. Call it until then, because a block can be the last step of another one.
    struct Round {
        std::string text;  // "round 3 of 9"
        int line = 0;      // of the block's first line
    };
    std::optional<Round> start_round();

    // Returns the next step, or null after the last one. REQUIRES: start_round() returned nullopt.
    const Step* next() const { return next_ < steps_.size() ? &steps_[next_] : nullptr; }
    // Moves on to the step after next(). If next() is a `repeat` step, its first round starts.
    void take();

    // Returns true after the last step.
    bool is_over() const { return blocks_.empty() && next_ == steps_.size(); }

    // Returns the seed for random choices in the current round. Outside of `repeat` blocks, this is
    // `seed` itself.
    std::uint64_t seed_in_round(std::uint64_t seed) const;
    // Returns "in round 3 of 9, ", or "" outside of `repeat` blocks.
    std::string where() const;

  private:
    struct Block {
        std::size_t step = 0;  // the index of the `repeat` step
        std::uint64_t round = 1;
        std::uint64_t rounds = 1;
    };
    static std::string text_of(const Block& block);

    const std::vector<Step>& steps_;
    std::size_t next_ = 0;
    std::vector<Block> blocks_;  // the innermost one is last
};

}  // namespace whitewater::scenarios
