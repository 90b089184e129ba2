// Counting the rounds of `repeat` blocks.
#include "scenarios/run/steps/step_sequence.hpp"

#include <fmt/format.h>

#include "sim/base/prng.hpp"

namespace whitewater::scenarios {

std::string StepSequence::text_of(const Block& block) {
    return fmt::format("round {} of {}", block.round, block.rounds);
}

std::optional<StepSequence::Round> StepSequence::start_round() {
    while (!blocks_.empty()) {
        const bool is_inside = next_ < steps_.size() && steps_[next_].depth >= blocks_.size();
        if (is_inside) return std::nullopt;
        Block& innermost = blocks_.back();
        if (innermost.round < innermost.rounds) {
            ++innermost.round;
            next_ = innermost.step + 1;
            return Round{text_of(innermost), steps_[innermost.step].at.line};
        }
        blocks_.pop_back();
    }
    return std::nullopt;
}

void StepSequence::take() {
    const auto* repeat = std::get_if<Repeat>(&steps_[next_].action);
    if (repeat != nullptr) blocks_.push_back({next_, 1, repeat->times});
    ++next_;
}

std::uint64_t StepSequence::seed_in_round(std::uint64_t seed) const {
    for (const Block& block : blocks_) seed = Key(seed).with("round").with(block.round).bits();
    return seed;
}

std::string StepSequence::where() const {
    std::string text;
    for (const Block& block : blocks_) text += (text.empty() ? "in " : "") + text_of(block) + ", ";
    return text;
}

}  // namespace whitewater::scenarios
