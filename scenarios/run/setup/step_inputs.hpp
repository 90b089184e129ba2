// Finds checks and loads that had nothing to work with, so that a run can't pass because of them.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "scenarios/language/written.hpp"

namespace whitewater::scenarios {

// A step that makes the run vacuous.
struct EmptyStep {
    std::string problem;  // "'never leader among n3' checked nothing"
    std::string reason;
    Spot at;
    std::string variant{};  // of the finding's ID
    std::string step{};     // its text
    bool is_idle = false;   // it gets only a warning, unless the run has --fail-idle
};

// Some steps succeed if they have no input: "never leader among n3" while n3 is down. This class
// remembers which steps needed input and whether they ever got some. A step that is executed
// several times needs it only once.
class StepInputs {
  public:
    // Says that the step with this index needs input, and why it may turn out to have none.
    void needed(std::size_t step, const std::string& reason) { missing_.try_emplace(step, reason); }
    void found(std::size_t step) { missing_[step].clear(); }

    // Returns the steps without input by their index, each with the reason.
    std::map<std::size_t, std::string> missing() const {
        std::map<std::size_t, std::string> steps = missing_;
        std::erase_if(steps, [](const auto& step) { return step.second.empty(); });
        return steps;
    }

  private:
    std::map<std::size_t, std::string> missing_;  // the reason; empty: the step had input
};

}  // namespace whitewater::scenarios
